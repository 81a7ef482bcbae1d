/**
 * Decides which repairs wait for the storage checks.
 *
 * A repair skips the checks, because it may be what fixes them. But an unhealthy node can still have working replicas.
 * For example, a Talos bug makes m01 and m02 report that they aren't ready. The repair of m01 starts at once, and m02
 * then waits until the replicas of m01 are rebuilt.
 */

import { canDrain, isAutomaticRevertOf } from "../../health/repair.ts";
import {
  type ClusterAndActions,
  isFixOf,
  type RolloutJournal,
  type RolloutNode,
  type RolloutScope,
} from "./rollout-scope.ts";

/**
 * Checks whether a planned repair has to wait for the storage checks before it reboots its node. The Git revert of an
 * unverified change counts as a repair, because it skips the checks for the same reason.
 */
export function awaitsStorage({ name, task }: RolloutNode, scope: RolloutScope<ClusterAndActions>): boolean {
  const { plan, journal, state } = scope;
  const isRepair = plan.intent.repairs?.includes(name) || isFixOf(name, journal);
  const reboots = task?.intent.disrupts && !task.unchanged;
  if (!plan.checksStorage || !isRepair || !reboots || isAutomaticRevertOf(name, plan.intent)) return false;

  return canDrain(state.cluster, name) && hasTakenDownAnother(name, journal);
}

/**
 * Checks whether the operation may have taken down a node other than this one. The journal doesn't say how an earlier
 * round of a sync changed a node, so any such change counts.
 *
 * The last reboot of an operation that this one has taken over counts too, so that repeating a paused command doesn't
 * skip the wait.
 */
export function hasTakenDownAnother(
  name: string,
  { nodes, carryover: { lastDisruptedNode } }: Pick<RolloutJournal, "nodes" | "carryover">,
): boolean {
  if (lastDisruptedNode !== undefined && lastDisruptedNode !== name) return true;
  return nodes.some(
    (entry) => entry.name !== name && (entry.attempt?.disruption !== undefined || entry.changedEarlier),
  );
}
