/** The rules of a running drain: which pods go next, how long it waits, and what it does when the time is up. */
import { findBudgetOperator } from "../../health/budget-operators.ts";
import { covers, matchesAny } from "../../health/drained-pods.ts";
import type { DisruptionBudget, KubernetesPod } from "../../health/observation.ts";
import { isBlocked, type LeavingPod } from "../execution/drain-pods.ts";

/** `Cluster` is CloudNativePG's. Other operators, such as Longhorn, lift their budget only when the other pods are gone. */
const independentOwners = new Set([undefined, "ReplicaSet", "StatefulSet", "Cluster"]);

/**
 * Chooses the pods to evict now.
 *
 * Pods whose budgets allow no eviction go first, so that a drain that can't finish disturbs no other pod.
 */
export function nextToLeave(leaving: readonly LeavingPod[], budgets: readonly DisruptionBudget[]) {
  const isGuarded = (pod: KubernetesPod) => {
    const [budget, second] = budgets.filter((candidate) => covers(candidate, pod));
    return budget?.disruptionsAllowed === 0 || second !== undefined;
  };

  const first = leaving
    .filter(({ pod, state }) => state !== "evicted" && !pod.deleting && independentOwners.has(pod.owner))
    .filter(({ pod }) => isGuarded(pod));
  return first.length > 0 ? first : leaving;
}

/** Updates a pod's entry from a new list. A terminating pod gets the end of its grace period. */
export function updateLeavingPod(entry: LeavingPod, pod: KubernetesPod, now: number): LeavingPod {
  if (!pod.deleting) return { ...entry, pod };

  // `endsAt` is by the API server's clock. If that is ahead of ours, the length of the period limits the wait.
  const { endsAt = now, seconds = 0 } = pod.grace ?? {};
  return { ...entry, pod, graceEndsAt: Math.min(entry.graceEndsAt ?? endsAt, endsAt, now + seconds * 1000) };
}

/** After the grace period, the kubelet still has to kill the containers and unmount the volumes. */
const cleanUpSeconds = 60;

/** Checks whether a pod was terminating before the drain, and has had its time. Waiting longer wouldn't help it. */
export function isStuck({ state, graceEndsAt }: LeavingPod, now: number, timeoutSeconds: number): boolean {
  if (state !== "found-terminating" || graceEndsAt === undefined) return false;
  return now >= graceEndsAt + Math.min(cleanUpSeconds, timeoutSeconds) * 1000;
}

/** Returns when the drain's time is up. The timeout starts at the last progress, or when all grace periods have ended. */
export function deadlineOf(leaving: readonly LeavingPod[], progressAt: number, timeoutSeconds: number): number {
  return Math.max(progressAt, ...leaving.flatMap(({ graceEndsAt }) => graceEndsAt ?? [])) + timeoutSeconds * 1000;
}

export type AfterTimeout =
  | { readonly kind: "delete"; readonly pods: readonly LeavingPod[] }
  /** `blocked` is empty if the pods were evicted, but don't terminate. */
  | { readonly kind: "give-up"; readonly blocked: readonly LeavingPod[] };

/**
 * Decides what a drain does when its time is up.
 *
 * It deletes the blocked pods only if it may delete all of them, because otherwise it couldn't finish anyway.
 * A pod whose budget waits for the volumes of the others counts only when those are gone.
 * @param selectors select the pods that may be deleted
 */
export function decideAfterTimeout(leaving: readonly LeavingPod[], selectors: readonly string[]): AfterTimeout {
  const causes = leaving.filter(({ pod }) => !findBudgetOperator(pod)?.waitsForVolumes);
  const blocked = (causes.length > 0 ? causes : leaving).filter(isBlocked);

  const kept = blocked.filter(({ pod, wasDeleted }) => wasDeleted || !matchesAny(selectors, pod));
  if (blocked.length > 0 && kept.length === 0) return { kind: "delete", pods: blocked };
  return { kind: "give-up", blocked: kept };
}
