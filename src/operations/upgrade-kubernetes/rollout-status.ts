/** Whether a Deployment or DaemonSet is rolled out, by the rules of `kubectl rollout status`. */
import type { KubernetesPod } from "../../health/observation.ts";
import type { ManifestObject } from "../../health/probes.ts";

export type RolloutStatus =
  { readonly kind: "done" } | { readonly kind: "waiting" | "failed"; readonly reason: string };

interface UpdateStrategy {
  readonly type?: string;
  /** Each is a number or a percentage. */
  readonly rollingUpdate?: { readonly maxUnavailable?: number | string; readonly maxSurge?: number | string };
}

/** A Deployment or DaemonSet. The API omits counts that are zero. */
interface Workload extends ManifestObject {
  readonly spec?: { readonly replicas?: number; readonly updateStrategy?: UpdateStrategy };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly { readonly reason?: string }[];
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly availableReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly updatedNumberScheduled?: number;
    readonly numberAvailable?: number;
    readonly numberMisscheduled?: number;
  };
}

/**
 * Returns whether a workload's rollout is done, has failed or is waiting.
 *
 * @param stranded the pods on skipped workers that are down. A DaemonSet's rollout doesn't wait for these pods.
 */
export function rolloutStatus(workload: Workload | undefined, stranded: readonly KubernetesPod[] = []): RolloutStatus {
  if (workload === undefined) return waiting("it doesn't exist");

  if (hasOutdatedStatus(workload)) return waiting("its controller hasn't seen the change");
  return workload.kind === "DaemonSet" ? daemonSetStatus(workload, stranded) : deploymentStatus(workload);
}

const hasOutdatedStatus = ({ metadata, status }: Workload) =>
  (status?.observedGeneration ?? 0) < Number(metadata["generation"] ?? 0);

/**
 * Counts a workload's updated and available pods. Their sum rises as its rollout goes on.
 *
 * Undefined while the counts are still those of the previous generation.
 */
export function countPods(workload: Workload | undefined) {
  if (workload === undefined || hasOutdatedStatus(workload)) return undefined;

  const { status = {} } = workload;
  return {
    updated: status.updatedNumberScheduled ?? status.updatedReplicas ?? 0,
    available: status.numberAvailable ?? status.availableReplicas ?? 0,
  };
}

function deploymentStatus({ spec: { replicas: desired = 1 } = {}, status = {} }: Workload): RolloutStatus {
  const { conditions = [], replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0 } = status;
  if (conditions.some(({ reason }) => reason === "ProgressDeadlineExceeded")) {
    return { kind: "failed", reason: "it exceeded its progress deadline" };
  }
  if (updated < desired) return waiting(`${updated} of ${desired} pods are updated`);
  if (replicas > updated) return waiting("old pods are still running");
  return available < updated ? waiting(`${available} of ${updated} pods are available`) : { kind: "done" };
}

/**
 * Evaluates a DaemonSet without its pods on absent workers that are down.
 *
 * For example, w03 is off, and kube-proxy has `maxUnavailable: 1`. The pod on w03 uses up that limit, so Kubernetes
 * replaces no other pod until w03 is back. The rollout then counts as done if the other pods are available, even old
 * ones.
 */
function daemonSetStatus(workload: Workload, stranded: readonly KubernetesPod[]): RolloutStatus {
  const { spec, status = {} } = workload;
  const { desiredNumberScheduled: all = 0, updatedNumberScheduled: updated = 0, numberAvailable = 0 } = status;
  const strandedCount = new Set(stranded.filter((pod) => isPodOf(workload, pod)).map(({ node }) => node)).size;
  // Unless its pods tolerate the taint of a dead Node, that Node counts as misscheduled instead of desired.
  const strandedButDesired = Math.max(0, strandedCount - (status.numberMisscheduled ?? 0));
  const desired = all - strandedButDesired;

  // Old pods aren't replaced with `OnDelete`, or while the stranded pods use up `maxUnavailable`.
  const isStalled = strandedCount > 0 && strandedCount >= unavailableQuota(spec?.updateStrategy, all);
  const replacesPods = spec?.updateStrategy?.type !== "OnDelete" && !isStalled;
  if (replacesPods && updated < desired) return waiting(`${updated} of ${desired} pods are updated`);
  return numberAvailable < desired ? waiting(`${numberAvailable} of ${desired} pods are available`) : { kind: "done" };
}

function isPodOf({ metadata }: Workload, { owner, namespace, name }: KubernetesPod): boolean {
  const isNamedAfter = name.slice(0, name.lastIndexOf("-")) === metadata.name;
  return owner === "DaemonSet" && namespace === (metadata.namespace ?? "default") && isNamedAfter;
}

/** Returns how many unavailable pods stall a rollout, or infinity with `maxSurge`. Percentages are rounded up. */
function unavailableQuota(strategy: UpdateStrategy | undefined, nodes: number): number {
  const { maxUnavailable = 1, maxSurge = 0 } = strategy?.rollingUpdate ?? {};
  const count = (limit: number | string) =>
    typeof limit === "number" ? limit : Math.ceil((Number.parseInt(limit, 10) * nodes) / 100);
  return count(maxSurge) > 0 ? Number.POSITIVE_INFINITY : count(maxUnavailable);
}

const waiting = (reason: string): RolloutStatus => ({ kind: "waiting", reason });
