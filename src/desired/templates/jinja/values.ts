import { TemplateError, unsupported } from "./template-error.ts";
import { compareText } from "./text.ts";

/**
 * Everything that a template can hold. Integers are `bigint`, floats are `number`.
 * Maps are never plain objects, so no lookup can reach a JavaScript prototype.
 */
export type Value =
  undefined | Omitted | null | boolean | bigint | number | string | MarkupText | List | ValueMap | Opaque;
export type List = readonly Value[];
export type ValueMap = ReadonlyMap<Value, Value>;

/** The result of `a if false`: undefined, but allowed in strict mode. */
export class Omitted {
  readonly isOmitted = true;
}

/** A string that autoescaping leaves alone. */
export class MarkupText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** The only value that a template can change. */
export class Namespace extends Map<Value, Value> {}

/** `loop` or a global function. A template can't print, compare or iterate it. */
export class Opaque {
  readonly name: string;
  readonly get: (key: Value) => Value;

  constructor(name: string, get: Opaque["get"] = () => undefined) {
    this.name = name;
    this.get = get;
  }
}

const iterators = new WeakSet<List>();

/** Marks a list that minijinja computes lazily. It fails `is sequence` and sorts differently. */
export function iterator(items: List): List {
  iterators.add(items);
  return items;
}

/** The kinds of values, in sort order. */
export const kinds = ["undefined", "none", "boolean", "number", "string", "list", "map", "iterator"] as const;

/** Returns the kind of a value. Throws for `loop` and global functions, which can't be used as values. */
export function kindOf(value: Value): (typeof kinds)[number] {
  if (value instanceof Opaque) throw unsupported(`using the built-in "${value.name}" as a value`);
  if (isAbsent(value)) return value === null ? "none" : "undefined";
  if (isList(value)) return iterators.has(value) ? "iterator" : "list";
  if (isMap(value)) return "map";
  if (isNumber(value)) return "number";
  return typeof value === "boolean" ? "boolean" : "string";
}

/** Checks for an undefined value, including the result of `a if false`. */
export const isUndefined = (value: Value) => value === undefined || value instanceof Omitted;
/** Checks for `none` or an undefined value. */
export const isAbsent = (value: Value) => value === null || isUndefined(value);
/** Checks for an integer or a float. */
export const isNumber = (value: Value) => typeof value === "bigint" || typeof value === "number";
/** Checks for a list, including an iterator. */
export const isList = (value: Value): value is List => Array.isArray(value);
/** Checks for a map, including a namespace. */
export const isMap = (value: Value): value is ValueMap => value instanceof Map;

/** Tests a value like Jinja's `if`. Unlike in JavaScript, empty lists and maps are false, and NaN is true. */
export function isTrue(value: Value): boolean {
  if (isList(value)) return value.length > 0;
  if (isMap(value)) return value.size > 0;
  return !isUndefined(value) && (Boolean(textOf(value) ?? value) || Number.isNaN(value));
}

/** Returns the text of a plain or safe string, and undefined for other values. */
export function textOf(value: Value): string | undefined {
  if (value instanceof MarkupText) return value.text;
  return typeof value === "string" ? value : undefined;
}

/** Marks a text as safe if the value that it was made from is safe. */
export function keepSafety(original: Value, text: string): Value {
  return original instanceof MarkupText ? new MarkupText(text) : text;
}

/** Converts a value to an integer, or returns undefined. Booleans and whole floats count as integers. */
export function integerOf(value: Value): bigint | undefined {
  if (typeof value === "bigint" || typeof value === "boolean") return BigInt(value);
  return typeof value === "number" && Number.isInteger(value) && Math.abs(value) < 2 ** 63 ? BigInt(value) : undefined;
}

/** Normalizes a map key, so that values such as `1` and `1.0` find the same entry. */
export function keyIdentity(key: Value): Value {
  if (key instanceof Omitted) return undefined;
  return (typeof key === "number" ? integerOf(key) : textOf(requireNoSecret(key))) ?? key;
}

/** Lists a map's entries in insertion order. Those of a namespace are sorted by key. */
export function mapEntries(map: ValueMap): [Value, Value][] {
  return map instanceof Namespace ? [...map].sort(([a], [b]) => compareText(asText(a), asText(b))) : [...map];
}

/** Lists what a loop goes over: list items, map keys or characters. */
export function itemsOf(value: Value): List {
  if (isList(value)) return value;
  if (isMap(value)) return mapEntries(value).map(([key]) => key);
  if (isAbsent(value)) return [];

  const text = textOf(requireNoSecret(value)) ?? wrongType("a list, map or string", value);
  return [...text];
}

/**
 * Returns the value, or throws if it contains a secret reference from an env file.
 *
 * A template may print a secret, but not read it. So each way to read a string calls this function: `asText`,
 * `itemsOf` and `keyIdentity`. Otherwise, `sort` would order the references instead of the secrets.
 * A filter such as `urlencode` would corrupt the reference, and the corrupted text would be applied to the node.
 */
export function requireNoSecret(value: Value): Value {
  if (secretReferencesIn(textOf(value) ?? "").length === 0) return value;

  const hint = "Print the variable as it is, and store it in 1Password in the form that the config needs.";
  throw new TemplateError("it uses a secret in an expression, but secrets are resolved only after rendering", hint);
}

/** Lists the secret references from an env file, such as `ref+op://home/nas/host+`. */
export const secretReferencesIn = (text: string): readonly string[] => text.match(/ref\+op:\/\/[\w./%-]+\+/g) ?? [];

/** Throws a type error that names the value's kind, but never its content. */
export function wrongType(expected: string, value: Value): never {
  throw new TemplateError(`expected ${expected}, got ${kindOf(value)}`);
}

/** Returns the text of a plain or safe string to compute with. Throws for a secret, and for any other type. */
export const asText = (value: Value) => textOf(requireNoSecret(value)) ?? wrongType("a string", value);
/** Returns the value if it is a list, or throws. */
export const asList = (value: Value) => (isList(value) ? value : wrongType("a list", value));
/** Returns the value if it is a map, or throws. */
export const asMap = (value: Value) => (isMap(value) ? value : wrongType("a map", value));
/** Returns the value if it is an integer or a float, or throws. */
export const asNumber = (value: Value) => (isNumber(value) ? value : wrongType("a number", value));
/** Converts a number or a boolean to a float, or throws. */
export const asFloat = (value: Value) => Number(typeof value === "boolean" ? value : asNumber(value));
/** Returns the value if it is a boolean, or throws. */
export const asBoolean = (value: Value) => (typeof value === "boolean" ? value : wrongType("a boolean", value));

/** Converts an integer to a JavaScript number, or throws. */
export function asIndex(value: Value): number {
  const index = Number(integerOf(value));
  return Math.abs(index) <= 2 ** 63 ? index : wrongType("an integer", value);
}

/** Converts an integer like `asIndex`, and also throws if it is negative. */
export function asCount(value: Value): number {
  if (asIndex(value) < 0) throw new TemplateError("a count can't be negative");
  return asIndex(value);
}

/** The data that a caller can pass to a template. */
export type InlineValue =
  string | number | bigint | Float | boolean | null | undefined | readonly InlineValue[] | InlineNames;

export interface InlineNames {
  readonly [name: string]: InlineValue;
}

/** A number that prints with a decimal point, even if it is whole. */
export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

/** Converts a caller's data to template variables. Objects become maps, and whole numbers become integers. */
export function toValues(names: InlineNames): Map<string, Value> {
  return new Map(Object.entries(names).map(([key, value]) => [key, toValue(value)]));
}

function toValue(value: InlineValue): Value {
  if (value instanceof Float) return value.value;
  if (typeof value === "number") return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value !== "object" || value === null) return value;
  return Symbol.iterator in value ? value.map(toValue) : toValues(value);
}
