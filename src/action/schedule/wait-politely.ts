/** Waits until a given time, but frees the runner if another job needs it. Times are Unix milliseconds. */

import type { ActiveJob, ActiveJobs } from "../../adapters/github/active-jobs.ts";
import { isSelfHosted } from "../../adapters/github/read-workflow.ts";
import type { Clock } from "../../operations/ports/clock.ts";

export interface Wait {
  readonly until: number;
  /** When this job has to end. */
  readonly endsAt: number;
  readonly runId: number;
}

export interface WaitPorts {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Lists the queued and running jobs. Returns undefined if the request fails. */
  listJobs(): Promise<ActiveJobs | undefined>;
}

/** `due`: the time was reached. `yielded`: a new run must continue waiting. `replaced`: a newer run is waiting. */
export type WaitEnd = "due" | "yielded" | "replaced";

/** The pause per API call, which limits polling to 450 of the repository's 1,000 calls per hour. */
const pausePerCallMs = 8_000;
const pauseAfterErrorMs = 60_000;

/** The longest that this job delays an already queued job with the same runner labels. */
const maxDelayMs = 5 * 60_000;

/** Waits until the time has come, another job needs the runner, or this job's time is up. */
export async function waitPolitely(wait: Wait, { clock, signal, listJobs }: WaitPorts): Promise<WaitEnd> {
  const startedAt = clock.now();
  let queuedAtStart: readonly ActiveJob[] | undefined;
  let ownJob: ActiveJob | undefined;

  for (;;) {
    const { jobs = [], calls } = (await listJobs()) ?? {};
    const queued = jobs.filter(({ isQueued, labels }) => isQueued && isSelfHosted(labels));
    queuedAtStart ??= queued;
    ownJob ??= jobs.find(({ runId, name }) => runId === wait.runId && name === "wait");

    const now = clock.now();
    if (now >= wait.until) return "due";
    if (jobs.some((job) => isWaitJob(job, ownJob) && job.runId > wait.runId)) return "replaced";

    const start = { startedAt, queuedAtStart, own: ownJob };
    const isRunnerNeeded = queued.some((job) => !isWaitJob(job, ownJob) && now >= yieldTimeFor(job, start));
    if (isRunnerNeeded || now >= wait.endsAt) return "yielded";

    const pauseMs = calls === undefined ? pauseAfterErrorMs : calls * pausePerCallMs;
    await clock.sleep(Math.min(pauseMs, wait.until - now), signal);
  }
}

/** Checks whether the job is this workflow's job `wait`, in any run. False until GitHub has listed our own job. */
function isWaitJob(job: ActiveJob, ownJob: ActiveJob | undefined): boolean {
  return job.name === ownJob?.name && job.source === ownJob.source;
}

interface Start {
  readonly startedAt: number;
  readonly queuedAtStart: readonly ActiveJob[];
  readonly own: ActiveJob | undefined;
}

/**
 * Returns when to free the runner for a queued job. A workflow's token can't see which labels the runner has.
 *
 * A newly queued job gets the runner immediately. A job that was already queued when this job started probably needs a
 * different runner, so it waits as long again as it already has: 10 more minutes if it was queued 10 minutes earlier.
 * This way, a job that never starts costs about ten runs in eight hours.
 */
function yieldTimeFor(job: ActiveJob, { startedAt, queuedAtStart, own }: Start): number {
  if (!queuedAtStart.some(({ id }) => id === job.id)) return startedAt;

  const waitedMs = startedAt - job.createdAt;
  const hasOwnLabels = job.labels.join() === own?.labels.join();
  return startedAt + (hasOwnLabels ? Math.min(waitedMs, maxDelayMs) : waitedMs);
}
