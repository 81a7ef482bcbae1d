/** The values of a template, and how Go tests and prints them. */
import type { ErrorCode } from "../../../shared/errors.ts";

/** Integers are `bigint`, and floats are `number`. */
export type GoValue =
  null | boolean | bigint | number | string | Placeholder | Struct | GoValue[] | Map<string, GoValue>;

/** Stands for a secret. A template can print it, but can't compute with it. */
export class Placeholder {
  readonly text: string;
  readonly type: "string" | "number";

  constructor(text: string, type: Placeholder["type"] = "string") {
    this.text = text;
    this.type = type;
  }
}

/** A Go value with fields or methods. It prints as its `String` field. A struct without fields is a nil pointer. */
export class Struct {
  readonly fields: ReadonlyMap<string, GoValue>;

  constructor(fields: Readonly<Record<string, GoValue>>) {
    this.fields = new Map(Object.entries(fields));
  }
}

/** Reports a problem in a Go template. It may quote the template, which holds no secrets. */
export class GoTemplateError extends Error {
  readonly code: ErrorCode;
  readonly hint: string | undefined;

  constructor(message: string, hint?: string, code: ErrorCode = "template_invalid") {
    super(message);
    this.code = code;
    this.hint = hint;
  }
}

/** Builds the error for a feature of Go templates that this engine lacks. */
export function unsupportedGoFeature(
  feature: string,
  hint = "See docs/reference/templates.md for the supported features.",
): GoTemplateError {
  return new GoTemplateError(`${feature} is not supported`, hint, "template_unsupported");
}

/** Builds the error for a value of the wrong type, with a specific message if the value is a secret. */
export function wrongGoType(value: GoValue | undefined, expected: string): GoTemplateError {
  if (!(value instanceof Placeholder)) return new GoTemplateError(`expected ${expected}`);
  return unsupportedGoFeature(
    "using a secret in an expression",
    "Store the secret in its final form, and print it unchanged or with quote.",
  );
}

/** Throws `template_limit` if a size is over the limit. Call it before building a value of this size. */
export function checkSize(size: number, limit = 4_000_000): void {
  if (size <= limit) return;
  const hint = "Look for a runaway loop or a value that keeps growing.";
  throw new GoTemplateError("the template needs too much time or memory", hint, "template_limit");
}

/** Tests a value like Go's `if`. Throws for a secret number, which might be zero. */
export function isTrueInGo(value: GoValue | undefined): boolean {
  if (value instanceof Placeholder && value.type === "number") throw wrongGoType(value, "a plain number");
  if (value instanceof Struct) return value.fields.size > 0;
  if (value instanceof Map) return value.size > 0;
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}

/** Returns the value if it is a string, or throws. */
export function asString(value: GoValue | undefined): string {
  if (typeof value === "string") return value;
  throw wrongGoType(value, "a string");
}

/** Returns an integer as a JavaScript number, or throws. */
export function asInteger(value: GoValue | undefined): number {
  if (typeof value === "bigint") return Number(value);
  throw wrongGoType(value, "an integer");
}

/** Returns the value if it is a list, or throws. */
export function asGoList(value: GoValue | undefined): GoValue[] {
  if (Array.isArray(value)) return value;
  throw wrongGoType(value, "a list");
}

/** Returns the value if it is a map, or throws. nil counts as an empty map. */
export function asGoMap(value: GoValue | undefined): Map<string, GoValue> {
  if (value instanceof Map || value === null) return value ?? new Map();
  throw wrongGoType(value, "a map");
}

/** Compares strings by their UTF-8 bytes, as Go does. */
export const compareBytes = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b));

/** Lists a map's entries sorted by key, as Go prints them. */
export function sortedEntries(map: ReadonlyMap<string, GoValue>): [string, GoValue][] {
  return [...map].sort(([a], [b]) => compareBytes(a, b));
}

/** Prints a value like Go's `%v`. */
export function print(value: GoValue): string {
  if (value instanceof Placeholder) return value.text;
  if (value instanceof Struct) return print(printedAs(value));
  if (value instanceof Map) return `map${print(sortedEntries(value).map(([key, item]) => `${key}:${print(item)}`))}`;
  if (Array.isArray(value)) return `[${value.map(print).join(" ")}]`;
  return typeof value === "number" ? printFloat(value) : String(value ?? "<nil>");
}

/** Replaces a struct by its `String`, or by nil if it is empty. Throws for any other struct. */
export function printedAs(value: GoValue): GoValue {
  if (!(value instanceof Struct)) return value;
  if (value.fields.size > 0 && !value.fields.has("String")) throw unsupportedGoFeature("printing a whole struct");
  return value.fields.get("String") ?? null;
}

function printFloat(value: number): string {
  const isShort = value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6);
  return isShort ? String(value) : value.toExponential().replace(/(?<=e[-+])\d$/, "0$&");
}

/** Checks whether printing a value would print a secret's placeholder. */
export function holdsSecret(value: GoValue): boolean {
  if (value instanceof Struct) return holdsSecret(value.fields.get("String") ?? null);
  if (value instanceof Map || Array.isArray(value)) return [...value.values()].some(holdsSecret);
  return value instanceof Placeholder;
}

/** Estimates the length of the printed value. */
export function sizeOf(value: GoValue): number {
  if (value instanceof Map) return sizeOf([...value].flat());
  if (Array.isArray(value)) return value.reduce<number>((sum, item) => sum + sizeOf(item), 8);
  if (value instanceof Struct) return sizeOf(value.fields.get("String") ?? null);
  return 8 + print(value).length;
}
