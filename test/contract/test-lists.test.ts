import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { journeyFiles, journeySample } from "../support/journey-files.ts";
import { chooseSafetyArea, slowSafetyTests } from "../support/safety-areas.ts";

const patterns = [...journeyFiles, ...journeySample, ...slowSafetyTests, ...Object.values(chooseSafetyArea()).flat()];

test.for(patterns)("the pattern %s still matches a file", (pattern) => {
  expect(globSync(pattern)).not.toEqual([]);
});
