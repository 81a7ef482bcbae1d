/** Reports what a run can't report itself: a job that no runner picks up, or a plan job that fails without a reply. */

import { hasRecentComment, type ReadComment } from "../../adapters/github/comments.ts";
import { readRequest } from "../../adapters/github/read-request.ts";
import { publishStickyComment, removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import { isPlanJob, isWaitingForRunner, listJobs, type RunJob, readRun } from "../../adapters/github/workflow-run.ts";
import type { UserRequest } from "../../chatops/request.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { renderPlanFailure, renderRunnerNotice, runnerWaitMs } from "../../report/runner-notice.ts";
import type { BotRepository } from "../github/repository.ts";
import { threadAfter } from "./reply.ts";
import { findRun } from "./start-run.ts";

interface WatchedRun {
  readonly repo: BotRepository;
  readonly request: UserRequest;
  readonly workflow: string;
  runId: number | undefined;
}

interface Watch extends WatchedRun {
  /** The job that was queued at the last check, and when the bot first saw it queued. */
  queued?: { readonly jobId: number; readonly since: number };
  /** The comment about a missing runner. `unknown` if an earlier process may have posted it. */
  notice: "posted" | "absent" | "unknown";
}

const minPauseMs = 20_000;
const maxPauseMs = 10 * 60_000;
const watchForMs = 24 * 3_600_000;

/** Watches a request's run in the background until it completes, for at most a day. Failures are only logged. */
export function watchRunners(run: WatchedRun, clock: Clock): void {
  const isTooNewForNotice = clock.now() - Date.parse(run.request.createdAt) < runnerWaitMs;
  void watchUntilComplete({ ...run, notice: isTooNewForNotice ? "absent" : "unknown" }, clock);
}

async function watchUntilComplete(watch: Watch, clock: Clock): Promise<void> {
  const { log, signal } = watch.repo;
  const startedAt = clock.now();

  for (let ageMs = 0; ageMs < watchForMs && !signal.aborted; ageMs = clock.now() - startedAt) {
    try {
      // A run can wait hours for its reviewer, so the checks become less frequent.
      await clock.sleep(Math.min(Math.max(ageMs / 10, minPauseMs), maxPauseMs), signal);
      if ((await checkRun(watch, clock)) === "completed") return;
    } catch (error) {
      if (!signal.aborted) log.failure("cannot check whether a runner has picked up the job", error);
    }
  }
}

async function checkRun(watch: Watch, clock: Clock): Promise<"completed" | "open"> {
  const { repo, request, workflow } = watch;
  watch.runId ??= (await findRun(repo, request, workflow))?.id;
  if (watch.runId === undefined) return "open";

  const jobs = await listJobs(repo.github, watch.runId, repo);
  await updateNotice(watch, jobs.find(isWaitingForRunner), clock);
  if (jobs.some(({ status }) => status !== "completed")) return "open";

  // Between two jobs, all listed jobs are complete too.
  const run = await readRun(repo.github, watch.runId, repo);
  if (run !== undefined && run.status !== "completed") return "open";

  // A run with an invalid workflow file has no jobs.
  const hasFailed = jobs.length === 0 || jobs.some(isFailedPlanJob);
  if (run !== undefined && hasFailed) await reportPlanFailure(watch, run.id);
  return "completed";
}

/** Checks whether this is a plan job that failed or timed out. A user who cancels a queued job needs no notice. */
function isFailedPlanJob(job: RunJob): boolean {
  return isPlanJob(job) && (job.conclusion === "failure" || (job.hasRunner && job.conclusion !== "success"));
}

/** Links to the failed run, unless a comment already does. GitHub notifies nobody about a run that an App started. */
async function reportPlanFailure({ repo, request }: Watch, runId: number): Promise<void> {
  const { id } = request;
  const thread = threadAfter(request);
  const path = `/actions/runs/${runId}`;
  // A stranger's link must not suppress the report.
  const isWanted = ({ author, body, isAssociated }: ReadComment) =>
    (author.login.endsWith("[bot]") || isAssociated) && body.includes(`${path})`);
  if (await hasRecentComment(repo.github, { ...thread, isWanted }, repo)) return;
  // A withdrawn request is expected to fail.
  if ((await readRequest(repo.github, id, repo)) === undefined) return;

  const parts = [renderPlanFailure(repo.url + path)];
  await publishStickyComment(repo.github, { ...thread, key: `failure ${id}`, parts }, repo);
}

/** Posts the notice once a job has waited too long for a runner, and removes it once there is no such job. */
async function updateNotice(watch: Watch, queuedJob: RunJob | undefined, clock: Clock): Promise<void> {
  const { repo, request, notice } = watch;
  const place = { ...threadAfter(request), key: `runner ${request.id}` };
  if (queuedJob?.id !== watch.queued?.jobId) watch.queued = queuedJob && { jobId: queuedJob.id, since: clock.now() };

  const isOverdue = watch.queued !== undefined && clock.now() - watch.queued.since >= runnerWaitMs;
  if (queuedJob && isOverdue) {
    if (notice === "posted") return;
    const parts = [renderRunnerNotice(queuedJob.labels, queuedJob.url)];
    await publishStickyComment(repo.github, { ...place, parts }, repo);
    watch.notice = "posted";
    return;
  }

  // After a restart, the job may have been queued for longer than this process knows, so keep any earlier notice.
  if (queuedJob && notice === "unknown") return;
  if (notice !== "absent") await removeStickyComment(repo.github, place, repo);
  watch.notice = "absent";
}
