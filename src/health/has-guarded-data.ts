import { covers } from "./drained-pods.ts";
import type { DisruptionBudget, KubernetesPod } from "./observation.ts";
import { findBudgetOperator } from "./operators/table.ts";

/**
 * Checks whether a budget may protect replicated data in this pod. Hints never suggest overriding such a budget.
 *
 * Only the app knows whether the pod has the last good copy, or is needed for a quorum. An app with a single instance
 * has no stale copy that could take over, so stopping it only causes an outage.
 */
export function hasGuardedData(pod: KubernetesPod, budgets: readonly DisruptionBudget[]): boolean {
  if (findBudgetOperator(pod) !== undefined) return true;
  return keepsData(pod) && budgets.some((budget) => covers(budget, pod) && !hasOneInstance(budget));
}

/** The controllers whose pods are interchangeable. A StatefulSet or an operator gives each pod an identity. */
const statelessOwners = ["ReplicaSet", "ReplicationController", "Job"];

/** Checks whether a pod has storage or an identity of its own. */
export function keepsData({ owner, claims = [], hasHostPath = false }: KubernetesPod): boolean {
  const hasIdentity = owner !== undefined && !statelessOwners.includes(owner);
  return claims.length > 0 || hasHostPath || hasIdentity;
}

/** Checks for a single-instance app. False if the budget selects a role, like a primary, which hides other instances. */
function hasOneInstance({ currentHealthy, desiredHealthy, lacksPods, selector }: DisruptionBudget): boolean {
  const keys = [...Object.keys(selector.matchLabels), ...selector.matchExpressions.map(({ key }) => key)];
  return currentHealthy === 1 && desiredHealthy <= 1 && !lacksPods && !keys.some((key) => /role$/i.test(key));
}
