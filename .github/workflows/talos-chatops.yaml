# Everything that needs the cluster's credentials. Call it from chatops.yaml (or bot.yaml) and schedule.yaml in
# examples/workflows. The credentials come from environments that only the default branch can use.
#
# The plan job answers commands and posts plans. Each operation gets an operate job, which waits for the reviewers of
# the cluster's environment. That job verifies the command again, then executes it.
name: Talos ChatOps

on:
  workflow_call:
    inputs:
      runner:
        description: The runner that can reach the nodes. One label, or the name of a scale set.
        type: string
        default: talos
      operate-runner:
        description: "Another runner for the jobs that change the cluster (default: the same runner)."
        type: string
        default: ""
      environment:
        description: The environment with the secrets, for jobs that need no review. Empty if your GitHub plan has none.
        type: string
        default: talos-chatops
      mode:
        description: "What a run without a command or a pull request does: sync, drift or snapshot."
        type: string
        default: sync
      cluster:
        description: The cluster to use if a command names none.
        type: string
        default: ""
      reports:
        description: With one job for each cluster, the output `report` of the jobs for the clusters under `after`.
        type: string
        default: ""
      config-path:
        description: Path of the settings file on the default branch.
        type: string
        default: .github/talos-chatops.yaml
      timeout-minutes:
        description: The time limit of a job that changes the cluster. A longer operation continues in a new run.
        type: number
        default: 360
    outputs:
      report:
        description: Whether the cluster in the input `cluster` has passed the commit.
        value: ${{ jobs.plan.outputs.report }}
    # A job gets a secret of its environment only if the caller passes that name.
    secrets:
      TALOSCONFIG:
        description: The contents of a talosconfig. Omit it if the runner has one.
        required: false
      TEAM_TOKEN:
        description: A token that can read the organization's members. Required if permissions name teams.
        required: false
      AKEYLESS_ACCESS_ID:
        required: false
      AKEYLESS_ACCESS_KEY:
        required: false
      OP_CONNECT_TOKEN:
        required: false
      OP_SERVICE_ACCOUNT_TOKEN:
        required: false
      SOPS_AGE_KEY:
        required: false
      S3_ACCESS_KEY_ID:
        required: false
      S3_SECRET_ACCESS_KEY:
        required: false
      TALOS_SNAPSHOT_KEY:
        description: The age private key that decrypts snapshots for a restore. Store it in the cluster's environment.
        required: false

permissions: {}

jobs:
  # Keeps strangers' comments and pull requests off your runner.
  # `author_association` can't: it hides private members of an organization.
  admit:
    if: >-
      (github.event.issue.pull_request && contains(github.event.comment.body, '/talos')) ||
      (github.event.workflow_run.event == 'pull_request' &&
      github.event.workflow_run.head_repository.id == github.event.repository.id)
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      author: ${{ steps.admit.outputs.author }}
    steps:
      - name: Check out talos-chatops at the commit of this workflow
        uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          repository: ${{ job.workflow_repository }}
          # An empty ref would check out the caller's code. Fail instead.
          ref: ${{ job.workflow_sha || 'this-server-has-no-job.workflow_sha' }}
          path: .talos-chatops
          sparse-checkout: dist/action
          persist-credentials: false
      - id: admit
        uses: ./.talos-chatops
        with:
          phase: admit
          config-path: ${{ inputs.config-path }}

  plan:
    needs: admit
    # Without a status function, GitHub skips every job that follows a skipped one.
    if: >-
      !cancelled() && inputs.mode != 'snapshot' &&
      (needs.admit.outputs.author == 'admitted' ||
      github.event_name == 'push' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
    # An older diff of a branch must not finish last.
    concurrency: talos-plan-${{ inputs.cluster }}-${{ github.event.workflow_run.head_branch || github.run_id }}
    environment:
      name: ${{ inputs.environment }}
      deployment: false
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
      pull-requests: write
      # To create the plan's check run and read the bot's request.
      checks: write
      # For the drift issue.
      issues: write
      # To check that the environment has required reviewers.
      actions: read
      # To log in to a secret store with `accessType: github`.
      id-token: write
    outputs:
      operations: ${{ steps.plan.outputs.operations }}
      report: ${{ steps.plan.outputs.report }}
    steps:
      - name: Check out talos-chatops at the commit of this workflow
        uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          repository: ${{ job.workflow_repository }}
          # An empty ref would check out the caller's code. Fail instead.
          ref: ${{ job.workflow_sha || 'this-server-has-no-job.workflow_sha' }}
          path: .talos-chatops
          sparse-checkout: dist/action
          persist-credentials: false
      - id: plan
        uses: ./.talos-chatops
        with:
          mode: ${{ inputs.mode }}
          check: ${{ inputs.mode != 'drift' }}
          fail-on-unreachable: ${{ inputs.mode == 'drift' }}
          reports: ${{ inputs.reports }}
          timeout-minutes: ${{ inputs.timeout-minutes }}
          cluster: ${{ inputs.cluster }}
          config-path: ${{ inputs.config-path }}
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

  # Tells the pull request if no runner takes the plan job within two minutes.
  watch:
    needs: admit
    if: needs.admit.outputs.author == 'admitted'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      actions: read
      pull-requests: write
    steps:
      - name: Check out talos-chatops at the commit of this workflow
        uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          repository: ${{ job.workflow_repository }}
          # An empty ref would check out the caller's code. Fail instead.
          ref: ${{ job.workflow_sha || 'this-server-has-no-job.workflow_sha' }}
          path: .talos-chatops
          sparse-checkout: dist/action
          persist-credentials: false
      - uses: ./.talos-chatops
        with:
          phase: watch

  snapshot:
    if: inputs.mode == 'snapshot'
    concurrency: talos-snapshot-${{ inputs.cluster }}
    environment:
      name: ${{ inputs.environment }}
      deployment: false
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
      # To delete old artifacts.
      actions: write
    steps:
      - name: Check out talos-chatops at the commit of this workflow
        uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          repository: ${{ job.workflow_repository }}
          # An empty ref would check out the caller's code. Fail instead.
          ref: ${{ job.workflow_sha || 'this-server-has-no-job.workflow_sha' }}
          path: .talos-chatops
          sparse-checkout: dist/action
          persist-credentials: false
      - uses: ./.talos-chatops
        with:
          mode: snapshot
          cluster: ${{ inputs.cluster }}
          config-path: ${{ inputs.config-path }}
          talosconfig: ${{ secrets.TALOSCONFIG }}
        env:
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}

  operate:
    needs: plan
    if: ${{ !cancelled() && needs.plan.result == 'success' && needs.plan.outputs.operations != '' }}
    name: ${{ matrix.operation.command }}
    strategy:
      fail-fast: false
      matrix:
        # The output is escaped, so that the runner can't mistake a part of it for a secret. The inner call unescapes it.
        operation: ${{ fromJSON(fromJSON(format('"{0}"', needs.plan.outputs.operations || '[]'))) }}
    # The operation names an environment if its reviewers have to approve.
    environment: ${{ matrix.operation.environment || inputs.environment }}
    # Don't add `concurrency`: a job holds its group while it waits for a reviewer. Operations queue for the cluster lock.
    runs-on: ${{ matrix.operation.runner || inputs.operate-runner || inputs.runner }}
    timeout-minutes: ${{ inputs.timeout-minutes }}
    permissions:
      contents: read
      pull-requests: write
      deployments: write
      # To read the bot's request and its approval, and to record the outcome of a merge.
      checks: write
      issues: write
      # To read reviews, and to start a new run before the time limit, or before this runner's node goes down.
      actions: write
      # To log in to a secret store with `accessType: github`.
      id-token: write
    steps:
      - name: Check out talos-chatops at the commit of this workflow
        uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          repository: ${{ job.workflow_repository }}
          # An empty ref would check out the caller's code. Fail instead.
          ref: ${{ job.workflow_sha || 'this-server-has-no-job.workflow_sha' }}
          path: .talos-chatops
          sparse-checkout: dist/action
          persist-credentials: false
      - uses: ./.talos-chatops
        with:
          mode: ${{ inputs.mode }}
          phase: operate
          operation: ${{ toJSON(matrix.operation) }}
          plan-digest: ${{ matrix.operation.digest }}
          timeout-minutes: ${{ inputs.timeout-minutes }}
          cluster: ${{ inputs.cluster }}
          config-path: ${{ inputs.config-path }}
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

  # Tells the pull request that a reviewer has rejected the operation. The bot does that for its own requests.
  close:
    needs: [plan, operate]
    name: close ${{ matrix.operation.command }}
    if: ${{ !cancelled() && needs.operate.result == 'failure' && !github.event.inputs.request-id }}
    strategy:
      matrix:
        operation: ${{ fromJSON(fromJSON(format('"{0}"', needs.plan.outputs.operations || '[]'))) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      actions: read
      pull-requests: write
    steps:
      - name: Check out talos-chatops at the commit of this workflow
        uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          repository: ${{ job.workflow_repository }}
          # An empty ref would check out the caller's code. Fail instead.
          ref: ${{ job.workflow_sha || 'this-server-has-no-job.workflow_sha' }}
          path: .talos-chatops
          sparse-checkout: dist/action
          persist-credentials: false
      - uses: ./.talos-chatops
        with:
          phase: close
          operation: ${{ toJSON(matrix.operation) }}
