/** Probes that the pods that worked on a node before a change still work afterward. */

import * as z from "zod/mini";
import { sha256 } from "../../diff/digest-plan.ts";
import { shortList } from "../../shared/plain-text.ts";
import { causesFirst, describeDaemon, findFailedDaemons, isDaemon } from "../daemon-pods.ts";
import { noNode, podsOn, workloadOf } from "../kubernetes-objects.ts";
import { conditionTypes, nodeConditions } from "../node-conditions.ts";
import type { KubernetesPod } from "../observation.ts";
import type { Outcome, Probe, ProbeSource } from "./probe.ts";

/** Tests the node's DaemonSet pods. Each subject is a DaemonSet and its pod's revision: `kube-system/cilium@5f7d9c`. */
export const daemonSets: Probe = {
  description: "The pod of each DaemonSet is ready, and hasn't just crashed",
  use: "change",
  isSlow: true,
  subjects: ({ pods = [] }) => pods.filter(isDaemon).map(subjectOf),
  describeProbeFailure: (subject) => describeDaemon(withoutRevision(subject)),
  test: async (source, subject) => {
    if (source.pods === undefined) return { state: "unknown" };

    const pods = source.pods.filter((pod) => isDaemon(pod) && workloadOf(pod) === withoutRevision(subject));
    if (pods.length === 0) return probeMissingPod(source, withoutRevision(subject));

    const [pod] = findFailedDaemons(pods, (one) => isSteady(one, source.steadySince));
    if (pod === undefined) return { state: "works" };

    const hasSameRevision = subjectOf(pod) === subject;
    const otherCause = hasSameRevision ? undefined : "and was just updated";
    return { state: "fails", since: pod.readyChangedAt, pod, otherCause };
  },
};

const subjectOf = (pod: KubernetesPod) => `${workloadOf(pod)}@${pod.labels["controller-revision-hash"] ?? ""}`;
const withoutRevision = (subject: string) => subject.replace(/@.*/, "");

/**
 * Checks that a pod is ready and hasn't restarted from a crash since `steadySince` (Unix milliseconds).
 * Readiness isn't enough, because a pod without a readiness probe is briefly ready after each crash.
 */
export function isSteady({ ready, recoveredAt = 0 }: KubernetesPod, steadySince: number): boolean {
  return ready && recoveredAt <= steadySince;
}

const count = z._default(z.number(), 0);
const statusSchema = z.object({ status: z.object({ currentNumberScheduled: count, desiredNumberScheduled: count }) });

/** Tests a DaemonSet that has no pod on the node. It is `gone` if it was deleted or no longer selects the node. */
async function probeMissingPod({ kubernetes, signal }: ProbeSource, workload: string): Promise<Outcome> {
  const [namespace, name] = workload.split("/");
  const query = { apiVersion: "apps/v1", kind: "DaemonSet", namespace, name };
  const [found] = await kubernetes.resources(query, { signal });

  const status = statusSchema.safeParse(found).data?.status;
  return { state: status && status.currentNumberScheduled < status.desiredNumberScheduled ? "fails" : "gone" };
}

/**
 * Tests for resource pressure, which makes the kubelet evict pods.
 * A failure never proves that the change is faulty: a new eviction threshold can cause pressure, but so can an app.
 */
export const resources: Probe = {
  description: conditionTypes.ResourcesAvailable.holds,
  use: "change",
  isSlow: true,
  describeProbeFailure: () => "it is low on disk, memory or processes",
  test: async ({ node, facts, reading }) => {
    if (reading.kind !== "read") return { state: "unknown" };

    const conditions = nodeConditions({ node, reading: { kind: "read", facts } }, reading);
    const pressure = conditions.find(({ type }) => type === "ResourcesAvailable");
    if (pressure === undefined) return { state: "works" };
    return { state: "fails", text: pressure.text, otherCause: "although it didn't before the change" };
  },
};

const maxNames = 5;

/**
 * Tests that apps stay ready during a change without a reboot.
 *
 * A failure never proves that the change is faulty, because apps also fail for their own reasons. Before a reboot, the
 * drain moves the apps to other nodes, so the rollout waits for them instead: see `health/apps/`.
 * The subject lists the workloads that were healthy, as hashes to keep the journal small.
 */
export const apps: Probe = {
  description: "Without a reboot, the other workloads stay ready",
  use: "change",
  isSlow: true,
  subjects: (source) => {
    const unsteady = new Set(
      listApps(source).flatMap((pod) => (isSteady(pod, source.steadySince) ? [] : workloadHash(pod))),
    );
    const healthyPods = listApps(source).filter((pod) => !unsteady.has(workloadHash(pod)));
    return healthyPods.length === 0 ? [] : [hashWorkloads(healthyPods)];
  },
  describeProbeFailure: () => "its workloads are down",
  test: async (source, healthyBefore) => {
    if (source.hasRebooted) return { state: "gone" };
    if (source.pods === undefined) return { state: "unknown" };

    const failingPods = listApps(source).filter(
      (pod) => healthyBefore.includes(workloadHash(pod)) && !isSteady(pod, source.steadySince),
    );
    const [pod] = failingPods.sort(causesFirst);
    if (pod === undefined) return { state: "works" };

    const names = shortList([...new Set(failingPods.map(workloadOf))].sort(), maxNames);
    const lacksNode = failingPods.every(({ trouble }) => trouble === "no-node");
    const text = lacksNode ? `no node can take the pods of ${names}` : `its pods of ${names} aren't ready`;
    return { state: "fails", pod, text, otherCause: "although they worked before the change" };
  },
};

/** Writes the subject of the probe `apps` for these pods. */
export function hashWorkloads(pods: readonly KubernetesPod[]): string {
  return [...new Set(pods.map(workloadHash))].sort().join();
}

const workloadHash = (pod: KubernetesPod) => sha256(workloadOf(pod)).slice(0, 6);

/** Lists the app pods that are on the node or unscheduled. */
function listApps({ pods = [], reading }: ProbeSource): readonly KubernetesPod[] {
  return [...pods, ...podsOn(noNode, reading)].filter(isApp);
}

/** Checks for an active pod of an app. DaemonSets and static pods have their own checks, and Jobs are meant to end. */
export function isApp({ owner = "", mirror, deleting, phase }: KubernetesPod): boolean {
  return !["DaemonSet", "Job"].includes(owner) && !mirror && !deleting && !["Succeeded", "Failed"].includes(phase);
}
