/** Arithmetic, lookups and slices, by minijinja's rules. */

import type { Meter } from "./limits.ts";
import type { Operator } from "./nodes.ts";
import { display, joinTexts } from "./print.ts";
import { TemplateError, unsupported } from "./template-error.ts";
import {
  asCount,
  asIndex,
  asList,
  asNumber,
  integerOf,
  isAbsent,
  isList,
  isMap,
  isNumber,
  isUndefined,
  itemsOf,
  iterator,
  keyIdentity,
  kindOf,
  type List,
  Opaque,
  textOf,
  type Value,
} from "./values.ts";

/** Applies a binary operator to numbers, strings or lists. Throws if their types don't fit. */
export function calculate(operator: Operator, left: Value, right: Value, meter: Meter): Value {
  if (operator === "~" || (operator === "+" && kindOf(left) === "string" && kindOf(right) === "string")) {
    return joinTexts([display(left, meter), display(right, meter)], "", meter);
  }
  if (operator === "+" && isList(left) && isList(right)) {
    meter.allocateItems(left.length + right.length);
    return iterator(left.concat(right));
  }
  if (operator === "*" && isListOrText(left)) return repeat(left, asCount(right), meter);
  if (operator === "*" && isListOrText(right)) return repeat(right, asCount(left), meter);

  if (!isNumeric(left) || !isNumeric(right)) {
    throw new TemplateError(`cannot apply "${operator}" to ${kindOf(left)} and ${kindOf(right)}`);
  }
  const givesFloat = operator === "/" || typeof left === "number" || typeof right === "number";
  if (givesFloat) return calculateFloats(operator, Number(left), Number(right));
  return checkOverflow(calculateIntegers(operator, BigInt(left), BigInt(right)));
}

const isListOrText = (value: Value) => isList(value) || textOf(value) !== undefined;
/** Checks whether arithmetic accepts a value: a number or a boolean. */
export const isNumeric = (value: Value) => isNumber(value) || typeof value === "boolean";

function repeat(value: Value, count: number, meter: Meter): Value {
  if (isList(value)) {
    meter.allocateItems(value.length * count);
    return iterator(Array.from({ length: value.length * count }, (_, index) => value[index % value.length]));
  }

  const text = display(value, meter);
  meter.allocate(text.length * count);
  return text.repeat(count);
}

function calculateFloats(operator: Operator, a: number, b: number): number {
  if (operator === "+") return a + b;
  if (operator === "-") return a - b;
  if (operator === "*") return a * b;
  if (operator === "/") return a / b;
  throw unsupported(`"${operator}" with a float`, "Convert the float with `| int`.");
}

function calculateIntegers(operator: Operator, a: bigint, b: bigint): bigint {
  if (operator === "+") return a + b;
  if (operator === "-") return a - b;
  if (operator === "*") return a * b;
  if (operator === "**") {
    if (b < 0n || b > 127n) throw new TemplateError("the exponent must be between 0 and 127");
    return a ** b;
  }

  if (b === 0n) throw new TemplateError("cannot divide by 0");
  // Euclidean division: the remainder is never negative.
  const remainder = ((a % b) + (b < 0n ? -b : b)) % b;
  return operator === "%" ? remainder : (a - remainder) / b;
}

/** Returns the integer, or throws if it doesn't fit into 128 signed bits. */
export function checkOverflow(integer: bigint): bigint {
  if (BigInt.asIntN(128, integer) !== integer) throw new TemplateError("the integer is too large");
  return integer;
}

/** Computes `-value`. Throws if it isn't a number. */
export function negate(value: Value): Value {
  const negated = -asNumber(value);
  return typeof negated === "bigint" ? checkOverflow(negated) : negated;
}

/**
 * Reads `value[key]` or `value.key`. The sandbox depends on this: a key is never used as a JavaScript property name.
 */
export function lookUpMember(value: Value, key: Value, meter: Meter): Value {
  if (isUndefined(value)) throw new TemplateError("cannot read an attribute of an undefined value");
  if (isMap(value) || value instanceof Opaque) return value.get(keyIdentity(key));

  meter.scan(textOf(value));
  const index = integerOf(key);
  return index !== undefined && isListOrText(value) ? itemsOf(value).at(Number(index)) : undefined;
}

/** Computes `value[start:stop:step]` for a list or string. */
export function slice(value: Value, bounds: List, meter: Meter): Value {
  const [start, stop, step = 1] = bounds.map((bound) => (bound === null ? undefined : asIndex(bound)));
  if (step === 0) throw new TemplateError("the step can't be 0");
  if (isAbsent(value)) return [];

  meter.scan(textOf(value));
  const items = (isListOrText(value) ? itemsOf(value) : asList(value)).slice(start, stop);
  if (step < 0 && (start !== undefined || stop !== undefined || items.length === 0)) {
    throw unsupported("a backward slice with bounds or of an empty value", "Use `| reverse`.");
  }

  const picked = (step < 0 ? items.reverse() : items).filter((_, index) => index % step === 0);
  meter.allocateItems(items.length);
  return isList(value) ? iterator(picked) : picked.join("");
}
