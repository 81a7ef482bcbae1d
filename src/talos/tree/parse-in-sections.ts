/**
 * Parses a config in cached sections. The configs of a cluster differ in only a few lines, such as the hostname, so
 * they can share most subtrees, and the results that `SubtreeCache` holds for them.
 *
 * A *block* is a top-level key with its lines, such as `machine:`. A *section* is a block's first line and one of its
 * keys, such as `machine:` with `kubelet: …`. Each section is parsed as YAML on its own, and the maps are then joined.
 */

import { UserError } from "../../shared/errors.ts";
import { memoize } from "../../shared/memoize.ts";
import type { ConfigNode, MapNode } from "./config-node.ts";
import { parseYaml } from "./parse-yaml.ts";

interface Line {
  /** The line's text, including its line break. */
  readonly text: string;
  readonly line: number;
}

/** The longest text to split. Longer text could exceed the parser's limit on values, which is for the whole text. */
const maxLength = 100_000;
/** The most sections per config. More would evict each other from the cache. */
const maxSections = 200;
/** The shortest block to split. Shorter blocks are faster to parse whole. */
const minLinesToSplit = 20;

/** Syntax that affects other sections: document markers, directives, merge keys, tabs as indentation, `\r`. */
const crossSectionSyntax = /^(\.\.\.|---.|%| *\t)|<<|\r/m;

/**
 * Parses YAML with the same trees, line numbers and errors as `parseYaml`, and falls back to it for unusual or invalid
 * text.
 *
 * An origin's file may be "live config" instead of `file`, because several nodes share the value.
 */
export function parseInSections(text: string, file: string): readonly ConfigNode[] {
  const canSplit = text.length <= maxLength && !crossSectionSyntax.test(text);
  return (canSplit ? trySections(text) : undefined) ?? parseYaml(text, { file });
}

function trySections(text: string): readonly ConfigNode[] | undefined {
  const lines = text.split(/(?<=\n)/).map((line, index) => ({ text: line, line: index + 1 }));
  const documents = splitBefore(lines, (line) => line === "---\n").map(splitDocument);
  if (documents.flat(2).length > maxSections) return undefined;

  try {
    return documents.map((blocks) => joinMaps(blocks.map(parseBlock)));
  } catch (error) {
    if (error instanceof UserError || error instanceof NotSeparable) return undefined;
    throw error;
  }
}

/** Thrown if the sections can't be parsed independently, which triggers the fallback to `parseYaml`. */
class NotSeparable extends Error {}

type Section = readonly Line[];

/** Splits a document into blocks of top-level keys, and each block into sections. */
function splitDocument(lines: Section): readonly (readonly Section[])[] {
  if (lines.length < minLinesToSplit) return [[lines]];
  return splitAtKeys(lines, "").map(splitBlock);
}

/** Splits a block such as `machine:` at its own keys. Each section repeats the first line, and so keeps its depth. */
function splitBlock(block: Section): readonly Section[] {
  const [header, ...body] = block;
  const firstEntry = body.find(({ text }) => !/^ *(#|\n)/.test(text));
  const indent = /^ +(?=\w+:\s)/.exec(firstEntry?.text ?? "")?.[0];

  const isLongMap = header !== undefined && /^\w+:\n/.test(header.text) && body.length >= minLinesToSplit;
  if (!isLongMap || indent === undefined) return [block];
  return splitAtKeys(body, indent).map((section) => [header, ...section]);
}

/** Starts a section at each key with this indentation. What comes before the first key stays with it. */
function splitAtKeys(lines: Section, indent: string): readonly Section[] {
  const isKey = (text: string) => text.startsWith(indent) && /^\w+:\s/.test(text.slice(indent.length));
  const first = lines.findIndex(({ text }) => isKey(text));
  return splitBefore(lines, (text, index) => index > first && isKey(text));
}

function splitBefore(lines: Section, startsSection: (text: string, index: number) => boolean): readonly Section[] {
  const sections: Line[][] = [];
  lines.forEach((line, index) => {
    if (index === 0 || startsSection(line.text, index)) sections.push([]);
    sections.at(-1)?.push(line);
  });
  return sections;
}

function parseBlock(sections: readonly Section[]): MapNode {
  const maps = sections.map((section) => parseSection(toCacheKey(section)));
  const [first] = maps;
  if (first === undefined) throw new NotSeparable();
  if (maps.length === 1) return first;

  // Each section repeats the block's key, so join the maps below that key.
  if (maps.some(({ entries }) => entries.size !== 1)) throw new NotSeparable();
  const [key = ""] = first.entries.keys();
  return { ...first, entries: new Map([[key, joinMaps(maps.map(({ entries }) => entries.get(key)))]]) };
}

/** Writes a section as a cache key: a row of its line numbers, then its text. */
function toCacheKey(section: Section): string {
  return `${section.map(({ line }) => line).join()}\n${section.map(({ text }) => text).join("")}`;
}

/** Parses a section, given in the format of `toCacheKey`. */
const parseSection = memoize((cacheKey): MapNode => {
  const file = "live config";
  const end = cacheKey.indexOf("\n");
  const origins = cacheKey
    .slice(0, end)
    .split(",")
    .map((line) => ({ file, line: Number(line) }));

  // Any alias triggers the fallback, because the alias limit applies to the whole text.
  const [root] = parseYaml(cacheKey.slice(end + 1), { file, origins, maxAliases: 0 });
  if (root?.kind !== "map") throw new NotSeparable();
  return root;
});

/** Joins maps that have no key in common. The result starts where the first one does. */
function joinMaps(maps: readonly (ConfigNode | undefined)[]): MapNode {
  const [first] = maps;
  if (first?.kind !== "map") throw new NotSeparable();

  const entries = new Map<string, ConfigNode>();
  for (const map of maps) {
    if (map?.kind !== "map") throw new NotSeparable();
    for (const [key, value] of map.entries) {
      if (entries.has(key)) throw new NotSeparable();
      entries.set(key, value);
    }
  }
  return { ...first, entries };
}
