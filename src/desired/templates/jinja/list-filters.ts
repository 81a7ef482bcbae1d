/** Filters for lists and maps. */

import type { Arguments, Filter } from "./arguments.ts";
import { compare } from "./compare.ts";
import type { Meter } from "./limits.ts";
import { calculate, lookUpMember } from "./operators.ts";
import { unsupported } from "./template-error.ts";
import {
  asList,
  asMap,
  asNumber,
  asText,
  isAbsent,
  isList,
  isMap,
  isUndefined,
  itemsOf,
  iterator,
  keepSafety,
  type List,
  mapEntries,
  textOf,
  type Value,
  wrongType,
} from "./values.ts";

export const listFilters: Readonly<Record<string, Filter>> = {
  attr: (value, args) => lookUpMember(value, args.required(), args.meter),
  count: length,
  dictsort,
  first: (value) => requireItems(value)[0],
  items: (value, args) => iterator(args.items(mapEntries(asMap(value)))),
  last,
  length,
  list: (value, args) => [...args.items(value)],
  max: (value, args) => sortBy(args.items(value), (item) => item, args.meter).at(-1),
  min: (value, args) => sortBy(args.items(value), (item) => item, args.meter)[0],
  reverse,
  sort,
  sum,
  unique,
  zip,
};

/** Follows a path such as `disks.0.size`. `onMissing` gives the result if the path ends early. */
export function followPath(value: Value, path: string, meter: Meter, onMissing?: () => Value): Value {
  let current = value;
  for (const key of path.split(".")) {
    if (onMissing && isUndefined(current)) return onMissing();
    current = lookUpMember(current, /^\+?\d+$/.test(key) ? BigInt(key) : key, meter);
  }
  return current;
}

function requireItems(value: Value): List {
  return isAbsent(value) ? wrongType("a list", value) : itemsOf(value);
}

function length(value: Value): Value {
  return BigInt(isMap(value) ? value.size : requireItems(value).length);
}

function last(value: Value): Value {
  if (isMap(value)) return wrongType("a list", value);

  const item = requireItems(value).at(-1);
  return typeof item === "string" ? keepSafety(value, item) : item;
}

function reverse(value: Value, args: Arguments): Value {
  if (isAbsent(value)) return value;
  if (isMap(value)) throw unsupported('"reverse" on a map', "Use `| list | reverse`.");

  const items = args.items(value).toReversed();
  return isList(value) ? iterator(items) : keepSafety(value, items.join(""));
}

function dictsort(value: Value, args: Arguments): Value {
  const column = asText(args.keyword("by") ?? "key") === "value" ? 1 : 0;
  return sortWithOptions(mapEntries(asMap(value)), (entry) => asList(entry)[column], args);
}

function sort(value: Value, args: Arguments): Value {
  const paths = asText(args.keyword("attribute") ?? "")
    .split(",")
    .filter((path) => path !== "");

  const refuse = () => {
    throw unsupported("sorting by a path that some items don't have", "Remove these items with `selectattr`.");
  };
  const keyOf = (item: Value) => {
    const keys = paths.map((path) => followPath(item, path.trim(), args.meter, refuse));
    return keys.length > 1 ? keys : keys[0];
  };

  return sortWithOptions(args.items(value), paths.length === 0 ? (item) => item : keyOf, args);
}

function sortWithOptions(items: List, keyOf: (item: Value) => Value, args: Arguments): List {
  const sortKey = args.flag("case_sensitive") ? keyOf : (item: Value) => foldCase(keyOf(item), args.meter);
  return sortBy(items, sortKey, args.meter, args.flag("reverse") ? -1 : 1);
}

function sortBy(items: List, keyOf: (item: Value) => Value, meter: Meter, direction = 1): List {
  return items
    .map((item) => ({ item, key: keyOf(item) }))
    .sort((a, b) => direction * compare(a.key, b.key, meter))
    .map(({ item }) => item);
}

/**
 * Lowercases a string for sorting, and leaves other values alone.
 *
 * JavaScript has no Unicode case folding. Lowercase gives the same result, except for letters such as ß.
 */
function foldCase(value: Value, meter: Meter): Value {
  const text = textOf(value);
  if (text === undefined) return value;

  meter.scan(text);
  const lower = text.toLowerCase();
  if (lower.toUpperCase().toLowerCase() === lower && !lower.includes("ς")) return lower;
  throw unsupported("case-insensitive sorting of letters such as ß", "Add case_sensitive=true.");
}

function sum(value: Value, args: Arguments): Value {
  const items = args.items(value).filter((item) => !isUndefined(item));
  return items.reduce<Value>((total, item) => calculate("+", total, asNumber(item), args.meter), 0n);
}

function unique(value: Value, args: Arguments): Value {
  const path = args.keyword("attribute");
  const caseSensitive = args.flag("case_sensitive");
  const seen: Value[] = [];

  return args.items(value).filter((item) => {
    const found = isAbsent(path) ? item : followPath(item, asText(path), args.meter, () => undefined);
    const key = caseSensitive ? found : (textOf(found)?.toLowerCase() ?? found);
    const isNew = seen.every((other) => compare(key, other, args.meter) !== 0);
    if (isNew) seen.push(key);
    return isNew;
  });
}

function zip(value: Value, args: Arguments): Value {
  const lists = [value, ...args.rest()].map((list) => {
    if (isAbsent(list)) throw unsupported('"zip" with none or an undefined value');
    return args.items(list);
  });

  const rows = Math.min(...lists.map((list) => list.length));
  return iterator(Array.from({ length: rows }, (_, row) => lists.map((list) => list[row])));
}
