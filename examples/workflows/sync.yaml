# Resumes pending syncs. This is a separate file, so that an error in the called workflow can't stop the backups.
name: Talos scheduled sync

on:
  # setup derives the entries with minute 7 from your settings. For more syncs, add an entry with another minute.
  schedule:
    - cron: "7 4 * * *"
  workflow_dispatch:
    inputs:
      until:
        description: Leave empty. Set by an earlier run.

env:
  # talos-chatops setup keeps this file up to date. It preserves your runners, paths, secrets, steps and jobs.
  # To maintain the file yourself, remove this variable.
  TALOS_CHATOPS_WORKFLOW_VERSION: 5

permissions: {}

jobs:
  sync:
    if: ${{ !inputs.until }}
    uses: ./.github/workflows/talos-chatops.yaml
    secrets: inherit
    # The maximum permissions. Each called job only has the permissions that it declares.
    permissions:
      actions: write
      checks: write
      contents: read
      id-token: write
      issues: write
      pull-requests: write

  # Starts a waiting sync when its maintenance window opens. It frees the runner whenever another job needs it.
  wait:
    needs: sync
    if: ${{ !cancelled() && (inputs.until || needs.sync.outputs.until) }}
    environment:
      name: talos-chatops
      deployment: false
    runs-on: talos
    timeout-minutes: 360
    permissions:
      actions: write # to see queued jobs, and to start the next run
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          phase: wait
          until: ${{ inputs.until || needs.sync.outputs.until }}
          timeout-minutes: 360 # must match the timeout of this job
