/**
 * A gate is a condition that must hold before a node changes: a function from an observation to findings.
 *
 * To add a gate, add its code here and to the docs, and write the function in `gates/`. Call it from `gateNode` (before
 * each node), `gateOperation` (once) or `gateCluster` (`health`). Gates that need the diff are in `operations/`.
 */

import type { ConsentName } from "../shared/consents.ts";
import type { Problem } from "../shared/errors.ts";

/** Part of the result JSON. Don't rename a code. */
export type GateCode =
  | "bootstrap_file_unused"
  | "bootstrap_step_missing"
  | "bootstrap_variable_unset"
  | "budget_blocks_drain"
  | "canary_unusable"
  | "check_error"
  | "check_false"
  | "check_matches_nothing"
  | "check_not_run"
  | "check_still_false"
  | "config_invalid"
  | "config_not_in_effect"
  | "config_owner"
  | "cordoned_by_other"
  | "credential_expiring"
  | "credential_role"
  | "dangerous_change"
  | "default_branch_used"
  | "disk_ambiguous"
  | "disk_not_empty"
  | "disk_not_found"
  | "downtime_not_accepted"
  | "drain_deletes_pods"
  | "drain_loses_data"
  | "drain_skipped"
  | "effect_unreadable"
  | "etcd_alarm"
  | "etcd_degraded"
  | "etcd_foreign_member"
  | "etcd_fragmented"
  | "etcd_has_quorum"
  | "etcd_lag"
  | "etcd_learner"
  | "etcd_members_differ"
  | "etcd_members_unexpected"
  | "etcd_no_leader"
  | "etcd_not_bootstrapped"
  | "etcd_old_member"
  | "etcd_quorum"
  | "etcd_quorum_lost"
  | "etcd_split"
  | "etcd_two_members"
  | "etcd_unreadable"
  | "grants_access"
  | "helm_unusable"
  | "image_missing"
  | "image_unverified"
  | "job_due"
  | "job_invalid"
  | "job_skipped"
  | "journal_invalid"
  | "journal_too_large"
  | "kubernetes_api_restart"
  | "kubernetes_change"
  | "kubernetes_nodes_differ"
  | "kubernetes_removed_feature"
  | "kubernetes_skew"
  | "kubernetes_unreadable"
  | "kubernetes_version"
  | "kustomize_missing"
  | "leader_election"
  | "lock_held"
  | "lock_unavailable"
  | "namespace_incomplete"
  | "machine_not_found"
  | "machine_unverified"
  | "node_damaged"
  | "manifest_kept"
  | "node_identity"
  | "node_keeps_bad_change"
  | "node_left_out"
  | "node_off"
  | "node_role"
  | "node_not_ready"
  | "node_pressure"
  | "node_still_running"
  | "node_unreachable"
  | "omni_managed"
  | "operation_unfinished"
  | "order_skipped"
  | "other_base"
  | "outside_window"
  | "partition_unknown"
  | "platform_unsupported"
  | "pod_status_unreadable"
  | "powercycle_unsupported"
  | "probe_failed"
  | "reboot_needed"
  | "repository_behind"
  | "runner_in_cluster"
  | "runner_place_unknown"
  | "schematic_drops_extensions"
  | "schematic_new"
  | "secure_boot_installer"
  | "services_unhealthy"
  | "snapshot_refused"
  | "snapshot_unsigned"
  | "snapshot_outdated"
  | "staged_config"
  | "staged_upgrade"
  | "rollback_unsafe"
  | "meta_full"
  | "fallback_lost"
  | "change_not_active"
  | "change_not_verified"
  | "upgrader_at_work"
  | "upgrader_conflict"
  | "upgrader_unreadable"
  | "version_kept"
  | "virtual_ip_endpoint"
  | "version_path"
  | "version_unchecked"
  | "topology_key_unknown"
  | "workers_unavailable"
  | "node_degraded"
  | "pod_network_down"
  | "node_unverified"
  | "drain_without_target";

export interface GateFinding extends Problem {
  readonly code: GateCode;
  /** An error blocks the operation. A warning is shown to the approver. */
  readonly severity: "error" | "warning";
  /** The observed facts, such as `talos-m01: 2 of 3 members`. */
  readonly evidence: readonly string[];
  readonly node?: string;
  /** The name for `--allow` that makes this finding a warning. Set by `requireConsent`. */
  readonly consent?: ConsentName;
}

/** Returns the findings that block an operation. */
export const errorsOf = (findings: readonly GateFinding[]) => findings.filter(({ severity }) => severity === "error");

/** Puts errors before warnings, and keeps the order within each. */
export function errorsFirst(findings: readonly GateFinding[]): readonly GateFinding[] {
  return [...errorsOf(findings), ...findings.filter(({ severity }) => severity === "warning")];
}

/** Returns a copy of the finding that doesn't block. */
export const asWarning = (finding: GateFinding): GateFinding => ({ ...finding, severity: "warning" });
