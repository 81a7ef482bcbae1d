/** The parts of a workflow file that `setup`, `doctor` and the action read. Expressions aren't evaluated. */

import { parseDocument } from "yaml";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import type { ScheduleEntry } from "../../desired/cluster/sync-schedule.ts";
import { type Fields, fieldsOf } from "../../shared/untrusted-json.ts";
import { type Permissions, type WorkflowCall, widest } from "../../shared/workflow-call.ts";
import { versionVariable } from "../../shared/workflow-version.ts";

export interface Workflow {
  readonly path: string;
  readonly text: string;
  /** GitHub names a workflow without a name after its path. */
  readonly name: string;
  /** The version of the template that `setup` wrote. Undefined if the user maintains the file manually. */
  readonly version: number | undefined;
  /** Every job has one step, on a hosted runner and without secrets, so the workflow can't reach a node. */
  readonly isOffline: boolean;
  readonly triggers: readonly string[];
  /** The `paths` of each trigger that has some. Empty unless the workflow uses talos-chatops. */
  readonly pathFilters: readonly (readonly string[])[];
  readonly schedules: readonly ScheduleEntry[];
  readonly dispatchInputs: readonly string[];
  readonly runName: string;
  /** Actions and reusable workflows. */
  readonly uses: readonly string[];
  /** Maps each job that uses talos-chatops to its inputs `phase` and `mode`, such as "plan auto". */
  readonly tasks: ReadonlyMap<string, string>;
  /** The input `cluster` of each job that posts a live diff's check after a pull request's run. `undefined` means all. */
  readonly liveDiffs: readonly (string | undefined)[];
  /** The runner labels of each job that uses talos-chatops. */
  readonly labels: readonly (readonly string[])[];
  /** The last label of the first job that gets the talosconfig. */
  readonly nodeRunner: string | undefined;
  /** The environments of the jobs that use talos-chatops, unless an expression without a default selects them. */
  readonly environments: readonly string[];
  /** The names of the secrets that the workflow uses. */
  readonly secrets: readonly string[];
  readonly setsPermissions: boolean;
  /** The combined permissions of the workflow and all its jobs. */
  readonly permissions: Permissions;
  /** The reusable workflow that the job `sync` calls. Undefined unless the workflow uses talos-chatops. */
  readonly call: WorkflowCall | undefined;
  /** The workflow has the step that `setup` writes for Tailscale. */
  readonly usesTailscale: boolean;
  /** The operate jobs whose `timeout-minutes` is shorter than the action's input of that name. */
  readonly shortJobs: readonly string[];
}

/** Reads all workflows in .github/workflows, and skips invalid ones. */
export async function readWorkflows(
  files: RepositoryFiles,
  { signal }: { readonly signal: AbortSignal },
): Promise<readonly Workflow[]> {
  const paths = (await files.list(".github/workflows", { signal })).filter((path) => /\.ya?ml$/.test(path));
  const texts = await Promise.all(paths.map(async (path) => ({ path, text: await files.read(path, { signal }) })));
  return texts.flatMap(({ path, text }) => readWorkflow(path, text ?? "") ?? []);
}

/** Parses a workflow file. Returns undefined if it isn't valid YAML or has no jobs. */
export function readWorkflow(path: string, text: string): Workflow | undefined {
  const document = parseDocument(text, { prettyErrors: false, logLevel: "silent" });
  if (document.errors.length > 0) return undefined;

  const root = fieldsOf(undefinedOnError(() => document.toJS({ maxAliasCount: 50 })));
  const namedJobs = Object.entries(fieldsOf(root["jobs"])).map(([name, job]) => ({ name, job: fieldsOf(job) }));
  const jobs = namedJobs.map(({ job }) => job);
  if (jobs.length === 0) return undefined;

  const on = root["on"];
  const ourJobs = jobs.filter((job) => usesOf(job).some(isOurs));
  const nodeJobs = ourJobs.filter((job) => "talosconfig" in inputsOf(job));
  const version = fieldsOf(root["env"])[versionVariable];
  return {
    path,
    text,
    name: textOf(root["name"]) || path,
    version: version === undefined ? undefined : Number(version),
    isOffline: jobs.every(isOffline),
    triggers: triggersOf(on),
    pathFilters: ourJobs.length === 0 ? [] : pathFiltersOf(on),
    schedules: [fieldsOf(on)["schedule"] ?? []].flat().map(scheduleEntryOf),
    dispatchInputs: Object.keys(fieldsOf(fieldsOf(fieldsOf(on)["workflow_dispatch"])["inputs"])),
    runName: textOf(root["run-name"]),
    uses: jobs.flatMap(usesOf),
    tasks: new Map(namedJobs.flatMap(({ name, job }) => (ourJobs.includes(job) ? [[name, taskOf(job)] as const] : []))),
    liveDiffs: triggersOf(on).includes("workflow_run") ? ourJobs.filter(postsPlanCheck).map(clusterOf) : [],
    labels: ourJobs.map(labelsOf).filter(({ length }) => length > 0),
    nodeRunner: nodeJobs.map((job) => labelsOf(job).at(-1)).find(Boolean),
    environments: [...new Set(ourJobs.flatMap(environmentOf))],
    secrets: JSON.stringify(jobs).match(/(?<=\bsecrets\.)\w+/g) ?? [],
    setsPermissions: "permissions" in root,
    permissions: widest([root, ...jobs].map(permissionsOf)),
    call: ourJobs.length === 0 ? undefined : callOf(fieldsOf(fieldsOf(root["jobs"])[callingJob])),
    usesTailscale: nodeJobs.flatMap(stepsOf).some(({ id }) => id === tunnelStep),
    shortJobs: namedJobs.filter(({ job }) => hasShortTimeout(job)).map(({ name }) => name),
  };
}

/** The job of the scheduled sync that calls the workflow for commands. */
export const callingJob = "sync";

/** The ID of our step that joins the Tailscale network. A step with another ID belongs to the user. */
export const tunnelStep = "talos-tailscale";

function callOf(job: Fields): WorkflowCall | undefined {
  const uses = textOf(job["uses"]);
  return uses.startsWith("./") ? { path: uses.slice(2), permissions: permissionsOf(job) } : undefined;
}

function permissionsOf({ permissions }: Fields): Permissions {
  return Object.fromEntries(Object.entries(fieldsOf(permissions)).map(([name, access]) => [name, textOf(access)]));
}

function pathFiltersOf(on: unknown): Workflow["pathFilters"] {
  const filters = Object.values(fieldsOf(on)).map((trigger) => readNames(fieldsOf(trigger)["paths"]));
  return filters.filter(({ length }) => length > 0);
}

function scheduleEntryOf(entry: unknown): ScheduleEntry {
  const { cron, timezone } = fieldsOf(entry);
  return { cron: textOf(cron), timezone: textOf(timezone) || undefined };
}

function triggersOf(on: unknown): readonly string[] {
  if (typeof on === "string") return [on];
  if (Array.isArray(on)) return on.map(String);
  return Object.keys(fieldsOf(on));
}

/** Checks whether a `uses:` names this project's action. */
export function isOurs(uses: string): boolean {
  return /(^|\/)talos-chatops(\/|@)/.test(uses);
}

function stepsOf(job: Fields): readonly Fields[] {
  return Array.isArray(job["steps"]) ? job["steps"].map(fieldsOf) : [];
}

function usesOf(job: Fields): readonly string[] {
  return [job, ...stepsOf(job)].map(({ uses }) => textOf(uses)).filter((uses) => uses !== "");
}

function inputsOf(job: Fields): Fields {
  return fieldsOf(stepsOf(job).find(({ uses }) => isOurs(textOf(uses)))?.["with"]);
}

function taskOf(job: Fields): string {
  const { phase = "plan", mode = "auto" } = inputsOf(job);
  return `${phase} ${mode}`;
}

function postsPlanCheck(job: Fields): boolean {
  const { check, nodes = "all" } = inputsOf(job);
  return /^plan (auto|plan|sync)$/.test(taskOf(job)) && String(check) !== "false" && nodes === "all";
}

function clusterOf(job: Fields): string | undefined {
  return readNames(inputsOf(job)["cluster"])[0] || undefined;
}

export const defaultRunner = "talos";

/** The environment that `setup` creates for the jobs that need secrets, but no review. */
export const secretsEnvironment = "talos-chatops";

function environmentOf({ environment }: Fields): readonly string[] {
  return readNames(fieldsOf(environment)["name"] ?? environment);
}

function labelsOf({ "runs-on": runner }: Fields): readonly string[] {
  return readNames(fieldsOf(runner)["labels"] ?? runner);
}

/** Reads a name or a list of names. For an expression, uses the default in `… || 'name'`, or else returns no names. */
function readNames(value: unknown): readonly string[] {
  const texts = [value].flat().filter((name) => typeof name === "string");
  const names = texts.map((text) => /\|\| '([^']+)' \}\}$/.exec(text)?.[1] ?? text);
  return names.some((name) => name.includes("${{")) ? [] : names;
}

/** The default of both a job's `timeout-minutes` and the action's input of that name. */
const defaultMinutes = 360;

function hasShortTimeout(job: Fields): boolean {
  const minutesOf = (fields: Fields) => Number(fields["timeout-minutes"] ?? defaultMinutes);
  return inputsOf(job)["phase"] === "operate" && minutesOf(job) < minutesOf(inputsOf(job));
}

/** Checks that none of the labels names a GitHub-hosted image. */
export function isSelfHosted(labels: readonly string[]): boolean {
  return !labels.some((label) => /^(ubuntu|windows|macos)-/.test(label));
}

function isOffline(job: Fields): boolean {
  const hasOneStep = stepsOf(job).length === 1;
  return hasOneStep && !isSelfHosted(labelsOf(job)) && !/secrets\.|talosconfig/i.test(JSON.stringify(job));
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function undefinedOnError(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return undefined;
  }
}
