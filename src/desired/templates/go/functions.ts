/** Go's built-in functions, and those of https://masterminds.github.io/sprig/ that topf repositories use. */
import { printf, quote, toGoJson } from "./format.ts";
import { semverCompare } from "./semver-compare.ts";
import {
  asGoList,
  asGoMap,
  asInteger,
  asString,
  checkSize,
  compareBytes,
  GoTemplateError,
  type GoValue,
  holdsSecret,
  isTrueInGo,
  Placeholder,
  print,
  unsupportedGoFeature,
  wrongGoType,
} from "./values.ts";

/** A template function. Its `length` is the required number of arguments, and 0 allows any number. */
export type TemplateFunction = (...values: GoValue[]) => GoValue;
type Table = Readonly<Record<string, TemplateFunction>>;

const logic: Table = {
  not: (value) => !isTrueInGo(value),
  empty: (value) => !isTrueInGo(value),
  eq: variadic(2, (first, ...others) => others.some((other) => isEqual(first, other))),
  ne: (a, b) => !isEqual(a, b),
  lt: (a, b) => compare(a, b) < 0,
  le: (a, b) => compare(a, b) <= 0,
  gt: (a, b) => compare(a, b) > 0,
  ge: (a, b) => compare(a, b) >= 0,
  default: (fallback, value) => (isTrueInGo(value) ? value : fallback),
  coalesce: (...values) => values.find(isTrueInGo) ?? null,
  ternary: (yes, no, condition) => {
    if (typeof condition !== "boolean") throw wrongGoType(condition, "a boolean");
    return condition ? yes : no;
  },
  fail: (message) => {
    throw new GoTemplateError(print(message));
  },
};

const collections: Table = {
  index: variadic(1, (owner, ...keys) => keys.reduce(index, owner)),
  len: (value) => {
    if (typeof value === "string") return BigInt(Buffer.byteLength(value));
    if (value instanceof Map) return BigInt(value.size);
    return BigInt(asGoList(value).length);
  },
  list: (...items) => items,
  first: (list) => asGoList(list)[0] ?? null,
  last: (list) => asGoList(list).at(-1) ?? null,
  initial: (list) => asGoList(list).slice(0, -1),
  rest: (list) => asGoList(list).slice(1),
  prepend: (list, item) => [item, ...asGoList(list)],
  append: (list, item) => [...asGoList(list), item],
  concat: (...lists) => lists.flatMap(asGoList),
  has: (item, list) =>
    asGoList(list ?? [])
      .map(requireScalar)
      .includes(requireScalar(item)),
  uniq: (list) => [...new Set(asGoList(list).map(requireScalar))],
  sortAlpha: (list) => withoutNil(asGoList(list)).map(requireScalar).map(print).sort(compareBytes),
  until: (count) => {
    const length = Math.abs(asInteger(count));
    checkSize(length, 100_000);
    return Array.from({ length }, (_, step) => BigInt(step * Math.sign(asInteger(count))));
  },
  dict: (...items) => {
    const map = new Map<string, GoValue>();
    for (let at = 0; at < items.length; at += 2) map.set(asString(items[at]), orElse(items[at + 1], ""));
    return map;
  },
  hasKey: (map, key) => asGoMap(map).has(asString(key)),
  get: (map, key) => orElse(asGoMap(map).get(asString(key)), ""),
  keys: (...maps) => maps.flatMap((map) => [...asGoMap(map).keys()]),
  // `dig "a" "b" fallback map`
  dig: (...values) => {
    const keys = values.slice(0, -2);
    const fallback = values.at(-2) ?? null;
    const step = (map: GoValue | undefined, key: GoValue) =>
      map === undefined ? map : asGoMap(map).get(asString(key));
    return orElse(keys.reduce(step, values.at(-1)), fallback);
  },
};

const numbers: Table = {
  int: toInteger,
  int64: toInteger,
  atoi: (text) => (/^[-+]?\d+$/.test(asString(text)) ? toInteger(asString(text).replace(/\b0+(?=\d)/, "")) : 0n),
  add: (...values) => values.map(toInteger).reduce((a, b) => BigInt.asIntN(64, a + b), 0n),
  add1: (value) => toInteger(value) + 1n,
  sub: (a, b) => BigInt.asIntN(64, toInteger(a) - toInteger(b)),
  mul: (...values) => values.map(toInteger).reduce((a, b) => BigInt.asIntN(64, a * b), 1n),
  div: (a, b) => toInteger(a) / divisor(b),
  mod: (a, b) => toInteger(a) % divisor(b),
  max: (...values) => values.map(toInteger).reduce((a, b) => (a > b ? a : b), -(2n ** 63n)),
  min: (...values) => values.map(toInteger).reduce((a, b) => (a < b ? a : b), 2n ** 63n),
  mulf: (...values) => {
    // sprig multiplies decimals, so 0.1 times 3 is exactly 0.3.
    const factors = values.map(toDecimal);
    const digits = factors.reduce((product, factor) => product * factor.digits, 1n);
    return Number(`${digits}e${factors.reduce((sum, { exponent }) => sum + exponent, 0)}`);
  },
};

/** The functions that only accept strings. */
const strings: Readonly<Record<string, (...texts: string[]) => GoValue>> = {
  lower: (text) => requireAscii(text).toLowerCase(),
  upper: (text) => requireAscii(text).toUpperCase(),
  trim: (text) => text.trim(),
  trimAll: (signs, text) => {
    const cut = new Set(signs);
    const kept = [...text].map((sign) => !cut.has(sign));
    return [...text].slice(kept.indexOf(true), kept.lastIndexOf(true) + 1).join("");
  },
  trimPrefix: (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text),
  trimSuffix: (suffix, text) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text),
  hasPrefix: (prefix, text) => text.startsWith(prefix),
  hasSuffix: (suffix, text) => text.endsWith(suffix),
  contains: (part, text) => part === "" || split(part, text).length > 1,
  replace: (old, replacement, text) => join(old === "" ? ["", ...text, ""] : split(old, text), replacement),
  splitList: split,
  split: (separator, text) => new Map(split(separator, text).map((part, at) => [`_${at}`, part])),
  b64enc: (text) => Buffer.from(text).toString("base64"),
  b64dec: (base64) => {
    const text = Buffer.from(base64, "base64").toString();
    if (Buffer.from(text).toString("base64") === base64.replace(/[\r\n]/g, "")) return text;
    throw new GoTemplateError("expected text in base64");
  },
  semverCompare,
  urlParse,
};

/** The functions that only copy their arguments into the result, and therefore also accept secrets. */
const printers: Readonly<Record<string, (...values: GoValue[]) => string>> = {
  printf: variadic(1, (format, ...values) => printf(asString(format), values)),
  print: (...values) => {
    const parts = values.map((value, at) => {
      // Go adds a space between two values if neither is a string.
      const needsSpace = at > 0 && !values.slice(at - 1, at + 1).some(isText);
      return needsSpace ? ` ${print(value)}` : print(value);
    });
    return parts.join("");
  },
  toString: print,
  quote: (...values) => withoutNil(values).map(quote).join(" "),
  squote: (...values) =>
    withoutNil(values)
      .map((value) => `'${print(value)}'`)
      .join(" "),
  join: (separator, list) => join(withoutNil(Array.isArray(list) ? list : [list]).map(print), asString(separator)),
  toJson: (value) => toGoJson(value).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`),
  toRawJson: toGoJson,
};

export const functions: ReadonlyMap<string, TemplateFunction> = new Map([
  ...Object.entries({ ...logic, ...collections, ...numbers, indent, trunc }),
  ["nindent", (width, text) => `\n${indent(width, text)}`],
  ...Object.entries(strings).map(([name, compute]) => [name, onStrings(compute)] as const),
  ...Object.entries(printers).map(([name, compute]) => [name, keepingSecrets(compute)] as const),
]);

function variadic<Result>(minArguments: number, compute: (...values: GoValue[]) => Result) {
  return (...values: GoValue[]): Result => (values.length < minArguments ? throwArgumentCount() : compute(...values));
}

function onStrings(compute: (...texts: string[]) => GoValue): TemplateFunction {
  return (...values) => callFunction(compute, values.map(asString));
}

/** Wraps a printer so that its result stays a `Placeholder` if any argument contains a secret. */
function keepingSecrets(compute: (...values: GoValue[]) => string): TemplateFunction {
  return (...values) => {
    const text = callFunction(compute, values);
    return holdsSecret(values) ? new Placeholder(text) : text;
  };
}

/** Calls a template function, after checking the number of arguments against its `length`. */
export function callFunction<Argument, Result>(
  compute: ((...values: Argument[]) => Result) | undefined,
  values: readonly Argument[],
): Result {
  return compute?.length === 0 || compute?.length === values.length ? compute(...values) : throwArgumentCount();
}

function throwArgumentCount(): never {
  throw new GoTemplateError("wrong number of arguments");
}

const withoutNil = (values: readonly GoValue[]) => values.filter((value) => value !== null);
/** Unlike `??`, keeps null, which is Go's nil. */
const orElse = (value: GoValue | undefined, fallback: GoValue) => (value === undefined ? fallback : value);
const isText = (value: GoValue) => (value instanceof Placeholder ? value.type : typeof value) === "string";

function requireScalar(value: GoValue): GoValue {
  if (typeof value === "object" && value !== null) throw wrongGoType(value, "a string, a number or a boolean");
  return value;
}

function isEqual(a: GoValue, b: GoValue): boolean {
  if (a === null || b === null) return a === b;
  // A secret is never empty, so it can be compared with "". `requireScalar` refuses to compare it with other text.
  if ([a, b].includes("") && isText(a) && isText(b)) return a === b;
  if (typeof requireScalar(a) === typeof requireScalar(b)) return a === b;
  throw new GoTemplateError("the values have different types");
}

function compare(a: GoValue, b: GoValue): number {
  if (isEqual(a, b)) return 0;
  if (typeof a === "bigint" || typeof a === "number") return Number(a) - Number(b);
  return compareBytes(asString(a), asString(b));
}

function index(owner: GoValue, key: GoValue): GoValue {
  if (owner instanceof Map) return owner.get(asString(key)) ?? null;
  const item = asGoList(owner)[asInteger(key)];
  if (item === undefined) throw new GoTemplateError("the list has no item at that position");
  return item;
}

/**
 * Converts a value to an integer. Text must be decimal: sprig takes other text as octal or as 0, which is rarely
 * intended.
 */
function toInteger(value: GoValue): bigint {
  if (typeof value === "number") return BigInt(Math.trunc(value));
  if (value === null || typeof value === "bigint" || typeof value === "boolean") return BigInt(value ?? 0);
  if (/^([-+]?[1-9]\d{0,17}|0?)$/.test(asString(value))) return BigInt(asString(value));
  throw new GoTemplateError("expected a decimal integer");
}

function divisor(value: GoValue): bigint {
  if (toInteger(value) === 0n) throw new GoTemplateError("division by zero");
  return toInteger(value);
}

/** Splits a number into digits and a power of ten: 1.25 gives 125 and -2. */
function toDecimal(value: GoValue) {
  const [, whole, fraction = "", exponent = "0"] =
    /^(-?\d{1,20})(?:\.(\d{1,20}))?(?:e([-+]\d\d))?$/.exec(print(value)) ?? [];
  if (whole === undefined) throw wrongGoType(value, "a number");
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}

function requireAscii(text: string): string {
  if (/\P{ASCII}/u.test(text)) throw unsupportedGoFeature("text outside ASCII");
  return text;
}

function split(separator: string, text: string): string[] {
  checkSize(separator.length * text.length, 1e8);
  return separator === "" ? [...text] : text.split(separator);
}

function join(parts: readonly string[], separator: string): string {
  checkSize(parts.length * separator.length);
  return parts.join(separator);
}

function indent(width: GoValue, text: GoValue): string {
  checkSize(asInteger(width));
  const spaces = " ".repeat(asInteger(width));
  return spaces + join(asString(text).split("\n"), `\n${spaces}`);
}

function trunc(count: GoValue, text: GoValue): string {
  const length = asInteger(count);
  const whole = requireAscii(asString(text));
  return length < 0 ? whole.slice(length) : whole.slice(0, length);
}

function urlParse(text: string): GoValue {
  const pattern = /^([a-z]+):\/\/(([\w.-]+|\[[\da-fA-F:.]+\])(?::\d+)?)(\/[\w./~-]*)?(?:\?([^#\s]*))?$/;
  const [, scheme, host = "", name = "", path = "", query = ""] = pattern.exec(text) ?? [];
  if (scheme === undefined) throw unsupportedGoFeature("this form of URL");

  const hostname = name.replace(/[[\]]/g, "");
  return new Map(Object.entries({ scheme, host, hostname, path, query, opaque: "", fragment: "", userinfo: "" }));
}
