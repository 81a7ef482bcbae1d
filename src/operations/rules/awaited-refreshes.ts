/** Decides after which work an operation waits for a new storage status. The plan's estimate uses the same rule. */

import type { Cluster, HealthCheck } from "../../desired/cluster/cluster.ts";
import type { RefreshRules } from "../../health/operators/operator.ts";
import { storageSystems } from "../../health/operators/table.ts";
import type { PlannedTask } from "../state/planned-task.ts";

export interface AwaitedRefresh {
  readonly rules: RefreshRules;
  /** The user's checks that read the status. */
  readonly checks: readonly HealthCheck[];
}

/** Lists the statuses that have to be refreshed after a task, before the checks can judge it. */
export function listAwaitedRefreshes(task: PlannedTask, cluster: Pick<Cluster, "checks">): readonly AwaitedRefresh[] {
  if (!canAffectStorage(task)) return [];

  return storageSystems.flatMap(({ refresh, isCoveredBy }) => {
    const checks = cluster.checks.filter(isCoveredBy);
    return refresh && checks.length > 0 ? [{ rules: refresh, checks }] : [];
  });
}

/**
 * Checks whether a task can stop a storage daemon, or cut it off.
 * In a Kubernetes upgrade, only the kubelet can. Running pods aren't affected while the control plane restarts.
 */
function canAffectStorage({ isInert, restartsKubernetes, restarts = [] }: PlannedTask): boolean {
  return restartsKubernetes ? restarts.includes("kubelet") : !isInert;
}
