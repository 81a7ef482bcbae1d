# Checks every morning whether the nodes match the default branch.
# It opens, updates and closes one issue per cluster, with the label talos-drift.
name: Talos drift

on:
  schedule:
    - cron: "17 5 * * *"
  workflow_dispatch:

permissions: {}

concurrency:
  group: talos-drift
  cancel-in-progress: false

jobs:
  drift:
    runs-on: talos # a runner label, or the name of a scale set
    timeout-minutes: 15
    permissions:
      contents: read
      issues: write
      # To log in to a secret store with `accessType: github`.
      id-token: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          mode: drift
          check: "false"
          fail-on-unreachable: "true"
          talosconfig: ${{ secrets.TALOSCONFIG }}
        env:
          AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
          AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
          OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
          OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
          SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}
