import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { journeyFiles, journeySample, nightlyFiles } from "../support/journey-files.ts";
import { chooseSafetyArea, slowSafetyTests } from "../support/safety-areas.ts";

const patterns = [
  ...journeyFiles,
  ...journeySample,
  ...nightlyFiles,
  ...slowSafetyTests,
  ...Object.values(chooseSafetyArea()).flat(),
];

test.for(patterns)("the pattern %s still matches a file", (pattern) => {
  expect(globSync(pattern)).not.toEqual([]);
});

test("no test is skipped", () => {
  const skips = /\b(?:describe|it|test)(?:\.\w+)*\.(?:only|runIf|skip|skipIf|todo)\([!\w]*/g;
  const found = globSync("test/**/*.ts").flatMap((file) => readFileSync(file, "utf8").match(skips) ?? []);

  // One test needs IPv6 on the machine, and `npm run generate:pictures` only takes pictures.
  expect(found.map((call) => call.split("(")[1]).toSorted()).toEqual(["!hasIpv6", "takesPictures"]);
});
