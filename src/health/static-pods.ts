/** The state of a node's static pods: from Talos, or from Kubernetes if Talos can't ask the kubelet. */
import { componentOf, findKubernetesNode, podsOn } from "./kubernetes-objects.ts";
import type { KubernetesPod, KubernetesReading, NodeFacts, ObservedNode, StaticPodFacts } from "./observation.ts";

/**
 * Fills in the static pods whose state Talos doesn't know, from their mirror pods.
 *
 * They stay unknown if Kubernetes doesn't answer, or has no Node for the node.
 * @param kubernetes has to include the pods on this node
 */
export function withMirrorPods(observed: ObservedNode, kubernetes: KubernetesReading | undefined): ObservedNode {
  const { node, reading } = observed;
  if (reading.kind !== "read" || unknownPods(reading.facts).length === 0) return observed;
  if (kubernetes === undefined || findKubernetesNode(observed, kubernetes) === undefined) return observed;

  const staticPods = reading.facts.staticPods?.map((pod) =>
    pod.state === "unknown" ? { ...pod, ...describeMirror(findMirror(pod, observed, kubernetes)) } : pod,
  );
  return { node, reading: { kind: "read", facts: { ...reading.facts, staticPods } } };
}

function describeMirror(mirror: KubernetesPod | undefined): Pick<StaticPodFacts, "state" | "restarts"> {
  if (mirror === undefined) return { state: "absent", restarts: 0 };
  return { state: mirror.ready ? "ready" : "not ready", restarts: mirror.restarts ?? 0 };
}

/** Finds the copy of a static pod that the kubelet keeps in Kubernetes. */
export function findMirror(
  { name }: StaticPodFacts,
  observed: ObservedNode,
  kubernetes: KubernetesReading,
): KubernetesPod | undefined {
  const nodeName = findKubernetesNode(observed, kubernetes)?.name;
  return nodeName === undefined ? undefined : podsOn(nodeName, kubernetes).find((pod) => componentOf(pod) === name);
}

/** Lists the static pods that are known to be absent or not ready. */
export function failedPods({ staticPods = [] }: NodeFacts): readonly StaticPodFacts[] {
  return staticPods.filter(({ state }) => state === "absent" || state === "not ready");
}

/** Lists the static pods whose state is unknown. Such a pod is neither healthy nor broken. */
export function unknownPods({ staticPods = [] }: NodeFacts): readonly StaticPodFacts[] {
  return staticPods.filter(({ state }) => state === "unknown");
}

/** The hint for the most common reason that Talos can't query a running kubelet. */
export const servingCertificateHint =
  "Run `kubectl get csr`. With `rotate-server-certificates`, the kubelet's serving certificate has to be approved.";
