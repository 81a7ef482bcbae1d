/** Runs the Jobs with `when: check` in the background during a rollout, and keeps their latest results. */

import { jobTitle, type KubernetesJob } from "../../../desired/config/parse-job.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { FailedCheck } from "../../rules/rollout.ts";
import { deleteJob, formatLog, type JobResult, runJob } from "../../steps/run-job.ts";

/** The time between the end of a Job and its next start. */
const pauseMs = 30_000;

interface Attempts {
  /** The latest result, which stays valid while the next attempt runs. */
  result?: JobResult;
  /** Why the current pod doesn't start. */
  pending?: string;
  running?: Promise<void>;
  /** The earliest start of the next attempt, in Unix milliseconds. */
  nextAt: number;
}

export class CheckJobs {
  readonly #execution: Execution;
  #attempts: ReadonlyMap<KubernetesJob, Attempts>;
  #cancel = new AbortController();
  /** The first error from a background Job, which `failures` rethrows. */
  #error: unknown;

  constructor(execution: Execution) {
    this.#execution = execution;
    this.#attempts = noAttempts(execution);
  }

  /** Lists the Jobs that have no result, or whose latest result isn't a pass. @throws UserError `lock_held` */
  failures(): readonly FailedCheck[] {
    if (this.#error !== undefined) throw this.#error;

    const { maxWaitSeconds } = this.#execution;
    return [...this.#attempts]
      .filter(([, { result }]) => result?.kind !== "passed")
      .map(([job, attempts]) => ({
        ...toFailure(job, attempts),
        seconds: Math.min(job.timeoutSeconds, maxWaitSeconds),
      }));
  }

  /** Starts each idle Job whose pause has elapsed. Jobs that passed also run again, to keep their results current. */
  start(): void {
    const now = this.#execution.clock.now();
    for (const [job, attempts] of this.#attempts) {
      if (now >= attempts.nextAt) attempts.running ??= this.#run(job, attempts);
    }
  }

  /** Forgets all results, and deletes the running Jobs. Call it before the cluster changes. Never rejects. */
  async reset(): Promise<void> {
    this.#cancel.abort();
    await Promise.all([...this.#attempts.values()].map(({ running }) => running));
    this.#cancel = new AbortController();
    this.#attempts = noAttempts(this.#execution);
  }

  async #run(job: KubernetesJob, attempts: Attempts): Promise<void> {
    const cancel = this.#cancel.signal;
    const onPending = (reason: string | undefined) => {
      attempts.pending = reason;
    };

    try {
      const previousJob = attempts.result?.kept;
      attempts.result = await runJob(job, this.#execution, { cancel, onPending });
      if (previousJob) await deleteJob(previousJob, this.#execution).catch(ignoreUserError);
    } catch (error) {
      if (!cancel.aborted) this.#error ??= error;
    }
    attempts.nextAt = this.#execution.clock.now() + pauseMs;
    attempts.running = undefined;
  }
}

function noAttempts({ jobs }: Execution): ReadonlyMap<KubernetesJob, Attempts> {
  return new Map(jobs.filter(({ when }) => when === "check").map((job) => [job, { nextAt: 0 }]));
}

/**
 * Converts a Job's state to a failed check.
 * Details that vary between attempts go in the evidence, because a different message would restart the timeout.
 */
function toFailure(job: KubernetesJob, { result, pending }: Attempts): Omit<FailedCheck, "seconds"> {
  const { namespace, name, guards } = job;
  const check = { apiVersion: "batch/v1", kind: "Job", namespace, name, expr: "the Job passes", guards };
  const findingOf = (code: GateFinding["code"], state: string, cause: string | undefined): GateFinding => ({
    code,
    severity: "error",
    message: `The check Job ${jobTitle(job)} ${state}`,
    evidence: cause === undefined ? [check.expr] : [check.expr, cause],
  });

  if (result?.kind !== "failed") {
    const cause = pending ?? (result && `the last one ${result.text}`);
    return { check, finding: findingOf("check_not_run", "has no result yet", cause), objects: [] };
  }
  const finding = findingOf("check_false", "fails", `it ${result.text}`);
  return { check, finding, objects: ["failed"], log: formatLog(job, result) };
}
