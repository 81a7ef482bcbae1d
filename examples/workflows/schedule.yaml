# In a public repository, GitHub disables a workflow with a schedule after 60 idle days. So these jobs have their own file.
name: Talos schedule

on:
  # The minute chooses the job, so change only the hours and days.
  # setup derives the entries with minute 7 from your settings. For more syncs, add an entry with a new minute.
  schedule:
    - cron: "17 5 * * *" # drift
    - cron: "43 2 * * *" # snapshot
    - cron: "7 4 * * *" # sync
  workflow_dispatch:
    inputs:
      mode:
        description: What to run
        type: choice
        options: [sync, drift, snapshot]
        default: sync
      until:
        description: Leave empty. Set by an earlier run.

env:
  # talos-chatops setup keeps this file up to date. It keeps your runners, paths, secrets, steps and jobs.
  # To maintain the file yourself, remove this variable.
  TALOS_CHATOPS_WORKFLOW_VERSION: 4

permissions: {}

jobs:
  # Compares the nodes with Git, for the dashboard.
  drift:
    if: startsWith(github.event.schedule, '17 ') || inputs.mode == 'drift'
    environment:
      name: talos-chatops
      deployment: false
    runs-on: talos
    timeout-minutes: 30
    permissions:
      contents: read
      pull-requests: read # to see whether a merge waits for its sync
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

  # Plans the syncs that had to wait. It changes no node.
  plan:
    if: |-
      !startsWith(github.event.schedule, '17 ') && !startsWith(github.event.schedule, '43 ') &&
      inputs.mode != 'drift' && inputs.mode != 'snapshot' && !inputs.until
    environment:
      name: talos-chatops
      deployment: false
    runs-on: talos
    timeout-minutes: 30
    permissions:
      contents: read
      pull-requests: write
      checks: write
      issues: write
      actions: read # to check that the environment has reviewers
      id-token: write # to log in to the secret store
    outputs:
      operations: ${{ steps.plan.outputs.operations }}
      until: ${{ steps.plan.outputs.until }}
    steps:
      - id: plan
        uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          mode: sync
          timeout-minutes: 360 # of the job operate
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

  # Starts a waiting sync when its maintenance window opens. It frees the runner whenever another job needs it.
  wait:
    needs: plan
    if: ${{ !cancelled() && (inputs.until || needs.plan.outputs.until) }}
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
          until: ${{ inputs.until || needs.plan.outputs.until }}
          timeout-minutes: 360 # of this job

  # Verifies each planned operation again, and executes it.
  # Don't add `concurrency`: a job holds its group while it waits for a reviewer. Operations queue for the cluster lock.
  operate:
    needs: plan
    if: ${{ !cancelled() && needs.plan.result == 'success' && needs.plan.outputs.operations != '' }}
    name: ${{ matrix.operation.command }}
    strategy:
      fail-fast: false
      matrix:
        # The output is escaped, so that the runner can't mistake a part of it for a secret.
        operation: ${{ fromJSON(fromJSON(format('"{0}"', needs.plan.outputs.operations || '[]'))) }}
    # An operation that needs a review names the environment with the reviewers.
    environment: ${{ matrix.operation.environment || 'talos-chatops' }}
    runs-on: ${{ matrix.operation.runner || 'talos' }}
    timeout-minutes: 360 # a longer operation continues in a new run
    permissions:
      contents: read
      pull-requests: write
      checks: write
      issues: write
      deployments: write
      actions: write # to read reviews, and to continue in a new run
      id-token: write # to log in to the secret store
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          mode: sync
          phase: operate
          operation: ${{ toJSON(matrix.operation) }}
          plan-digest: ${{ matrix.operation.digest }}
          timeout-minutes: 360 # of this job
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

  # Reports what the job operate couldn't, because it was rejected, got no runner, or lost its runner.
  close:
    needs: [plan, operate]
    if: always() && (needs.operate.result == 'failure' || needs.operate.result == 'cancelled') && needs.plan.outputs.operations != ''
    name: close ${{ matrix.operation.command }}
    strategy:
      fail-fast: false
      matrix:
        # The output is escaped, so that the runner can't mistake a part of it for a secret.
        operation: ${{ fromJSON(fromJSON(format('"{0}"', needs.plan.outputs.operations || '[]'))) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      contents: read
      actions: read
      checks: read
      issues: write
      pull-requests: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          phase: close
          operation: ${{ toJSON(matrix.operation) }}

  # Tells people if a task's job got no runner, or lost its runner.
  report:
    needs: [drift, snapshot, plan]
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
          mode: ${{ needs.snapshot.result != 'skipped' && 'snapshot' || needs.plan.result != 'skipped' && 'sync' || 'drift' }}
