import { presentIn } from "../absent-workers.ts";
import { whyRemaining } from "../drained-pods.ts";
import type { GateFinding } from "../gate.ts";
import { hasGuardedData } from "../has-guarded-data.ts";
import type { OperationIntent } from "../intent.ts";
import { findKubernetesNode, podsOn } from "../kubernetes-objects.ts";
import { type ConditionType, whyNoPods } from "../node-conditions.ts";
import type { ClusterObservation, KubernetesPod, ObservedNode } from "../observation.ts";
import { admits, hasOtherHost } from "../pod-hosts.ts";

/**
 * Holds up the drain of a working node while the nodes that should take its pods can't.
 *
 * For example, Cilium is down on m02 and m03, so the drain of m01 would stop every app. But if a cluster has one
 * worker and its control plane takes no pods, no wait would help. Its owner knows that the apps stop with that worker.
 */
export function gateDrainTarget(
  observation: ClusterObservation,
  observed: ObservedNode,
  intent: OperationIntent,
): readonly GateFinding[] {
  const { name } = observed.node;
  const homeless = listWorkingPods(observation, observed, intent).filter(
    (pod) => !hasOtherHost(name, observation, pod),
  );
  if (homeless.length === 0) return [];

  const others = presentIn(observation.nodes, intent.absent).filter(({ node }) => node.name !== name);
  const evidence = others.flatMap((other) => {
    const reason = whyUnfit(other, homeless, observation, intent);
    return reason === undefined ? [] : [`${other.node.name}: ${reason}`];
  });
  if (evidence.length === 0) return [];

  const message = `No other node can take the pods of ${name}`;
  const fix = "Fix one of the other nodes first, or remove its cordon or new taint.";
  const skip = "To stop the pods with their node, run `<command> --no-drain`.";
  const hint = needsDrains(observation) ? fix : `${fix} ${skip}`;
  return [{ code: "drain_without_target", severity: "error", message, evidence, hint, node: name }];
}

/** Looks at all nodes, because `--no-drain` overrides the budgets on every node of the command. */
function needsDrains({ kubernetes }: ClusterObservation): boolean {
  if (kubernetes.kind !== "read") return false;

  const { pods, budgets } = kubernetes.facts;
  return pods.some((pod) => hasGuardedData(pod, budgets));
}

/** The pods that a node has already keep working without these. */
const aboutNewPods: readonly ConditionType[] = ["ResourcesAvailable", "Schedulable"];

/** Lists the ready pods that the drain evicts. If the node is broken too, they lose nothing, and its change may be the fix. */
function listWorkingPods({ kubernetes }: ClusterObservation, observed: ObservedNode, { consents }: OperationIntent) {
  const known = findKubernetesNode(observed, kubernetes);
  const isBroken = whyNoPods(observed, kubernetes).some(({ type }) => !aboutNewPods.includes(type));
  if (known === undefined || isBroken || consents.drain?.skip) return [];

  return podsOn(known.name, kubernetes).filter(
    (pod) => pod.ready && !pod.deleting && !whyRemaining(pod, consents.drain),
  );
}

/** Undefined if the node was never meant for these pods. */
function whyUnfit(
  other: ObservedNode,
  pods: readonly KubernetesPod[],
  { kubernetes }: ClusterObservation,
  { formerPodHosts = [] }: OperationIntent,
): string | undefined {
  const known = findKubernetesNode(other, kubernetes);
  if (known === undefined) return undefined;
  if (pods.some((pod) => admits(known, pod))) return whyNoPods(other, kubernetes)[0]?.text;
  return formerPodHosts.includes(other.node.name) ? "it has been tainted since its change" : undefined;
}
