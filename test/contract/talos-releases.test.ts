/** What we know of Talos' releases has one home, and all tables end at the same release. */
import { globSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { kubeletKeysSince } from "../../src/talos/fields/component-types.ts";
import type { Field } from "../../src/talos/fields/field.ts";
import { documentFields } from "../../src/talos/fields/find-field.ts";
import { atLeast, parseTalosVersion } from "../../src/talos/images/talos-version.ts";
import { kubernetesReleases } from "../../src/talos/kubernetes/kubernetes-releases.ts";
import { knownOnlyUpTo, kubernetesRange, newestTalos, releases } from "../../src/talos/releases.ts";

const comparisons = [
  // A threshold, wherever it is compared later. Smaller numbers are versions of YAML or helmfile.
  /["'`]1\.([4-9]|1\d)(\.\d+)?["'`]/,
  /\b(atLeast|compareTalosVersions|before|requireVersion)\(.*["'`]v1\.\d/,
  /[mM]inor\w*(\([^()]*\))?\)? *([<>]=?|[=!]==) *([4-9]|1\d)\b/,
  /\/\^?v\??1\\\.[\d[(]/,
  /(startsWith\(|[=!]== )"v1\.\d/,
];

const comparesVersion = (line: string) => !/^\s*(\/?\*|\/\/)/.test(line) && comparisons.some((one) => one.test(line));

describe("a comparison of a Talos version with a number", () => {
  test.each([
    'atLeast(version, "1.14")',
    'atLeast(tagOf(image), "v1.14.0")',
    'const since = "1.13";',
    "version.minor >= 4",
    "Number(minor) >= 13",
    "minorOf(version) < 12",
    "/^v1\\.[0-3]\\./.test(version)",
    'version.startsWith("v1.14")',
  ])("is recognised in %s", (line) => {
    expect(comparesVersion(line)).toBe(true);
  });

  test("is only in releases.ts, the release notes, and the marks of the field tables", () => {
    const allowed = /^src\/(talos\/(releases|fields\/(\w+-fields|component-types))|diff\/dangers\/release-notes)\.ts$/;
    const found = globSync("src/**/*.ts")
      .filter((file) => !allowed.test(file))
      .flatMap((file) =>
        readFileSync(file, "utf8")
          .split("\n")
          .filter(comparesVersion)
          .map((line) => `${file}: ${line.trim()}`),
      );

    expect(found, "Name a feature in src/talos/releases.ts, and ask hasFeature()").toEqual([]);
  });
});

function marksIn(field: Field): readonly string[] {
  const children = field.kind === "object" ? [...field.fields.values()] : [];
  if ("item" in field) children.push(field.item);
  return [...(field.since === undefined ? [] : [field.since]), ...children.flatMap(marksIn)];
}

const minorOf = (version: string) => parseTalosVersion(version)?.minor;

describe("the newest release", () => {
  const marks = [...new Set([...[...documentFields.values()].flatMap(marksIn), ...kubeletKeysSince.values()])];
  const features = releases.flatMap(({ minor, features }) => Object.keys(features).map((at) => `1.${minor}.${at}`));

  test("has a row, as each release before it has", () => {
    const minors = releases.map(({ minor }) => minor);

    expect(minors).toEqual(minors.map((_, index) => Math.min(...minors) + index));
  });

  test("is where the fields and the features end", () => {
    const beyond = [...marks, ...features].filter(knownOnlyUpTo);

    expect(beyond).toEqual([]);
    expect(marks.map(minorOf)).toContain(minorOf(newestTalos));
  });

  test("has the newest Kubernetes whose flags and feature gates we know", () => {
    expect(kubernetesReleases.at(-1)?.minor).toBe(kubernetesRange(newestTalos)?.newest);
  });

  test("is what the workflow Real Talos upgrades to", () => {
    const { env, strategy } = parse(readFileSync(".github/workflows/real-talos.yaml", "utf8")).jobs["real-talos"];
    const pairs: readonly { talos: string; upgrade: string }[] = strategy.matrix.include;
    const versions = pairs.flatMap(({ talos, upgrade }) => [talos, upgrade]);
    const supports = (version: string) => {
      const { oldest = 0, newest = 0 } = kubernetesRange(version) ?? {};
      return atLeast(env.KUBERNETES, `1.${oldest}`) && !atLeast(env.KUBERNETES, `1.${newest + 1}`);
    };

    expect(pairs.map(({ talos }) => talos)).toEqual(strategy.matrix.talos);
    expect(versions.map(minorOf).at(-1)).toBe(minorOf(newestTalos));
    expect(minorOf(env.TALOSCTL)).toBe(minorOf(newestTalos));
    expect(versions.filter((version) => !supports(version))).toEqual([]);
  });
});
