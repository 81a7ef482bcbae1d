/** Estimates where a node's pods could move, from taints and conditions. Affinities and free resources are ignored. */

import { podTitle } from "./drained-pods.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { whyNoPods } from "./node-conditions.ts";
import type { ClusterObservation, KubernetesNode, KubernetesPod, ObservedNode, Taint } from "./observation.ts";
import type { PodName } from "./probes.ts";

export const ciliumTaint = "node.cilium.io/agent-not-ready";

/** Checks that the Node has no taint that keeps the pod away. Without a pod, no taint is tolerated. */
export function admits({ taints = [] }: KubernetesNode, pod?: KubernetesPod): boolean {
  return taints.every((taint) => pod !== undefined && tolerates(pod, taint));
}

/**
 * Like `admits`, but ignores the taint that Cilium's operator sets while the node's agent isn't ready.
 * See https://docs.cilium.io/en/stable/installation/taints/.
 */
export function normallyAdmits(node: KubernetesNode, pod?: KubernetesPod): boolean {
  return admits({ ...node, taints: node.taints?.filter(({ key }) => key !== ciliumTaint) }, pod);
}

/**
 * Checks whether a pod tolerates a taint.
 * See https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#concepts.
 */
function tolerates({ tolerations = [] }: KubernetesPod, taint: Taint): boolean {
  return tolerations.some(({ key, operator, value = "", effect }) => {
    const isForTaint = (!key || key === taint.key) && (!effect || effect === taint.effect);
    return isForTaint && (operator === "Exists" || value === (taint.value ?? ""));
  });
}

/** Checks whether the pod could be scheduled on this node now, and would work there. */
function canHost(observed: ObservedNode, { kubernetes }: ClusterObservation, pod?: KubernetesPod): boolean {
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  return kubernetesNode !== undefined && admits(kubernetesNode, pod) && whyNoPods(observed, kubernetes).length === 0;
}

/** Checks whether any node but the named one could take the pod now. A Node that isn't in the settings counts too. */
export function hasOtherHost(name: string, observation: ClusterObservation, pod?: KubernetesPod): boolean {
  if (observation.nodes.some((other) => other.node.name !== name && canHost(other, observation, pod))) return true;
  return findUnlistedNodes(observation).some((node) => node.ready && !node.unschedulable && admits(node, pod));
}

/** Checks whether the next runner could start on a node other than `name`, which hosts the current runner's pod. */
export function canRunnerMove(name: string, observation: ClusterObservation, runner: PodName | undefined): boolean {
  const pods = observation.kubernetes.kind === "read" ? observation.kubernetes.facts.pods : [];
  const runnerPod = runner && pods.find((pod) => podTitle(pod) === podTitle(runner));
  return hasOtherHost(name, observation, runnerPod);
}

/** Lists the Kubernetes nodes that aren't in the settings. */
export function findUnlistedNodes({ nodes, kubernetes }: ClusterObservation): readonly KubernetesNode[] {
  const listed = new Set(nodes.map((observed) => findKubernetesNode(observed, kubernetes)?.name));
  return kubernetes.kind === "read" ? kubernetes.facts.nodes.filter(({ name }) => !listed.has(name)) : [];
}
