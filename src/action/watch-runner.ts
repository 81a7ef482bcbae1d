/** The watch phase runs on a GitHub-hosted runner, and posts a notice if another job of its run gets no runner. */

import { readRole } from "../adapters/github/people.ts";
import { listBranchPulls } from "../adapters/github/pull-request.ts";
import { removeStickyComment } from "../adapters/github/sticky-comment.ts";
import { isPlanJob, isWaitingForRunner, listJobs } from "../adapters/github/workflow-run.ts";
import type { Clock } from "../operations/ports/clock.ts";
import { renderRunnerNotice, runnerWaitMs } from "../report/runner-notice.ts";
import type { Task } from "./choose-task.ts";
import { replyToMisplaced } from "./command/reply-to-misplaced.ts";
import { findUnverifiedSetup } from "./find-setup.ts";
import type { Job } from "./job/open-job.ts";
import { branchOf, type JobRepository } from "./job/repository.ts";

const pollEveryMs = 10_000;

/** Posts a notice if a job of this run waits too long for a runner. Otherwise it removes an earlier notice. */
export async function watchRunner(task: Task, job: Job, clock: Clock): Promise<void> {
  if (task.kind === "commit") return watchFirstRun(job, clock);

  const { repository, publisher } = job;
  const number = await findPullRequest(task, repository);
  if (number === undefined) return;

  // An operation may occupy the only runner, and the author of a misplaced `abort` can't wait until it has ended.
  if (task.kind === "command" && task.event.misplaced !== undefined) {
    const isRunnerBusy = (await findStuckJob(repository, clock, pollEveryMs)) !== undefined;
    if (isRunnerBusy) await replyToMisplaced({ event: task.event, repository }, publisher);
    if (task.event.lines.length === 0) return;
  }

  const place = { number, key: "runner" };
  const stuck = await findStuckJob(repository, clock);
  if (stuck) await publisher.comment(place, [renderRunnerNotice(stuck.labels, publisher.links.runUrl)]);
  else await publisher.post((github, abortable) => removeStickyComment(github, place, abortable));
}

/** Posts the runner notice on the `setup` pull request. Once the plan job starts, its result replaces the notice. */
async function watchFirstRun(job: Job, clock: Clock): Promise<void> {
  const { repository, publisher } = job;
  const stuck = await findStuckJob(repository, clock);
  if (stuck === undefined) return;

  const place = await findUnverifiedSetup({ name: branchOf(repository.run), sha: repository.run.sha }, job);
  await publisher.comment(place, [renderRunnerNotice(stuck.labels, publisher.links.runUrl)]);
}

/** Finds the pull request to notify. People without access get no reply. */
async function findPullRequest(task: Task, { github, signal }: JobRepository): Promise<number | undefined> {
  if (task.kind === "pull-request") return task.number;
  if (task.kind === "branch") return (await listBranchPulls(github, task.branch, { signal }))[0]?.number;
  if (task.kind !== "command") return undefined;

  const role = await readRole(github, task.event.author, { signal });
  return role === "none" || role === "read" ? undefined : task.event.pullRequest;
}

async function findStuckJob({ github, run, signal }: JobRepository, clock: Clock, waitMs = runnerWaitMs) {
  const deadline = clock.now() + waitMs;
  for (;;) {
    const jobs = await listJobs(github, Number(run.id), { signal });
    const queued = jobs.find(isWaitingForRunner);
    // GitHub may list this job before the others.
    const isListed = jobs.some(isPlanJob);
    if ((isListed && queued === undefined) || clock.now() >= deadline) return queued;
    await clock.sleep(pollEveryMs, signal);
  }
}
