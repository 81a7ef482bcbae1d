// `npm run test:mutations`. Paths are relative to the repository. To narrow a run, see docs/internals/testing.md.
import { globSync } from "node:fs";
import { chooseSafetyArea } from "../../test/support/safety-areas.ts";
import { findGuards } from "./find-guards.ts";

const { sources, guards } = chooseSafetyArea();

export default {
  mutate: [...globSync(guards, { exclude: sources }).flatMap(findGuards), ...sources],
  testRunner: "vitest",
  // Node loads our sources without Vite, so Vite doesn't know which tests import a file.
  vitest: { related: false, pool: "forks" },
  // Only decisions are mutated: conditions, comparisons, booleans, filters, and calls such as `refuseFork(target)`.
  mutator: {
    excludedMutations: [
      "ArithmeticOperator",
      "ArrayDeclaration",
      "ArrowFunction",
      "AssignmentOperator",
      "BlockStatement",
      "ObjectLiteral",
      "OptionalChaining",
      "Regex",
      "StringLiteral",
      "UnaryOperator",
      "UpdateOperator",
    ],
  },
  ignoreStatic: true,
  incremental: true,
  incrementalFile: `.cache/mutations-${process.env.AREA ?? "all"}.json`,
  // A timeout counts as a caught mutant, so a busy machine must not cause one.
  timeoutFactor: 3,
  timeoutMS: 60_000,
  dryRunTimeoutMinutes: 30,
  disableTypeChecks: false,
  ignorePatterns: ["/.cache", "/coverage", "/dist"],
  tempDirName: ".cache/stryker",
  reporters: ["progress-append-only", "clear-text", "html", "json"],
  htmlReporter: { fileName: "coverage/mutations.html" },
  jsonReporter: { fileName: "coverage/mutations.json" },
};
