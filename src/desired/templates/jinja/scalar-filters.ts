/** Filters for strings and numbers. */

import type { Arguments, Filter } from "./arguments.ts";
import { searchable } from "./limits.ts";
import { negate } from "./operators.ts";
import { display, escapeValue, joinTexts, toJson } from "./print.ts";
import { TemplateError, unsupported } from "./template-error.ts";
import { trimEnd, trimStart, whitespace, withoutLastNewline } from "./text.ts";
import {
  asBoolean,
  asCount,
  asFloat,
  asIndex,
  asNumber,
  asText,
  isAbsent,
  isMap,
  isTrue,
  isUndefined,
  itemsOf,
  keepSafety,
  type List,
  MarkupText,
  mapEntries,
  requireNoSecret,
  secretReferencesIn,
  textOf,
  type Value,
} from "./values.ts";

export const scalarFilters: Readonly<Record<string, Filter>> = {
  abs,
  bool: (value, args) => isTrue(args.defined(value)),
  capitalize: textFilter(capitalize),
  d: withDefault,
  default: withDefault,
  float: (value, args) => toFloat(args.defined(value)),
  format,
  indent: textFilter(indent),
  int: (value, args) => toInteger(args.defined(value)),
  join,
  lines: splitFilter(lines),
  lower: textFilter((text) => text.toLowerCase()),
  replace,
  round,
  safe: (value, args) => new MarkupText(args.printed(value)),
  split: splitFilter(split),
  string: stringify,
  title,
  tojson,
  trim: textFilter(trim),
  upper: textFilter((text) => text.toUpperCase()),
  urlencode,
};

function textFilter(change: (text: string, args: Arguments) => string): Filter {
  return (value, args) => {
    const text = args.printed(value);
    const changed = change(text, args);
    // Only the text around a secret reference may change.
    if (secretReferencesIn(text).join() !== secretReferencesIn(changed).join()) requireNoSecret(text);
    return keepSafety(value, changed);
  };
}

function splitFilter(divide: (text: string, args: Arguments) => string[]): Filter {
  return (value, args) => args.items(divide(asText(value), args).map((part) => keepSafety(value, part)));
}

function stringify(value: Value, args: Arguments): Value {
  return keepSafety(value, args.printed(value));
}

function abs(value: Value): Value {
  if (typeof value === "number") return Math.abs(value);
  return asNumber(value) < 0 ? negate(value) : value;
}

function capitalize(text: string): string {
  const [first = ""] = text;
  return first.toUpperCase() + text.slice(first.length).toLowerCase();
}

/** Implements `default(fallback = "", replaceFalse = false)`. */
function withDefault(value: Value, args: Arguments): Value {
  const parameters = args.rest();
  if (parameters.length > 2) throw new TemplateError("too many arguments");

  const replaceFalse = parameters.length === 2 && isTrue(args.defined(parameters[1]));
  const keepsValue = replaceFalse ? isTrue(value) : !isUndefined(value);
  if (keepsValue) return value;
  return parameters.length === 0 ? "" : parameters[0];
}

function toFloat(value: Value): number {
  const text = textOf(value);
  if (text === undefined) return isAbsent(value) ? 0 : asFloat(value);

  if (/^[-+]?(inf|infinity|nan)$/i.test(text)) throw unsupported("converting inf or NaN from a string");
  if (!/^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(text)) throw new TemplateError("the string isn't a number");
  return Number(text);
}

function toInteger(value: Value): bigint {
  if (typeof value === "bigint") return value;
  const float = toFloat(value);
  if (!(Math.abs(float) < 2 ** 127)) throw unsupported("an integer of more than 127 bits");
  // Convert a string of digits directly, because a float would lose precision.
  return BigInt(/^[-+]?\d+$/.exec(textOf(value) ?? "")?.[0] ?? Math.trunc(float));
}

/** Implements enough of printf for names such as `node-%02d`. */
function format(value: Value, args: Arguments): Value {
  if (value instanceof MarkupText) throw unsupported('"format" on a safe string');
  const text = asText(value).replace(/%(?:%|s|(0\d+)?([dx]))?/g, (field, width = "0", type?: string) => {
    if (field === "%%") return "%";

    // A lone `%` starts an unsupported directive. Like a float or a negative `%d`, it ends in the error below.
    const item = field === "%" ? undefined : args.required();
    if (field === "%s" && typeof item !== "number") {
      const printed = display(item, args.meter);
      args.meter.allocate(printed.length);
      return printed;
    }

    args.meter.allocate(Number(width));
    if (typeof item === "bigint" && item >= 0n)
      return item.toString(type === "x" ? 16 : 10).padStart(Number(width), "0");
    throw unsupported(
      'this use of "format"',
      "Use %s for strings, or %d, %02d, %x and %02x for non-negative integers.",
    );
  });
  args.rest(); // minijinja ignores extra arguments
  return text;
}

function indent(text: string, args: Arguments): string {
  const width = args.optional(asCount) ?? asCount(args.keyword("width") ?? 4n);
  const indentsFirst = args.optional(asBoolean) ?? args.flag("first");
  const indentsBlank = args.optional(asBoolean) ?? args.flag("blank");

  const parts = withoutLastNewline(text).split("\n");
  args.meter.allocate(text.length + width * parts.length);
  const isIndented = (line: string, index: number) => (index > 0 || indentsFirst) && (line !== "" || indentsBlank);
  const indented = parts
    .map((line, index) => (isIndented(line, index) ? " ".repeat(width) + line : line))
    .join("\n")
    .replace(/\r$/, "");

  // Origins are looked up by text, so pass those of a `set` block on to its indented copy.
  args.context.captured.remember(indented, args.context.captured.get(text));
  return indented;
}

function join(value: Value, args: Arguments): Value {
  const separator = args.optional((given) => stringify(given, args));
  const items = itemsOf(value);
  return combine([separator, ...items], args, (print) =>
    joinTexts(items.map(print), separator === undefined ? "" : print(separator), args.meter),
  );
}

function replace(value: Value, args: Arguments): Value {
  const [from, to] = [args.required(), args.required()];
  return combine([value, from, to], args, (print) =>
    joinTexts(
      splitAt(print(requireNoSecret(stringify(value, args))), args.text(from)),
      print(stringify(to, args)),
      args.meter,
    ),
  );
}

/**
 * Builds one string from several inputs.
 *
 * With autoescaping, one safe input makes the result safe. The other inputs are then escaped first.
 */
function combine(
  inputs: List,
  { context, meter }: Arguments,
  build: (print: (value: Value) => string) => string,
): Value {
  const mode = inputs.some((input) => input instanceof MarkupText) ? context.autoescape : "none";
  const text = build((value) => escapeValue(value, mode, meter));
  return mode === "none" ? text : new MarkupText(text);
}

function lines(text: string): string[] {
  return text === "" ? [] : text.replace(/\r?\n$/, "").split(/\r?\n/);
}

function round(value: Value, args: Arguments): Value {
  const digits = args.optional(asIndex) ?? 0;
  const number = asNumber(value);
  if (typeof number === "bigint") return number;
  if (Math.abs(digits) > 22) throw unsupported('"round" with more than 22 digits');

  const factor = Number(`1e${digits}`);
  return (Math.sign(number) * Math.round(Math.abs(number) * factor)) / factor;
}

function split(text: string, args: Arguments): string[] {
  const separator = args.optional(asText);
  const limit = args.optional(asIndex) ?? -1;
  if (separator === undefined && limit >= 0) throw unsupported('"split" with a limit but no separator');
  if (separator === undefined) return text.split(whitespace).filter((word) => word !== "");

  const parts = splitAt(text, separator);
  return limit < 0 || parts.length <= limit ? parts : [...parts.slice(0, limit), parts.slice(limit).join(separator)];
}

/** Splits a string as Rust does, which finds an empty separator before and after each code point. */
function splitAt(text: string, separator: string): string[] {
  return separator === "" ? ["", ...text, ""] : text.split(searchable(text, separator));
}

function title(value: Value, args: Arguments): Value {
  const asciiPunctuation = /[!-/:-@[-`{-~]/;
  const startsWord = (before = " ") => whitespace.test(before) || asciiPunctuation.test(before);
  const text = args.text(value);
  return [...text]
    .map((letter, index, letters) => (startsWord(letters[index - 1]) ? letter.toUpperCase() : letter.toLowerCase()))
    .join("");
}

function tojson(value: Value, args: Arguments): Value {
  const width = args.optional((given) => given) ?? args.keyword("indent") ?? false;
  const json = toJson(value, args.meter, jsonIndent(width));
  return new MarkupText(json.replace(/[<>&']/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`));
}

function jsonIndent(width: Value): number | undefined {
  if (width === false) return undefined;
  return width === true ? 2 : asCount(width);
}

function trim(text: string, args: Arguments): string {
  const unwanted = args.optional((given) => new Set(args.text(given)));
  if (unwanted === undefined) return trimEnd(trimStart(text));

  const characters = [...text];
  const isKept = (character: string) => !unwanted.has(character);
  return characters.slice(characters.findIndex(isKept), characters.findLastIndex(isKept) + 1).join("");
}

function urlencode(value: Value, args: Arguments): Value {
  const encode = (part: Value) => {
    args.meter.allocate(textOf(part)?.length ?? 0);
    return encodeURIComponent(args.text(part))
      .replaceAll("%2F", "/")
      .replace(/[!'()*~]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
  };

  if (!isMap(value)) return isAbsent(value) ? "" : encode(value);
  const entries = mapEntries(value).filter(([, item]) => !isAbsent(item));
  return entries.map((entry) => entry.map(encode).join("=")).join("&");
}
