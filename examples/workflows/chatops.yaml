# Runs pull request commands such as `/talos upgrade talos-m02` and `/talos apply all`.
# The settings define who may run them, and who has to approve a change.
# It also answers read-only commands, so use it instead of chatops-read.yaml.
name: Talos ChatOps
run-name: ${{ inputs.command && format('/talos {0}', inputs.command) || 'Talos ChatOps' }}

on:
  issue_comment:
    types: [created]
  # For manual runs, and for handovers to another runner.
  workflow_dispatch:
    inputs:
      command:
        description: "A command without /talos: upgrade talos-m02"
        type: string
        required: true
      pull-request:
        description: Use the head of this pull request
        type: string
      sha:
        description: "A commit on the default branch, or the expected head of the pull request (default: the latest)"
        type: string
      cluster:
        description: Name of the cluster in the settings
        type: string
      operation:
        description: Leave empty. Set by a handover.
        type: string

permissions: {}

jobs:
  talos:
    # Keep all of these. If one is missing, GitHub doesn't start the workflow.
    permissions:
      contents: read
      pull-requests: write
      checks: write
      deployments: write
      actions: write
      id-token: write
    uses: OWNER/talos-chatops/.github/workflows/talos-chatops.yaml@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
    with:
      runner: talos # a runner label, or the name of a scale set
    # Only the names listed here arrive, also for environment secrets. You don't need to set those that you don't use.
    secrets:
      TALOSCONFIG: ${{ secrets.TALOSCONFIG }}
      TEAM_TOKEN: ${{ secrets.TEAM_TOKEN }}
      AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
      AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
      OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
      OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
      SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}
      S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
      S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}
      TALOS_SNAPSHOT_KEY: ${{ secrets.TALOS_SNAPSHOT_KEY }}

  # Tells the pull request if no runner takes the job within two minutes. Remove it if you can't use hosted runners.
  watch:
    if: github.event.issue.pull_request && contains(github.event.comment.body, '/talos ')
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
