# Makes the cluster follow the default branch after a merge, and resumes syncs that wait for a maintenance window.
# Set `onMerge` in the settings. config-diff.yaml posts the plans that a merge approves.
#
# This file is the same with and without the bot. For commands on merged pull requests, such as `/talos abort`:
#   without the bot: also use chatops.yaml
#   with the bot:    also use bot.yaml
name: Talos sync

on:
  push:
    branches: [main]
    paths: ["talos/**", ".github/talos-chatops.yaml"]
  # Each window needs a run. GitHub can delay or drop scheduled runs, so don't rely on a single one.
  schedule:
    - cron: "7,37 * * * *"
  # For manual runs, and to continue on another runner or with a newer commit.
  workflow_dispatch:

permissions: {}

# Don't add `concurrency`: a run would hold its group while it waits for a reviewer. The cluster lock keeps runs apart.
jobs:
  plan:
    runs-on: talos # a runner label, or the name of a scale set
    timeout-minutes: 30
    permissions:
      contents: read
      pull-requests: write
      # To record the outcome of a merge.
      checks: write
      # For the drift issue.
      issues: write
      # To check that the environment has required reviewers.
      actions: read
      # To log in to a secret store with `accessType: github`.
      id-token: write
    outputs:
      operations: ${{ steps.plan.outputs.operations }}
    steps:
      - id: plan
        uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          mode: sync
          talosconfig: ${{ secrets.TALOSCONFIG }}
          team-token: ${{ secrets.TEAM_TOKEN }}
        env:
          AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
          AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
          OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
          OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
          SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}

  operate:
    needs: plan
    if: needs.plan.outputs.operations != ''
    name: sync ${{ matrix.operation.cluster }}
    strategy:
      fail-fast: false
      matrix:
        # The output is escaped, so that the runner can't mistake a part of it for a secret. The inner call unescapes it.
        operation: ${{ fromJSON(fromJSON(format('"{0}"', needs.plan.outputs.operations))) }}
    # Empty if the sync is already approved.
    environment: ${{ matrix.operation.environment }}
    runs-on: talos # a runner label, or the name of a scale set
    timeout-minutes: 360
    permissions:
      contents: read
      pull-requests: write
      checks: write
      issues: write
      deployments: write
      # To read reviews, and to start this workflow again.
      actions: write
      id-token: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          mode: sync
          phase: operate
          operation: ${{ toJSON(matrix.operation) }}
          talosconfig: ${{ secrets.TALOSCONFIG }}
          team-token: ${{ secrets.TEAM_TOKEN }}
        env:
          AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
          AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
          OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
          OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
          SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}
