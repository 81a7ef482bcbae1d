import { isMap, parseDataFile } from "../../../config/parse-data-file.ts";
import { UserError } from "../../../shared/errors.ts";
import type { InlineValue } from "../../../templates/jinja/index.ts";
import type { Texts } from "./trace.ts";

/** A data file's content with scalars as text. Undefined if it is missing or can't be parsed. */
export function readData(texts: Texts, file: string): InlineValue {
  try {
    return parseDataFile(texts.get(file) ?? "", file, { asText: true }) ?? undefined;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

export function valueAt(data: InlineValue, ...keys: readonly string[]): InlineValue {
  return keys.reduce<InlineValue>(
    (value, key) => (isMap(value) && Object.hasOwn(value, key) ? value[key] : undefined),
    data,
  );
}

export function textAt(data: InlineValue, ...keys: readonly string[]): string | undefined {
  const value = valueAt(data, ...keys);
  return typeof value === "string" ? value : undefined;
}

export function entriesAt(data: InlineValue, ...keys: readonly string[]): readonly [string, InlineValue][] {
  const value = valueAt(data, ...keys);
  return isMap(value) ? Object.entries(value) : [];
}

/** A single value counts as a list of one. */
export function listAt(data: InlineValue, ...keys: readonly string[]): readonly InlineValue[] {
  const value = valueAt(data, ...keys) ?? [];
  return Array.isArray(value) ? value : [value];
}
