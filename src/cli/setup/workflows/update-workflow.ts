/**
 * Updates a workflow without losing the user's edits.
 *
 * Normally, `setup` only adds what is missing. If the workflow version changes, or the bot is added or removed, `setup`
 * also overwrites the "wiring": conditions, permissions, and the values that jobs pass to each other.
 */

import { isDeepStrictEqual } from "node:util";
import {
  type Document,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Pair,
  parse,
  parseDocument,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";
import { isOurs, tunnelStep } from "../../../adapters/github/read-workflow.ts";
import { versionVariable } from "../../../shared/workflow-version.ts";
import { formatWorkflow } from "./format-workflow.ts";
import { mergeSchedules } from "./merge-schedules.ts";
import { opStep } from "./render-workflow.ts";

export interface UpdatedWorkflow {
  /** The updated text, which is identical to the existing text if no change is needed. */
  readonly text: string;
  /** The wiring values that were overwritten, which may have been the user's edits. */
  readonly replaced: readonly { readonly path: string; readonly was: string }[];
}

/** The state of one merge. If `rewires` is set, the wiring is overwritten. */
interface Merge {
  readonly document: Document;
  readonly rewires: boolean;
  readonly replaced: UpdatedWorkflow["replaced"][number][];
}

/** Patterns for the wiring's key paths. In a path, `steps` means only the step that uses our action. */
const wiring = [
  /^(run-name|concurrency\.group)$/,
  /^on\.(issue_comment|workflow_run)\.types$/,
  /^jobs\.[^.]+\.(if|name|strategy|concurrency|permissions\.[^.]+|outputs\.[^.]+)$/,
  /^jobs\.[^.]+\.steps\.with\.(mode|phase|operation|plan-digest)$/,
];

/**
 * The keys that are always overwritten, because they depend only on the settings and the version.
 * This list takes precedence over `wiring`, and its keys aren't reported as replaced.
 */
const alwaysOverwritten = [
  `env.${versionVariable}`,
  "on.workflow_dispatch.inputs.mode",
  "jobs.report.needs",
  "jobs.report.steps.with.mode",
  "jobs.sync.uses",
  "jobs.sync.permissions",
];

/** The keys that only some settings or versions need. If the template lacks one, it is removed while rewiring. */
const optionalKeys = /^on\.(issue_comment|workflow_dispatch\.inputs\.(request-id|until))$/;
/**
 * If a workflow's template lacks one of these jobs, the job is removed in any update, provided that it uses our action.
 * Either the settings don't need the job, or another workflow has it, and both would run.
 */
const optionalJobs = /^jobs\.(snapshot|plan|watch|wait|operate|close|report)$/;

/**
 * Matches trigger filters. A missing filter is never added, because the user either wants all events or uses
 * `paths-ignore`, which can't be combined with `paths`.
 */
const triggerFilters = /^on\.\w+\.(paths|branches|workflows)$/;

/** Merges a newly rendered workflow into the existing workflow, preserving comments and key order. */
export function updateWorkflow(existing: string, rendered: string): UpdatedWorkflow {
  const document = parseDocument(existing);
  const template = parseDocument(rendered);
  const own = document.contents;
  const desired = template.contents;
  if (!isMap(own) || !isMap(desired)) throw new TypeError("a workflow must be a mapping");

  // The merge edits `document` in place, so compare the versions and find the new jobs first.
  const rewires = versionOf(own) !== versionOf(desired) || hasBot(own) !== hasBot(desired);
  const merge: Merge = { document, rewires, replaced: [] };
  inheritRunner(document, template);
  mergeMap(own, desired, "", merge);

  const updated = formatWorkflow(document, existing);
  if (isDeepStrictEqual(parse(updated), parse(existing))) return { text: existing, replaced: [] };
  return { text: updated, replaced: merge.replaced };
}

const versionOf = (workflow: YAMLMap) => String(workflow.getIn(["env", versionVariable]));
const hasBot = (workflow: YAMLMap) => workflow.hasIn(["on", "workflow_dispatch", "inputs", "request-id"]);

/** Copies the user's runner group or label list to new jobs, because the templates only have a single label. */
function inheritRunner(existing: Document, desired: Document): void {
  const runner = listJobsWithTalosconfig(existing)[0]?.job.get("runs-on");
  if (!isCollection(runner)) return;

  const newJobs = listJobsWithTalosconfig(desired).filter(({ key }) => !existing.hasIn(["jobs", String(key)]));
  for (const { job } of newJobs) job.set("runs-on", runner.clone());
}

function listJobsWithTalosconfig(document: Document) {
  const jobs = document.get("jobs");
  const all = isMap(jobs) ? jobs.items.flatMap(({ key, value }) => (isMap(value) ? [{ key, job: value }] : [])) : [];
  const inputsOf = (job: YAMLMap) => fieldsOf(findOurStep(job.get("steps"), document), document).with;
  return all.filter(({ job }) => inputsOf(job)?.talosconfig);
}

function mergeMap(existing: YAMLMap, desired: YAMLMap, prefix: string, merge: Merge): void {
  existing.items = existing.items.filter((pair) => desired.has(String(pair.key)) || !shouldRemove(pair, prefix, merge));

  // A new key goes after the one that precedes it in the template.
  let position = 0;
  for (const pair of desired.items) {
    const path = prefix + String(pair.key);
    const index = existing.items.findIndex(({ key }) => String(key) === String(pair.key));
    const found = existing.items[index];
    if (found) mergePair(found, pair.value, path, merge);
    else if (!triggerFilters.test(path)) existing.items.splice(position, 0, pair);

    position = (found ? index : position) + 1;
  }
}

/** Checks whether a key that the template doesn't have was written by `setup` and should be removed. */
function shouldRemove({ key, value }: Pair, prefix: string, { document, rewires }: Merge): boolean {
  const path = prefix + String(key);
  if (optionalKeys.test(path)) return rewires;
  return optionalJobs.test(path) && isMap(value) && findOurStep(value.get("steps"), document) !== undefined;
}

/** Merges a key that both workflows have. If no case applies, the user's value stays. */
function mergePair(pair: Pair, desired: unknown, path: string, merge: Merge): void {
  const existing = pair.value;
  const isEmpty = isScalar(existing) && existing.value === null;
  const isWiring = wiring.some((pattern) => pattern.test(path));

  if (isEmpty || alwaysOverwritten.includes(path)) replace(pair, desired, merge);
  else if (isWiring) replaceIfRewiring(pair, desired, path, merge);
  else if (/^jobs\.[^.]+\.needs$/.test(path)) mergeNeeds(pair, desired, merge);
  else if (isMap(existing) && isMap(desired)) mergeMap(existing, desired, `${path}.`, merge);
  else if (isSeq(existing) && isSeq(desired)) mergeList(existing, desired, path, merge);
}

function replaceIfRewiring(pair: Pair, desired: unknown, path: string, merge: Merge): void {
  const was = JSON.stringify(toPlainValue(pair.value, merge.document));
  if (!merge.rewires) return;

  const hasChanged = replace(pair, desired, merge);
  if (hasChanged) merge.replaced.push({ path, was });
}

/** Replaces a pair's value, and returns whether the value changed. */
function replace(pair: Pair, desired: unknown, { document }: Merge): boolean {
  if (isDeepStrictEqual(toPlainValue(pair.value, document), toPlainValue(desired, document))) return false;

  // Keep the anchor, because aliases may refer to it.
  if (isNode(desired) && isNode(pair.value) && "anchor" in pair.value)
    Object.assign(desired, { anchor: pair.value.anchor });
  pair.value = desired;
  return true;
}

function mergeNeeds(pair: Pair, desired: unknown, { document }: Merge): void {
  const own = [toPlainValue(pair.value, document)].flat();
  const missing = [toPlainValue(desired, document)].flat().filter((job) => !own.includes(job));
  if (missing.length > 0) pair.value = document.createNode([...missing, ...own], { flow: true });
}

function mergeList(existing: YAMLSeq, desired: YAMLSeq, path: string, merge: Merge): void {
  if (triggerFilters.test(path)) existing.items = mergePatterns(existing.items, desired.items);
  else if (path === "on.schedule") existing.items = mergeSchedules(existing.items, desired.items);
  else if (path.endsWith(".steps")) mergeSteps(existing, desired, path, merge);
}

/**
 * Adds missing filter patterns, and removes `**`, which is the example workflow's placeholder.
 *
 * New patterns go first, because an exclusion only affects the patterns before it.
 */
function mergePatterns(existing: readonly unknown[], desired: readonly unknown[]): unknown[] {
  const own = existing.filter((pattern) => String(pattern) !== "**");
  const known = new Set(own.map(String));
  return [...desired.filter((pattern) => !known.has(String(pattern))), ...own];
}

/** Merges our action's step, which must be last in a template job, and adds or removes the helper steps before it. */
function mergeSteps(existing: YAMLSeq, desired: YAMLSeq, path: string, merge: Merge): void {
  const [step, desiredStep] = [findOurStep(existing, merge.document), desired.items.at(-1)];
  if (step === undefined) existing.items.push(desiredStep);
  else if (isMap(step) && isMap(desiredStep)) mergeMap(step, desiredStep, `${path}.`, merge);

  for (const id of [opStep, tunnelStep]) {
    const hasId = (item: unknown) => fieldsOf(item, merge.document).id === id;
    const own = existing.items.find(hasId);
    const needed = desired.items.find(hasId);
    if (needed === undefined) existing.items = existing.items.filter((item) => !hasId(item));
    else if (own === undefined) existing.items.splice(existing.items.indexOf(step ?? desiredStep), 0, needed);
    else if (isMap(own) && isMap(needed)) addPingInput(own, needed);
  }
}

/** Adds `ping` to the Tailscale step, which lacks it if `setup` knew no IP address. Its pin and other inputs stay. */
function addPingInput(existing: YAMLMap, desired: YAMLMap): void {
  const inputs = existing.get("with");
  const ping = desired.getIn(["with", "ping"], true);
  if (ping && isMap(inputs) && !inputs.has("ping")) inputs.set("ping", ping);
}

function findOurStep(steps: unknown, document: Document): unknown {
  return isSeq(steps) ? steps.items.find((step) => isOurs(String(fieldsOf(step, document).uses))) : undefined;
}

/** Reads a step's fields. They are all undefined if the step is missing or isn't a mapping. */
function fieldsOf(
  step: unknown,
  document: Document,
): { id?: unknown; uses?: unknown; with?: { talosconfig?: unknown } } {
  return Object(toPlainValue(step, document));
}

/** Returns a node's value, with its aliases resolved. */
function toPlainValue(node: unknown, document: Document): unknown {
  return isNode(node) ? node.toJS(document) : node;
}
