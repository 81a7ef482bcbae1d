/**
 * Decides which repairs wait for the storage checks.
 *
 * A repair skips the checks, because it may be what fixes them. But an unhealthy node can still have working replicas.
 * For example, a Talos bug makes m01 and m02 report that they aren't ready. The repair of m01 starts at once, and m02
 * then waits until the replicas of m01 are rebuilt.
 */

import { canDrain, isAutomaticRevertOf } from "../../health/repair.ts";
import { hasRecordedCordon } from "../state/node-attempt.ts";
import { type NodeRecord, unverifiedBaseline } from "../state/operation-record.ts";
import type { ClusterAndActions, RolloutNode, RolloutScope } from "./rollout-scope.ts";

/** Checks whether a planned repair has to wait for the storage checks before it reboots its node. */
export function awaitsStorage({ name, task }: RolloutNode, scope: RolloutScope<ClusterAndActions>): boolean {
  const { plan, journal, state } = scope;
  const { repairs = [] } = plan.intent;
  const isPlannedRepair = repairs.includes(name) && !isAutomaticRevertOf(name, plan.intent);
  const reboots = task?.intent.disrupts && !task.unchanged;
  if (!plan.checksStorage || !isPlannedRepair || !reboots) return false;

  return canDrain(state.cluster, name) && hasTakenDownAnother(name, journal.nodes, repairs);
}

/**
 * Checks whether the operation may have taken down a node other than this one.
 *
 * The journal doesn't say how an earlier round of a sync changed a node, so any such change counts. So does a reboot by
 * an operation that this one has taken over, unless that node needs a repair too. Repeating a paused command therefore
 * doesn't skip the wait, and the first repair after a faulty release still starts at once.
 */
export function hasTakenDownAnother(name: string, entries: readonly NodeRecord[], repairs: readonly string[]): boolean {
  return entries.some((entry) => {
    const hasInheritedReboot = unverifiedBaseline(entry)?.probeTargets?.hasRebooted && !repairs.includes(entry.name);
    // Once an inherited node is verified, only its uncordon shows that it was out of service.
    const wasOutOfService = entry.attempt?.disruption !== undefined || hasRecordedCordon(entry);
    return entry.name !== name && (wasOutOfService || entry.changedEarlier || hasInheritedReboot);
  });
}
