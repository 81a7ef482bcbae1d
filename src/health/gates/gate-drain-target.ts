import { presentIn } from "../absent-workers.ts";
import { whyRemaining } from "../drained-pods.ts";
import type { GateFinding } from "../gate.ts";
import { hasGuardedData } from "../has-guarded-data.ts";
import type { OperationIntent } from "../intent.ts";
import { findKubernetesNode, podsOn } from "../kubernetes-objects.ts";
import { type ConditionType, whyNoPods } from "../node-conditions.ts";
import type { ClusterObservation, KubernetesPod, ObservedNode } from "../observation.ts";
import { ciliumTaint, hasOtherHost, normallyAdmits } from "../pod-hosts.ts";

/**
 * Blocks the drain of a working node while the nodes that should take over its pods are unable to.
 *
 * For example, if Cilium is down on m02 and m03, draining m01 would stop every app. But a cluster with one worker and
 * an unschedulable control plane passes: waiting wouldn't help, and its owner expects the apps to stop.
 */
export function gateDrainTarget(
  observation: ClusterObservation,
  observed: ObservedNode,
  intent: OperationIntent,
): readonly GateFinding[] {
  const { name } = observed.node;
  const podsWithoutOtherHost = listWorkingPods(observation, observed, intent).filter(
    (pod) => !hasOtherHost(name, observation, pod),
  );
  if (podsWithoutOtherHost.length === 0) return [];

  const others = presentIn(observation.nodes, intent.absent).filter(({ node }) => node.name !== name);
  const evidence = others.flatMap((other) => {
    const reason = whyUnfit(other, podsWithoutOtherHost, observation, intent);
    return reason === undefined ? [] : [`${other.node.name}: ${reason}`];
  });
  // No other node was ever meant to run these pods, so there is nothing to wait for.
  if (evidence.length === 0) return [];

  const message = `No other node can take the pods of ${name}`;
  const fix = "Fix one of the other nodes first, or remove its cordon or new taint.";
  const skip = "To stop the pods with their node, run `<command> --no-drain`.";
  const hint = hasAnyGuardedData(observation) ? fix : `${fix} ${skip}`;
  const holds = { nodes: [name], work: "disruptive" } as const;
  return [{ code: "drain_without_target", severity: "error", message, evidence, hint, node: name, holds }];
}

/** Checks whether a budget guards data on any node, because `--no-drain` would apply to all nodes of the command. */
function hasAnyGuardedData({ kubernetes }: ClusterObservation): boolean {
  if (kubernetes.kind !== "read") return false;

  const { pods, budgets } = kubernetes.facts;
  return pods.some((pod) => hasGuardedData(pod, budgets));
}

/** The conditions that only affect new pods. Running pods keep working if these fail. */
const aboutNewPods: readonly ConditionType[] = ["ResourcesAvailable", "Schedulable"];

/** Lists the ready pods that the drain evicts. Empty if the node is broken too, as its change may be the fix. */
function listWorkingPods({ kubernetes }: ClusterObservation, observed: ObservedNode, { consents }: OperationIntent) {
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  const isBroken = whyNoPods(observed, kubernetes).some(({ type }) => !aboutNewPods.includes(type));
  if (kubernetesNode === undefined || isBroken || consents.drain?.skip) return [];

  return podsOn(kubernetesNode.name, kubernetes).filter(
    (pod) => pod.ready && !pod.deleting && !whyRemaining(pod, consents.drain),
  );
}

/** Explains why `other` can't take the pods. Returns undefined if the node was never meant to run them. */
function whyUnfit(
  other: ObservedNode,
  pods: readonly KubernetesPod[],
  { kubernetes }: ClusterObservation,
  { formerPodHosts = [] }: OperationIntent,
): string | undefined {
  const kubernetesNode = findKubernetesNode(other, kubernetes);
  if (kubernetesNode === undefined) return undefined;

  const areTaintsTolerated = pods.some((pod) => normallyAdmits(kubernetesNode, pod));
  if (areTaintsTolerated) return whyNoPods(other, kubernetes)[0]?.text ?? `it still has the taint ${ciliumTaint}`;
  return formerPodHosts.includes(other.node.name) ? "it has been tainted since its change" : undefined;
}
