/** Decides whether the workflow run that executes an operation has time for more work. */

import type { Cluster, JobSetting } from "../../desired/cluster/cluster.ts";
import { timeoutSeconds } from "../../health/gates/run-checks.ts";
import type { Execution, NextWork } from "../execution/execution.ts";
import type { Journal } from "../execution/journal.ts";
import type { Reason, StepName } from "../state/operation.ts";
import { timeLimitCode } from "../state/operation-record.ts";
import { restartStages } from "../steps/verify-node.ts";
import type { TimeLimit } from "./planning/operation-spec.ts";

const timeIsUp: Reason = {
  code: timeLimitCode,
  message: "Paused before the job's time limit",
  hint: "A new run will resume the operation under the same approval. To stop the operation, run `abort`. If no new run starts, run `continue`.",
};

/**
 * Returns a reason to pause if the run could reach its time limit during the next batch.
 *
 * A run only pauses after making progress, so that a short limit can't cause an endless chain of runs.
 * @param hasQueued the run spent time waiting for the lock. It may pause at once, because the next run won't wait.
 */
export function reasonToPauseForTimeLimit(
  next: NextWork,
  execution: Execution,
  { timeLimit, hasQueued }: { readonly timeLimit: TimeLimit; readonly hasQueued?: boolean },
): Reason | undefined {
  const { cluster, clock, intent, journal } = execution;
  // A repair needs no maintenance window, but can reboot a node.
  const mayDisrupt = next.disrupts || Boolean(intent.repairs?.length);
  const hasTime = clock.now() + reserveSeconds(cluster, mayDisrupt) * 1000 <= timeLimit.endsAt;
  if (hasTime) return undefined;

  const mayPause = hasQueued || next.isMidStep || hasAdvanced(journal);
  return mayPause ? timeIsUp : undefined;
}

/** The time reserved for waits that have no setting, the final observation, and the report. */
const fixedSeconds = 900;

/** Adds up the timeouts of one batch and its revert. A run starts no batch with less time left. */
export function reserveSeconds({ operations, checks, jobs = [] }: Cluster, disrupts: boolean): number {
  const { drainSeconds, installSeconds, rebootSeconds, restartSeconds, stabilizationSeconds } = operations;
  const secondsOf = (time: JobSetting["when"]) =>
    jobs.filter(({ when }) => when === time).map((job) => job.timeoutSeconds);
  // The checks before the batch have already passed, so only count the wait after the batch.
  const checkSeconds = Math.max(0, ...checks.map(timeoutSeconds), ...secondsOf("check"));
  const afterSeconds = secondsOf("after").reduce((sum, seconds) => sum + seconds, 0);
  const changeAndRevert = 2;
  const shared = fixedSeconds + checkSeconds + afterSeconds + changeAndRevert * stabilizationSeconds;
  if (!disrupts) return shared + Math.max(rebootSeconds, restartStages * restartSeconds);

  const snapshotPullAndInstall = 3 * installSeconds;
  const drainRebootAndVerify = drainSeconds + rebootSeconds + Math.max(rebootSeconds, restartSeconds);
  return shared + snapshotPullAndInstall + changeAndRevert * drainRebootAndVerify;
}

/** Steps that a resumed operation doesn't repeat. */
const lastingSteps: ReadonlySet<StepName> = new Set([
  "apply",
  "install",
  "kubelet",
  "proxy",
  "reboot",
  "reset",
  "rollback",
  "shutdown",
  "static-pods",
  "upgrade",
]);

/** Checks whether this run has done something that the next run won't repeat. */
function hasAdvanced(journal: Journal): boolean {
  return journal.nodes().some(({ name }) => journal.writesOn(name).some(({ step }) => lastingSteps.has(step)));
}
