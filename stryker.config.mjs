// `npm run test:mutations`. CONTRIBUTING.md explains how to narrow a run.
import { chooseSafetyArea } from "./test/support/safety-areas.ts";

export default {
  mutate: chooseSafetyArea().sources,
  // Node loads our sources once per worker, without Vite. So each mutant gets a new process.
  testRunner: "command",
  commandRunner: { command: "vitest run --mode safety --bail 1 --maxWorkers 1 --reporter dot" },
  // Most strings are messages, not conditions.
  mutator: { excludedMutations: ["StringLiteral"] },
  // A timeout counts as a caught mutant, so a busy machine must not cause one.
  timeoutFactor: 4,
  timeoutMS: 60_000,
  dryRunTimeoutMinutes: 30,
  disableTypeChecks: false,
  ignorePatterns: ["/.cache", "/coverage", "/dist"],
  tempDirName: ".cache/stryker",
  reporters: ["progress", "clear-text", "html"],
  htmlReporter: { fileName: "coverage/mutations.html" },
};
