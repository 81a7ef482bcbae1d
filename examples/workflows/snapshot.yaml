# Saves an etcd snapshot every night, without an approval. The run fails unless the snapshot outlives the job.
# First choose a destination under `snapshots` in the settings: see docs/snapshots.md.
name: Talos snapshot

on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions: {}

concurrency:
  group: talos-snapshot
  cancel-in-progress: false

jobs:
  snapshot:
    runs-on: talos # a runner label, or the name of a scale set
    timeout-minutes: 60
    permissions:
      contents: read
      # To delete old artifacts. Remove it if you use a folder or a bucket.
      actions: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          mode: snapshot
          # The roles os:reader and os:etcd:backup are enough.
          talosconfig: ${{ secrets.TALOSCONFIG }}
        env:
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}
