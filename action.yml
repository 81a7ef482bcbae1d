name: Talos ChatOps
description: Manage Talos Linux clusters from pull requests. Posts redacted config diffs, and changes nodes after approval.
author: talos-chatops
branding:
  icon: git-pull-request
  color: orange

inputs:
  github-token:
    description: Token for reading the repository and posting comments, check runs and the dashboard.
    required: false
    default: ${{ github.token }}
  team-token:
    description: Token for reading team members. Required if the permissions in the settings name teams.
    required: false
    default: ""
  mode:
    description: "`plan` posts the diff. `drift` reports it on the dashboard. `auto` uses `drift` on a schedule, otherwise `plan`. `snapshot` saves an etcd snapshot. `sync` follows merges, pushes and maintenance windows."
    required: false
    default: auto
  phase:
    description: "`plan` answers commands and posts plans. `operate` executes one planned operation. `wait` starts a sync when its maintenance window opens. `watch` reports a job that gets no runner. `admit` checks who wrote a comment or started a diff. `close` reports a job that was rejected or has lost its runner."
    required: false
    default: plan
  operation:
    description: "Operate and close phase: one element of the plan phase's output `operations`, as JSON."
    required: false
    default: ""
  plan-digest:
    description: "Operate phase: the id of the approved plan."
    required: false
    default: ""
  until:
    description: "Wait phase: the plan phase's output `until`."
    required: false
    default: ""
  reports:
    description: "Mode `sync` with `cluster`: the output `report` of the jobs for the clusters under `after`, separated by spaces."
    required: false
    default: ""
  cluster:
    description: "Name of the cluster in the settings (default: all clusters)."
    required: false
    default: ""
  nodes:
    description: Node names, globs, `all`, `controlplane` or `workers`, separated by spaces or commas.
    required: false
    default: all
  config-path:
    description: Path of the settings file on the default branch.
    required: false
    default: .github/talos-chatops.yaml
  talosconfig:
    description: "Path or contents of a talosconfig (default: the file that talosctl would use)."
    required: false
    default: ""
  root:
    description: Read the config from this folder instead of the API. Ignored for pull requests from forks.
    required: false
    default: ""
  comment:
    description: Post the diff as a pull request comment, and keep it up to date.
    required: false
    default: "true"
  check:
    description: Create a check run on the commit.
    required: false
    default: "true"
  fail-on-changes:
    description: Fail the step if a node has changes.
    required: false
    default: "false"
  fail-on-unreachable:
    description: Fail the step if a node is unreachable.
    required: false
    default: "false"
  timeout-minutes:
    description: "The `timeout-minutes` of the job that executes operations. A longer operation pauses in time, and continues in a new run."
    required: false
    default: "360"

outputs:
  changed:
    description: "`true` if a node has changes, or an offline plan lists a changed file."
  nodes:
    description: The nodes with changes, as a JSON array of `<cluster>/<node>`.
  reboot:
    description: The nodes that would reboot, as a JSON array of `<cluster>/<node>`. In an offline diff, a Talos upgrade counts.
  digest:
    description: The id of the plan. With several clusters, one id covers all plans.
  result:
    description: The full result as JSON, with stable reason codes.
  operate:
    description: "Plan phase: `true` if there is an operation to execute."
  operations:
    description: "Plan phase: the operations to execute, as escaped JSON for a matrix. Empty if there are none."
  until:
    description: "Mode `sync`: when a waiting sync needs its next run. Empty unless its maintenance window is open or near."
  report:
    description: "Mode `sync` with `cluster`: whether that cluster has passed the commit. Empty if no other cluster waits for it."
  author:
    description: "Admit phase: `admitted` for a command or a live diff, unless a stranger started it."
  outcome:
    description: "Operate phase: `succeeded`, `failed`, `refused`, `cancelled`, `paused` or `handed-over`."

runs:
  using: node24
  main: dist/action/index.mjs
  post: dist/action/post.mjs
