/** Describes the state of the pods in a drain. */
import { listPods, podTitle, type ReasonToStay } from "../../health/drained-pods.ts";
import type { KubernetesPod } from "../../health/observation.ts";
import type { PodName } from "../../health/probes.ts";
import { firstFew, plural, shorten } from "../../shared/plain-text.ts";

/** A pod that the drain still has to remove from its node. */
export interface LeavingPod {
  readonly pod: KubernetesPod;
  /** `found-terminating` means that the pod was already terminating when the drain started. */
  readonly state: "untouched" | "evicted" | "blocked" | "found-terminating";
  /** The disruption budget that blocks the eviction, if known. */
  readonly budget?: string;
  readonly hasSeveralBudgets?: boolean;
  /** The redacted message of the admission webhook that blocks the eviction. */
  readonly denial?: string;
  /** The drain deleted the pod because its eviction stayed blocked. */
  readonly wasDeleted?: boolean;
  /** When the pod's grace period ends, in Unix milliseconds. Undefined until the pod is terminating. */
  readonly graceEndsAt?: number;
  /** The number of refused evictions. */
  readonly tries: number;
  /** Earliest time for the next eviction, in Unix milliseconds. */
  readonly nextAt: number;
}

const maxNamed = 3;
const maxDenialLength = 300;

/** Summarizes a drain: `3 pods left; media/jellyfin is blocked by its disruption budget`. */
export function describeDrain(leaving: readonly LeavingPod[]): string {
  const count = `${plural(leaving.length, "pod")} left`;
  const blocked = leaving.filter(isBlocked);
  const named = firstFew(blocked, maxNamed).map(describeLeaving);
  const others = blocked.length > named.length ? [`${blocked.length - named.length} more are blocked`] : [];
  return [count, ...named, ...others].join("; ");
}

/** Says why a pod is still on the node. */
export function describeLeaving(leaving: LeavingPod): string {
  const { pod, budget } = leaving;
  const name = podTitle(pod);
  if (!isBlocked(leaving)) return `${name} is still ${pod.deleting ? "terminating" : "running"}`;
  if (leaving.denial !== undefined)
    return `${name} is blocked, because the ${shorten(leaving.denial, maxDenialLength)}`;
  if (leaving.hasSeveralBudgets) return `${name} has several disruption budgets`;
  if (budget === undefined || budget === pod.name) return `${name} is blocked by its disruption budget`;
  return `${name} is blocked by the disruption budget ${budget}`;
}

/** Checks whether the last eviction was refused, and the pod is still running. */
export const isBlocked = ({ pod, state }: LeavingPod): boolean => state === "blocked" && !pod.deleting;

export interface RemainingPod extends PodName {
  /**
   * - `came-back`: the pod tolerates the cordon and was created again.
   * - `stuck`: it was terminating before the drain, and its grace period has ended.
   */
  readonly why: "came-back" | "stuck" | ReasonToStay;
}

export interface Drained {
  readonly evicted: readonly PodName[];
  /** Pods that were deleted in spite of their budgets. */
  readonly deleted: readonly PodName[];
  /** Pods that may stay on the node. */
  readonly remaining: readonly RemainingPod[];
}

/** Summarizes a finished drain: `3 pods evicted; deleted while blocked: media/db`. */
export function describeDrained({ evicted, deleted, remaining }: Drained): string {
  const stuck = remaining.filter(({ why }) => why === "stuck");
  const count = `${plural(evicted.length, "pod")} evicted`;
  return [count, ...listPods("deleted while blocked", deleted), ...listPods("stuck terminating", stuck)].join("; ");
}
