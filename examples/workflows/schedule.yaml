# These jobs have their own file, because GitHub disables scheduled workflows in public repositories after 60 days of inactivity.
name: Talos schedule

on:
  # The minute determines which job runs, so change only the hours and days.
  schedule:
    - cron: "17 5 * * *" # drift
    - cron: "43 2 * * *" # snapshot
  workflow_dispatch:
    inputs:
      mode:
        description: What to run
        type: choice
        options: [drift, snapshot]
        default: drift

env:
  # talos-chatops setup keeps this file up to date. It preserves your runners, paths, secrets, steps and jobs.
  # To maintain the file yourself, remove this variable.
  TALOS_CHATOPS_WORKFLOW_VERSION: 5

permissions: {}

jobs:
  # Checks the nodes for drift from Git, and updates the dashboard.
  drift:
    if: startsWith(github.event.schedule, '17 ') || inputs.mode == 'drift'
    environment:
      name: talos-chatops
      deployment: false
    runs-on: talos
    timeout-minutes: 30
    permissions:
      contents: read
      pull-requests: read # to see whether a merge has a pending sync
      checks: write
      issues: write
      id-token: write # to log in to the secret store
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          mode: drift
          check: false
          talosconfig: ${{ secrets.TALOSCONFIG }}
        env:
          AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
          AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
          OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
          OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
          SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}

  # Backs up etcd.
  snapshot:
    if: startsWith(github.event.schedule, '43 ') || inputs.mode == 'snapshot'
    concurrency: talos-snapshot
    environment:
      name: talos-chatops
      deployment: false
    runs-on: talos
    timeout-minutes: 60
    permissions:
      contents: read
      pull-requests: read
      checks: read
      issues: write # for the dashboard
      actions: write # to delete old artifacts
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          mode: snapshot
          talosconfig: ${{ secrets.TALOSCONFIG }}
        env:
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}

  # Sends a notification if a scheduled job never started or was interrupted.
  report:
    needs: [drift, snapshot]
    if: always() && (contains(needs.*.result, 'failure') || contains(needs.*.result, 'cancelled'))
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      contents: read
      actions: read
      checks: read
      issues: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          phase: close
          mode: ${{ needs.snapshot.result != 'skipped' && 'snapshot' || 'drift' }}
