/** Says whether a rebooted node stays cordoned. The cordon keeps pods from a node on which they wouldn't work. */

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
  /** The pods that no node can take now. They may be tied to this one. */
  readonly waiting: readonly KubernetesPod[];
  /** Other causes have had a moment to go away, such as a webhook that the drain has moved. */
  readonly hasWaited: boolean;
}

/**
 * Checks whether a regression is a reason to keep the cordon. It is, unless the cordon may have caused it.
 *
 * For example, an admission webhook with a local volume can only run on this node. Then no node gets a new pod until
 * the cordon is gone. But if Flannel crashes on this node alone, a waiting app can't help, because it needs Flannel.
 * The verification evaluates every regression again after the uncordon.
 */
export function keepsCordon({ kind, pod, probe }: Regression, { waiting, hasWaited }: CordonFacts): boolean {
  const mayBeNeededByPods = probe !== daemonSets || pod?.hostNetwork;
  if (!mayBeNeededByPods) return false;

  const hasCauseOnNode = kind === "ability" && pod?.trouble !== "lacks-image";
  if (!hasCauseOnNode) return !hasWaited;

  if (pod === undefined) return true;
  return isNetworkAgent(pod) ? !waiting.some(mayServeNetwork) : waiting.length === 0;
}

/**
 * Returns how long the cordon stays after the last sign that the cause of a regression is on the node.
 *
 * The longer there were such signs, the longer it stays: at least 30 seconds, and at most half of `rebootTimeout`. For
 * example, no pod has started on m02 for five minutes. Then a webhook goes down for one minute, so no pod starts on any
 * node. That minute hides the fault of m02, and must not end its cordon.
 * @param sureMs for how long there were such signs
 */
export function graceMs(sureMs: number, { rebootSeconds }: OperationSettings): number {
  return Math.min(Math.max(quickSeconds * 1000, sureMs), (rebootSeconds * 1000) / 2);
}

/** A pod such as Cilium's operator starts without the pod network, and the network's agent may be waiting for it. */
function mayServeNetwork({ hostNetwork, namespace }: KubernetesPod): boolean {
  return hostNetwork === true && namespace === "kube-system";
}
