import { ignoreUserError } from "../../shared/errors.ts";
import { memoize, once } from "../../shared/memoize.ts";
import { isInlineMap, parseDataFile } from "../config/parse-data-file.ts";
import type { InlineValue } from "../templates/jinja/index.ts";
import type { Texts } from "./trace.ts";

/**
 * Parses a data file, with scalars as text. Returns undefined if it can't be parsed. A missing file counts as empty.
 */
export function readData(texts: Texts, file: string): InlineValue {
  const text = texts.get(file) ?? "";
  try {
    return once(dataByFile(text), file, () => parseDataFile(text, file, { asText: true })) ?? undefined;
  } catch (error) {
    return ignoreUserError(error);
  }
}

/** Returns the cache for a text. Every simulation reads the same files, and most are equal in both revisions. */
const dataByFile = memoize(() => new Map<string, InlineValue>());

/** Returns the value at a path of keys, or undefined if there is none. */
export function valueAt(data: InlineValue, ...keys: readonly string[]): InlineValue {
  let value = data;
  for (const key of keys) {
    if (!isInlineMap(value) || !Object.hasOwn(value, key)) return undefined;
    value = value[key];
  }
  return value;
}

/** Returns the value at a path of keys, if it is a string. */
export function dataTextAt(data: InlineValue, ...keys: readonly string[]): string | undefined {
  const value = valueAt(data, ...keys);
  return typeof value === "string" ? value : undefined;
}

/** Returns the entries of the map at a path of keys. Any other value has none. */
export function entriesAt(data: InlineValue, ...keys: readonly string[]): readonly [string, InlineValue][] {
  const value = valueAt(data, ...keys);
  return isInlineMap(value) ? Object.entries(value) : [];
}

/** Returns the list at a path of keys. A single value counts as a list of one. */
export function dataListAt(data: InlineValue, ...keys: readonly string[]): readonly InlineValue[] {
  const value = valueAt(data, ...keys) ?? [];
  return Array.isArray(value) ? value : [value];
}
