# Runs the commands that the bot receives in comments and labels. The bot starts it with the id of a request.
# Use it instead of chatops.yaml, or both would answer the same comments.
# Copy it to .github/workflows/talos-chatops.yaml, or set `bot.workflow` in the settings to its file name.
name: Talos
# The bot finds its runs by the request id in this name.
run-name: "${{ inputs.request-id && format('request {0}: /talos {1}', inputs.request-id, inputs.command) || format('/talos {0}', inputs.command) }}"

on:
  workflow_dispatch:
    inputs:
      request-id:
        description: Leave empty. Set by the bot.
        type: string
      command:
        description: "A command without /talos: upgrade talos-m02"
        type: string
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
