import { findBudgetOperator } from "./budget-operators.ts";
import { covers } from "./drained-pods.ts";
import type { DisruptionBudget, KubernetesPod } from "./observation.ts";

/**
 * Checks whether a budget may guard one of several copies of data in this pod. No hint offers to override such a budget.
 *
 * Only the app knows whether the pod has the last good copy, or is needed for a quorum. But an app with one instance
 * has no stale copy that could take over, so stopping it is only an outage.
 */
export function hasGuardedData(pod: KubernetesPod, budgets: readonly DisruptionBudget[]): boolean {
  if (findBudgetOperator(pod) !== undefined) return true;
  return keepsData(pod) && budgets.some((budget) => covers(budget, pod) && !hasOneInstance(budget));
}

/** Any pod of these can stand in for another. A StatefulSet or an operator gives each pod an identity. */
const statelessOwners = ["ReplicaSet", "ReplicationController", "Job"];

function keepsData({ owner, claims = [], hasHostPath = false }: KubernetesPod): boolean {
  const hasIdentity = owner !== undefined && !statelessOwners.includes(owner);
  return claims.length > 0 || hasHostPath || hasIdentity;
}

/** A budget that selects a role, such as a database's primary, doesn't count the other instances. */
function hasOneInstance({ currentHealthy, desiredHealthy, lacksPods, selector }: DisruptionBudget): boolean {
  const keys = [...Object.keys(selector.matchLabels), ...selector.matchExpressions.map(({ key }) => key)];
  return currentHealthy === 1 && desiredHealthy <= 1 && !lacksPods && !keys.some((key) => /role$/i.test(key));
}
