import { findDownNodes } from "../../health/node-state.ts";
import type { ObservedNode } from "../../health/observation.ts";
import type { ObstacleName } from "./obstacles.ts";
import type { Rollout, Situation, Wait } from "./rollout.ts";

const ofChecks: readonly ObstacleName[] = ["check_broken", "check_false", "check_unreadable"];
const ofNodes: readonly ObstacleName[] = ["damaged", "no_answer", "no_other_host", "no_spare_member", "others_down"];

/**
 * Lists the nodes that are down and hold up a rollout. It is empty if the rollout waits only for its checks.
 *
 * @returns undefined if neither those nodes nor the checks show when the wait is over, as with a disruption budget
 */
export function findAwaitedNodes(
  waits: readonly Wait[],
  { intent: { absent = [] }, mayBeOff = [] }: Rollout,
  { cluster, running }: Situation,
): readonly ObservedNode[] | undefined {
  if (waits.length === 0 || running.size > 0) return undefined;
  if (waits.every(({ obstacle }) => ofChecks.includes(obstacle))) return [];
  if (!waits.some(({ obstacle }) => ofNodes.includes(obstacle))) return undefined;

  const down = findDownNodes(cluster.nodes, [...absent, ...mayBeOff]);
  return down.length === 0 ? undefined : down;
}
