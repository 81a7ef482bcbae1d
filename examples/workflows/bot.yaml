# Posts live diffs, runs the bot's requests, and follows merges. The bot finds its runs by `run-name`.
name: Talos
run-name: "${{ inputs.request-id && format('request {0}: /talos {1}', inputs.request-id, inputs.command) || inputs.command && format('/talos {0}', inputs.command) || 'Talos' }}"

on:
  # The live diff follows the offline one. This trigger runs on the default branch, and takes no file from that run.
  workflow_run: { workflows: [Talos config diff], types: [completed] }
  push:
    branches: [main]
    paths: ["talos/**", ".github/talos-chatops.yaml"]
  workflow_dispatch:
    inputs:
      request-id: { description: Leave empty. Set by the bot. }
      command: { description: "A command without /talos: upgrade talos-m02" }
      pull-request: { description: Use the head of this pull request }
      sha: { description: "A commit on the default branch, or the expected head of the pull request" }
      cluster: { description: Name of the cluster in the settings }
      operation: { description: Leave empty. Set by an earlier run. }

permissions: {}

jobs:
  talos:
    # Keep all of these. If one is missing, GitHub doesn't start the workflow.
    permissions:
      contents: read
      pull-requests: write
      checks: write
      issues: write
      deployments: write
      actions: write
      id-token: write
    uses: OWNER/talos-chatops/.github/workflows/talos-chatops.yaml@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
    with:
      runner: talos # a runner label, or the name of a scale set
      timeout-minutes: 360 # a longer operation continues in a new run
    # Store these in the environments, not in the repository. Only the names listed here arrive.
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
