/**
 * Brings a workflow up to date without losing its owner's edits.
 *
 * The wiring belongs to `setup`: triggers, conditions, permissions and what one job passes to the next.
 * Everything else belongs to the owner. `setup` adds it if it is missing, and otherwise leaves it alone.
 */
import { isDeepStrictEqual } from "node:util";
import {
  isCollection,
  isMap,
  isScalar,
  isSeq,
  type Pair,
  parse,
  parseDocument,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";
import { versionVariable } from "../../../shared/workflow-version.ts";
import { isOurs } from "../../doctor/read-workflow.ts";
import { syncCrons, taskCrons } from "./render-workflow.ts";

/** The paths of the wiring. Of a job's steps, only the one with our action counts. */
const wiring = [
  /^run-name$/,
  new RegExp(`^env\\.${versionVariable}$`),
  /^on\.(issue_comment|workflow_run|push\.branches)$/,
  /^on\.workflow_dispatch\.inputs\.(request-id|mode)$/,
  /^jobs\.[^.]+\.(needs|if|name|strategy|concurrency)$/,
  /^jobs\.[^.]+\.permissions\.(pull-requests|checks|issues|deployments|actions)$/,
  /^jobs\.[^.]+\.outputs\.(author|operations)$/,
  /^jobs\.[^.]+\.steps\.with\.(mode|phase|operation|plan-digest)$/,
];

/** The jobs that `setup` writes only for some settings, and so also removes. */
const optionalJobs = /^jobs\.(snapshot|plan|operate|close)$/;

/**
 * Merges a newly rendered workflow into the one in the repository. Comments and the order of keys stay.
 *
 * @returns the existing text itself if it needs no change
 */
export function updateWorkflow(existing: string, rendered: string): string {
  const [document, { contents: desired }] = [parseDocument(existing), parseDocument(rendered)];
  if (!isMap(document.contents) || !isMap(desired)) throw new TypeError("a workflow must be a mapping");

  inheritRunner(document.contents, desired);
  mergeMap(document.contents, desired, "");

  const updated = document.toString({ lineWidth: 0, flowCollectionPadding: false });
  return isDeepStrictEqual(parse(updated), parse(existing)) ? existing : updated;
}

/** The templates know only one label. If the owner uses a group or several labels, a new job needs those too. */
function inheritRunner(existing: YAMLMap, desired: YAMLMap): void {
  const runner = listNodeJobs(existing)[0]?.job.get("runs-on");
  if (!isCollection(runner)) return;

  const newJobs = listNodeJobs(desired).filter(({ key }) => !existing.hasIn(["jobs", String(key)]));
  for (const { job } of newJobs) job.set("runs-on", runner.clone());
}

function listNodeJobs(workflow: YAMLMap) {
  const jobs = workflow.get("jobs");
  const all = isMap(jobs) ? jobs.items.flatMap(({ key, value }) => (isMap(value) ? [{ key, job: value }] : [])) : [];
  return all.filter(({ job }) => findOurStep(job.get("steps"))?.hasIn(["with", "talosconfig"]));
}

function mergeMap(existing: YAMLMap, desired: YAMLMap, prefix: string): void {
  existing.items = existing.items.filter((pair) => desired.has(String(pair.key)) || !isWrittenBySetup(pair, prefix));

  // A new key goes after the one that precedes it in the template.
  let position = 0;
  for (const pair of desired.items) {
    const index = existing.items.findIndex(({ key }) => String(key) === String(pair.key));
    const found = existing.items[index];
    if (found) mergePair(found, pair, prefix + String(pair.key));
    else if (!isFilter(prefix + String(pair.key))) existing.items.splice(position, 0, pair);

    position = (found ? index : position) + 1;
  }
}

function mergePair(pair: Pair, { value: desired }: Pair, path: string): void {
  const existing = pair.value;
  const isEmpty = isScalar(existing) && existing.value === null;

  if (isWiring(path) || isEmpty) pair.value = String(existing) === String(desired) ? existing : desired;
  else if (isMap(existing) && isMap(desired)) mergeMap(existing, desired, `${path}.`);
  else if (isSeq(existing) && isSeq(desired)) mergeList(existing, desired, path);
}

function mergeList(existing: YAMLSeq, desired: YAMLSeq, path: string): void {
  if (isFilter(path)) existing.items = mergePaths(existing.items, desired.items);
  else if (path === "on.schedule") existing.items = mergeSchedules(existing.items, desired.items);
  else if (path.endsWith(".steps")) mergeSteps(existing, desired, path);
}

function isWrittenBySetup({ key, value }: Pair, prefix: string): boolean {
  const path = prefix + String(key);
  return isWiring(path) || (optionalJobs.test(path) && isMap(value) && findOurStep(value.get("steps")) !== undefined);
}

function isWiring(path: string): boolean {
  return wiring.some((pattern) => pattern.test(path));
}

/** A trigger without `paths` gets none: its owner wants all files, or uses `paths-ignore`, which excludes `paths`. */
function isFilter(path: string): boolean {
  return /^on\.\w+\.paths$/.test(path);
}

/** New patterns go first, because an exclusion counts only after them. `**` is the placeholder of the example. */
function mergePaths(existing: readonly unknown[], desired: readonly unknown[]): unknown[] {
  const own = existing.filter((path) => String(path) !== "**");
  const known = new Set(own.map(String));
  return [...desired.filter((path) => !known.has(String(path))), ...own];
}

/** Keeps the owner's schedules. One of them replaces the default time of its task, unless the task is due every hour. */
function mergeSchedules(existing: readonly unknown[], desired: readonly unknown[]): unknown[] {
  const defaults: readonly string[] = [...Object.values(taskCrons), ...Object.values(syncCrons)];
  const own = existing.filter((entry) => !defaults.includes(cronOf(entry)) || (isMap(entry) && entry.items.length > 1));
  const ownTasks = new Set(own.map(taskOf));

  const isNeeded = (entry: unknown) => !ownTasks.has(taskOf(entry)) || cronOf(entry).split(" ")[1] === "*";
  return [...desired.filter(isNeeded), ...own];
}

function cronOf(entry: unknown): string {
  return isMap(entry) ? String(entry.get("cron")) : "";
}

function taskOf(entry: unknown): string {
  const minuteOf = (cron: string) => cron.split(" ")[0];
  return Object.entries(taskCrons).find(([, cron]) => minuteOf(cron) === minuteOf(cronOf(entry)))?.[0] ?? "sync";
}

function mergeSteps(existing: YAMLSeq, { items: [desired] }: YAMLSeq, path: string): void {
  const step = findOurStep(existing);
  if (step && isMap(desired)) mergeMap(step, desired, `${path}.`);
  else existing.items.push(desired);
}

function findOurStep(steps: unknown): YAMLMap | undefined {
  return isSeq(steps) ? steps.items.filter(isMap).find((step) => isOurs(String(step.get("uses")))) : undefined;
}
