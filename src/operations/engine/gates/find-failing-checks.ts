/** Runs the user's checks during planning. */

import { guardsAll, type HealthCheck } from "../../../desired/cluster/cluster.ts";
import { unlessEtcdIsDown } from "../../../health/etcd-outage.ts";
import type { CheckFailure } from "../../../health/gates/check-failure.ts";
import { findFailures } from "../../../health/gates/run-checks.ts";
import type { Abortable } from "../../../health/probes.ts";
import { withoutOverruled } from "../../../health/storage/accepted-holds.ts";
import { listStorageFailures } from "../../../health/storage/storage-health.ts";
import { findWorseStorage } from "../../rules/failing-checks.ts";
import { unverifiedBaseline } from "../../state/operation-record.ts";
import { takesNodeDown } from "../../state/planned-task.ts";
import { changingTasks, type ExecutablePlan, hasDisruptiveWork } from "../planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../planning/operation-spec.ts";

export interface CheckResults {
  readonly failures: readonly CheckFailure[];
  /** The checks that couldn't run, because etcd is down. */
  readonly skipped?: readonly HealthCheck[];
}

/** Runs the checks that apply to the plan once. There are none unless a rollout changes or verifies a node. */
export async function findFailingChecks(
  plan: ExecutablePlan,
  { cluster }: OperationSpec,
  { access }: PreparePorts,
  abortable: Abortable,
): Promise<CheckResults> {
  const { prepared, rollouts = [], unverifiedNodes = [] } = plan;
  const hasWork = prepared.nodes.some(({ unchanged }) => !unchanged) || unverifiedNodes.length > 0;
  if (rollouts.length === 0 || !hasWork) return { failures: [] };

  const applying = hasDisruptiveWork(plan) ? cluster.checks : cluster.checks.filter(guardsAll);
  const checks = withoutOverruled(applying, plan.acceptedHolds);
  const run = (limited: Abortable) => findFailures(checks, access.kubernetes, limited);
  const failures = await unlessEtcdIsDown(Promise.resolve(prepared.observation), run, abortable);
  return failures === undefined ? { failures: [], skipped: checks } : { failures: [...failures, ...listWorse(plan)] };
}

/** Lists the storage that an unfinished operation has left worse than it was, if that holds up any of the plan's work. */
function listWorse(plan: ExecutablePlan): readonly CheckFailure[] {
  const { storage = [], observation } = plan.prepared;
  const baseline = plan.carryover?.checkBaseline;
  if (baseline?.kind !== "recorded" || observation.kubernetes.kind !== "read") return [];

  const tasks = changingTasks(plan);
  const stayedUp = plan.unverifiedNodes?.some((entry) => !unverifiedBaseline(entry)?.probeTargets?.hasRebooted);
  const outagesOnly = tasks.length > 0 && tasks.every(takesNodeDown) && !stayedUp;
  return findWorseStorage(listStorageFailures(storage, plan.acceptedHolds), baseline, { outagesOnly });
}
