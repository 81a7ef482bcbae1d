/** Checks that a change doesn't lower `maxPods` below what the node uses. A node that was already full passes. */

import type { KubernetesPod } from "../observation.ts";
import type { Probe } from "./probe.ts";

/** Tests the pod limit. The subject is the required limit: the pod count plus one, or the current limit if lower. */
export const podLimit: Probe = {
  description: "A lower `maxPods` leaves room for the pods that the node had, and for one more",
  use: "change",
  subjects: ({ kubernetesNode, pods = [] }) =>
    kubernetesNode?.maxPods === undefined
      ? []
      : [String(Math.min(kubernetesNode.maxPods, pods.filter(takesRoom).length + 1))],
  describeProbeFailure: () => "its maxPods is too low",
  test: async ({ kubernetesNode }, needed) => {
    if (kubernetesNode?.maxPods === undefined) return { state: "unknown" };
    if (kubernetesNode.maxPods >= Number(needed)) return { state: "works" };

    // Unchanged nodes are probed for comparison, and a recent failure there would excuse the changed node. A smaller
    // node's limit is no such excuse, so `since: 0` dates the failure before any change.
    return {
      state: "fails",
      since: 0,
      text: `its maxPods is ${kubernetesNode.maxPods}, but it needs room for ${needed} pods`,
    };
  },
};

/** Checks whether a pod counts toward `maxPods`. */
export function takesRoom({ phase }: KubernetesPod): boolean {
  return phase !== "Succeeded" && phase !== "Failed";
}
