import type { Execution } from "../../execution/execution.ts";
import { type NodeView, viewOf } from "../../execution/node-task.ts";
import { hasOurCordon } from "../../rules/rollout-scope.ts";
import type { Baseline } from "../../state/operation-record.ts";
import { watchNewPods } from "../../steps/verify-new-pods.ts";
import { type FindRegressions, watchRegressions } from "../../steps/watch-regressions.ts";
import { uncordonNode } from "./hand-over.ts";

/**
 * Wraps `watchRegressions` to first remove a cordon left by an earlier run, as soon as new pods work on the node.
 *
 * Some probes can't pass on a cordoned node. For example, a single-node cluster can't resolve names until the node is
 * uncordoned, because the DNS pods have nowhere to run.
 */
export function watchInService(view: NodeView, before: Baseline | undefined, execution: Execution): FindRegressions {
  const { node, observation, entry } = view;
  const findRegressions = watchRegressions(node, before, execution);
  const mayBeCordoned = observation.kubernetes.kind !== "read" || hasOurCordon(view, observation);
  const mayUncordon = execution.owned.has(node.name);
  if (!mayBeCordoned || !mayUncordon) return findRegressions;

  let findNewPodProblems: FindRegressions | undefined;
  return async (facts) => {
    const current = viewOf(node.name, await execution.observer.around([node]), entry);
    if (!hasOurCordon(current, current.observation)) return findRegressions(facts);

    findNewPodProblems ??= watchNewPods(current, execution);
    const reasons = await findNewPodProblems(facts);
    if (reasons.length > 0) return reasons;

    await uncordonNode(current, execution);
    return findRegressions(facts);
  };
}
