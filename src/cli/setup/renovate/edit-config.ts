/** Edits Renovate's configuration, preserving the user's entries and comments. */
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
import { type Entry, marker, type RenovateRules } from "./renovate-rules.ts";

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
  if (!config.text.includes(marker)) return [];

  const managers = readList(config, "customManagers").entries.filter(isOurs);
  return managers.flatMap((manager) => {
    const list = (key: string) => [manager[key] ?? []].flat().map(String);
    const product = manager["depNameTemplate"] === renovateSources.Talos.name ? "Talos" : "Kubernetes";
    return list("managerFilePatterns").flatMap((file) =>
      list("matchStrings").map((pattern) => ({ product, file, pattern })),
    );
  });
}

/** Infers the user's earlier answer to the Renovate question from the rules in the file. */
export function readAnswer(file: ConfigFile): RenovateAnswer {
  if (!file.text.includes(marker)) return "none";
  return readList(file, "packageRules").entries.some((rule) => isOurs(rule) && rule["automerge"]) ? "merge" : "propose";
}

/**
 * Replaces the entries that `setup` maintains. Their position is kept, so that the user's later rules still win.
 *
 * @throws UserError `input_invalid` if the file is invalid
 */
export function withRules({ path, text }: ConfigFile, rules: RenovateRules): string {
  return Object.entries(rules).reduce((text, [key, desired]) => replaceOurs({ path, text }, key, desired), text);
}

/** Checks whether the file's `enabledManagers` leaves out the manager that finds our versions. */
export function disablesOurManagers(file: ConfigFile): boolean {
  const enabled = readList(file, "enabledManagers").entries.map(String);
  return enabled.length > 0 && !enabled.some((name) => name.endsWith("regex"));
}

function replaceOurs(file: ConfigFile, key: string, desired: readonly Entry[]): string {
  const { entries } = readList(file, key);
  if (isDeepStrictEqual(entries.filter(isOurs), desired)) return file.text;

  const text = removeOurs(file, key);
  const { root, place, list } = readList({ ...file, text }, key);
  if (desired.length === 0) return entries.every(isOurs) ? removeItem(text, root, place) : text;

  const items = desired.map(formatEntry).join(",\n");
  if (list === undefined)
    return insertItem(text, root, root.members.length, `"${key}": [\n${items.replace(/^/gm, "  ")}\n]`);
  return insertItem(text, list, entries.some(isOurs) ? entries.findIndex(isOurs) : entries.length, items);
}

function removeOurs(file: ConfigFile, key: string): string {
  const { list, entries } = readList(file, key);
  if (list === undefined || !entries.some(isOurs)) return file.text;
  return removeOurs({ ...file, text: removeItem(file.text, list, entries.findIndex(isOurs)) }, key);
}

/** Formats an entry as indented JSON, with each short list on one line. */
function formatEntry(entry: Entry): string {
  return JSON.stringify(entry, undefined, 2).replace(/\[\n +(.*?)\n +\]/gs, (list, items: string) =>
    items.length > 100 ? list : `[${items.replace(/\n +/g, " ")}]`,
  );
}

function isOurs(entry: Entry): boolean {
  return String(entry["description"]).startsWith(marker);
}

/** Reads a top-level list as a syntax node (`list`) and as data (`entries`). `place` is its index in `root`, or -1. */
function readList(file: ConfigFile, key: string) {
  const root = parseConfig(file);
  const place = root.members.findLastIndex(({ name }) => evaluate(name) === key);
  const list = root.members[place]?.value;
  if (list !== undefined && list.type !== "Array") throw invalid(file, list.loc.start.line);

  const entries: readonly Entry[] = list?.elements.map(({ value }) => Object(evaluate(value))) ?? [];
  return { root, place, list, entries };
}

function parseConfig(file: ConfigFile): ObjectNode {
  try {
    const root = parseJson(file.text);
    if (root.type === "Object") return root;
  } catch (error) {
    throw invalid(file, Object(error).line);
  }
  throw invalid(file, 1);
}

function invalid({ path }: ConfigFile, line: number | undefined): UserError {
  return new UserError(`${path} isn't a valid configuration for Renovate`, {
    code: "input_invalid",
    hint: "Fix the file, and run the command again.",
    location: { file: path, line },
  });
}
