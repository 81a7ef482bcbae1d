/** `npm run test:talos`: runs the built CLI against a throw-away cluster. See docs/contributing/real-talos.md. */
import { readFile } from "node:fs/promises";
import { matchesGlob, resolve } from "node:path";
import { parseArgs } from "node:util";
import { parse } from "yaml";
import { UserError } from "../../src/shared/errors.ts";
import { configScenarios } from "./config-scenarios.ts";
import { createRepository } from "./create-repository.ts";
import { hiddenScenarios } from "./hidden-scenarios.ts";
import { openThrowaway } from "./open-throwaway.ts";
import { operationScenarios } from "./operation-scenarios.ts";
import { podScenarios } from "./pod-scenarios.ts";
import { type Outcome, runScenarios } from "./run-scenarios.ts";
import type { Scenario } from "./scenario.ts";

const { values: options, positionals: patterns } = parseArgs({
  allowPositionals: true,
  options: {
    talosconfig: { type: "string" },
    "upgrade-to": { type: "string" },
    "kubernetes-to": { type: "string" },
    operations: { type: "string", default: "{}" },
    cli: { type: "string", default: resolve(import.meta.dirname, "../../dist/cli/index.mjs") },
    shard: { type: "string", default: "1/1" },
    list: { type: "boolean" },
  },
});

try {
  const scenarios = takeShard(
    chooseScenarios([...configScenarios, ...hiddenScenarios, ...podScenarios, ...operationScenarios]),
    options.shard,
  );
  if (options.list) console.log(scenarios.map(({ name }) => name).join("\n"));
  else process.exitCode = await runSuite(scenarios);
} catch (error) {
  if (!(error instanceof UserError)) throw error;
  console.error(`error: ${error.message}${error.hint ? `\nhint: ${error.hint}` : ""}`);
  process.exitCode = 2;
}

function chooseScenarios(all: readonly Scenario[]): readonly Scenario[] {
  const unknown = patterns.find((pattern) => !all.some(({ name }) => matchesGlob(name, pattern)));
  if (unknown !== undefined) {
    throw new UserError(`No scenario matches ${unknown}`, { code: "input_invalid", hint: "See them with --list." });
  }
  return all.filter(({ name }) => patterns.length === 0 || patterns.some((pattern) => matchesGlob(name, pattern)));
}

/** Takes every fourth scenario for `2/4`, from the second on. Neighbours are of one kind, and take about as long. */
function takeShard(scenarios: readonly Scenario[], shard: string): readonly Scenario[] {
  const [position = 0, count = 0] = /^\d+\/\d+$/.test(shard) ? shard.split("/").map(Number) : [];
  if (position < 1 || position > count) {
    throw new UserError(`Unknown shard ${shard}`, { code: "input_invalid", hint: "Write it as 2/4." });
  }
  return scenarios.filter((_, index) => index % count === position - 1);
}

/** @returns the exit code */
async function runSuite(scenarios: readonly Scenario[]): Promise<number> {
  // There is no default, because the usual talosconfig leads to a cluster that matters.
  if (options.talosconfig === undefined) {
    throw new UserError("No cluster was given", { code: "input_invalid", hint: "Add --talosconfig <file>." });
  }
  const talosconfig = resolve(options.talosconfig);
  const operations: unknown = parse(options.operations);
  const cluster = await openThrowaway(await readFile(talosconfig, "utf8"));
  // The progress goes to stderr, so that stdout has only the results.
  const onProgress = (line: string) => console.error(`         ${line}`);
  const onStart = (name: string) => console.error(`running  ${name}`);
  const cli = resolve(options.cli);
  const repository = await createRepository(cluster.nodes, { cli, talosconfig, operations, onProgress });
  for (const { name, role, original } of cluster.nodes) {
    console.log(`${name}: ${role}, Talos ${original.version}, ${original.platform}`);
  }

  const interrupt = new AbortController();
  process.once("SIGINT", () => interrupt.abort());
  const counts = { passed: 0, failed: 0, "not run": 0 };
  try {
    const suite = {
      cluster,
      repository,
      onStart,
      upgradeTo: options["upgrade-to"],
      kubernetesTo: options["kubernetes-to"],
    };
    for await (const outcome of runScenarios(scenarios, suite, interrupt.signal)) {
      counts[outcome.kind] += 1;
      console.log(`${outcome.kind.padEnd(8)} ${outcome.name}${detailOf(outcome)}`);
    }
  } finally {
    cluster.close();
    await repository.remove();
  }

  console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts["not run"]} not run`);
  return counts.failed === 0 && counts.passed > 0 && !interrupt.signal.aborted ? 0 : 1;
}

function detailOf(outcome: Outcome): string {
  if (outcome.kind === "passed") return ` (${Math.round(outcome.tookMs / 1000)} s)`;
  if (outcome.kind === "not run") return `: ${outcome.reason}`;
  return `: ${outcome.reason}\n${outcome.transcript.replace(/^(?=.)/gm, "    ")}`;
}
