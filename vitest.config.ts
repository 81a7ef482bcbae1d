import { availableParallelism } from "node:os";
import { resolve } from "node:path";
import { defineConfig, type TestUserConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { programVariables } from "./test/real/support/programs.ts";
import {
  findSampledFiles,
  journeyFiles,
  journeySample,
  longestFiles,
  nightlyFiles,
} from "./test/support/journey-files.ts";
import { chooseSafetyArea, slowSafetyTests } from "./test/support/safety-areas.ts";
import { SummaryReporter } from "./test/support/summary-reporter.ts";

// Workers, and the hundreds of processes that they start, compile each file only once.
process.env["NODE_COMPILE_CACHE"] = resolve(".cache/compile");

// Those processes end before most optimised code pays off, so only very hot code is optimised. That saves a tenth of
// their CPU time. Without any optimiser, encrypting a snapshot would take ten times as long.
const compilerFlags = "--no-maglev --invocation-count-for-turbofan=30000 --liftoff-only";
// With a larger heap from the start, most of them never need a full garbage collection. No core is free for threads.
const heapFlags = "--min-semi-space-size=16 --initial-old-space-size=128 --single-threaded --no-memory-reducer";
process.env["SPAWNED_NODE_FLAGS"] = `${compilerFlags} ${heapFlags}`;

// The simulators make much short-lived garbage, and no core is free to collect it in the background.
// A worker that waits will soon be busy again, so it keeps its heap and its compiled code.
const execArgv = [
  "--min-semi-space-size=32",
  "--initial-old-space-size=512",
  "--single-threaded-gc",
  "--no-memory-reducer",
  "--no-flush-bytecode",
];

// A time limit only ends a test that hangs. It must leave room for a very busy machine.
const limitMs = 600_000;

const realFiles = "test/real/**/*.test.ts";
const setupFiles = ["test/support/set-up-file.ts", "test/support/github-api/check-all-exchanges.ts"];

// Tests must not depend on the machine: no ambient talosconfig, no GitHub context.
const env = {
  TALOSCONFIG: "",
  GITHUB_ACTIONS: "",
  GITHUB_EVENT_PATH: "",
  GITHUB_OUTPUT: "",
  FAST_RUN: "",
  QUICK_RETRIES: "1",
  FAIR_TIMEOUTS: "1",
};

/** Without earlier results, Vitest starts small files last. Journeys are small, but take longest. */
class JourneysFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const rank = ({ moduleId }: TestSpecification) => {
      if (longestFiles.some((file) => moduleId.endsWith(file))) return 0;
      return /\/test\/(docs|fuzz|journeys|main-path|playground)/.test(moduleId) ? 1 : 2;
    };
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

/** A mutation run stops at the first failure. The file that caught the last mutant often catches the next one too. */
class LikelyFailuresFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const cost = (file: TestSpecification) => {
      const last = this.ctx.cache.getTestSpecificationResult(file);
      return last?.failed ? -1 : (last?.duration ?? 0);
    };
    return files.toSorted((a, b) => cost(a) - cost(b));
  }
}

/** The options of each `--mode`. Without a mode, Vitest runs all files that need no real program. */
function suiteOf(mode: string): TestUserConfig {
  if (mode === "fast") {
    // One more worker fills the few waits. Each further one would only load and optimise the same code again.
    const maxWorkers = availableParallelism() + 1;
    return {
      exclude: [...journeyFiles, realFiles],
      env: { ...env, FAST_RUN: "1" },
      maxWorkers,
      execArgv,
      reporters: [new SummaryReporter()],
      silent: "passed-only",
    };
  }
  if (mode === "journeys")
    return { include: [...journeyFiles, ...findSampledFiles()], exclude: nightlyFiles, execArgv };
  if (mode === "nightly") return { include: nightlyFiles, execArgv };
  if (mode === "sample") return { include: journeySample, execArgv };
  if (mode === "real") {
    // A real server may need the full pause between two attempts.
    const realEnv = { ...env, ...programVariables, QUICK_RETRIES: "" };
    // These tests often wait. But with many of them at once, real servers could miss their own deadlines.
    return { include: [realFiles], env: realEnv, maxWorkers: 3, setupFiles };
  }
  if (mode !== "safety") return { exclude: [realFiles] };

  const { sources, guards, tests } = chooseSafetyArea();
  return {
    include: tests,
    exclude: slowSafetyTests,
    sequence: { sequencer: LikelyFailuresFirst },
    // These tests start no bundle, where neither coverage nor mutants would reach.
    globalSetup: [],
    coverage: { include: [...sources, ...guards], reporter: ["text", "html"], reportsDirectory: "coverage/branches" },
  };
}

export default defineConfig(({ mode }) => ({
  test: {
    include: ["test/**/*.test.ts"],
    globalSetup: "test/support/build-bundles.ts",
    // Real programs can listen on addresses of their own, so that suite replaces this list.
    setupFiles: [...setupFiles, "test/support/stay-on-machine.ts"],
    testTimeout: limitMs,
    hookTimeout: limitMs,
    expect: { poll: { timeout: limitMs / 2 } },
    sequence: { sequencer: JourneysFirst },
    restoreMocks: true,
    chaiConfig: { truncateThreshold: 200 },
    // No test mocks a module, so Node itself loads the sources, once for each worker.
    isolate: false,
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Many tests wait for other processes.
    maxWorkers: availableParallelism() * 2,
    // The simulators of concurrent tests share one thread. With more, they answer too late on a busy machine.
    maxConcurrency: 2,
    env,
    // Stryker can't pass a mode.
    ...suiteOf(process.env["STRYKER_MUTATOR_WORKER"] === undefined ? mode : "safety"),
  },
}));
