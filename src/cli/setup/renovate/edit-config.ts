/** Edits Renovate's configuration, in JSON or JSON5. The owner's entries, comments and style stay. */
import { isDeepStrictEqual } from "node:util";
import { JsonArrayNode, JsonObjectNode, JsonParseError, JsonParser } from "@croct/json5-parser";
import { UserError } from "../../../shared/errors.ts";
import type { RenovateAnswer } from "../choose.ts";
import { type Entry, marker, type RenovateRules } from "./renovate-rules.ts";

export interface ConfigFile {
  readonly path: string;
  readonly text: string;
}

/** Reads which answer the file has the rules for. */
export function readAnswer(file: ConfigFile): RenovateAnswer {
  if (!file.text.includes(marker)) return "none";
  return listOurs(parseConfig(file), "packageRules").some(({ automerge }) => automerge) ? "merge" : "propose";
}

/**
 * Replaces the entries that `setup` maintains. They keep their place, so that the owner's later rules still win.
 *
 * @throws UserError `input_invalid` if the file isn't valid
 */
export function withRules(file: ConfigFile, rules: RenovateRules): string {
  const config = parseConfig(file);
  const outdated = Object.entries(rules).filter(([key, entries]) => !isDeepStrictEqual(listOurs(config, key), entries));
  if (outdated.length === 0) return file.text;

  for (const [key, entries] of outdated) replaceOurs(config, key, entries);
  return config.toString(layout);
}

const lines = { indentationSize: 2, leadingIndentation: true, entryIndentation: true, trailingIndentation: true };
const layout = { object: { ...lines, colonSpacing: true }, array: lines };

function replaceOurs(config: JsonObjectNode, key: string, entries: readonly Entry[]): void {
  if (!config.has(key)) config.set(key, []);
  const list = config.get(key, JsonArrayNode);
  const places = list.toJSON().flatMap((entry, index) => (isOurs(entry) ? index : []));

  for (const index of places.toReversed()) list.delete(index);
  list.splice(places[0] ?? list.elements.length, 0, ...entries);
  if (list.elements.length === 0) config.delete(key);
}

function listOurs(config: JsonObjectNode, key: string): readonly Entry[] {
  return [config.toJSON()[key]].flat().filter(isOurs);
}

function isOurs(entry: unknown): entry is Entry {
  return String(Object(entry).description).startsWith(marker);
}

function parseConfig({ path, text }: ConfigFile): JsonObjectNode {
  try {
    const config = JsonParser.parse(text, JsonObjectNode);
    for (const key of ["customManagers", "packageRules"]) if (config.has(key)) config.get(key, JsonArrayNode);
    return config;
  } catch (error) {
    const line = error instanceof JsonParseError ? error.location.start.line : undefined;
    throw new UserError(`Nothing was changed: ${path} isn't a valid configuration for Renovate`, {
      code: "input_invalid",
      hint: "Fix the file, and run setup again.",
      location: { file: path, line },
    });
  }
}
