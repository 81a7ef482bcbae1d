/** Whether a Deployment or DaemonSet is rolled out, by the rules of `kubectl rollout status`. */
import type { ManifestObject } from "../../health/probes.ts";

export type RolloutStatus =
  | { readonly kind: "done" }
  | { readonly kind: "waiting" | "failed"; readonly reason: string };

/** The API omits counts that are zero. */
interface Workload extends ManifestObject {
  readonly spec?: { readonly replicas?: number; readonly updateStrategy?: { readonly type?: string } };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly { readonly reason?: string }[];
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly availableReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly updatedNumberScheduled?: number;
    readonly numberAvailable?: number;
  };
}

/** Tells whether a workload's rollout is done, has failed, or what it waits for. */
export function rolloutStatus(workload: Workload | undefined): RolloutStatus {
  if (workload === undefined) return waiting("it doesn't exist");

  const { kind, metadata, status: { observedGeneration = 0 } = {} } = workload;
  if (observedGeneration < Number(metadata["generation"] ?? 0)) return waiting("its controller hasn't seen the change");
  return kind === "DaemonSet" ? daemonSetStatus(workload) : deploymentStatus(workload);
}

/**
 * Counts a workload's updated and available pods. Their sum rises as its rollout goes on.
 *
 * Undefined while the counts are still those of the previous generation.
 */
export function countPods(workload: Workload | undefined) {
  const { metadata, status = {} } = workload ?? {};
  if (metadata === undefined || (status.observedGeneration ?? 0) < Number(metadata["generation"] ?? 0))
    return undefined;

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

function daemonSetStatus({ spec, status = {} }: Workload): RolloutStatus {
  const { desiredNumberScheduled: desired = 0, updatedNumberScheduled: updated = 0, numberAvailable = 0 } = status;
  // With OnDelete, no controller replaces old pods.
  const replacesPods = spec?.updateStrategy?.type !== "OnDelete";
  if (replacesPods && updated < desired) return waiting(`${updated} of ${desired} pods are updated`);
  return numberAvailable < desired ? waiting(`${numberAvailable} of ${desired} pods are available`) : { kind: "done" };
}

const waiting = (reason: string): RolloutStatus => ({ kind: "waiting", reason });
