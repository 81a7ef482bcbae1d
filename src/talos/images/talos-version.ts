/** Parses and compares versions such as `v1.13.8`, `1.13` and `v1.14.0-rc.1`. */

import { comparePrereleases } from "../../shared/compare-prereleases.ts";

export interface TalosVersion {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  /** `rc.1`, or empty for a release. */
  readonly suffix: string;
}

const pattern = /^v?(\d{1,5})\.(\d{1,5})(?:\.(\d{1,5}))?(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?$/;

/** Parses a version. Returns undefined for text such as `latest`. The patch number defaults to 0. */
export function parseTalosVersion(text: string): TalosVersion | undefined {
  const match = pattern.exec(text);
  if (match === null) return undefined;

  const [, major, minor, patch = "0", suffix = ""] = match;
  return { major: Number(major), minor: Number(minor), patch: Number(patch), suffix };
}

/** Formats a version like `v1.14.0-rc.1`. */
export function formatTalosVersion(version: TalosVersion): string {
  const suffix = version.suffix === "" ? "" : `-${version.suffix}`;
  return `v${version.major}.${version.minor}.${version.patch}${suffix}`;
}

/** Drops what a custom build adds to its version: `v1.13.9` for `v1.13.9-2-gabc1234` or `1.13.9-rpi`. */
export function releaseOf(text: string): string {
  const version = parseTalosVersion(text);
  if (version === undefined) return text;
  return formatTalosVersion({ ...version, suffix: /^(alpha|beta|rc)\.\d+/.exec(version.suffix)?.[0] ?? "" });
}

/**
 * Compares two versions, for sorting.
 *
 * Negative when `a` is older, 0 when equal; a pre-release is older than its release (semver 2.0, section 11).
 */
export function compareTalosVersions(a: TalosVersion, b: TalosVersion): number {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch || comparePrereleases(a.suffix, b.suffix);
}

/** Counts the minor versions from one version to another: negative downwards, undefined across major versions. */
export function minorDistance(from: TalosVersion, to: TalosVersion): number | undefined {
  return from.major === to.major ? to.minor - from.minor : undefined;
}

/**
 * Checks whether a version is `minimum` or newer.
 *
 * A pre-release counts as its release. Returns true if either version is invalid.
 */
export function atLeast(version: string, minimum: string): boolean {
  const have = parseTalosVersion(version);
  const want = parseTalosVersion(minimum);
  if (have === undefined || want === undefined) return true;
  return (have.major - want.major || have.minor - want.minor || have.patch - want.patch) >= 0;
}

/** Like `minorDistance`, but parses the versions first. Also undefined if either is invalid. */
export function minorsBetween(from: string, to: string): number | undefined {
  const old = parseTalosVersion(from);
  const next = parseTalosVersion(to);
  return old && next && minorDistance(old, next);
}
