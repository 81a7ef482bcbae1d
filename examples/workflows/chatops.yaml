# Posts live diffs, runs commands such as `/talos upgrade talos-m02`, and handles pushes to the default branch.
# Store its secrets in the environments, not in the repository: only the default branch can use the environments.
name: Talos
run-name: ${{ inputs.command && format('/talos {0}', inputs.command) || 'Talos' }}

on:
  issue_comment:
    types: [created]
  # Starts the live diff after the offline diff. It runs on the default branch, and uses no files from the triggering run.
  workflow_run:
    workflows: ["Talos config diff"]
    types: [completed]
  push:
    branches: ["main"]
    paths: [".github/workflows/talos-chatops.yaml", "talos/**", ".github/talos-chatops.yaml"]
  workflow_dispatch:
    inputs:
      command:
        description: "A command without /talos: upgrade talos-m02"
      pull-request:
        description: Use the head of this pull request
      sha:
        description: A commit on the default branch, or the expected head of the pull request
      cluster:
        description: Name of the cluster in the settings
      operation:
        description: Leave empty. Set by an earlier run.
  # The scheduled sync calls this workflow, and so also starts any job that you add here.
  workflow_call:
    outputs:
      until:
        value: ${{ jobs.plan.outputs.until }}

env:
  # talos-chatops setup keeps this file up to date. It preserves your runners, paths, secrets, steps and jobs.
  # To maintain the file yourself, remove this variable.
  TALOS_CHATOPS_WORKFLOW_VERSION: 5

permissions: {}

jobs:
  # Prevents unauthorized users from starting jobs on your runner. `author_association` isn't enough, because it hides private members of an organization.
  admit:
    if: |-
      (contains(github.event.comment.body, '/talos') && !startsWith(github.event.comment.body, '<!-- talos-chatops ') &&
      (github.event.issue.pull_request || startsWith(github.event.issue.body, '<!-- talos-chatops issue '))) ||
      (github.event.workflow_run.event == 'pull_request' &&
      github.event.workflow_run.head_repository.id == github.event.repository.id)
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      author: ${{ steps.admit.outputs.author }}
    steps:
      - id: admit
        uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          phase: admit

  # Replies to commands, posts diffs and plans, and checks the runner after setup. This job never changes a node.
  plan:
    needs: admit
    # Without a status function, GitHub skips every job that follows a skipped one.
    if: |-
      !cancelled() && (needs.admit.outputs.author == 'admitted' ||
      github.event_name == 'push' || github.event_name == 'workflow_dispatch' || github.event_name == 'schedule')
    # Prevents an outdated diff from overwriting a newer one.
    concurrency: talos-plan-${{ github.event.workflow_run.head_branch || github.run_id }}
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
          timeout-minutes: 360 # must match the timeout of the operate job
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

  # Comments on the pull request if no runner picks up the plan job within two minutes.
  watch:
    needs: admit
    if: |-
      !cancelled() && (needs.admit.outputs.author == 'admitted' ||
      contains(github.event.head_commit.message, 'Set up talos-chatops') ||
      contains(github.event.head_commit.message, 'talos-chatops/setup'))
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      contents: read
      actions: read
      pull-requests: write
      issues: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          phase: watch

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
    # An operation that requires approval runs in the environment with the required reviewers.
    environment: ${{ matrix.operation.environment || 'talos-chatops' }}
    runs-on: ${{ matrix.operation.runner || 'talos' }}
    timeout-minutes: 360 # a longer operation continues in a new run
    permissions:
      contents: read
      pull-requests: write
      checks: write
      issues: write
      actions: write # to read reviews, and to continue in a new run
      id-token: write # to log in to the secret store
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
        with:
          mode: sync
          phase: operate
          operation: ${{ toJSON(matrix.operation) }}
          plan-digest: ${{ matrix.operation.digest }}
          timeout-minutes: 360 # must match the timeout of this job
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
          TALOS_SNAPSHOT_KEY: ${{ secrets.TALOS_SNAPSHOT_KEY }}

  # Reports the result of a job that was rejected, never started, or was interrupted.
  # It runs for each failed operation, or once if an unattended plan fails.
  close:
    needs: [plan, operate]
    if: |-
      always() && (contains(needs.*.result, 'failure') || contains(needs.*.result, 'cancelled')) &&
      (needs.plan.result == 'success' && needs.plan.outputs.operations != '' || inputs.operation ||
      github.event_name == 'push' || github.event_name == 'schedule' ||
      github.event_name == 'workflow_dispatch' && !inputs.command)
    name: close ${{ matrix.operation.command }}
    strategy:
      fail-fast: false
      matrix:
        operation: ${{ fromJSON(fromJSON(format('"{0}"', needs.plan.result == 'success' && needs.plan.outputs.operations || '[0]'))) }}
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
          mode: sync
          operation: ${{ matrix.operation && toJSON(matrix.operation) || '' }}
