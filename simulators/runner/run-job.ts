/** Runs one job: waits for its environment and a runner, starts the action and reports the result. */

import { fullName } from "../github/present.ts";
import { enterEnvironment } from "../github/runs/gate.ts";
import { annotateJob, beginJob, completeJob } from "../github/runs/job-lifecycle.ts";
import { notifyChange, waitUntil } from "../github/runs/repository-changes.ts";
import type { Job } from "../github/runs/run-state.ts";
import type { Runner, TokenPermissions } from "../github/state.ts";
import type { Contexts } from "./evaluate-expression.ts";
import type { Execution, JobResult, JobScope } from "./execution.ts";
import { jobOutputs } from "./job-outputs.ts";
import { type ActionResult, runAction } from "./run-action.ts";
import {
  concurrencyOf,
  evaluateAll,
  filesDeployment,
  type JobText,
  type Permissions,
  runsAlways,
} from "./workflow-jobs.ts";

interface JobWork {
  readonly text: JobText;
  readonly job: Job;
  readonly contexts: Contexts;
  readonly scope: JobScope;
}

type JobOutcome = Pick<JobResult, "state" | "step" | "outputs">;

export async function runJob(execution: Execution, work: JobWork): Promise<JobOutcome> {
  const { site, signal } = execution;
  const { job } = work;
  const rule = concurrencyOf(work.text.concurrency, work.contexts);
  if (rule === undefined) return runOnRunner(execution, work);
  const cancel = () => endJob(execution, job);
  const leave = await execution.groups.enter(rule, { cancel, isOver: () => isOver(job) }, { signal });
  try {
    // As on GitHub, the group comes first: a job holds it while it waits for a reviewer.
    if (!isOver(job)) enterEnvironment(site, job, filesDeployment(work.text));
    return await runOnRunner(execution, work);
  } finally {
    leave();
  }
}

/** Cancels a replaced job. If it is running, its process gets a signal. */
function endJob({ site }: Execution, job: Job): void {
  if (job.runner === undefined) completeJob(site, job, "cancelled");
  else site.run.isCancelled = true;
  notifyChange(site.repository);
}

async function runOnRunner(execution: Execution, work: JobWork): Promise<JobOutcome> {
  const { site, pool, signal } = execution;
  const { job } = work;
  if (job.status === "waiting") {
    const isLeft = (await execution.onHeld?.(job)) === "leave";
    if (isLeft && isWaiting(job)) return { state: "waiting" };
    await waitUntil(site.repository, () => !isWaiting(job), { signal });
  }
  const runner = await pool.take(job.labels, () => isOver(job), { signal });
  if (runner === undefined) return { state: job.conclusion === "cancelled" ? "cancelled" : "failed" };
  try {
    return await runStep(execution, { ...work, runner });
  } finally {
    // Stopping a runner cancels its job.
    if (!isOver(job)) completeJob(site, job, "cancelled");
    pool.giveBack(runner);
  }
}

async function runStep(execution: Execution, work: JobWork & { readonly runner: Runner }): Promise<JobOutcome> {
  const { site } = execution;
  const { job } = work;
  beginJob(site, job, work.runner);
  const ended = new AbortController();
  const cancel = new AbortController();
  const isCancelled = () => site.run.isCancelled && !runsAlways(work.text);
  waitUntil(site.repository, isCancelled, { signal: ended.signal }).then(
    () => cancel.abort(),
    () => {},
  );
  const stop = () => cancel.abort();
  execution.signal.addEventListener("abort", stop);
  try {
    const secrets = secretsOf(execution, work);
    const step = await startAction(execution, { ...work, contexts: { ...work.contexts, secrets } }, cancel.signal);
    const outputs = jobOutputs(work.text, step, Object.values(secrets));
    annotateJob(site, job, step.annotations);
    completeJob(site, job, isCancelled() ? "cancelled" : step.exitCode === 0 ? "success" : "failure");
    return { state: step.exitCode === 0 ? "done" : "failed", step, outputs };
  } finally {
    ended.abort();
    execution.signal.removeEventListener("abort", stop);
  }
}

function secretsOf({ site }: Execution, { job, scope }: JobWork): Readonly<Record<string, string>> {
  return { ...scope.secrets, ...site.repository.environments.get(job.environment)?.secrets };
}

function startAction(execution: Execution, work: JobWork, signal: AbortSignal): Promise<ActionResult> {
  const { world, site, event, apiUrl, action, cancelTimes, idTokenUrl } = execution;
  const { repository, run } = site;
  const { text, contexts, scope } = work;
  const step = text.steps?.at(-1);
  const [source = "", commit = ""] = step?.uses?.split("@") ?? [];
  const permissions = text.permissions ?? scope.workflow.permissions ?? {};
  const token = world.addWorkflowToken(repository, tokenPermissions(permissions)).value;
  return runAction({
    main: action.main,
    post: action.post,
    onStart: action.onStart,
    newProcesses: action.newProcesses,
    event,
    repository: fullName(repository),
    apiUrl,
    inputs: { ...action.defaults, "github-token": token, ...evaluateAll(step?.with, contexts) },
    environment: {
      ...runnerVariables(work, execution),
      ...evaluateAll({ ...scope.workflow.env, ...step?.env }, contexts),
      ...(permissions["id-token"] === "write" &&
        idTokenUrl && { ACTIONS_ID_TOKEN_REQUEST_URL: idTokenUrl, ACTIONS_ID_TOKEN_REQUEST_TOKEN: token }),
      GITHUB_ACTION_REPOSITORY: source,
      GITHUB_ACTION_REF: commit,
      GITHUB_ACTOR: run.actor.login,
      GITHUB_RUN_ID: String(run.id),
      GITHUB_RUN_ATTEMPT: String(run.attempt),
      GITHUB_WORKFLOW_REF: `${fullName(repository)}/${run.path}@${event.ref}`,
    },
    signal,
    ...(cancelTimes && { cancelTimes }),
  });
}

/** GitHub's own runners don't have the home folder of the self-hosted one, where a talosconfig may be. */
function runnerVariables({ job }: JobWork, { environment }: Execution): Readonly<Record<string, string>> {
  if (!job.labels[0]?.startsWith("ubuntu-")) return { RUNNER_ENVIRONMENT: "self-hosted", ...environment };

  const { HOME: _, ...shared } = environment;
  return { RUNNER_ENVIRONMENT: "github-hosted", ...shared };
}

/** A job's token may do what the job declares, and nothing else. */
export function tokenPermissions(permissions: Permissions): TokenPermissions {
  return Object.fromEntries(
    Object.entries(permissions).flatMap(([name, access]) =>
      access === "none" ? [] : [[name.replaceAll("-", "_"), access]],
    ),
  );
}

function isWaiting({ status }: Job): boolean {
  return status === "waiting";
}

function isOver({ status }: Job): boolean {
  return status === "completed";
}
