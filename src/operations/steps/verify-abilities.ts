/** A healthy node may no longer do what it did. So the probes that it has passed before its change run again. */
import type { Node } from "../../desired/cluster/cluster.ts";
import { openSource } from "../../health/abilities/open-source.ts";
import { type Ability, parseAbilities, type TestedAbility, testAbilities } from "../../health/abilities/probe-node.ts";
import { findSymptoms } from "../../health/node-symptoms.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { Execution } from "../execution/execution.ts";
import { chooseWitnesses, hasToKeep, judgeLoss, type Loss, withoutEffects } from "../rules/whose-fault.ts";
import type { Baseline } from "../state/operation-record.ts";

/** Lists what the node has yet to get back. Rejects only if the signal aborts. */
export type FindLosses = (facts: NodeFacts) => Promise<readonly Loss[]>;

/** Returns a function for each look at the node. It doesn't test an ability again that has come back. */
export function watchAbilities(node: Node, before: Baseline | undefined, execution: Execution): FindLosses {
  const { keys = [], at: changedAt = 0 } = before?.abilities ?? {};
  const settings = execution.cluster.operations;
  let missing = parseAbilities(keys).filter((ability) => hasToKeep(ability, execution.intent.consents));
  const mayBeSilent = ({ probe }: Ability) => probe.needsRoute && !before?.servedApi;
  const isLost = (one: TestedAbility) => one.state === "fails" || (one.state === "unknown" && !mayBeSilent(one));

  return async (facts) => {
    if (missing.length === 0) return [];
    const tested = (await testOn(node, facts, missing, execution)).filter(isLost);
    missing = tested;

    const lost = withoutEffects(tested);
    const onWitnesses = lost.length === 0 ? [] : await testOnWitnesses(node, lost, execution);
    return lost.map((ability) => {
      const elsewhere = onWitnesses.filter(({ key }) => key === ability.key);
      return judgeLoss(ability, { elsewhere, changedAt, settings });
    });
  };
}

async function testOn(node: Node, facts: NodeFacts, abilities: readonly Ability[], execution: Execution) {
  const steadySince = execution.clock.now() - execution.cluster.operations.stabilizationSeconds * 1000;
  return testAbilities(await openSource({ node, facts, steadySince }, execution), abilities);
}

/** A node that is down or unhealthy has its own reasons to fail a probe, so it shows nothing. */
async function testOnWitnesses(changed: Node, abilities: readonly Ability[], execution: Execution) {
  const { nodes, intent, journal, ports, signal } = execution;
  const test = async (node: Node) => {
    const reading = await ports.probes.nodes.observe(node, { signal });
    const isHealthy = reading.kind === "read" && findSymptoms({ node, reading }, undefined).length === 0;
    return isHealthy ? testOn(node, reading.facts, abilities, execution) : [];
  };

  const present = nodes.filter(({ name }) => !intent.absent?.includes(name));
  return (await Promise.all(chooseWitnesses(changed, present, journal.nodes()).map(test))).flat();
}
