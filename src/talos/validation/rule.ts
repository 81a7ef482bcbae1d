/** Builders for validation rules. A rule checks what the field table can't express, and reports on a `ConfigValue`. */

import type { Feature } from "../releases.ts";
import type { ConfigValue, ExpressionScope, Format } from "./config-value.ts";
import { alternatives } from "./formats.ts";

export type Rule = (value: ConfigValue) => void;

/** The rules for each document kind. */
export type Rules = Readonly<Record<string, readonly Rule[]>>;

/** Runs the checks on every value that matches the space-separated path patterns, such as `vip vlans.*.vip`. */
export function each(patterns: string, ...checks: (Rule | Format)[]): Rule {
  return (parent) => {
    for (const value of parent.all(...patterns.split(" "))) {
      for (const check of checks) {
        if (typeof check === "function") check(value);
        else value.expect(check);
      }
    }
  };
}

/** Applies rules only to a value that meets the condition. */
export function when(condition: (value: ConfigValue) => boolean | undefined, ...rules: Rule[]): Rule {
  return (value) => {
    if (condition(value)) for (const rule of rules) rule(value);
  };
}

/** Applies rules only if Talos has a feature, and never if the version is unknown. */
export const withFeature = (feature: Feature, ...rules: Rule[]) => when((value) => value.has(feature), ...rules);

/** Forbids the values at the patterns. `condition` completes "… isn't allowed". */
export const forbidden = (patterns: string, condition: string, hint?: string) =>
  each(patterns, (value) => value.forbid(condition, hint));

/** Checks that a value is set, and isn't a flag that is false. */
export const isUsed = (value: ConfigValue) => value.isSet && !(value.field?.kind === "bool" && value.flag === false);

/** Checks that a component's document doesn't have `enabled: false`. */
export const isEnabled = (document: ConfigValue) => document.at("enabled").flag !== false;

/** Requires that at least one of the keys is used. */
export function atLeastOne(...keys: string[]): Rule {
  return (parent) => {
    if (!parent.all(...keys).some(isUsed)) parent.error("value_missing", `needs ${alternatives(keys)}`);
  };
}

/** Requires that at most one of the keys is used. */
export function atMostOne(...keys: string[]): Rule {
  return (parent) => {
    const [first, second] = parent.all(...keys).filter(isUsed);
    if (first && second) reportConflict(second, first);
  };
}

/** Requires that exactly one of the keys is used. */
export function exactlyOne(...keys: string[]): Rule {
  return (parent) => {
    atLeastOne(...keys)(parent);
    atMostOne(...keys)(parent);
  };
}

/** Reports on `value` that it can't be used together with `other`. */
export function reportConflict(value: ConfigValue, other: ConfigValue): void {
  value.error("value_conflict", `can't be used together with ${other.reference}`, "Remove one of them.");
}

/** Requires `otherKey` if `key` is used. */
export function needs(key: string, otherKey: string): Rule {
  return (parent) => {
    const value = parent.at(key);
    const other = parent.at(otherKey);
    if (!isUsed(value) || isUsed(other)) return;
    value.error("value_missing", `needs ${otherKey}${other.field?.kind === "bool" ? " set to true" : ""}`);
  };
}

/** Allows the space-separated `keys` only if their sibling `enumKey` is one of `names`. `""` matches an unset enum. */
export function onlyWith(keys: string, enumKey: string, ...names: string[]): Rule {
  const condition = `unless ${enumKey} is ${alternatives(names.filter(Boolean))}`;
  return when(
    (parent) => !parent.at(enumKey).is(...names) && !parent.at(enumKey).isSecret,
    each(
      keys,
      when(isUsed, (value) => value.forbid(condition)),
    ),
  );
}

/** Reports the second occurrence of each repeated value. */
export function requireUnique(values: readonly ConfigValue[]): void {
  const identity = (value: ConfigValue) => (value.field?.kind === "int" && !value.isSecret ? value.number : value.text);
  for (const [first, second] of Map.groupBy(values, identity).values()) {
    if (first && second) second.error("value_duplicate", `must differ from ${first.reference}`);
  }
}

/** Requires that the values at a pattern differ from each other. */
export const unique =
  (pattern: string): Rule =>
  (parent) =>
    requireUnique(parent.all(pattern));

/** Requires that every key of a map has a format. */
export function keyFormat({ name, test }: Format): Rule {
  return (map) => {
    for (const entry of map.children)
      if (!test(entry.key)) entry.error("key_invalid", "has an invalid key", `Use ${name}.`);
  };
}

/** Reports a negative number, size or duration. */
export function notNegative(value: ConfigValue): void {
  if (value.text.startsWith("-")) value.invalid("zero or more");
}

/** Reports a duration below ten seconds, unless it is zero. */
export function atLeastTenSeconds(value: ConfigValue): void {
  if (value.number !== 0 && value.number < 10) value.invalid("at least 10s");
}

/** Collects a CEL expression, which `checkExpressions` checks after all other rules. */
export function expression(scope: ExpressionScope): Rule {
  return (value) => {
    if (value.text !== "" && !value.isSecret) value.validation.expressions.set(value, scope);
  };
}
