/** Turns a good or a bad config into a scenario. The nodes' state decides, and the CLI's report has to agree. */
import assert from "node:assert/strict";
import type { CliResult, Removal } from "./create-repository.ts";
import type { SuiteNode, Throwaway } from "./open-throwaway.ts";
import { assertOriginalConfigs, assertSucceeded, namesOf, type Scenario, type ScenarioContext } from "./scenario.ts";

export interface Change extends Pick<Scenario, "role" | "needs"> {
  patch(node: SuiteNode, cluster: Throwaway): readonly object[];
  readonly removals?: readonly Removal[];
}

interface GoodChange extends Change {
  isInEffect(node: SuiteNode, cluster: Throwaway): Promise<boolean>;
  /** The consent that `apply` needs to remove the change again. */
  readonly removalFlag?: string;
}

/** The expected outcome, with a pattern for the reason that the CLI gives. */
type BadChange = Change & ({ readonly refused: RegExp } | { readonly reverted: RegExp });

interface HiddenChange extends Change {
  /** A refusal counts only if its reason matches. */
  readonly cause: RegExp;
  /** The consent that gets it past the plan. */
  readonly flag?: string;
}

/** A good config is in effect on one node of each role when `apply` ends. Its removal succeeds too. */
export function good(name: string, change: GoodChange): Scenario {
  return { ...change, name: `good-${name}`, run: (scene) => applyGood(change, scene) };
}

/** A bad config is meant for all nodes. It reaches none if it is refused, and one if it is reverted. */
export function bad(name: string, change: BadChange): Scenario {
  return { ...change, name: `bad-${name}`, run: (scene) => applyBad(change, scene) };
}

/** A hidden fault leaves the changed node looking healthy. The sync must fail all the same, and no node may keep the config. */
export function hidden(name: string, change: HiddenChange): Scenario {
  return { ...change, name: `hidden-${name}`, run: (scene) => syncHidden(change, scene) };
}

async function applyGood(
  { patch, removals, isInEffect, removalFlag = "" }: GoodChange,
  scene: ScenarioContext,
): Promise<void> {
  const { cluster, repository } = scene;
  const nodes = [...new Map(scene.nodes.map((node) => [node.role, node])).values()];
  for (const node of nodes) assert(!(await isInEffect(node, cluster)), `${node.name} has the effect before the change`);

  await repository.patch(nodes, (node) => patch(node, cluster), removals);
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

/** Runs a command that must fail with the change, and leave it on no node. Returns the nodes that had it meanwhile. */
export async function failWith(change: Change, command: string, { cluster, repository, nodes }: ScenarioContext) {
  const before = await Promise.all(cluster.nodes.map(cluster.configVersion));
  await repository.patch(nodes, (node) => change.patch(node, cluster), change.removals);
  const result = await repository.run(command);

  assert(result.exitCode === 1, `the command exited with ${result.exitCode}, and its state is ${result.state}`);
  await assertOriginalConfigs(cluster);

  const after = await Promise.all(cluster.nodes.map(cluster.configVersion));
  return { result, reached: cluster.nodes.filter((_, index) => before[index] !== after[index]) };
}

async function syncHidden(change: HiddenChange, scene: ScenarioContext): Promise<void> {
  const { result, reached } = await failWith(change, `sync --yes ${change.flag ?? ""}`.trim(), scene);
  if (reached.length > 0) assert(result.state === "failed", `the command ended as ${result.state}`);
  else assert(change.cause.test(reasonOf(result)), `the reason for the refusal lacks ${change.cause}`);
}

async function applyBad(change: BadChange, scene: ScenarioContext): Promise<void> {
  const { result, reached } = await failWith(change, `apply ${namesOf(scene.nodes)} --yes`, scene);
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
