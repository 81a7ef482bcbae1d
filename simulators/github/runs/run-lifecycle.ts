/** The lifecycle of a workflow run. Each transition emits an event. */
import type { Repository, State, User } from "../state.ts";
import { announceRun } from "./announce-run.ts";
import { completeJob } from "./job-lifecycle.ts";
import { notifyChange } from "./repository-changes.ts";
import type { RunSite } from "./run-site.ts";
import type { Job, RunConclusion, WorkflowRun } from "./run-state.ts";
import { readWorkflowFile } from "./workflow-file.ts";

export interface RunStart extends Pick<WorkflowRun, "path" | "event" | "actor" | "ref"> {
  readonly inputs?: WorkflowRun["inputs"];
  /** Default: the head of the branch. */
  readonly sha?: string;
  /** Used if the workflow has no `run-name`. */
  readonly title?: string;
}

/** The run stays queued until a runner takes its jobs. */
export function startRun(state: State, repository: Repository, start: RunStart): WorkflowRun {
  const { path, event, actor, ref, inputs = {} } = start;
  const sha = start.sha ?? headOf(repository, ref);
  const file = readWorkflowFile(repository, sha, path);
  const now = state.now().toISOString();
  const contexts = { inputs, github: { event_name: event, event: { inputs }, actor: actor.login, ref, sha } };
  const run: WorkflowRun = {
    id: state.nextId(),
    number: nextRunNumber(repository, path),
    attempt: 1,
    name: file?.name ?? path,
    title: file?.title(contexts) || start.title || (file?.name ?? path),
    triggeringActor: actor,
    status: "queued",
    conclusion: null,
    createdAt: now,
    startedAt: now,
    updatedAt: now,
    isCancelled: false,
    earlier: [],
    jobs: [],
    gates: [],
    reviews: [],
    ...{ path, event, actor, ref, inputs, sha },
  };
  repository.runs.set(run.id, run);
  announceRun({ state, repository, run }, "requested");
  notifyChange(repository);
  return run;
}

/** The number of a deleted run isn't used again. */
function nextRunNumber({ runCounts }: Repository, path: string): number {
  const number = (runCounts.get(path) ?? 0) + 1;
  runCounts.set(path, number);
  return number;
}

function headOf(repository: Repository, ref: string): string {
  const branch = ref.replace(/^refs\/heads\//, "");
  return repository.branches.get(branch) ?? repository.branches.get(repository.defaultBranch) ?? "";
}

/** @throws Error if the run isn't completed */
export function rerun({ state, repository, run }: RunSite, person: User): void {
  if (run.status !== "completed") throw new Error("This workflow is already running");
  const { attempt, triggeringActor, status, conclusion, startedAt, updatedAt } = run;
  run.earlier.push({ attempt, triggeringActor, status, conclusion, startedAt, updatedAt });
  run.attempt += 1;
  run.triggeringActor = person;
  run.status = "queued";
  run.conclusion = null;
  run.isCancelled = false;
  run.startedAt = state.now().toISOString();
  run.updatedAt = run.startedAt;
  announceRun({ state, repository, run }, "requested");
  notifyChange(repository);
}

/** Cancels pending jobs immediately. The runner stops running ones. @throws Error if the run is completed */
export function cancelRun(site: RunSite): void {
  const { run, repository } = site;
  if (run.status === "completed") throw new Error("Cannot cancel a workflow run that is completed.");
  run.isCancelled = true;
  for (const gate of run.gates) if (gate.state === "waiting") gate.state = "rejected";
  for (const job of jobsOf(run)) {
    if (job.status === "queued" || job.status === "waiting") completeJob(site, job, "cancelled");
  }
  const isIdle = jobsOf(run).every(({ status }) => status === "completed");
  if (isIdle && !run.isExecuting) completeRun(site, "cancelled");
  notifyChange(repository);
}

/** @param conclusion Default: derived from the jobs */
export function completeRun(site: RunSite, conclusion: RunConclusion = conclude(site.run)): void {
  const { state, repository, run } = site;
  if (run.status === "completed") return;
  run.status = "completed";
  run.conclusion = conclusion;
  run.updatedAt = state.now().toISOString();
  announceRun(site, "completed");
  notifyChange(repository);
}

/** The jobs of the current attempt. */
export function jobsOf(run: WorkflowRun): readonly Job[] {
  return run.jobs.filter(({ attempt }) => attempt === run.attempt);
}

function conclude(run: WorkflowRun): RunConclusion {
  const conclusions = jobsOf(run).map(({ conclusion }) => conclusion);
  if (run.isCancelled || conclusions.includes("cancelled")) return "cancelled";
  if (conclusions.includes("failure")) return "failure";
  return conclusions.every((conclusion) => conclusion === "skipped") ? "skipped" : "success";
}
