/** Describes the state of the pods in a drain. */
import type { ReasonToStay } from "../../health/drained-pods.ts";
import type { KubernetesPod } from "../../health/observation.ts";

export interface LeavingPod {
  readonly pod: KubernetesPod;
  readonly state: "untouched" | "evicted" | "blocked";
  /** The disruption budget that blocks it, if known. */
  readonly budget?: string;
  /** How often it was blocked. */
  readonly tries: number;
  /** Earliest time for the next eviction, in Unix milliseconds. */
  readonly nextAt: number;
}

const maxNamed = 3;

/** Summarizes a drain: `3 pods left; media/jellyfin is blocked by its disruption budget`. */
export function describeDrain(leaving: readonly LeavingPod[]): string {
  const count = leaving.length === 1 ? "1 pod left" : `${leaving.length} pods left`;
  const blocked = leaving.filter(isBlocked);
  const named = blocked.slice(0, maxNamed).map(describeLeaving);
  const others = blocked.length > maxNamed ? [`${blocked.length - maxNamed} more are blocked`] : [];
  return [count, ...named, ...others].join("; ");
}

/** Says why a pod is still on the node. */
export function describeLeaving(leaving: LeavingPod): string {
  const { pod, budget } = leaving;
  const name = `${pod.namespace}/${pod.name}`;
  if (!isBlocked(leaving)) return `${name} is still ${pod.deleting ? "terminating" : "running"}`;
  if (budget === undefined || budget === pod.name) return `${name} is blocked by its disruption budget`;
  return `${name} is blocked by the disruption budget ${budget}`;
}

const isBlocked = ({ pod, state }: LeavingPod): boolean => state === "blocked" && !pod.deleting;

export interface PodName {
  readonly namespace: string;
  readonly name: string;
}

export interface RemainingPod extends PodName {
  /** `came-back`: the pod tolerates the cordon and was created again. */
  readonly why: "came-back" | ReasonToStay;
}
