/** Executes a run's jobs: conditions, matrices, environments, concurrency and called workflows. */
import pMap from "p-map";
import { fullName } from "../github/present.ts";
import { enterEnvironment } from "../github/runs/gate.ts";
import { addJob, completeJob } from "../github/runs/job-lifecycle.ts";
import { completeRun, jobsOf } from "../github/runs/run-lifecycle.ts";
import type { RunSite } from "../github/runs/run-site.ts";
import { type Contexts, evaluateText, toText } from "./evaluate-expression.ts";
import type { Execution, JobResult, JobScope } from "./execution.ts";
import { runJob } from "./run-job.ts";
import {
  conditionOf,
  environmentOf,
  evaluateAll,
  filesDeployment,
  type JobText,
  labelsOf,
  matrixOf,
  type Permissions,
  parseWorkflow,
  type WorkflowText,
} from "./workflow-jobs.ts";

/** Runs jobs in file order until all are done or one is left waiting. Matrix jobs respect `max-parallel`. */
export async function executeRun(execution: Execution, scope: JobScope): Promise<readonly JobResult[]> {
  const { site } = execution;
  const { results } = await executeJobs(execution, scope);
  if (jobsOf(site.run).every(({ status }) => status === "completed")) completeRun(site);
  return results;
}

interface WorkflowResult {
  readonly results: readonly JobResult[];
  /** For the caller of a reusable workflow. */
  readonly outputs: JobResult["outputs"];
}

async function executeJobs(execution: Execution, scope: JobScope): Promise<WorkflowResult> {
  const results: JobResult[] = [];
  const needs: Needs = {};
  for (const [name, job] of Object.entries(scope.workflow.jobs)) {
    if (execution.site.run.isCancelled) break;
    const contexts = { ...contextsOf(execution, scope), needs };
    if (!mayFollow(job, scope.workflow, needs) || !conditionOf(job, contexts)) {
      needs[name] = { result: "skipped" };
      skip(execution.site, `${scope.prefix}${name}`);
      results.push({ job: name, state: "skipped", environment: "", matrix: {} });
    } else if (job.uses === undefined) {
      const done = await executeMatrix(execution, scope, { name, job, contexts });
      results.push(...done);
      needs[name] = { result: resultOf(done), outputs: done.at(-1)?.outputs };
    } else {
      const called = await callWorkflow(execution, scope, { name, job, uses: job.uses, contexts });
      results.push(...called.results);
      needs[name] = { result: resultOf(called.results), outputs: called.outputs };
    }
  }

  const declared = Object.entries(scope.workflow.on?.workflow_call?.outputs ?? {});
  const values = Object.fromEntries(declared.map(([output, { value }]) => [output, value]));
  return { results, outputs: evaluateAll(values, { jobs: needs }) };
}

type Needs = Record<string, { readonly result: string; readonly outputs?: JobResult["outputs"] }>;

/** Without a status function in its condition, a job needs the success of all jobs before it, also indirect ones. */
function mayFollow(job: JobText, { jobs }: WorkflowText, needs: Needs): boolean {
  const hasSucceeded = (names: JobText["needs"] = []): boolean =>
    [names].flat().every((name) => needs[name]?.result === "success" && hasSucceeded(jobs[name]?.needs));

  return job.if?.includes("cancelled()") || hasSucceeded(job.needs);
}

function resultOf(jobs: readonly JobResult[]): string {
  if (jobs.some(({ state }) => state === "waiting")) return "";
  return jobs.every(({ state }) => state === "done" || state === "skipped") ? "success" : "failure";
}

interface NamedJob {
  readonly name: string;
  readonly job: JobText;
  readonly contexts: Contexts;
}

function contextsOf({ event, site: { repository, run } }: Execution, { inputs, secrets }: JobScope): Contexts {
  const github = {
    event_name: event.name,
    event: event.payload,
    repository: fullName(repository),
    ref: event.ref,
    sha: event.sha,
    actor: run.actor.login,
    run_id: run.id,
    run_attempt: run.attempt,
  };
  return { inputs, secrets, github };
}

/** Skipped jobs are listed too, but their environment isn't checked. */
function skip(site: RunSite, name: string): void {
  completeJob(site, addJob(site, { name, labels: [], environment: "", steps: [] }), "skipped");
}

async function executeMatrix(
  execution: Execution,
  scope: JobScope,
  { name, job, contexts }: NamedJob,
): Promise<readonly JobResult[]> {
  const { site } = execution;
  const all = matrixOf(job, contexts).map((matrix) => {
    const own = { ...contexts, matrix };
    const added = addJob(site, {
      name: `${scope.prefix}${displayName(name, { job, contexts: own, matrix })}`,
      labels: labelsOf(job, own),
      environment: environmentOf(job, own),
      steps: ["Set up job", ...(job.steps ?? []).map((step) => step.name ?? `Run ${step.uses}`), "Complete job"],
    });
    return { added, own, matrix };
  });
  if (job.concurrency === undefined) for (const { added } of all) enterEnvironment(site, added, filesDeployment(job));
  return pMap(
    all,
    async ({ added, own, matrix }) => {
      const result = await runJob(execution, { text: job, job: added, contexts: own, scope });
      return { job: name, environment: added.environment, matrix, ...result };
    },
    { concurrency: job.strategy?.["max-parallel"] ?? Math.max(1, all.length) },
  );
}

function displayName(
  name: string,
  { job, contexts, matrix }: Omit<NamedJob, "name"> & { readonly matrix: Readonly<Record<string, unknown>> },
): string {
  if (job.name !== undefined) return toText(evaluateText(job.name, contexts));
  const values = Object.values(matrix).map(toText);
  return values.length === 0 ? name : `${name} (${values.join(", ")})`;
}

async function callWorkflow(
  execution: Execution,
  scope: JobScope,
  { name, job, uses, contexts }: NamedJob & { readonly uses: string },
): Promise<WorkflowResult> {
  const text = execution.calledWorkflow(uses);
  if (text === undefined) throw new StartupError(`workflow was not found: ${uses}`);
  const workflow = parseWorkflow(text);
  const defaults = Object.entries(workflow.on?.workflow_call?.inputs ?? {}).map(([input, { default: preset }]) => [
    input,
    preset ?? "",
  ]);
  const given = evaluateAll(job.with, contexts);
  refuseUndeclared(given, workflow.on?.workflow_call?.inputs, uses);
  if (job.secrets !== "inherit") refuseUndeclared(job.secrets, workflow.on?.workflow_call?.secrets, uses);
  const [, repository = "", sha = ""] = /^([^/]+\/[^/]+)\/.+@(.+)$/.exec(uses) ?? [];
  const limit = job.permissions ?? scope.workflow.permissions ?? scope.limit;
  if (limit) refuseWider(workflow, limit, uses);
  return executeJobs(execution, {
    workflow,
    inputs: { ...Object.fromEntries(defaults), ...given },
    secrets: job.secrets === "inherit" ? scope.secrets : evaluateAll(job.secrets, contexts),
    hasNamedSecrets: job.secrets !== "inherit",
    source: { workflow_repository: repository, workflow_sha: sha },
    prefix: `${scope.prefix}${job.name ?? name} / `,
    ...(limit && { limit }),
  });
}

/** GitHub refuses to start the run. */
export class StartupError extends Error {}

function refuseUndeclared(given: object | undefined, declared: object | undefined, uses: string): void {
  const unknown = Object.keys(given ?? {}).filter((name) => !(name in (declared ?? {})));
  if (unknown.length > 0) throw new StartupError(`${unknown.join(", ")} is not defined in ${uses}`);
}

const order = ["none", "read", "write"];

function refuseWider(workflow: WorkflowText, limit: Permissions, uses: string): void {
  for (const [name, job] of Object.entries(workflow.jobs)) {
    for (const [scope, access] of Object.entries(job.permissions ?? workflow.permissions ?? {})) {
      if (order.indexOf(access) <= order.indexOf(limit[scope] ?? "none")) continue;
      throw new StartupError(
        `Error calling workflow '${uses}'. The nested job '${name}' is requesting '${scope}: ${access}', but is only allowed '${scope}: ${limit[scope] ?? "none"}'.`,
      );
    }
  }
}
