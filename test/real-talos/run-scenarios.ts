/** Runs scenarios one after the other, and restores the nodes after each. */
import assert from "node:assert/strict";
import type { SuiteNode } from "./open-throwaway.ts";
import { upgradeOf } from "./operation-scenarios.ts";
import {
  assertNoTestPods,
  assertOriginalConfigs,
  assertSucceeded,
  needs,
  type Scenario,
  type ScenarioContext,
} from "./scenario.ts";
import { waitUntil } from "./wait-until.ts";

export type Outcome = { readonly name: string } & (
  | { readonly kind: "passed"; readonly tookMs: number }
  | { readonly kind: "failed"; readonly reason: string; readonly transcript: string }
  | { readonly kind: "not run"; readonly reason: string }
);

interface Suite extends Omit<ScenarioContext, "node" | "nodes"> {
  /** Gets the name of each scenario, and of the work between two. */
  readonly onStart: (name: string) => void;
}

/**
 * Yields the outcome of each scenario. If the nodes can't be restored, that is a failure of its own, and the end.
 *
 * @param signal stops after the current scenario
 */
export async function* runScenarios(scenarios: readonly Scenario[], suite: Suite, signal: AbortSignal) {
  let broken = await attempt("start", suite, () => waitUntilHealthy(suite));
  if (broken.kind === "failed") yield broken;

  for (const scenario of scenarios) {
    const { name } = scenario;
    const { nodes, reason } = chooseNodes(scenario, suite);
    const [node] = nodes;

    if (node === undefined) yield notRun(name, reason);
    else if (broken.kind === "failed") yield notRun(name, "the cluster is unhealthy");
    else if (signal.aborted) yield notRun(name, "the suite was interrupted");
    else {
      const outcome = await attempt(name, suite, () => scenario.run({ ...suite, nodes, node }));
      // Ctrl-C also reaches the CLI, so the scenario can't pass.
      yield outcome.kind === "failed" && signal.aborted ? notRun(name, "it was interrupted") : outcome;
      broken = await attempt(`restore after ${name}`, suite, () => restore(suite));
      if (broken.kind === "failed") yield broken;
    }
  }
}

const notRun = (name: string, reason: string): Outcome => ({ kind: "not run", name, reason });

/** Returns the nodes that can run a scenario, and the reason in case there is none. */
function chooseNodes({ role, needs: needed = [] }: Scenario, { cluster, upgradeTo }: Suite) {
  let nodes: readonly SuiteNode[] = cluster.nodes.filter((node) => node.role === (role ?? node.role));
  let reason = `the cluster has no ${role}`;
  for (const name of needed) {
    if (nodes.length === 0) break;
    nodes = nodes.filter((node) => needs[name].isMet(node, upgradeTo));
    reason = needs[name].reason;
  }
  return { nodes, reason };
}

async function attempt(name: string, { repository, onStart }: Suite, work: () => Promise<void>): Promise<Outcome> {
  onStart(name);
  const startedAt = Date.now();
  repository.takeTranscript();
  try {
    await work();
    return { kind: "passed", name, tookMs: Date.now() - startedAt };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { kind: "failed", name, reason, transcript: repository.takeTranscript() };
  }
}

/** Restores the configs without the CLI, which may just have failed. */
async function restore(suite: Suite): Promise<void> {
  const { cluster, repository } = suite;
  await repository.patch([]);

  for (const node of cluster.nodes) {
    await waitUntil(`${node.name} has its old config`, async () => {
      const live = await cluster.read(node).catch(() => undefined);
      const isOriginal = live && !live.persistentConfig && Buffer.compare(live.config, node.original.config) === 0;
      if (!isOriginal) await cluster.apply(node, node.original.config);
      return true;
    });

    const { version } = node.original;
    if ((await cluster.read(node)).version !== version) assertSucceeded(await repository.run(upgradeOf(node, version)));
  }

  await waitUntilHealthy(suite);
  await assertOriginalConfigs(cluster);
  // If the CLI was killed or had no API server, its test pod has to expire.
  await waitUntil("no test pod is left", () => assertNoTestPods(cluster).then(() => true));
}

function waitUntilHealthy({ cluster, repository }: Suite): Promise<void> {
  return waitUntil("the cluster is healthy", async () => {
    for (const node of cluster.nodes) {
      const failing = await cluster.failingControllers(node);
      assert(failing.length === 0, `${failing} fails on ${node.name}`);
    }

    // Only the last report is worth showing.
    repository.takeTranscript();
    const { exitCode, findings = [] } = await repository.run("health");
    const errors = findings.filter(({ severity }) => severity === "error");
    // The record of a failed operation doesn't know that the suite has restored its node.
    return exitCode === 0 || (errors.length > 0 && errors.every(({ code }) => code === "node_unverified"));
  });
}
