import { globSync, readFileSync } from "node:fs";

/**
 * The slow test files, which `npm run test:journeys` runs. None of them may quote a sentence of src/.
 *
 * `npm test` runs every other file outside test/real/, so a new file is never left out of both.
 */
export const journeyFiles = [
  // They start a whole world, or the built programs.
  "main-path",
  "{docs,fuzz,journeys,playground,release}/**/*",
  "action/{action-!(abort|entry),plan-comment}",
  "adapters/clock/create-diff-limit",
  "cli/{command-line,completion,diff,download-image,jobs,kubeconfig,operate*}",
  "cli/{process,proxy,redact,render,schematic,talosconfig,untrusted-files}",
  "cli/{etcd-states,lesser-roles,migrate,status}",
  "{cli/setup,cli/uninstall,scripts,simulators}/**/*",

  // They take many seconds.
  "action/schedule/late-schedule",
  "adapters/kubernetes/{connect-kubernetes,contract}",
  "adapters/talos/{connect-talos,long-calls,{observe,read}-simulated-nodes,response-bursts}",
  "bot/deliveries/poll-repositories",
  "operations/{on-merge/{absent-workers,after},sync/*}",
  "operations/{bootstrap/{helmfile,objects},new-pods,time-limit}",
].map((pattern) => `test/${pattern}.test.ts`);

/**
 * The slow files that only `npm run test:nightly` runs, to keep `.ci/run` within its hour.
 *
 * They test our own tools, or repeat over a longer time or more faults what other files check on every change.
 */
export const nightlyFiles = [
  "journeys/{test-github,talos-suite,four-weeks}",
  "playground/demo/accidents",
  "fuzz/outages",
].map((pattern) => `test/${pattern}.test.ts`);

/** The slow files that `npm run quick` runs: the main path, each other way to a node, a revert and setup. */
export const journeySample = ["main-path", "journeys/{chatops,merge,operate-killed,bad-change,setup}", "cli/diff"].map(
  (pattern) => `test/${pattern}.test.ts`,
);

/** They start first, so that a run doesn't end with one busy worker. */
export const longestFiles = [
  "journeys/promises",
  "journeys/merge-approval",
  "journeys/time-limit",
  "journeys/first-day",
  "journeys/readme",
  "journeys/after",
  "journeys/versions",
  "journeys/dashboard",
  "journeys/merge",
  "journeys/repair",
  "journeys/endings",
  "journeys/new-releases",
  "docs/commands",
  "cli/operate",
  "cli/operate-interrupted",
  "adapters/kubernetes/contract",
  "real/browser",
  "real/kubernetes",
  "real/talosctl-configs",
  "real/tunnel",
  "real/whole-cluster",
  "real/workflows",
].map((name) => `test/${name}.test.ts`);

/** Lists the files whose long tests `npm test` only samples. `npm run test:journeys` runs them again, in full. */
export function findSampledFiles(): string[] {
  return globSync("test/**/*.test.ts").filter((file) => readFileSync(file, "utf8").includes('/sample-in-fast-run.ts"'));
}
