/** Turns a good or a bad config into a scenario. The nodes' state decides, and the CLI's report has to agree. */
import assert from "node:assert/strict";
import type { CliResult } from "./create-repository.ts";
import type { SuiteNode, Throwaway } from "./open-throwaway.ts";
import { assertOriginalConfigs, assertSucceeded, namesOf, type Scenario, type Scene } from "./scenario.ts";

interface Change extends Pick<Scenario, "role" | "needs"> {
  patch(node: SuiteNode, cluster: Throwaway): readonly object[];
}

interface GoodChange extends Change {
  isInEffect(node: SuiteNode, cluster: Throwaway): Promise<boolean>;
  /** The consent that `apply` needs to remove the change again. */
  readonly removalFlag?: string;
}

/** The expected outcome, with a pattern for the reason that the CLI gives. */
type BadChange = Change & ({ readonly refused: RegExp } | { readonly reverted: RegExp });

/** A good config is in effect on one node of each role when `apply` ends. Its removal succeeds too. */
export function good(name: string, change: GoodChange): Scenario {
  return { ...change, name: `good-${name}`, run: (scene) => applyGood(change, scene) };
}

/** A bad config is meant for all nodes. It reaches none if it is refused, and one if it is reverted. */
export function bad(name: string, change: BadChange): Scenario {
  return { ...change, name: `bad-${name}`, run: (scene) => applyBad(change, scene) };
}

async function applyGood({ patch, isInEffect, removalFlag = "" }: GoodChange, scene: Scene): Promise<void> {
  const { cluster, repository } = scene;
  const nodes = [...new Map(scene.nodes.map((node) => [node.role, node])).values()];
  for (const node of nodes) assert(!(await isInEffect(node, cluster)), `${node.name} has the effect before the change`);

  await repository.patch(nodes, (node) => patch(node, cluster));
  assertSucceeded(await repository.run(`apply ${namesOf(nodes)} --yes`));
  for (const node of nodes) {
    assert(await isInEffect(node, cluster), `the config of ${node.name} is done, but isn't in effect`);
    assert((await cluster.read(node)).persistentConfig === undefined, `${node.name} hasn't saved its config`);
    const failing = await cluster.failingControllers(node);
    assert(failing.length === 0, `the config of ${node.name} is done, but ${failing} fails`);
  }

  await repository.patch([]);
  assertSucceeded(await repository.run(`apply ${namesOf(nodes)} --yes ${removalFlag}`.trim()));
  await assertOriginalConfigs(cluster);
}

async function applyBad(change: BadChange, { cluster, repository, nodes }: Scene): Promise<void> {
  const before = await Promise.all(cluster.nodes.map(cluster.configVersion));
  await repository.patch(nodes, (node) => change.patch(node, cluster));
  const result = await repository.run(`apply ${namesOf(nodes)} --yes`);

  assert(result.exitCode === 1, `the command exited with ${result.exitCode}, and its state is ${result.state}`);
  await assertOriginalConfigs(cluster);

  const after = await Promise.all(cluster.nodes.map(cluster.configVersion));
  const reached = cluster.nodes.filter((_, index) => before[index] !== after[index]);
  const reason = reasonOf(result);
  if ("refused" in change) {
    assert(reached.length === 0, `the config wasn't refused, and has reached ${namesOf(reached)}`);
    assert(change.refused.test(reason), `the reason for the refusal lacks ${change.refused}`);
    return;
  }

  assert(reached.length === 1, `the config has reached ${reached.length} nodes instead of one`);
  assert(result.reason?.code === "canary_failed", `the command ended with ${result.reason?.code}`);
  assert(change.reverted.test(reason), `the reason for the revert lacks ${change.reverted}`);
}

function reasonOf({ error, reason, findings = [] }: CliResult): string {
  return JSON.stringify([error, reason, findings.filter(({ severity }) => severity === "error")]);
}
