import { readComment } from "../../adapters/github/comments.ts";
import { readDeploymentReviews, readPendingDeployments } from "../../adapters/github/environment.ts";
import { actionsLogin } from "../../adapters/github/own-comments.ts";
import { listApprovals } from "../../adapters/github/request-store.ts";
import {
  isCloseJob,
  isPlanJob,
  listJobs,
  readRun,
  readRunNotes,
  type WorkflowRun,
} from "../../adapters/github/workflow-run.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { RequestSnapshot } from "../../chatops/request-snapshot.ts";
import { hashPlan } from "../../chatops/run-note.ts";
import { planIn } from "../../report/operation/command-status.ts";
import type { BotRepository } from "../github/repository.ts";

/** Reads a request's run, jobs, notes, reviews and approval. `run` is missing if none is bound or it was deleted. */
export async function readSnapshot(
  repo: BotRepository,
  request: BotRequest,
  now: number,
): Promise<{ readonly snapshot: RequestSnapshot; readonly run?: WorkflowRun }> {
  const { runId, sha, appId, id } = request;
  const empty = { now: new Date(now).toISOString(), run: undefined, notes: [], pending: [], reviews: [] };
  if (runId === undefined) return { snapshot: empty };

  const run = await readRun(repo.github, runId, repo);
  if (run === undefined) {
    return { snapshot: { ...empty, run: { kind: "gone", id: runId, url: `${repo.url}/actions/runs/${runId}` } } };
  }

  const details = await readDetails(repo, run, id);
  const isPlanned = details.notes.some(({ outcome }) => outcome === "planned");
  const [first] = isPlanned
    ? await listApprovals(repo.github, { sha, appId, request: id, known: [request] }, repo)
    : [];
  const plan = first ? undefined : await readPlan(repo, details.notes);
  return { snapshot: { ...empty, ...details, approval: first?.record, plan }, run };
}

/** Reads the plan from its comment, unless that was changed. GitHub has no API for the job summary. */
async function readPlan(repo: BotRepository, notes: RequestSnapshot["notes"]): Promise<string | undefined> {
  const copy = notes.find(({ phase }) => phase === "plan")?.copy;
  if (copy === undefined) return undefined;

  const plan = planIn((await readComment(repo.github, copy.comment, repo))?.body ?? "");
  return plan !== undefined && hashPlan(plan) === copy.hash ? plan : undefined;
}

async function readDetails(
  repo: BotRepository,
  run: WorkflowRun,
  request: number,
): Promise<Omit<RequestSnapshot, "now">> {
  const { id, url, status, conclusion, createdAt } = run;
  const jobs = (await listJobs(repo.github, id, repo)).filter((job) => job.conclusion !== "skipped");
  const plan = jobs.find(isPlanJob) ?? jobs[0];
  const operate = jobs.findLast((job) => job !== plan && !isCloseJob(job));
  const ended = jobs.filter((job) => job.status === "completed" && job.hasRunner);
  const awaitsReview = status === "waiting" || operate?.status === "waiting";
  const [notes, pending, reviews = []] = await Promise.all([
    readRunNotes(repo.github, { jobs: ended, request }, repo),
    awaitsReview ? readPendingDeployments(repo.github, id, repo) : [],
    operate && readDeploymentReviews(repo.github, { runId: id }, repo),
  ]);

  // The App starts every run, except after a handover.
  const isHandover = run.startedBy?.login === actionsLogin;
  const found = { kind: "found", id, url, status, conclusion, createdAt, isHandover, plan, operate } as const;
  return { run: found, notes, pending, reviews };
}
