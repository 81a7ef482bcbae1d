/** Executes a run's jobs: conditions, matrices, environments and concurrency. */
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
  parseWorkflow,
  runsAlways,
  type WorkflowText,
} from "./workflow-jobs.ts";

/** Runs jobs in file order until all are done or one is left waiting. Matrix jobs respect `max-parallel`. */
export async function executeRun(execution: Execution, scope: JobScope): Promise<readonly JobResult[]> {
  const { site } = execution;
  site.run.isExecuting = true;
  const results = await executeJobs(execution, scope);
  site.run.isExecuting = false;
  if (jobsOf(site.run).every(({ status }) => status === "completed")) completeRun(site);
  return results;
}

async function executeJobs(execution: Execution, scope: JobScope): Promise<readonly JobResult[]> {
  const results: JobResult[] = [];
  const needs: Needs = {};
  for (const [name, job] of Object.entries(scope.workflow.jobs)) {
    const { run } = execution.site;
    if (run.isCancelled && (run.status === "completed" || !runsAlways(job))) continue;

    const direct = [job.needs ?? []].flat().map((needed) => [needed, needs[needed]]);
    const contexts = { ...contextsOf(execution, scope), needs: Object.fromEntries(direct) };
    if (!mayFollow(job, scope.workflow, needs) || !conditionOf(job, contexts)) {
      needs[name] = { result: "skipped" };
      skip(execution.site, withCaller(name, scope));
      results.push({ job: name, state: "skipped", environment: "", matrix: {} });
    } else if (job.uses) {
      const { done, outputs } = await executeCall(execution, scope, { name, job, contexts });
      results.push(...done);
      needs[name] = { result: run.isCancelled ? "cancelled" : resultOf(done), outputs };
    } else {
      const done = await executeMatrix(execution, scope, { name, job, contexts });
      results.push(...done);
      needs[name] = { result: run.isCancelled ? "cancelled" : resultOf(done), outputs: done.at(-1)?.outputs };
    }
  }
  return results;
}

/** Runs another workflow of the repository. Its jobs keep the caller's event, but get none of the caller's inputs. */
async function executeCall(execution: Execution, scope: JobScope, { name, job }: NamedJob) {
  const { repository, run } = execution.site;
  const file = repository.objects.files(run.sha)[job.uses?.replace("./", "") ?? ""];
  const workflow = parseWorkflow(file?.content.toString() ?? "{}");
  if (workflow.on?.workflow_call === undefined) throw new Error(`${job.uses} can't be called`);

  const asked = Object.values(workflow.jobs).flatMap(({ permissions = {} }) => Object.entries(permissions));
  const denied = asked.find(([scope, access]) => ![access, "write"].includes(job.permissions?.[scope] ?? "none"));
  if (denied) throw new Error(`The job ${name} doesn't allow ${denied.join(": ")}`);

  const secrets = job.secrets === "inherit" ? scope.secrets : {};
  const done = await executeJobs(execution, { workflow, inputs: {}, secrets, caller: name });
  const jobs = Object.fromEntries(done.map(({ job, outputs }) => [job, { outputs }]));
  const values = Object.entries(workflow.on.workflow_call.outputs ?? {}).map(([key, { value }]) => [key, value]);
  return { done, outputs: evaluateAll(Object.fromEntries(values), { jobs }) };
}

function withCaller(name: string, { caller }: JobScope): string {
  return caller === undefined ? name : `${caller} / ${name}`;
}

type Needs = Record<string, { readonly result: string; readonly outputs?: JobResult["outputs"] }>;

/** Without a status function in its condition, a job needs the success of all jobs before it, also indirect ones. */
function mayFollow(job: JobText, { jobs }: WorkflowText, needs: Needs): boolean {
  const hasSucceeded = (names: JobText["needs"] = []): boolean =>
    [names].flat().every((name) => needs[name]?.result === "success" && hasSucceeded(jobs[name]?.needs));

  return runsAlways(job) || job.if?.includes("cancelled()") || hasSucceeded(job.needs);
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
      name: withCaller(displayName(name, { job, contexts: own, matrix }), scope),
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
