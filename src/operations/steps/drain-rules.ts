/** Decides which pods a drain evicts next, how long it waits, and what happens after the timeout. */

import { covers, matchesAny } from "../../health/drained-pods.ts";
import type { DisruptionBudget, KubernetesPod } from "../../health/observation.ts";
import { findBudgetOperator, findServedStorage, operators } from "../../health/operators/table.ts";
import { isBlocked, type LeavingPod } from "../execution/drain-pods.ts";

/**
 * The owner kinds whose pods can be evicted ahead of others, where `undefined` is no owner.
 * Any other owner may be an operator that only lifts its disruption budget after the other pods are gone.
 */
const independentOwners = new Set([
  undefined,
  "ReplicaSet",
  "StatefulSet",
  ...operators.flatMap(({ budget }) => budget?.independentOwner ?? []),
]);

export const servesCopies = ({ pod }: LeavingPod): boolean => findServedStorage(pod) !== undefined;

/**
 * Chooses the pods to evict now.
 *
 * The storage's pods go last and on their own, so that volumes keep all their copies however long the others take.
 *
 * Of the others, pods whose budgets allow no eviction go first, so that they can stop the drain before it disturbs
 * the rest. The pods that their operator waits for go with them, such as a database replica next to its primary.
 */
export function nextToLeave(all: readonly LeavingPod[], budgets: readonly DisruptionBudget[]): readonly LeavingPod[] {
  const leaving = all.every(servesCopies) ? all : all.filter((entry) => !servesCopies(entry));
  const isBlockedByBudget = (pod: KubernetesPod) => {
    const [budget, secondBudget] = budgets.filter((candidate) => covers(candidate, pod));
    // Kubernetes refuses to evict a pod that has more than one budget.
    return budget?.disruptionsAllowed === 0 || secondBudget !== undefined;
  };

  const first = leaving
    .filter(({ pod, state }) => state !== "evicted" && !pod.deleting && independentOwners.has(pod.owner))
    .filter(({ pod }) => isBlockedByBudget(pod));
  if (first.length === 0) return leaving;

  const isAwaited = (other: KubernetesPod) =>
    first.some(({ pod }) => findBudgetOperator(pod)?.waitsForPod?.(pod, other));
  return leaving.filter((entry) => first.includes(entry) || isAwaited(entry.pod));
}

/** Updates an entry with the pod's latest state. For a terminating pod, records when the grace period ends. */
export function updateLeavingPod(entry: LeavingPod, pod: KubernetesPod, now: number): LeavingPod {
  if (!pod.deleting) return { ...entry, pod };

  // `endsAt` uses the API server's clock, which may be ahead. Never wait longer than the full grace period.
  const { endsAt = now, seconds = 0 } = pod.grace ?? {};
  return { ...entry, pod, graceEndsAt: Math.min(entry.graceEndsAt ?? endsAt, endsAt, now + seconds * 1000) };
}

/** The time that the kubelet gets after the grace period to kill containers and unmount volumes. */
const cleanUpSeconds = 60;

/** Checks whether a pod that was terminating before the drain has exceeded its grace period and cleanup time. */
export function isStuck({ state, graceEndsAt }: LeavingPod, now: number, timeoutSeconds: number): boolean {
  if (state !== "found-terminating" || graceEndsAt === undefined) return false;
  return now >= graceEndsAt + Math.min(cleanUpSeconds, timeoutSeconds) * 1000;
}

/** Returns the drain's deadline. The timeout counts from the last progress or the end of the last grace period. */
export function deadlineOf(leaving: readonly LeavingPod[], progressAt: number, timeoutSeconds: number): number {
  return Math.max(progressAt, ...leaving.flatMap(({ graceEndsAt }) => graceEndsAt ?? [])) + timeoutSeconds * 1000;
}

/**
 * Returns when a drain may delete a blocked pod of the storage, if the user has accepted the loss.
 *
 * The pod's budget also protects the volumes of the pods that have just left, so those get time to be unmounted.
 */
export function overruleTimeOf(progressAt: number, timeoutSeconds: number): number {
  return progressAt + Math.min(cleanUpSeconds, timeoutSeconds) * 1000;
}

export type AfterTimeout =
  | { readonly kind: "delete"; readonly pods: readonly LeavingPod[] }
  /** `blocked` has the blocked pods that can't be deleted. It is empty if the evicted pods just don't terminate. */
  | { readonly kind: "give-up"; readonly blocked: readonly LeavingPod[] };

/**
 * Decides whether a drain that has timed out deletes its blocked pods or fails.
 *
 * Pods are deleted only if all blocked pods may be deleted, because the drain couldn't finish otherwise.
 * @param selectors label selectors for the pods that may be deleted
 */
export function decideAfterTimeout(leaving: readonly LeavingPod[], selectors: readonly string[]): AfterTimeout {
  const blocked = leaving.filter(isBlocked);

  // A pod that is still blocked after its deletion isn't deleted again.
  const undeletable = blocked.filter(({ pod, wasDeleted }) => wasDeleted || !matchesAny(selectors, pod));
  if (blocked.length > 0 && undeletable.length === 0) return { kind: "delete", pods: blocked };
  return { kind: "give-up", blocked: undeletable };
}
