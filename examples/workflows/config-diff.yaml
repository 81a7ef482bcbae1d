# Shows what each push and pull request would change on the nodes. It reads the files through the API, without a checkout.
# Pull requests from forks get a diff between base and head, without secrets or nodes.
# A fork can edit this file in its pull request. Read "Forks and self-hosted runners" in docs/security.md first.
name: Talos config diff

on:
  push:
    branches: [main]
    paths: ["talos/**", ".github/talos-chatops.yaml"]
  pull_request:
    paths: ["talos/**", ".github/talos-chatops.yaml"]

permissions: {}

concurrency:
  group: talos-config-diff-${{ github.event.pull_request.number || github.ref }}
  cancel-in-progress: true

jobs:
  # Branches of this repository use a runner that can reach the nodes. Reading a machine config needs the role os:admin,
  # so make the talosconfig available only to this job.
  live:
    if: github.event_name == 'push' || github.event.pull_request.head.repo.id == github.event.pull_request.base.repo.id
    runs-on: talos # a runner label, or the name of a scale set
    timeout-minutes: 15
    permissions:
      contents: read
      pull-requests: write
      checks: write
      # To log in to a secret store with `accessType: github`.
      id-token: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          talosconfig: ${{ secrets.TALOSCONFIG }}
        env:
          AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
          AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
          OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
          OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
          SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}

  # Forks use a hosted runner without secrets. Their token is read-only, so the diff goes to the job summary.
  # A maintainer can comment `/talos diff` to post it.
  offline:
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.id != github.event.pull_request.base.repo.id
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pull-requests: read
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          comment: "false"
          check: "false"

  # Tells the pull request if no runner takes the job within two minutes. Remove it if you can't use hosted runners.
  watch:
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.id == github.event.pull_request.base.repo.id
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      actions: read
      pull-requests: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          phase: watch
