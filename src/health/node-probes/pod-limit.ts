/** A full node is no fault, but a change must not take away room that the node has used. */

import type { KubernetesPod } from "../observation.ts";
import type { Probe } from "./probe.ts";

/** Its subject is the limit that the node needs: one more than it has pods, or its present limit if it is full. */
export const podLimit: Probe = {
  seen: "A lower `maxPods` leaves room for the pods that the node had, and for one more",
  use: "change",
  subjects: ({ known, pods = [] }) =>
    known?.maxPods === undefined ? [] : [String(Math.min(known.maxPods, pods.filter(takesRoom).length + 1))],
  describeProbeFailure: () => "its maxPods is too low",
  test: async ({ known }, needed) => {
    if (known?.maxPods === undefined) return { state: "unknown" };
    if (known.maxPods >= Number(needed)) return { state: "works" };

    // A smaller reference node has had its own limit all along, so it says nothing about the changed node.
    return { state: "fails", since: 0, text: `its maxPods is ${known.maxPods}, but it needs room for ${needed} pods` };
  },
};

/** Checks whether a pod counts toward `maxPods`. */
export function takesRoom({ phase }: KubernetesPod): boolean {
  return phase !== "Succeeded" && phase !== "Failed";
}
