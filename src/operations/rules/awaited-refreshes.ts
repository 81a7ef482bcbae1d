/** Decides after which work an operation waits for a new storage status. The plan's estimate uses the same rule. */

import type { StorageSystem } from "../../health/operators/operator.ts";
import type { Storage } from "../../health/storage/system-reading.ts";
import type { PlannedTask } from "../state/planned-task.ts";

/** Lists the systems whose status has to be refreshed after a task, before it can show what the task has done. */
export function listAwaitedRefreshes(task: PlannedTask, storage: Storage): readonly StorageSystem[] {
  return canAffectStorage(task) ? storage.flatMap(({ system }) => (system.refresh ? system : [])) : [];
}

/**
 * Checks whether a task can stop a storage daemon, or cut it off.
 * In a Kubernetes upgrade, only the kubelet can. Running pods aren't affected while the control plane restarts.
 */
function canAffectStorage({ isInert, restartsKubernetes, restarts = [] }: PlannedTask): boolean {
  return restartsKubernetes ? restarts.includes("kubelet") : !isInert;
}
