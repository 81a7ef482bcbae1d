/** Turns values into text, plain or as JSON. */

import type { Meter } from "./limits.ts";
import { unsupported } from "./template-error.ts";
import {
  isAbsent,
  isList,
  isMap,
  isNumber,
  isUndefined,
  MarkupText,
  mapEntries,
  textOf,
  type Value,
  wrongType,
} from "./values.ts";

export type AutoEscape = "none" | "html" | "json";

/** Returns the text that `{{ value }}` writes in an autoescape mode. */
export function escapeValue(value: Value, mode: AutoEscape, meter: Meter): string {
  if (mode === "none" || value instanceof MarkupText) return display(value, meter);
  if (mode === "json") return toJson(value, meter);
  throw unsupported("HTML escaping", 'Set autoescape = "none" in .minijinja.toml.');
}

/** Prints a value without escaping. An undefined value prints as nothing. */
export function display(value: Value, meter: Meter): string {
  return textOf(value) ?? (isUndefined(value) ? "" : inspect(value, meter));
}

/** Prints a value as it appears inside a list or map. */
function inspect(value: Value, meter: Meter): string {
  const print = (item: Value) => inspect(item, meter);
  if (isList(value)) return `[${joinTexts(value.map(print), ", ", meter)}]`;
  if (isMap(value)) {
    const entries = mapEntries(value).map((entry) => entry.map(print).join(": "));
    return `{${joinTexts(entries, ", ", meter)}}`;
  }
  if (isAbsent(value)) return value === null ? "None" : "undefined";
  if (typeof value === "boolean") return value ? "True" : "False";
  return isNumber(value) ? printNumber(value) : quote(printString(value), meter);
}

/** Unlike `asText`, accepts a secret. */
const printString = (value: Value) => textOf(value) ?? wrongType("a string", value);

/** Prints a number. Refuses floats outside the range in which Rust and JavaScript print the same digits. */
function printNumber(value: number | bigint): string {
  if (typeof value === "bigint") return String(value);
  if (!Number.isFinite(value)) return String(value).replace("Infinity", "inf");
  if (value === 0) return Object.is(value, -0) ? "-0.0" : "0.0";
  if (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e16) return Number.isInteger(value) ? `${value}.0` : String(value);
  throw unsupported("printing a float outside the range 0.0001 to 1e16", "Write the number as a string.");
}

/** The characters to escape. With a regular expression literal, V8 would load the Unicode tables at startup. */
const needsEscape = String.raw`(?! )["\\\p{C}\p{Z}\p{Grapheme_Extend}]`;

/** Quotes a string in Rust's `Debug` format. */
function quote(text: string, meter: Meter): string {
  meter.allocate(text.length);
  const escaped = text.replace(new RegExp(needsEscape, "gu"), (character) => {
    if ('\t\r\n"\\'.includes(character)) return JSON.stringify(character).slice(1, -1);
    return character === "\0" ? "\\0" : `\\u{${character.codePointAt(0)?.toString(16)}}`;
  });
  return `"${escaped}"`;
}

/** Writes a value as JSON. Without `indent`, the result is one line without spaces. */
export function toJson(value: Value, meter: Meter, indent?: number, level = 0): string {
  if (!isList(value) && !isMap(value)) return scalarJson(value, meter);

  const print = (item: Value) => toJson(item, meter, indent, level + 1);
  const colon = indent === undefined ? ":" : ": ";
  const parts = isList(value)
    ? value.map(print)
    : mapEntries(value).map(([key, item]) => print(String(key)) + colon + print(item));

  meter.allocate((indent ?? 0) * (level + 1));
  const newline = (depth: number) =>
    indent === undefined || parts.length === 0 ? "" : `\n${" ".repeat(indent * depth)}`;
  const content = newline(level + 1) + joinTexts(parts, `,${newline(level + 1)}`, meter) + newline(level);
  return isList(value) ? `[${content}]` : `{${content}}`;
}

function scalarJson(value: Value, meter: Meter): string {
  if (isAbsent(value)) return "null";
  if (isNumber(value)) return Number.isFinite(Number(value)) ? printNumber(value) : "null";
  const json = JSON.stringify(typeof value === "boolean" ? value : printString(value));
  meter.allocate(json.length);
  return json;
}

/** Joins strings, after counting the result towards the limits. */
export function joinTexts(parts: readonly string[], separator: string, meter: Meter): string {
  meter.step(parts.length);
  meter.allocate(parts.reduce((sum, part) => sum + part.length + separator.length, 0));
  return parts.join(separator);
}
