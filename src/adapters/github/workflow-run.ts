/** Reads a workflow run, its jobs, and their notes to the bot. */

import type { RequestJob } from "../../chatops/request-snapshot.ts";
import { formatRunNote, parseRunNote, type RunNote, runNoteTitle } from "../../chatops/run-note.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

/** The first attempt of a run. Later attempts may not act on a request. */
export interface WorkflowRun {
  readonly id: number;
  readonly attempts: number;
  readonly url: string;
  readonly title: string;
  /** Such as `.github/workflows/talos.yaml`. */
  readonly path: string;
  readonly event: string;
  readonly branch: string;
  readonly status: string;
  readonly conclusion: string | undefined;
  readonly createdAt: string;
  readonly startedBy: { readonly login: string; readonly isBot: boolean } | undefined;
}

export interface RunJob extends RequestJob {
  readonly id: number;
  readonly name: string;
  readonly createdAt: string;
  readonly startedAt: string;
}

/**
 * Reads the first attempt of a workflow run.
 *
 * @returns undefined if the run was deleted
 */
export async function readRun(
  github: GitHub,
  id: number,
  options: GitHubCallOptions,
): Promise<WorkflowRun | undefined> {
  const call = readFirstAttempt(github, id, options).catch(ignoreStatus(404));
  return awaitApi(call, "read the workflow run", "actions: read");
}

async function readFirstAttempt(github: GitHub, id: number, options: GitHubCallOptions): Promise<WorkflowRun> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const run = { ...repo, run_id: id };
  const latest = await onceFound(() => rest.actions.getWorkflowRun(run));
  const attempts = latest.data.run_attempt ?? 1;
  const { data } = attempts === 1 ? latest : await rest.actions.getWorkflowRunAttempt({ ...run, attempt_number: 1 });

  return {
    id,
    attempts,
    url: data.html_url,
    title: data.display_title,
    // GitHub sometimes appends `@branch`.
    path: data.path.replace(/@.*$/, ""),
    event: data.event,
    branch: data.head_branch ?? "",
    status: data.status ?? "queued",
    conclusion: data.conclusion ?? undefined,
    createdAt: data.created_at,
    startedBy: data.actor ? { login: data.actor.login, isBot: data.actor.type === "Bot" } : undefined,
  };
}

/** Lists the jobs of the first attempt, oldest first. */
export async function listJobs(github: GitHub, runId: number, options: GitHubCallOptions): Promise<readonly RunJob[]> {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.actions.listJobsForWorkflowRun, { ...repo, run_id: runId, filter: "all", per_page: 100 });
  const jobs = await awaitApi(call.catch(ignoreStatus(404)), "read the run's jobs", "actions: read");

  return (jobs ?? [])
    .filter(({ run_attempt: attempt = 1 }) => attempt === 1)
    .toSorted((a, b) => a.id - b.id)
    .map((job) => ({
      id: job.id,
      // In a workflow that another one calls, GitHub names the job `plan` as `sync / plan`.
      name: job.name.replace(/^[\w-]+ \/ /, ""),
      createdAt: job.created_at,
      startedAt: job.started_at,
      url: job.html_url ?? "",
      status: job.status,
      conclusion: job.conclusion ?? undefined,
      labels: job.labels,
      hasRunner: job.runner_id !== null && job.runner_id > 0,
    }));
}

/** This App creates a check run for each job, with the job's id. */
const actionsApp = "github-actions";

/**
 * Reads the notes that jobs left for a request in their annotations.
 *
 * @param jobs completed jobs. GitHub shows annotations only after a job has ended.
 */
export async function readRunNotes(
  github: GitHub,
  { jobs, request }: { readonly jobs: readonly Pick<RunJob, "id">[]; readonly request: number },
  options: GitHubCallOptions,
): Promise<readonly RunNote[]> {
  const notes: RunNote[] = [];
  for (const { id } of jobs) {
    const found = await readJobNotes(github, id, options);
    notes.push(...consistentNotes(found.filter((note) => note.request === request)));
  }
  return notes;
}

/**
 * Keeps one note for each phase whose notes agree.
 * A job writes one note per phase. If two differ, another workflow's token added one, so neither is trusted.
 */
function consistentNotes(notes: readonly RunNote[]): readonly RunNote[] {
  const byPhase = Map.groupBy(notes, ({ phase }) => phase);
  return [...byPhase.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const allAgree = others.every((other) => formatRunNote(other) === formatRunNote(first));
    return allAgree ? [first] : [];
  });
}

async function readJobNotes(github: GitHub, job: number, options: GitHubCallOptions): Promise<readonly RunNote[]> {
  const messages = await readAnnotations(github, { job, title: runNoteTitle }, options);
  return messages.flatMap((message) => parseRunNote(message) ?? []);
}

/** Reads the messages of a completed job's annotations with this title. */
export async function readAnnotations(
  github: GitHub,
  { job, title }: { readonly job: number; readonly title: string },
  options: GitHubCallOptions,
): Promise<readonly string[]> {
  const { rest, repo, paginate } = await openApi(github, options);
  const read = async () => {
    const { data: check } = await rest.checks.get({ ...repo, check_run_id: job });
    if (check.app?.slug !== actionsApp || check.output.annotations_count === 0) return [];
    return paginate(rest.checks.listAnnotations, { ...repo, check_run_id: job, per_page: 100 });
  };

  const annotations = await awaitApi(read().catch(ignoreStatus(404)), "read the run's notes", "checks: read");
  return (annotations ?? []).filter((one) => one.title === title).map(({ message }) => message ?? "");
}

/** Cancels a workflow run, unless it has ended or was deleted. */
export async function cancelRun(github: GitHub, id: number, options: GitHubCallOptions): Promise<void> {
  const { rest, repoWithoutRetry, onceFound } = await openApi(github, options);
  // 409 means that the run has already ended. Octokit would retry it.
  const call = onceFound(() => rest.actions.cancelWorkflowRun({ ...repoWithoutRetry, run_id: id })).catch(
    ignoreStatus(404, 409),
  );
  await awaitApi(call, "cancel the workflow run", "actions: write");
}

/** Tells whether this is the plan job. */
export function isPlanJob({ name }: RunJob): boolean {
  return name === "plan";
}

/** Tells whether this is the job that reports how the others have ended. */
export function isCloseJob({ name }: RunJob): boolean {
  return /^close( |$)/.test(name);
}
