/**
 * Edits Renovate's configuration as text, to preserve the user's entries and comments.
 *
 * `setup` manages only the entries of `customManagers` and `packageRules` whose description has its prefix:
 * `{ "description": "talos-chatops setup: find the Talos version", … }`.
 */
import { isDeepStrictEqual } from "node:util";
import { evaluate, type ObjectNode } from "@humanwhocodes/momoa";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import type { Abortable } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { findRenovateConfig } from "../../doctor/find-renovate-config.ts";
import { renovateSources } from "../../init/versions-file.ts";
import type { RenovateAnswer } from "../choose.ts";
import { insertItem, parseJson, removeItem } from "./edit-json.ts";
import type { VersionPattern } from "./find-versions.ts";
import { type Entry, managedEntryPrefix, type RenovateRules } from "./renovate-rules.ts";

export interface ConfigFile {
  readonly path: string;
  readonly text: string;
}

/** Reads the file that configures Renovate, if the repository has one. */
export async function readConfig(files: RepositoryFiles, options: Abortable): Promise<ConfigFile | undefined> {
  const path = await findRenovateConfig(files, options);
  return path === undefined ? undefined : { path, text: (await files.read(path, options)) ?? "" };
}

/** Lists the patterns of our custom managers, with one item for each combination of file and pattern. */
export function readPatterns(config: ConfigFile): readonly VersionPattern[] {
  if (!config.text.includes(managedEntryPrefix)) return [];

  const managers = readList(config, "customManagers").entries.filter(isManaged);
  return managers.flatMap((manager) => {
    const stringsAt = (key: string) => [manager[key] ?? []].flat().map(String);
    const product = manager["depNameTemplate"] === renovateSources.Talos.name ? "Talos" : "Kubernetes";
    return stringsAt("managerFilePatterns").flatMap((file) =>
      stringsAt("matchStrings").map((pattern) => ({ product, file, pattern })),
    );
  });
}

/** Infers from the managed rules how the user answered `setup`'s question about Renovate. */
export function readAnswer(file: ConfigFile): RenovateAnswer {
  if (!file.text.includes(managedEntryPrefix)) return "none";
  return readList(file, "packageRules").entries.some((rule) => isManaged(rule) && rule["automerge"])
    ? "merge"
    : "propose";
}

/**
 * Replaces the entries that `setup` maintains. Their position is kept, so that the user's later rules still win.
 *
 * @throws UserError `input_invalid` if the file is invalid
 */
export function withRules(file: ConfigFile, rules: RenovateRules): string {
  let { text } = file;
  for (const [key, desired] of Object.entries(rules)) text = replaceManagedEntries({ ...file, text }, key, desired);
  return text;
}

/** Checks whether the file's `enabledManagers` leaves out the manager that finds our versions. */
export function disablesOurManagers(file: ConfigFile): boolean {
  const enabled = readList(file, "enabledManagers").entries.map(String);
  return enabled.length > 0 && !enabled.some((name) => name.endsWith("regex"));
}

function replaceManagedEntries(file: ConfigFile, key: string, desired: readonly Entry[]): string {
  const { entries: oldEntries } = readList(file, key);
  if (isDeepStrictEqual(oldEntries.filter(isManaged), desired)) return file.text;

  const text = removeManagedEntries(file, key);
  const { root, memberIndex, listNode } = readList({ ...file, text }, key);
  if (desired.length === 0) {
    const isListEmptyNow = oldEntries.every(isManaged);
    return isListEmptyNow ? removeItem(text, root, memberIndex) : text;
  }

  const items = desired.map(formatEntry).join(",\n");
  if (listNode === undefined) {
    const indentedItems = items.replace(/^/gm, "  ");
    return insertItem(text, root, root.members.length, `"${key}": [\n${indentedItems}\n]`);
  }

  // The old index is still valid, because nothing before the first managed entry was removed.
  const insertIndex = oldEntries.some(isManaged) ? oldEntries.findIndex(isManaged) : oldEntries.length;
  return insertItem(text, listNode, insertIndex, items);
}

/** Removes one entry at a time and parses again, because each edit shifts the offsets of the syntax nodes. */
function removeManagedEntries(file: ConfigFile, key: string): string {
  const { listNode, entries } = readList(file, key);
  if (listNode === undefined || !entries.some(isManaged)) return file.text;
  return removeManagedEntries({ ...file, text: removeItem(file.text, listNode, entries.findIndex(isManaged)) }, key);
}

/** Matches a list as `JSON.stringify` indents it, with one item per line, and captures the items. */
const multilineList = /\[\n +(.*?)\n +\]/gs;
const maxInlineListLength = 100;

/** Formats an entry as indented JSON, with each short list on one line. */
function formatEntry(entry: Entry): string {
  return JSON.stringify(entry, undefined, 2).replace(multilineList, (list, items: string) =>
    items.length > maxInlineListLength ? list : `[${items.replace(/\n +/g, " ")}]`,
  );
}

function isManaged(entry: Entry): boolean {
  return String(entry["description"]).startsWith(managedEntryPrefix);
}

/** Reads a top-level list as a syntax node and as data. For a missing key, `listNode` is undefined. */
function readList(file: ConfigFile, key: string) {
  const root = parseConfig(file);
  // If a key is repeated, the last one wins, as in `JSON.parse`.
  const memberIndex = root.members.findLastIndex(({ name }) => evaluate(name) === key);
  const listNode = root.members[memberIndex]?.value;
  if (listNode !== undefined && listNode.type !== "Array") throw invalidConfigError(file, listNode.loc.start.line);

  // `Object()` makes it safe to read a field of any item, even `null`.
  const entries: readonly Entry[] = listNode?.elements.map(({ value }) => Object(evaluate(value))) ?? [];
  return { root, memberIndex, listNode, entries };
}

function parseConfig(file: ConfigFile): ObjectNode {
  try {
    const root = parseJson(file.text);
    if (root.type === "Object") return root;
  } catch (error) {
    throw invalidConfigError(file, Object(error).line);
  }
  throw invalidConfigError(file, 1);
}

function invalidConfigError({ path }: ConfigFile, line: number | undefined): UserError {
  return new UserError(`${path} isn't a valid configuration for Renovate`, {
    code: "input_invalid",
    hint: "Fix the file, and run the command again.",
    location: { file: path, line },
  });
}
