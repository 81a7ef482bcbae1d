/** The parts of a workflow file that `doctor` checks. Expressions aren't evaluated. */
import { parseDocument } from "yaml";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

export interface Workflow {
  readonly path: string;
  readonly text: string;
  /** It only runs talos-chatops, on hosted runners and without secrets, so it can't reach a node. */
  readonly isOffline: boolean;
  readonly triggers: readonly string[];
  /** Cron expressions. */
  readonly schedules: readonly string[];
  readonly dispatchInputs: readonly string[];
  readonly runName: string;
  /** Actions and reusable workflows. */
  readonly uses: readonly string[];
  /** The runner labels of each job that uses talos-chatops. */
  readonly labels: readonly (readonly string[])[];
  /** The environments with the secrets for jobs that need no review. */
  readonly environments: readonly string[];
  /** The names of the secrets that it uses. */
  readonly secrets: readonly string[];
  readonly setsPermissions: boolean;
  /** What the reusable workflow needs and its caller doesn't grant, such as `id-token: write`. */
  readonly missingPermissions: readonly string[];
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

  const root = toMap(safely(() => document.toJS({ maxAliasCount: 50 })));
  const jobs = Object.values(toMap(root["jobs"])).map(toMap);
  if (jobs.length === 0) return undefined;

  const on = root["on"];
  const calls = jobs.filter(({ uses }) => isOurs(textOf(uses)));
  return {
    path,
    text,
    isOffline: jobs.every(isOffline),
    triggers: triggersOf(on),
    schedules: [toMap(on)["schedule"] ?? []].flat().map((entry) => textOf(toMap(entry)["cron"])),
    dispatchInputs: Object.keys(toMap(toMap(toMap(on)["workflow_dispatch"])["inputs"])),
    runName: textOf(root["run-name"]),
    uses: jobs.flatMap(usesOf),
    labels: jobs.flatMap(labelsOf),
    environments: calls.flatMap((job) => textOf(toMap(job["with"])["environment"] ?? secretsEnvironment) || []),
    secrets: JSON.stringify(jobs).match(/(?<=\bsecrets\.)\w+/g) ?? [],
    setsPermissions: "permissions" in root,
    missingPermissions: calls.flatMap((job) => findMissingPermissions(job["permissions"] ?? root["permissions"])),
  };
}

function triggersOf(on: unknown): readonly string[] {
  if (typeof on === "string") return [on];
  if (Array.isArray(on)) return on.map(String);
  return Object.keys(toMap(on));
}

/** Checks whether a `uses:` names this project's action, or its reusable workflow. */
export function isOurs(uses: string): boolean {
  return /(^|\/)talos-chatops(\/|@)/.test(uses);
}

function usesOf(job: Fields): readonly string[] {
  const steps = Array.isArray(job["steps"]) ? job["steps"].map(toMap) : [];
  return [job, ...steps].map(({ uses }) => textOf(uses)).filter((uses) => uses !== "");
}

/** A contract test compares these with the reusable workflow. */
const neededPermissions = {
  contents: "read",
  "pull-requests": "write",
  checks: "write",
  issues: "write",
  deployments: "write",
  actions: "write",
  "id-token": "write",
};

function findMissingPermissions(granted: unknown): readonly string[] {
  if (granted === "write-all") return [];
  return Object.entries(neededPermissions)
    .filter(([name, access]) => ![access, "write"].includes(textOf(toMap(granted)[name])))
    .map(([name, access]) => `${name}: ${access}`);
}

export const defaultRunner = "talos";

/** The default of the reusable workflow's input `environment`. */
export const secretsEnvironment = "talos-chatops";

function labelsOf(job: Fields): readonly (readonly string[])[] {
  if (!usesOf(job).some(isOurs)) return [];
  if (!isOurs(textOf(job["uses"]))) return [labelList(job["runs-on"])].filter(({ length }) => length > 0);

  const inputs = toMap(job["with"]);
  return [inputs["runner"] ?? defaultRunner, inputs["operate-runner"] || []]
    .map(labelList)
    .filter(({ length }) => length > 0);
}

/** Checks that none of the labels names a GitHub-hosted image. */
export function isSelfHosted(labels: readonly string[]): boolean {
  return !labels.some((label) => /^(ubuntu|windows|macos)-/.test(label));
}

function isOffline(job: Fields): boolean {
  const hasOneStep = Array.isArray(job["steps"]) && job["steps"].length === 1;
  return hasOneStep && !isSelfHosted(labelsOf(job).flat()) && !/secrets\.|talosconfig/i.test(JSON.stringify(job));
}

/** Reads the labels of a `runs-on`. Returns none if one is an expression. */
function labelList(value: unknown): readonly string[] {
  const labels = toMap(value)["labels"] ?? value;
  const list = (Array.isArray(labels) ? labels : [labels]).filter((label) => typeof label === "string");
  return list.some((label) => label.includes("${{")) ? [] : list;
}

type Fields = Readonly<Record<string, unknown>>;

function toMap(value: unknown): Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? { ...value } : {};
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function safely(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return undefined;
  }
}
