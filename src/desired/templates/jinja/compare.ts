/** Equality, order and `in`, by minijinja's rules. */

import { type Meter, searchable } from "./limits.ts";
import type { Comparison } from "./nodes.ts";
import { display } from "./print.ts";
import { unsupported } from "./template-error.ts";
import { compareText } from "./text.ts";
import {
  asText,
  integerOf,
  isAbsent,
  isList,
  isMap,
  isNumber,
  isUndefined,
  keyIdentity,
  kindOf,
  kinds,
  type List,
  mapEntries,
  textOf,
  type Value,
  wrongType,
} from "./values.ts";

export const comparisons: Readonly<Record<Comparison, (left: Value, right: Value, meter: Meter) => boolean>> = {
  "==": equals,
  "!=": (left, right, meter) => !equals(left, right, meter),
  "<": (left, right, meter) => compare(left, right, meter) < 0,
  "<=": (left, right, meter) => compare(left, right, meter) <= 0,
  ">": (left, right, meter) => compare(left, right, meter) > 0,
  ">=": (left, right, meter) => compare(left, right, meter) >= 0,
  in: isIn,
  "not in": (left, right, meter) => !isIn(left, right, meter),
};

function equals(left: Value, right: Value, meter: Meter): boolean {
  meter.step();
  if (isList(left) && isList(right)) {
    return left.length === right.length && left.every((item, index) => equals(item, right[index], meter));
  }
  if (isMap(left) && isMap(right)) {
    if (left.size !== right.size) return false;
    return [...left].every(([key, item]) => right.has(key) && equals(item, right.get(key), meter));
  }

  return compare(integerOf(left) ?? left, integerOf(right) ?? right, meter) === 0;
}

/** Orders two values by kind, then by content. Negative if `left` comes first. */
export function compare(left: Value, right: Value, meter: Meter): number {
  meter.step();
  meter.scan(textOf(left));

  const byKind = kinds.indexOf(kindOf(left)) - kinds.indexOf(kindOf(right));
  if (byKind !== 0 || isAbsent(left)) return byKind;

  if (Number.isNaN(left) || Number.isNaN(right)) throw unsupported("comparing a float that is NaN");
  if (isNumber(left) && isNumber(right)) return left < right ? -1 : Number(left > right);
  if (isList(left) && isList(right)) return compareLists(left, right, meter);
  if (isMap(left) && isMap(right)) return compareLists(mapEntries(left), mapEntries(right), meter);
  // A secret is never empty, so comparing it with "" doesn't have to read it.
  if (textOf(left) === "" || textOf(right) === "") return compareText(display(left, meter), display(right, meter));
  return typeof left === "boolean" ? Number(left) - Number(right) : compareText(asText(left), asText(right));
}

function compareLists(left: List, right: List, meter: Meter): number {
  for (let index = 0; index < Math.min(left.length, right.length); index++) {
    const order = compare(left[index], right[index], meter);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}

function isIn(item: Value, container: Value, meter: Meter): boolean {
  if (isUndefined(container)) return false;
  if (isMap(container)) return container.has(keyIdentity(item));
  if (isList(container)) return container.some((candidate) => equals(candidate, item, meter));

  const text = textOf(container) ?? wrongType("a list, map or string", container);
  meter.scan(text);
  return asText(text).includes(searchable(text, asText(display(item, meter))));
}
