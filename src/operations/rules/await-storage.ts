/**
 * Decides which repairs wait for the storage checks.
 *
 * A repair skips the checks, because it may be what fixes them. But an unhealthy node can still have working replicas.
 * For example, a Talos bug makes m01 and m02 report that they aren't ready. The repair of m01 starts at once, and m02
 * then waits until the replicas of m01 are rebuilt.
 */

import { canDrain, isAutomaticRevertOf } from "../../health/repair.ts";
import type { ClusterAndActions, RolloutJournal, RolloutNode, RolloutScope } from "./rollout-scope.ts";

/** Checks whether a planned repair has to wait for the storage checks before it reboots its node. */
export function awaitsStorage({ name, task }: RolloutNode, scope: RolloutScope<ClusterAndActions>): boolean {
  const { plan, journal, state } = scope;
  const { repairs = [] } = plan.intent;
  const isPlannedRepair = repairs.includes(name) && !isAutomaticRevertOf(name, plan.intent);
  const reboots = task?.intent.disrupts && !task.unchanged;
  if (!plan.checksStorage || !isPlannedRepair || !reboots) return false;

  return canDrain(state.cluster, name) && hasTakenDownAnother(name, journal, repairs);
}

/**
 * Checks whether the operation may have taken down a node other than this one. The journal doesn't say how an earlier
 * round of a sync changed a node, so any such change counts.
 *
 * The last reboot of an operation that this one has taken over counts too, so that repeating a paused command doesn't
 * skip the wait. But if that node needs a repair now, its change may have broken the storage, and must not hold the fix.
 */
export function hasTakenDownAnother(
  name: string,
  { nodes, carryover: { lastDisruptedNode } }: Pick<RolloutJournal, "nodes" | "carryover">,
  repairs: readonly string[],
): boolean {
  if (lastDisruptedNode !== undefined && !repairs.includes(lastDisruptedNode)) return true;
  return nodes.some(
    (entry) => entry.name !== name && (entry.attempt?.disruption !== undefined || entry.changedEarlier),
  );
}
