/** Keeps a rebooted node cordoned until a new pod can start there. A node is Ready before its pod network works. */

import { noNode, podsOn } from "../../health/kubernetes-objects.ts";
import { takesRoom } from "../../health/node-probes/pod-limit.ts";
import type { KubernetesPod, NodeFacts } from "../../health/observation.ts";
import { observeWithRetry } from "../../health/observe-cluster.ts";
import { hasOtherHost } from "../../health/pod-hosts.ts";
import { ignoreKubernetesError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeView } from "../execution/node-task.ts";
import { graceMs, guardsCordon, hasReadyReplica, keepsCordon } from "../rules/keep-cordon.ts";
import { hasOurCordon } from "../rules/rollout-scope.ts";
import { mayHaveRebooted } from "../state/node-attempt.ts";
import { baselineOf } from "../state/operation-record.ts";
import { type FindRegressions, watchRegressions } from "./watch-regressions.ts";

/** Returns a polling function that lists the reasons to keep the cordon. It finds none if no other node takes pods. */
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

  // The reading has only this Node, its pods, and the unscheduled pods.
  const { nodes, pods } = reading.facts;
  return pods.filter(takesRoom).length >= (nodes[0]?.maxPods ?? Number.POSITIVE_INFINITY);
}

/**
 * Returns a polling function for one boot. It lists all regressions if any of them keeps the cordon, and else none.
 *
 * `keepsCordon` exempts some failures even if their cause is on the node, such as a pod that may need a pending pod.
 * Any other definite failure keeps the cordon as long as it lasts. An inconclusive one, such as a lost response, keeps
 * it for a grace period, which starts again after each definite failure.
 */
function watchBoot({ node }: NodeView, mayFillUp: boolean, execution: Execution): FindRegressions {
  const { journal, cluster, clock } = execution;
  const findRegressions = watchRegressions(node, baselineOf(journal.entry(node.name)), execution, {
    isWanted: (probeTarget) => guardsCordon(probeTarget, mayFillUp),
  });
  const startedAt = clock.now();
  let inconclusiveSince: number | undefined;

  return async (facts) => {
    const regressions = await findRegressions(facts);
    if (regressions.length === 0) return [];

    // Only a failing pod can depend on a pending one.
    const waiting = regressions.some(({ pod }) => pod) ? await listWaiting(facts, execution) : [];
    const staysCordoned = ({ hasWaited }: { readonly hasWaited: boolean }) =>
      regressions.some((regression) => keepsCordon(regression, { waiting, hasWaited }));

    const outlastsGracePeriod = staysCordoned({ hasWaited: true });
    if (outlastsGracePeriod) {
      inconclusiveSince = undefined;
      return regressions;
    }

    inconclusiveSince ??= clock.now();
    const definiteForMs = inconclusiveSince - startedAt;
    const hasWaited = clock.now() - inconclusiveSince >= graceMs(definiteForMs, cluster.operations);
    return staysCordoned({ hasWaited }) ? regressions : [];
  };
}

/** Lists the pods that are known to be unschedulable, and to have no ready replica. */
async function listWaiting(facts: NodeFacts, { ports, signal }: Execution): Promise<readonly KubernetesPod[]> {
  const { kubernetes } = ports.probes;
  const reading = await kubernetes.observe({ signal, node: facts.kubernetesName, podsOn: [noNode] });
  const pending = podsOn(noNode, reading).filter(({ trouble }) => trouble === "no-node");
  if (pending.length === 0) return [];

  const namespaces = [...new Set(pending.map(({ namespace }) => namespace))];
  const pods = await kubernetes.podsIn(namespaces, { signal }).catch(ignoreKubernetesError);
  return pods === undefined ? [] : pending.filter((pod) => !hasReadyReplica(pod, pods));
}
