import { isPlanJob, listJobs } from "../../adapters/github/workflow-run.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { JobRepository } from "../job/repository.ts";
/** Reads when this run's plan job started and ended, in Unix milliseconds. */
export async function readPlanJob({ github, run, signal }: JobRepository) {
  const job = (await listJobs(github, Number(run.id), { signal })).find(isPlanJob);
  return job && { startedAt: Date.parse(job.startedAt), completedAt: Date.parse(job.completedAt ?? job.startedAt) };
}

/**
 * Finds when the job started, in Unix milliseconds. Earlier steps count toward the job's time limit too.
 *
 * If several jobs of the run are in progress, the oldest is used, because pausing too early is safe.
 */
export async function findJobStart({ github, run, signal }: JobRepository): Promise<number> {
  const jobs = (await listJobs(github, Number(run.id), { signal }).catch(ignoreUserError)) ?? [];
  const starts = jobs.filter(({ status }) => status === "in_progress").map(({ startedAt }) => Date.parse(startedAt));
  const stepStartedAt = Date.now() - process.uptime() * 1000;
  return Math.min(stepStartedAt, ...starts.filter(Number.isFinite));
}
