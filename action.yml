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
    description: Token for reading team members. Required if permission rules in the settings refer to teams.
    required: false
    default: ""
  mode:
    description: "`plan` posts the diff. `drift` reports it on the dashboard. `auto` uses `drift` on a schedule, otherwise `plan`. `snapshot` saves an etcd snapshot. `sync` runs automatic sync for merges, pushes and maintenance windows."
    required: false
    default: auto
  phase:
    description: "`plan` handles commands and posts plans. `operate` executes one planned operation. `wait` starts a sync when its maintenance window opens. `watch` reports a job that no runner picks up. `admit` checks who wrote a comment or started a diff. `close` reports a job that was rejected or interrupted."
    required: false
    default: plan
  operation:
    description: "Operate and close phase: one element of the plan phase's output `operations`, as JSON."
    required: false
    default: ""
  plan-digest:
    description: "Operate phase: the ID of the approved plan."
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
    description: "The `timeout-minutes` of the job that executes operations. A longer operation pauses before the timeout and resumes in a new run."
    required: false
    default: "360"

outputs:
  changed:
    description: "`true` if a node has changes, or an offline plan lists a changed file."
  nodes:
    description: The nodes with changes, as a JSON array of `<cluster>/<node>`.
  reboot:
    description: The nodes that would reboot, as a JSON array of `<cluster>/<node>`. In an offline diff, a Talos upgrade counts as a reboot.
  digest:
    description: The ID of the plan. With several clusters, one ID covers all plans.
  result:
    description: The full result as JSON, with stable reason codes.
  operate:
    description: "Plan phase: `true` if there is an operation to execute."
  operations:
    description: "Plan phase: the operations to execute, as escaped JSON for a matrix. Empty if there are none."
  until:
    description: "Mode `sync`: the time at which a pending sync should run next. Empty unless its maintenance window is open or opens soon."
  report:
    description: "Mode `sync` with `cluster`: whether that cluster runs the commit successfully. Empty if no other cluster waits for it."
  author:
    description: "Admit phase: `admitted` for a command or a live diff, unless it was started by a user without access."
  outcome:
    description: "Operate phase: `succeeded`, `failed`, `refused`, `cancelled`, `paused` or `handed-over`."

runs:
  using: node24
  main: dist/action/index.mjs
  post: dist/action/post.mjs
