/** Decides whether a rebooted node stays cordoned, to keep pods off a node where they wouldn't work. */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import { isNetworkAgent } from "../../health/daemon-pods.ts";
import { podNetwork, podStart } from "../../health/node-probes/new-pod.ts";
import { podLimit } from "../../health/node-probes/pod-limit.ts";
import { daemonSets } from "../../health/node-probes/pods.ts";
import type { ProbeTarget } from "../../health/node-probes/probe-node.ts";
import type { KubernetesPod } from "../../health/observation.ts";
import { quickSeconds, type Regression } from "./attribute-regressions.ts";

/**
 * Checks whether a probe runs before the uncordon. DNS probes usually don't, because the DNS server may need the node.
 * @param mayFillUp so many pods wait for a node that no test pod may fit after the uncordon
 */
export function guardsCordon({ probe }: ProbeTarget, mayFillUp: boolean): boolean {
  if (mayFillUp && probe.podChecks) return true;
  return [podStart, podNetwork, podLimit, daemonSets].includes(probe);
}

export interface CordonFacts {
  /** The pods that can't be scheduled, and have no ready replica. They may only be able to run on this node. */
  readonly waiting: readonly KubernetesPod[];
  /** Unrelated causes have had time to clear, such as a restarting webhook that the drain evicted. */
  readonly hasWaited: boolean;
}

/**
 * Checks whether a regression is a reason to keep the cordon. It isn't if the cordon itself may be the cause.
 *
 * For example, an admission webhook with a local volume can only run on this node, so no pod can be created until the
 * node is uncordoned. But if Flannel crashes on this node alone, scheduling a pending app can't help, because the app
 * needs Flannel. Verification evaluates every regression again after the uncordon.
 */
export function keepsCordon({ kind, pod, probe }: Regression, { waiting, hasWaited }: CordonFacts): boolean {
  // Among DaemonSets, only those on the host network, such as the CNI agent, count as something that pods need.
  const mayBeNeededByPods = probe !== daemonSets || pod?.hostNetwork;
  if (!mayBeNeededByPods) return false;

  // The kind `ability` means that the regression is blamed on this node's change.
  const hasCauseOnNode = kind === "ability" && pod?.trouble !== "lacks-image";
  if (!hasCauseOnNode) return !hasWaited;

  if (pod === undefined) return true;
  // The failing pod may depend on a pending pod, which can only start after the uncordon.
  return isNetworkAgent(pod) ? !waiting.some(mayServeNetwork) : waiting.length === 0;
}

/**
 * Checks whether another pod already does a pending pod's work, so that nothing has to wait for the pending pod.
 *
 * For example, the two replicas of Cilium's operator avoid each other. With two nodes, one replica is pending during
 * every drain, while the other serves the agents. Pods of a StatefulSet don't count, because each has its own identity.
 */
export function hasReadyReplica(pending: KubernetesPod, pods: readonly KubernetesPod[]): boolean {
  const programOf = ({ namespace, owner, images }: KubernetesPod) => JSON.stringify([namespace, owner, images]);
  if (pending.owner !== "ReplicaSet") return false;
  return pods.some((pod) => pod.ready && !pod.deleting && programOf(pod) === programOf(pending));
}

/**
 * Returns how long to keep the cordon after the last evidence that a regression's cause is on the node.
 *
 * The result is `sureMs`, limited to between 30 seconds and half of `rebootTimeout`. For example, no pod has started on
 * m02 for five minutes. Then a webhook goes down for one minute, so no pod starts on any node. That minute hides the
 * fault of m02, and must not end its cordon.
 * @param sureMs how long the evidence has pointed to the node
 */
export function graceMs(sureMs: number, { rebootSeconds }: OperationSettings): number {
  return Math.min(Math.max(quickSeconds * 1000, sureMs), (rebootSeconds * 1000) / 2);
}

/** Checks whether the CNI agent may depend on a pod, such as Cilium's operator, that runs without the pod network. */
function mayServeNetwork({ hostNetwork, namespace }: KubernetesPod): boolean {
  return hostNetwork === true && namespace === "kube-system";
}
