/** Finds failing DaemonSet pods, because a Node stays Ready even while its network or storage agent crashes. */

import { componentOf, workloadOf } from "./kubernetes-objects.ts";
import type { KubernetesPod } from "./observation.ts";

/** Checks for a pod of a DaemonSet. One that is being deleted doesn't count. */
export function isDaemon({ owner, ownerName, deleting }: KubernetesPod): boolean {
  return owner === "DaemonSet" && ownerName !== undefined && !deleting;
}

/**
 * Checks whether the other pods on a node need this DaemonSet's pod for their network.
 *
 * Kubernetes has no field for that. Cilium, Flannel and Calico run on the host's network and install a CNI config.
 * Helpers such as a node-local DNS cache don't, but are critical pods of the system. A log shipper is neither.
 */
export function isNetworkAgent(pod: KubernetesPod): boolean {
  const isCritical = pod.namespace === "kube-system" && pod.priorityClass === "system-node-critical";
  return pod.hostNetwork === true && (pod.installsCni || isCritical || componentOf(pod) === "kube-proxy");
}

/**
 * Returns one pod for each DaemonSet that has no working pod, with the most likely root cause first.
 *
 * @param pods the pods on one node
 * @param works decides whether a pod works (default: the pod is ready)
 */
export function findFailedDaemons(
  pods: readonly KubernetesPod[],
  works = (pod: KubernetesPod) => pod.ready,
): readonly KubernetesPod[] {
  if (pods.every(works)) return [];

  const podsByDaemonSet = Map.groupBy(pods.filter(isDaemon), workloadOf);
  const failedGroups = [...podsByDaemonSet.values()].filter((group) => !group.some(works));
  return failedGroups.flatMap((group) => group.sort(causesFirst).slice(0, 1)).sort(causesFirst);
}

/** Sorts failing pods with likely root causes first. A host-network pod can't be failing because of the pod network. */
export function causesFirst(one: KubernetesPod, other: KubernetesPod): number {
  const prefer = (test: (pod: KubernetesPod) => unknown) => Number(!test(one)) - Number(!test(other));
  return prefer(isNetworkAgent) || prefer(({ trouble }) => trouble) || prefer(({ hostNetwork }) => hostNetwork);
}

/** Completes "The node is unhealthy: …" for a DaemonSet such as `kube-system/cilium`. */
export function describeDaemon(workload: string): string {
  return `its pod of the DaemonSet ${workload} is not ready`;
}

/** Suggests a command to diagnose a failing pod: `kubectl logs`, or `kubectl describe` if the pod hasn't started. */
export function adviseOnPod({ namespace, name, phase, trouble }: KubernetesPod): string {
  const hasLog = trouble === "crashes" || (trouble === undefined && phase !== "Pending");
  if (!hasLog) return `To see why ${name} doesn't start, run \`kubectl -n ${namespace} describe pod ${name}\`.`;

  const state = trouble === "crashes" ? "crashes" : "isn't ready";
  return `To see why ${name} ${state}, run \`kubectl -n ${namespace} logs ${name} --all-containers\`.`;
}
