/**
 * Runs the hooks, which are the Jobs with `when: before` and `when: after`.
 *
 * Before the first hook starts, the journal records that the `after` Jobs are due, so they survive a crash.
 */

import { jobTitle, type KubernetesJob, parseJob } from "../../desired/config/parse-job.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { bugOf, type Execution, type ExecutionResult, reasonOf } from "../execution/execution.ts";
import { retryKubernetes, waitWhile } from "../execution/poll.ts";
import type { JobName } from "../ports/job-control.ts";
import { isFinal, type Reason } from "../state/operation.ts";
import { waitingCode } from "../state/operation-record.ts";
import { deleteJob, formatLog, isCopyOf, type JobResult, runJob } from "./run-job.ts";

export const offerToSkipHooks =
  "To proceed without any hooks, including those that protect your data, run `<command> --allow no-hooks`.";

/** Checks whether `runBeforeJobs` has yet to run in this process. */
export function awaitsBeforeJobs({ jobs, passedJobs, journal }: Execution): boolean {
  const areAfterJobsRecorded = journal.current().carryover.afterJobsDue;
  return jobs.some(
    (job) => (job.when === "before" && !passedJobs.has(job)) || (job.when === "after" && !areAfterJobsRecorded),
  );
}

/**
 * Runs the Jobs with `when: before` in order, and stops at the first one that doesn't pass.
 *
 * @throws UserError `job_failed`, `lock_held`, or `waiting` for a Job without a result
 */
export async function runBeforeJobs(execution: Execution): Promise<void> {
  const { jobs, passedJobs, journal } = execution;
  journal.update({ carryover: { afterJobsDue: jobs.some(({ when }) => when === "after") } });
  await journal.open(execution);

  for (const job of jobs.filter(({ when }) => when === "before")) {
    const result = await runHook(job, execution);
    if (result.kind !== "passed") {
      throw new UserError(describe(job, result), {
        code: result.kind === "failed" ? "job_failed" : waitingCode,
        log: formatLog(job, result),
        hint: `Fix the cause, then run \`continue\`. ${offerToSkipHooks}`,
      });
    }
    passedJobs.add(job);
  }
}

/** Runs every Job with `when: after` if they are due, and adds their failures to the result. Never rejects. */
export async function runAfterJobs(result: ExecutionResult, execution: Execution): Promise<ExecutionResult> {
  const { jobs, journal, signal } = execution;
  if (!journal.current().carryover.afterJobsDue) return result;

  const failures: Pick<Reason, "message" | "log">[] = [];
  let { bug } = result;
  for (const job of jobs.filter(({ when }) => when === "after")) {
    try {
      signal.throwIfAborted();
      const jobResult = await runHook(job, execution);
      if (jobResult.kind !== "passed")
        failures.push({ message: describe(job, jobResult), log: formatLog(job, jobResult) });
    } catch (error) {
      bug ??= bugOf(error, signal);
      const cause = signal.aborted ? "" : ` (${reasonOf(error, signal).message})`;
      failures.push({ message: describe(job, { text: `hasn't run yet${cause}` }) });
    }
  }

  journal.update({ carryover: { afterJobsDue: failures.length > 0 } });
  if (failures.length === 0) return result;
  return { state: signal.aborted ? "cancelled" : "failed", reason: withFailures(result, failures), bug };
}

/**
 * Combines the operation's own reason for ending with the failures of its `after` Jobs.
 *
 * A pause becomes a failure too, because the cluster would otherwise wait in the state that the `before` Jobs set up.
 */
function withFailures(
  { state, reason }: ExecutionResult,
  failures: readonly Pick<Reason, "message" | "log">[],
): Reason {
  const all = reason ? [reason, ...failures] : failures;
  const message = all.map((one) => one.message).join(". ");
  const log = all.flatMap((one) => one.log ?? []).join("\n") || undefined;

  const hasFailedOrBeenCancelled = reason !== undefined && (state === "failed" || state === "cancelled");
  if (!hasFailedOrBeenCancelled) {
    const done = state === "succeeded" ? ". All nodes are done" : "";
    const hint = "Fix the cause, then run `continue`, which runs the Job again.";
    return { code: "job_failed", message: message + done, log, hint };
  }

  const retry = isFinal(reason) ? "The next operation" : "`continue`, or the next operation,";
  return { ...reason, message, log, hint: `${reason.hint ?? ""} ${retry} runs the final Jobs again.`.trim() };
}

/** Runs one hook, and shows it as a step in the progress display. */
async function runHook(job: KubernetesJob, execution: Execution): Promise<JobResult> {
  const step = execution.progress.open(undefined, job.when === "before" ? "job-before" : "job-after");
  let deadline: number | undefined;
  const show = (text: string | undefined) => step.detail(text ? `${jobTitle(job)}: ${text}` : jobTitle(job), deadline);
  const onCreate = (copy: JobName) => {
    deadline = execution.clock.now() + job.timeoutSeconds * 1000;
    show(undefined);
    execution.journal.update({ carryover: { runningHook: copy } });
    return execution.journal.open(execution);
  };
  let result: JobResult | undefined;

  try {
    show(undefined);
    const problem = await stopEarlierHook(execution);
    if (problem === undefined) result = await runJob(job, execution, { onCreate, onPending: show });
    else result = { kind: "unknown", text: `can't start (${problem})`, log: [] };
    // Unless the Job has certainly ended, `stopEarlierHook` has to check it. Only a finished Job is `kept` for its log.
    const hasEnded = result.kind === "passed" || result.kept !== undefined;
    if (hasEnded) execution.journal.update({ carryover: { runningHook: undefined } });
    step.detail(jobTitle(job));
    return result;
  } finally {
    step.end(result?.kind === "passed" ? "done" : "failed");
  }
}

/** How long to wait for a deleted hook to stop: four times a pod's default grace period. */
const stopSeconds = 120;

/**
 * Deletes a hook that is left from a timeout or a killed run, and waits for its pod, which could undo the next hook.
 *
 * @returns why the earlier hook can't be stopped, or undefined on success
 */
async function stopEarlierHook(execution: Execution): Promise<string | undefined> {
  const { journal, ports, signal } = execution;
  const hook = journal.current().carryover.runningHook;
  if (hook === undefined || !(await isOurCopy(hook, execution))) return undefined;

  const stop = async () => {
    await journal.hold(execution);
    if (!(await ports.kubernetesControl.hasJob(hook, { signal }))) return undefined;
    await deleteJob(hook, execution);
    return `the pod of the earlier Job ${jobTitle(hook)} doesn't stop`;
  };

  return waitWhile(() => retryKubernetes(stop, execution), execution, stopSeconds).catch(toMessageOrRethrow);
}

/** Checks that a Job is a copy of a configured Job. An edited journal must not make us delete arbitrary Jobs. */
async function isOurCopy(copy: JobName, { cluster }: Execution): Promise<boolean> {
  const parsing = (cluster.jobs ?? []).map((setting) => Promise.resolve(setting).then(parseJob).catch(ignoreUserError));
  return (await Promise.all(parsing)).some((job) => job !== undefined && isCopyOf(job, copy));
}

function toMessageOrRethrow(error: unknown): string {
  if (error instanceof UserError && error.code !== "lock_held") return error.message;
  throw error;
}

function describe(job: KubernetesJob, { text }: Pick<JobResult, "text">): string {
  return `The Job ${jobTitle(job)} ${job.when} the operation ${text}`;
}
