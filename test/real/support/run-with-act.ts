/**
 * Runs a workflow with nektos/act, on this machine and against the simulated GitHub.
 *
 * act evaluates the expressions, conditions, matrices and outputs, and masks the log. It differs from GitHub in these ways:
 * - It ignores environments. See `askBeforeJobs`. The secrets of all environments count as the repository's.
 * - It evaluates the matrix of a job that it skips. See `guardMatrices`.
 * - It has one token for a run, which gets the permissions of all its jobs.
 * - It ignores `concurrency` and the filters of triggers, and passes on outputs that contain a secret.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { cp, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { text as readText } from "node:stream/consumers";
import { parse, stringify } from "yaml";
import type { EventPayload } from "../../../simulators/github/event-payloads.ts";
import { fullName } from "../../../simulators/github/present.ts";
import { completeRun, startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import type { WorkflowRun } from "../../../simulators/github/runs/run-state.ts";
import { loopbackFlag } from "../../../simulators/process/spawn-node.ts";
import { tokenPermissions } from "../../../simulators/runner/run-job.ts";
import type { JobResult, RunnerOptions, Workflow } from "../../../simulators/runner/run-workflow.ts";
import { parseWorkflow } from "../../../simulators/runner/workflow-jobs.ts";
import { atEnd } from "../../support/at-end.ts";
import { textsOf } from "../../support/clone-for-setup.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { followActLog } from "./follow-act-log.ts";
import { folderOf } from "./programs.ts";

const expectedMessage = /^$|valid docker connection|^Error: Job '.*' failed$/;

/** Takes the place of the simulator's `runWorkflow`. Skipped jobs have no result. */
export async function runWithAct(
  workflow: Workflow,
  event: EventPayload,
  options: RunnerOptions,
): Promise<readonly JobResult[]> {
  const { world, repository, actor } = options;
  const start = { path: workflow.path, event: event.name, actor, ref: event.ref };
  const run = options.run ?? startRun(world.state, repository, start);
  const site = { state: world.state, repository, run };

  const folder = await temporaryFolder({
    "workflow.yaml": askBeforeJobs(guardMatrices(workflow.text)),
    ...listCalled(workflow, options),
    "event.json": JSON.stringify(event.payload),
    "secrets.yaml": stringify(listSecrets(workflow, options)),
    "variables.yaml": stringify(listVariables(run, event, options)),
    "published/action.yml": await readFile("action.yml", "utf8"),
  });
  await cp(dirname(options.action.main), join(folder, "published/dist/action"), { recursive: true });

  const act = startAct(folder, [event.name, `--actor=${actor.login}`, replaceAction(workflow, folder)]);
  const [jobs, messages] = await Promise.all([
    followActLog(createInterface(act.stdout), site, options.review),
    readText(act.stderr),
    once(act, "close"),
  ]);

  // The exit code can't tell a failed job from a workflow that act refuses.
  const problems = messages.split("\n").filter((line) => !expectedMessage.test(line));
  if (problems.length > 0 || act.signalCode) throw new Error(`act failed: ${act.signalCode ?? problems.join("\n")}`);
  completeRun(site);

  const order = Object.keys(parseWorkflow(workflow.text).jobs);
  return jobs.toSorted((a, b) => order.indexOf(a.job) - order.indexOf(b.job));
}

/** Returns the repository's workflow that this one calls, with the same edits. */
function listCalled({ text }: Workflow, { repository }: RunnerOptions): Record<string, string> {
  const [path] = /(?<=uses: \.\/)\S+/.exec(text) ?? [];
  return path ? { [path]: askBeforeJobs(guardMatrices(textsOf(repository)[path] ?? "")) } : {};
}

/**
 * Keeps the matrices from reading the output of a skipped plan job, where act leaves the text of the expression.
 *
 * GitHub leaves it empty, and doesn't read it: a job's condition comes before its matrix.
 * @see https://docs.github.com/actions/reference/workflows-and-actions/workflow-syntax#jobsjob_idif
 */
function guardMatrices(text: string): string {
  return text.replaceAll("needs.plan.outputs.operations || '[]'", "needs.plan.result != 'skipped' && $&");
}

/** Reports a job's runner and environment to `followActLog`, and waits for its answer. act derives ImageOS from `runs-on`. */
const askScript = `mkfifo "$RUNNER_TEMP/answer"
echo "may-start|$ImageOS|$JOB_ENVIRONMENT|$RUNNER_TEMP/answer"
read -r answer < "$RUNNER_TEMP/answer"
test "$answer" = yes`;

/** Replaces each job's environment with a first step that waits until the simulated GitHub lets the job start. */
function askBeforeJobs(text: string): string {
  const workflow = parse(text);
  for (const job of Object.values<{ environment?: string | { name: string }; steps?: object[] }>(workflow.jobs)) {
    const { environment = "" } = job;
    const env = { JOB_ENVIRONMENT: typeof environment === "string" ? environment : environment.name };
    job.steps?.unshift({ name: "Ask GitHub", shell: "bash", env, run: askScript });
    delete job.environment;
  }
  return stringify(workflow, { lineWidth: 0 });
}

function listSecrets({ text, secrets }: Workflow, { world, repository }: RunnerOptions) {
  const all = Object.values(parseWorkflow(text).jobs).flatMap(({ permissions = {} }) => Object.entries(permissions));
  const widest = Object.fromEntries([...all, ...all.filter(([, access]) => access === "write")]);
  const token = world.addWorkflowToken(repository, tokenPermissions(widest));
  const ofEnvironments = [...repository.environments.values()].map((environment) => environment.secrets);

  return Object.assign({ GITHUB_TOKEN: token.value }, secrets, ...ofEnvironments);
}

function listVariables(run: WorkflowRun, event: EventPayload, { repository, apiUrl, environment }: RunnerOptions) {
  return {
    GITHUB_API_URL: apiUrl,
    GITHUB_REPOSITORY: fullName(repository),
    GITHUB_REF: event.ref,
    // act's name for GITHUB_SHA.
    SHA_REF: event.sha,
    GITHUB_RUN_ID: String(run.id),
    GITHUB_WORKFLOW_REF: `${fullName(repository)}/${run.path}@${event.ref}`,
    ...environment,
  };
}

/** Points the action's pin to a local folder, so that act downloads nothing. */
function replaceAction({ text }: Workflow, folder: string): string {
  return `--local-repository=${/(?<=uses: )\S+\/talos-chatops@\S+/.exec(text)?.[0]}=${join(folder, "published")}`;
}

function startAct(folder: string, args: readonly string[]) {
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  const flags = [
    "--workflows=workflow.yaml",
    "--eventpath=event.json",
    "--secret-file=secrets.yaml",
    "--env-file=variables.yaml",
    "--platform=ubuntu-24.04=-self-hosted",
    "--platform=talos=-self-hosted",
    // The job `watch` waits for the job `plan`, so they must run together.
    "--concurrent-jobs=4",
    "--no-cache-server",
    "--json",
  ];
  const env = {
    PATH: `${join(folderOf("runner"), "bin")}:${PATH}`,
    HOME: folder,
    NODE_COMPILE_CACHE,
    NODE_OPTIONS: loopbackFlag,
    ACT_DISABLE_VERSION_CHECK: "1",
    // Parallel jobs write to act's map of local repositories without a lock. With more threads, that can crash it.
    GOMAXPROCS: "1",
  };

  const act = spawn("act", [...args, ...flags], { cwd: folder, env });
  atEnd(async () => void act.kill());
  return act;
}
