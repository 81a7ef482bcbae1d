/** The kubelet probes its pods from their own node. So they stay ready while no other node can reach them. */
import type { KubernetesPod } from "../observation.ts";
import { type Probe, toOutcome } from "./ability.ts";
import { daemonSets, isDaemon, isSteady, workloadOf } from "./pods.ts";

const maxWorkloads = 2;

/** Its subject is a workload, because a network policy may close one pod and not another. */
export const podNetwork: Probe = {
  seen: `Another node's API server reaches its pods over the pod network (up to ${maxWorkloads})`,
  isSlow: true,
  isOptional: true,
  dependsOn: daemonSets,
  subjects: ({ pods = [], steadySince }) => {
    const targets = pods.filter((pod) => isOnPodNetwork(pod) && isSteady(pod, steadySince));
    return [...new Set(targets.toSorted((one, other) => rank(one) - rank(other)).map(workloadOf))].slice(
      0,
      maxWorkloads,
    );
  },
  describeLoss: (workload) => `other nodes can't reach its pod of ${workload}`,
  test: async ({ node, pods, kubernetes, signal }, workload) => {
    if (pods === undefined) return { state: "unknown" };

    const own = pods.filter((pod) => isOnPodNetwork(pod) && workloadOf(pod) === workload);
    const target = own.find(({ ready }) => ready);
    // After a reboot, only the pods of DaemonSets are sure to come back.
    if (target === undefined) return { state: own.some(isDaemon) ? "unknown" : "gone" };
    return toOutcome(await kubernetes.reachesPod(node, target, { signal }));
  },
};

const isOnPodNetwork = ({ hostNetwork, deleting }: KubernetesPod) => !hostNetwork && !deleting;

/** DaemonSets outlast a drain, and the pods of the system rarely have a network policy. */
const rank = (pod: KubernetesPod) => (isDaemon(pod) ? 0 : 2) + (pod.namespace === "kube-system" ? 0 : 1);
