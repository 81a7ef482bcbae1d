/** Keeps a rebooted node cordoned until a new pod can start there. A node is Ready before its pod network works. */

import { noNode, podsOn } from "../../health/kubernetes-objects.ts";
import { takesRoom } from "../../health/node-probes/pod-limit.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { observeWithRetry } from "../../health/observe-cluster.ts";
import { hasOtherHost } from "../../health/pod-hosts.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeView } from "../execution/node-task.ts";
import { graceMs, guardsCordon, keepsCordon } from "../rules/keep-cordon.ts";
import { hasOurCordon } from "../rules/rollout-scope.ts";
import { mayHaveRebooted } from "../state/node-attempt.ts";
import { baselineOf } from "../state/operation-record.ts";
import { type FindRegressions, watchRegressions } from "./watch-regressions.ts";

/** Creates `NodeContext.whyCordoned`. The cordon is never kept if no other node could run the pods. */
export function watchNewPods(view: NodeView, execution: Execution): FindRegressions {
  const { node, observation } = view;
  const watchersByBoot = new Map<string | undefined, FindRegressions>();

  return async (facts) => {
    const isAfterBoot = mayHaveRebooted(execution.journal.entry(node.name)) || hasOurCordon(view, observation);
    if (!isAfterBoot || !hasOtherHost(node.name, observation)) return [];

    const find = watchersByBoot.get(facts.bootId) ?? watchBoot(view, await hasBacklog(facts, execution), execution);
    watchersByBoot.set(facts.bootId, find);
    return find(facts);
  };
}

/** Checks whether the unscheduled pods could fill this node up to its pod limit. */
async function hasBacklog({ kubernetesName: node }: NodeFacts, { ports, signal }: Execution): Promise<boolean> {
  if (node === undefined) return false;

  const reading = await observeWithRetry(ports.probes.kubernetes, { signal, node, podsOn: [node, noNode] });
  if (reading.kind !== "read") return false;

  const { nodes, pods } = reading.facts;
  return pods.filter(takesRoom).length >= (nodes[0]?.maxPods ?? Number.POSITIVE_INFINITY);
}

/** Returns a polling function that lists the regressions that keep the node cordoned during one boot. */
function watchBoot({ node }: NodeView, mayFillUp: boolean, execution: Execution): FindRegressions {
  const { journal, ports, cluster, clock, signal } = execution;
  const findRegressions = watchRegressions(node, baselineOf(journal.entry(node.name)), execution, {
    isWanted: (probeTarget) => guardsCordon(probeTarget, mayFillUp),
  });
  const startedAt = clock.now();
  let inconclusiveSince: number | undefined;

  return async (facts) => {
    const regressions = await findRegressions(facts);
    if (regressions.length === 0) return [];

    const reading = await ports.probes.kubernetes.observe({ signal, node: facts.kubernetesName, podsOn: [noNode] });
    const waiting = podsOn(noNode, reading).filter(({ trouble }) => trouble === "no-node");
    // A definite failure keeps the cordon even after the grace period. The period counts from the last such failure,
    // so that one lost response doesn't uncordon the node.
    const isDefiniteFailure = regressions.some((regression) => keepsCordon(regression, { waiting, hasWaited: true }));
    inconclusiveSince = isDefiniteFailure ? undefined : (inconclusiveSince ?? clock.now());

    const since = inconclusiveSince ?? clock.now();
    const hasWaited = clock.now() - since >= graceMs(since - startedAt, cluster.operations);
    return regressions.some((regression) => keepsCordon(regression, { waiting, hasWaited })) ? regressions : [];
  };
}
