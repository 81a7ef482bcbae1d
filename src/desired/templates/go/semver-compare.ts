/**
 * Implements https://github.com/Masterminds/semver#checking-version-constraints, without hyphen ranges.
 *
 * A template has to render as it does in Go, and npm's ranges have other rules for pre-releases, commas and `!=`.
 */

import { comparePrereleases } from "../../../shared/compare-prereleases.ts";
import { checkSize, GoTemplateError, unsupportedGoFeature } from "./values.ts";

interface Version {
  /** The major, minor and patch numbers. A partial version such as `1.14` or `1.14.x` has fewer than three. */
  readonly numbers: readonly number[];
  readonly prerelease: string | undefined;
}

/** Checks whether a version meets constraints such as `>=1.12 <1.14 || ^2`. */
export function semverCompare(constraints: string, text: string): boolean {
  checkSize(constraints.length + text.length, 1000);
  const version = parseVersion(text);
  if (version === undefined) throw new GoTemplateError(`"${text}" isn't a version`);

  // `>= 1.12, <1.14 || ^2` gives [[">=1.12", "<1.14"], ["^2"]].
  const groups = constraints.split("||").map((group) =>
    group
      .replace(/(?<=[<>=~^]) +/g, "")
      .trim()
      .split(/[ ,]+/),
  );

  // A prerelease version only matches a group whose constraints contain a prerelease.
  const admits = (group: readonly string[]) => version.prerelease === undefined || group.join().includes("-");
  // `map` comes before `every`, so an unsupported constraint throws even if an earlier one in its group isn't met.
  return groups.some(
    (group) => group.map((constraint) => satisfies(version, constraint)).every(Boolean) && admits(group),
  );
}

function parseVersion(text: string): Version | undefined {
  const [, numbers, prerelease] = /^v?(\d+(?:\.\d+){0,2})(?:\.[xX*])*(?:-([\w.-]+))?(?:\+[\w.-]+)?$/.exec(text) ?? [];
  return numbers === undefined ? undefined : { numbers: numbers.split(".").map(Number), prerelease };
}

function satisfies(version: Version, constraint: string): boolean {
  const [, operator = "", text = ""] = /^([<>!]=|[<>=~^]?)(.*)$/s.exec(constraint) ?? [];
  const bound = parseVersion(text);
  const isPartial = bound?.numbers.length !== 3;
  const needsZeroMajorRules = bound?.numbers[0] === 0 && !/[<>]/.test(operator); // such as `^0.2`
  if (bound === undefined || (operator === "!=" && isPartial) || needsZeroMajorRules)
    throw unsupportedGoFeature(`the constraint "${constraint}"`);

  /** Compares the first `count` numbers of the version and the bound. */
  const compareFirst = (count: number) =>
    [0, 1, 2].slice(0, count).reduce((order, at) => order || (version.numbers[at] ?? 0) - (bound.numbers[at] ?? 0), 0);
  const order = compareFirst(3) || comparePrereleases(version.prerelease ?? "", bound.prerelease ?? "");
  // A partial bound is a range: 1.14.3 is after `1.14` in `order`, but equal to it in `rangeOrder`.
  const rangeOrder = isPartial ? compareFirst(bound.numbers.length) : order;

  const results: Readonly<Record<string, boolean>> = {
    "!=": order !== 0,
    ">=": order >= 0,
    "<": order < 0,
    ">": rangeOrder > 0,
    "<=": rangeOrder <= 0,
    "^": order >= 0 && compareFirst(1) === 0,
    "~": order >= 0 && compareFirst(Math.min(2, bound.numbers.length)) === 0,
  };
  // With `=` or no operator, the version must be in the range.
  return results[operator] ?? (order >= 0 && rangeOrder === 0);
}
