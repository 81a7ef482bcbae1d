import { TemplateError, unsupported } from "./template-error.ts";
import { compareText } from "./text.ts";

/**
 * Everything that a template can hold. Integers are `bigint`, floats are `number`.
 * Maps are never plain objects, so no lookup can reach a JavaScript prototype.
 */
export type Value =
  | undefined
  | Omitted
  | null
  | boolean
  | bigint
  | number
  | string
  | SafeText
  | List
  | ValueMap
  | Opaque;
export type List = readonly Value[];
export type ValueMap = ReadonlyMap<Value, Value>;

/** The result of `a if false`: undefined, but allowed in strict mode. */
export class Omitted {
  readonly isOmitted = true;
}

/** A string that autoescaping leaves alone. */
export class SafeText {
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

/** In sort order. */
export const kinds = ["undefined", "none", "boolean", "number", "string", "list", "map", "iterator"] as const;

export function kindOf(value: Value): (typeof kinds)[number] {
  if (value instanceof Opaque) throw unsupported(`using the built-in "${value.name}" as a value`);
  if (isAbsent(value)) return value === null ? "none" : "undefined";
  if (isList(value)) return iterators.has(value) ? "iterator" : "list";
  if (isMap(value)) return "map";
  if (isNumber(value)) return "number";
  return typeof value === "boolean" ? "boolean" : "string";
}

export const isUndefined = (value: Value) => value === undefined || value instanceof Omitted;
export const isAbsent = (value: Value) => value === null || isUndefined(value);
export const isNumber = (value: Value) => typeof value === "bigint" || typeof value === "number";
export const isList = (value: Value): value is List => Array.isArray(value);
export const isMap = (value: Value): value is ValueMap => value instanceof Map;

export function isTrue(value: Value): boolean {
  if (isList(value)) return value.length > 0;
  if (isMap(value)) return value.size > 0;
  return !isUndefined(value) && (Boolean(textOf(value) ?? value) || Number.isNaN(value));
}

export function textOf(value: Value): string | undefined {
  if (value instanceof SafeText) return value.text;
  return typeof value === "string" ? value : undefined;
}

export function keepSafety(original: Value, text: string): Value {
  return original instanceof SafeText ? new SafeText(text) : text;
}

/** Booleans and whole floats count as integers. */
export function integerOf(value: Value): bigint | undefined {
  if (typeof value === "bigint" || typeof value === "boolean") return BigInt(value);
  return typeof value === "number" && Number.isInteger(value) && Math.abs(value) < 2 ** 63 ? BigInt(value) : undefined;
}

/** Values that are the same map key, such as `1` and `1.0`, have the same identity. */
export function identityOf(key: Value): Value {
  if (key instanceof Omitted) return undefined;
  return (typeof key === "number" ? integerOf(key) : textOf(key)) ?? key;
}

export function entriesOf(map: ValueMap): [Value, Value][] {
  return map instanceof Namespace ? [...map].sort(([a], [b]) => compareText(asText(a), asText(b))) : [...map];
}

/** What a loop goes over: list items, map keys or characters. */
export function itemsOf(value: Value): List {
  if (isList(value)) return value;
  if (isMap(value)) return entriesOf(value).map(([key]) => key);
  return isAbsent(value) ? [] : [...(textOf(value) ?? wrongType("a list, map or string", value))];
}

export function wrongType(expected: string, value: Value): never {
  throw new TemplateError(`expected ${expected}, got ${kindOf(value)}`);
}

export const asText = (value: Value) => textOf(value) ?? wrongType("a string", value);
export const asList = (value: Value) => (isList(value) ? value : wrongType("a list", value));
export const asMap = (value: Value) => (isMap(value) ? value : wrongType("a map", value));
export const asNumber = (value: Value) => (isNumber(value) ? value : wrongType("a number", value));
export const asFloat = (value: Value) => Number(typeof value === "boolean" ? value : asNumber(value));
export const asBoolean = (value: Value) => (typeof value === "boolean" ? value : wrongType("a boolean", value));

export function asIndex(value: Value): number {
  const index = Number(integerOf(value));
  return Math.abs(index) <= 2 ** 63 ? index : wrongType("an integer", value);
}

export function asCount(value: Value): number {
  if (asIndex(value) < 0) throw new TemplateError("a count can't be negative");
  return asIndex(value);
}

/** The data that a caller can pass to a template. */
export type InlineValue =
  | string
  | number
  | bigint
  | Float
  | boolean
  | null
  | undefined
  | readonly InlineValue[]
  | InlineNames;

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

export function toValues(names: InlineNames): Map<string, Value> {
  return new Map(Object.entries(names).map(([key, value]) => [key, toValue(value)]));
}

function toValue(value: InlineValue): Value {
  if (value instanceof Float) return value.value;
  if (typeof value === "number") return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value !== "object" || value === null) return value;
  return Symbol.iterator in value ? value.map(toValue) : toValues(value);
}
