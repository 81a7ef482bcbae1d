import { retryHint } from "../../chatops/refusals.ts";
import type { GateCode } from "../../health/gate.ts";
import type { ErrorCode } from "../../shared/errors.ts";

export interface ReasonText {
  /** A phrase that follows a colon. */
  readonly text: string;
  readonly next: string;
  /** Repeating the command is enough to fix it. */
  readonly again?: true;
}

/** Reported by GitHub, not by one of our errors. */
type RunCode = "run_deleted";

const plan = "See the plan comment for details.";
const answer = "See the reply on the pull request for details.";
const gate = "Fix the errors in the plan, then comment `<command>`.";
const log = "See the workflow run's log for details.";
const settings = "Fix the settings on the default branch, then comment `<command>`.";

const reasons: Readonly<Partial<Record<ErrorCode | RunCode, ReasonText>>> = {
  canary_failed: { text: "a node failed with the change and was reverted", next: answer },
  canary_not_reverted: { text: "a node failed with the change and hasn't recovered", next: answer },
  approval_missing: {
    text: "the required approval is missing",
    next: "Comment `<command>`, and ask a second person to approve it.",
  },
  approval_unavailable: { text: "nobody can approve it", next: answer },
  cancelled: { text: "it was cancelled", next: "Comment `/talos continue` to resume." },
  cluster_unknown: { text: "unknown cluster", next: answer },
  command_invalid: { text: "invalid command", next: answer },
  comment_changed: { text: "the comment was edited or deleted", next: retryHint, again: true },
  config_invalid: { text: "a machine config is invalid", next: plan },
  config_rejected: { text: "a node rejected the config", next: "Fix the config, then comment `<command>`." },
  confirmation_missing: { text: "--confirm with the node's name is missing", next: answer },
  credential_invalid: { text: "the runner's credential is invalid", next: log },
  drain_blocked: { text: "a node's drain is blocked", next: answer },
  fork_refused: { text: "a fork can't change the cluster", next: "Push the change to a branch of this repository." },
  gate_refused: { text: "a built-in check blocks the operation", next: gate },
  github_failed: { text: "GitHub's API failed", next: retryHint, again: true },
  head_moved: {
    text: "the pull request has new commits",
    next: "Review the new commits, then comment the command again.",
    again: true,
  },
  job_failed: { text: "a Kubernetes Job failed", next: "Fix the cause, then resume with `/talos continue`." },
  kubernetes_failed: { text: "a Kubernetes API call failed", next: log },
  kubernetes_unreachable: { text: "the runner can't reach the Kubernetes API", next: log },
  lock_held: {
    text: "the cluster is locked",
    next: "Check `/talos status`. To release the lock, use `/talos unlock`.",
  },
  node_busy: { text: "a node is busy", next: retryHint, again: true },
  node_failed: { text: "a node failed", next: "Check the node, then resume with `/talos continue`." },
  rollback_failed: { text: "a node's other boot entry didn't start", next: answer },
  node_rolled_back: {
    text: "a node came back with its old version",
    next: "Check the node's console and logs before trying again.",
  },
  node_timeout: {
    text: "a step on a node timed out",
    next: "Check the node, then resume with `/talos continue`.",
  },
  node_unknown: { text: "unknown node", next: answer },
  nothing_to_continue: { text: "there is nothing to continue", next: "Check the nodes with `/talos status`." },
  operation_refused: { text: "it would harm the cluster", next: plan },
  operation_unsupported: { text: "this version doesn't support the operation", next: answer },
  permission_denied: { text: "permission denied", next: "Use `/talos whoami` to see what you can run." },
  plan_unseen: { text: "its plan wasn't visible in full", next: answer },
  plan_changed: {
    text: "the approved plan is out of date",
    next: "Review the new plan, then comment `<command>`.",
    again: true,
  },
  ref_refused: { text: "the workflow did not run on the default branch", next: "Let the bot start the workflow." },
  request_expired: { text: "the request expired", next: retryHint, again: true },
  request_unknown: { text: "the run does not belong to the request", next: "Let the bot start the workflow." },
  rerun_refused: { text: "re-runs aren't allowed", next: retryHint, again: true },
  run_deleted: { text: "its workflow run was deleted", next: retryHint, again: true },
  secret_missing: { text: "a referenced secret is missing", next: plan },
  secret_store_failed: { text: "the secret store cannot be read", next: log },
  settings_invalid: { text: "the settings are invalid", next: settings },
  settings_missing: { text: "the default branch has no settings", next: settings },
  snapshot_invalid: { text: "the etcd snapshot is incomplete", next: log },
  snapshot_refused: { text: "the etcd snapshot can't be stored there", next: answer },
  talosconfig_invalid: { text: "the runner's talosconfig is invalid", next: log },
  template_invalid: { text: "a template is invalid", next: plan },
  timeout: { text: "a step timed out", next: log },
  unreachable: { text: "the runner can't reach the nodes", next: log },
  workflow_outdated: { text: "the workflow doesn't fit this version of talos-chatops", next: answer },
};

/** The plan comment has the details. */
const gateTexts: Readonly<Record<Exclude<GateCode, ErrorCode>, string>> = {
  bootstrap_file_unused: "no stage uses a file in the bootstrap folder",
  bootstrap_step_missing: "a recipe has a step that bootstrap doesn't do",
  bootstrap_variable_unset: "a helmfile uses a variable that isn't set",
  budget_blocks_drain: "a PodDisruptionBudget blocks the drain",
  canary_unusable: "the chosen node can't be changed first",
  check_error: "a health check can't be evaluated",
  check_false: "a health check failed",
  check_matches_nothing: "a health check matches no objects",
  check_not_run: "a check Job hasn't run",
  check_still_false: "a check was false after the last node",
  job_invalid: "the manifest of a Job can't be used",
  job_skipped: "the operation doesn't run a Job",
  config_owner: "another tool owns the configs",
  cordoned_by_other: "someone else cordoned a node",
  credential_expiring: "the talosconfig's certificate is about to expire",
  credential_role: "the talosconfig lacks the required role",
  default_branch_used: "the bootstrap files come from the default branch",
  disk_ambiguous: "a config selects several disks",
  disk_not_empty: "an install disk has partitions",
  disk_not_found: "a config selects no disk",
  grants_access: "a change grants access",
  other_base: "the pull request isn't for the default branch",
  dangerous_change: "a dangerous change needs --allow",
  downtime_not_accepted: "taking down the only control plane node needs --accept-downtime",
  drain_deletes_pods: "the drain may delete pods regardless of their budgets",
  drain_loses_data: "the drain deletes pods or their data",
  drain_skipped: "pods go down with their node",
  etcd_alarm: "etcd has an active alarm",
  etcd_degraded: "an etcd member is unhealthy",
  etcd_foreign_member: "a node is a member of another etcd cluster",
  etcd_fragmented: "etcd is due for a defragmentation",
  etcd_has_quorum: "etcd still has a quorum",
  etcd_lag: "an etcd member is lagging",
  etcd_learner: "a node is still joining etcd",
  etcd_members_differ: "the etcd members report different member lists",
  etcd_members_unexpected: "the etcd members don't match the control plane nodes",
  etcd_no_leader: "etcd has no leader",
  etcd_not_bootstrapped: "etcd is not bootstrapped",
  etcd_old_member: "etcd still has a member for the old machine",
  etcd_quorum: "etcd would lose its quorum",
  etcd_quorum_lost: "etcd has lost its quorum",
  etcd_split: "the nodes run separate etcd clusters",
  etcd_two_members: "etcd has two members and needs both for quorum",
  etcd_unreadable: "etcd can't be read",
  helm_unusable: "helm or helmfile is missing or too old",
  image_missing: "the installer image doesn't exist",
  image_unverified: "the installer image couldn't be verified",
  journal_invalid: "the stored progress of the last operation is invalid",
  journal_too_large: "the operation has too many nodes to store its progress",
  kubernetes_api_restart: "the only API server restarts",
  kubernetes_change: "the config changes a Kubernetes version",
  kubernetes_nodes_differ: "the Kubernetes nodes don't match the settings",
  kubernetes_removed_feature: "the config uses a feature that this Kubernetes version removed",
  kubernetes_unreadable: "Kubernetes can't be read",
  kubernetes_skew: "the cluster has an unsupported version skew",
  kubernetes_version: "unsupported Kubernetes upgrade path",
  kustomize_missing: "neither kustomize nor kubectl is installed",
  namespace_incomplete: "a namespace may be missing or incomplete",
  lock_unavailable: "the cluster lock can't be reached",
  machine_not_found: "a machine isn't in maintenance mode",
  machine_unverified: "a machine can't prove who it is",
  node_damaged: "another node is unhealthy",
  manifest_kept: "kube-proxy can't be updated",
  node_identity: "a different node answers at a configured address",
  node_role: "a live node doesn't have the role that the repository gives it",
  node_keeps_bad_change: "a node has a change that has failed on another one",
  node_left_out: "a worker is left out",
  node_off: "a worker is off",
  node_not_ready: "a node is not ready",
  node_still_running: "the old machine still runs",
  node_unreachable: "a node cannot be reached",
  omni_managed: "Omni manages the cluster",
  operation_unfinished: "an earlier operation is unfinished",
  order_skipped: "an earlier cluster hasn't been healthy with this commit yet",
  outside_window: "no maintenance window is open",
  partition_unknown: "the node has no such partition",
  platform_unsupported: "Talos can't do this in a container",
  pod_status_unreadable: "Talos can't read the status of the static pods",
  powercycle_unsupported: "Talos has no power cycle option for this command",
  reboot_needed: "the change needs a reboot, but the mode doesn't allow one",
  repository_behind: "a node runs a newer version than the repository names",
  runner_in_cluster: "the runner is on a node that would be wiped",
  snapshot_outdated: "newer backups may be missing",
  snapshot_unsigned: "the snapshot has no signature",
  runner_place_unknown: "the runner's node is unknown",
  schematic_drops_extensions: "the new image lacks extensions that a node runs",
  schematic_new: "the Image Factory doesn't know the schematic yet",
  secure_boot_installer: "the installer doesn't match a node's Secure Boot state",
  services_unhealthy: "a node has unhealthy services",
  staged_config: "a node has a staged config",
  rollback_unsafe: "a node's other boot entry isn't safe to start",
  meta_full: "a node has no free META key",
  fallback_lost: "an install would delete the last Talos that worked",
  change_not_active: "a change isn't active yet",
  change_not_verified: "a change can't be verified",
  config_not_in_effect: "a node's config isn't in effect",
  effect_unreadable: "a node doesn't show whether its config is in effect",
  upgrader_at_work: "another tool is upgrading a node",
  upgrader_conflict: "another tool also upgrades the nodes",
  upgrader_unreadable: "the objects of other upgraders can't be read",
  version_kept: "a machine keeps its installed Talos version",
  staged_upgrade: "a node has a staged upgrade",
  version_unchecked: "a version is newer than talos-chatops knows",
  version_path: "unsupported Talos upgrade path",
  topology_key_unknown: "no Node has the topology label",
  workers_unavailable: "too many workers are down",
  virtual_ip_endpoint: "the talosconfig's endpoint moves between nodes",
};

const byCode = new Map<string, ReasonText>([
  ...Object.entries(gateTexts).map(([code, text]) => [code, { text, next: gate }] as const),
  ...Object.entries(reasons),
]);

/** Explains a reason code, and names the next step. A newer action can report a code that this bot doesn't know. */
export function reasonText(code: string | undefined): ReasonText {
  if (code === undefined) return { text: "the run reported no reason", next: log };
  return byCode.get(code) ?? { text: `reason ${code}`, next: log };
}
