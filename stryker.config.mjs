// `npm run test:mutations`. CONTRIBUTING.md explains how to narrow a run.
import { globSync } from "node:fs";
import { findGuards } from "./scripts/find-guards.ts";
import { chooseSafetyArea } from "./test/support/safety-areas.ts";

const { sources, guards } = chooseSafetyArea();

export default {
  mutate: [...globSync(guards, { exclude: sources }).flatMap(findGuards), ...sources],
  testRunner: "vitest",
  // Node loads our sources without Vite, so Vite doesn't know which tests import a file.
  vitest: { related: false, pool: "forks" },
  // Only conditions are mutated: each becomes true or false.
  mutator: {
    excludedMutations: [
      "ArithmeticOperator",
      "ArrayDeclaration",
      "ArrowFunction",
      "AssignmentOperator",
      "BlockStatement",
      "CallExpression",
      "BooleanLiteral",
      "EqualityOperator",
      "LogicalOperator",
      "MethodExpression",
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
