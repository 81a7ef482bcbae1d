import { expect, test } from "vitest";
import {
  defaultEtcd,
  describeDefaultKubernetes,
  type Feature,
  hasFeature,
  knownOnlyUpTo,
} from "../../src/talos/releases.ts";

test.each<[Feature, string, boolean]>([
  ["install-api", "v1.12.11", false],
  ["install-api", "v1.13.0-alpha.1", true],
  ["install-api", "v1.99.0", true],
  ["install-api", "v2.0.0", true],
  ["install-api", "latest", true],
  ["hostname-optional", "v1.11.9", false],
  ["hostname-optional", "v1.12.8", false],
  ["hostname-optional", "v1.12.9", true],
  ["hostname-optional", "v1.13.2", false],
  ["hostname-optional", "v1.13.3", true],
  ["hostname-optional", "v1.14.0", true],
])("hasFeature() of %s in %s is %s", (feature, version, expected) => {
  expect(hasFeature(version, feature)).toBe(expected);
});

test.each([
  ["v1.13.9-rpi", "1.36.3"],
  ["v1.14.0", "1.37.0"],
  ["v1.14.1", "1.37.0"],
  ["v1.13.14", "1.36.3"],
  ["v1.14.2", "1.37.1"],
  ["v1.14.9", "1.37.1"],
  ["v1.14.99", "1.37.x"],
  ["v1.14.0-rc.1", "unknown"],
  ["v1.99.0", "unknown"],
])("describeDefaultKubernetes() of %s is %s", (version, expected) => {
  expect(describeDefaultKubernetes(version)).toBe(expected);
});

test.each([
  ["v1.11.6", undefined],
  ["v1.11.7", "v1.11.6"],
  ["v1.8.4", undefined],
  ["latest", undefined],
])("knownOnlyUpTo() of %s is %s", (version, expected) => {
  expect(knownOnlyUpTo(version)).toBe(expected);
});

test("defaultEtcd() takes the nearest row", () => {
  expect(["v1.8.0", "v1.10.9", "v1.11.0", "v1.14.0"].map(defaultEtcd)).toEqual([5, 5, 6, 7]);
});
