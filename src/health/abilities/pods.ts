/** A Node stays Ready while the agent of its pod network or of its storage crashes. */

import * as z from "zod/mini";
import type { KubernetesPod } from "../observation.ts";
import type { AbilitySource, Outcome, Probe } from "./ability.ts";
import { registries } from "./way-out.ts";

/** Its subject is a DaemonSet with the revision of its pod: `kube-system/cilium@5f7d9c`. */
export const daemonSets: Probe = {
  seen: "The pod of each DaemonSet is ready, and hasn't just crashed",
  isSlow: true,
  dependsOn: registries,
  subjects: ({ pods = [] }) => pods.filter(isDaemon).map(subjectOf),
  describeLoss: (subject) => `its pod of the DaemonSet ${nameIn(subject)} is not ready`,
  test: async (source, subject) => {
    if (source.pods === undefined) return { state: "unknown" };

    const pods = source.pods.filter((pod) => isDaemon(pod) && workloadOf(pod) === nameIn(subject));
    if (pods.some((pod) => isSteady(pod, source.steadySince))) return { state: "works" };

    const [pod] = pods;
    if (pod === undefined) return judgeMissing(source, nameIn(subject));
    return { state: "fails", since: pod.readyChangedAt, wasReplaced: subjectOf(pod) !== subject };
  },
};

/** A pod that is being deleted doesn't count. */
export const isDaemon = ({ owner, ownerName, deleting }: KubernetesPod) =>
  owner === "DaemonSet" && ownerName !== undefined && !deleting;
const subjectOf = (pod: KubernetesPod) => `${workloadOf(pod)}@${pod.labels["controller-revision-hash"] ?? ""}`;
const nameIn = (subject: string) => subject.replace(/@.*/, "");

/** Names a pod's owner, or the pod itself if it has none: `media/plex-6d4b7c`. */
export function workloadOf({ namespace, name, ownerName = name }: KubernetesPod): string {
  return `${namespace}/${ownerName}`;
}

/** A pod without a readiness probe is ready for a moment after each crash. */
export function isSteady({ ready, recoveredAt = 0 }: KubernetesPod, steadySince: number): boolean {
  return ready && recoveredAt <= steadySince;
}

const count = z._default(z.number(), 0);
const statusSchema = z.object({ status: z.object({ currentNumberScheduled: count, desiredNumberScheduled: count }) });

/** A DaemonSet may have been deleted, or may no longer select the node. Then it doesn't lack a pod. */
async function judgeMissing({ kubernetes, signal }: AbilitySource, workload: string): Promise<Outcome> {
  const [namespace, name] = workload.split("/");
  const query = { apiVersion: "apps/v1", kind: "DaemonSet", namespace, name };
  const [found] = await kubernetes.resources(query, { signal });

  const status = statusSchema.safeParse(found).data?.status;
  return { state: status && status.currentNumberScheduled < status.desiredNumberScheduled ? "fails" : "gone" };
}
