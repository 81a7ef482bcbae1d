/** Runs the probes for `health`. There is no earlier state to compare with, so what a healthy cluster may lack only warns. */
import pMap from "p-map";
import type { GateFinding } from "../gate.ts";
import { findSymptoms } from "../node-symptoms.ts";
import type { KubernetesReading, ObservedNode } from "../observation.ts";
import type { AbilitySource } from "./ability.ts";
import { openSource, type ProbeAccess } from "./open-source.ts";
import { type Ability, listAbilities, type TestedAbility, testAbilities } from "./probe-node.ts";

/**
 * Gives one finding for each healthy node that fails a probe. Other gates report the nodes that are unhealthy.
 * @param kubernetes a reading with all pods
 */
export async function describeLosses(
  nodes: readonly ObservedNode[],
  kubernetes: KubernetesReading,
  access: ProbeAccess,
): Promise<readonly GateFinding[]> {
  const podsByNode = Map.groupBy(kubernetes.kind === "read" ? kubernetes.facts.pods : [], ({ node }) => node);
  const describe = async ({ node, reading }: ObservedNode) => {
    if (reading.kind !== "read" || findSymptoms({ node, reading }, kubernetes).length > 0) return [];

    const { facts } = reading;
    const pods = podsByNode.get(facts.kubernetesName ?? "") ?? [];
    const source = await openSource({ node, facts, pods, steadySince: Number.POSITIVE_INFINITY }, access);
    return toFindings(node.name, await testAbilities(source, listPublic(source)));
  };
  return (await pMap(nodes, describe, { concurrency: 8, signal: access.signal })).flat();
}

/** Of what is optional, it leaves out the apps, because those may have a pull secret or a network policy. */
function listPublic(source: AbilitySource): readonly Ability[] {
  const pods = source.pods?.filter(({ namespace }) => namespace === "kube-system");
  const ofSystem = listAbilities({ ...source, pods }).filter(({ probe }) => probe.isOptional);
  return [...listAbilities(source).filter(({ probe }) => !probe.isOptional), ...ofSystem];
}

function toFindings(name: string, abilities: readonly TestedAbility[]): readonly GateFinding[] {
  const failed = abilities.filter(({ state }) => state === "fails");
  const unknown = abilities.filter(({ state, probe }) => state === "unknown" && !probe.needsRoute);
  const describe = ({ probe, subject }: Ability) => probe.describeLoss(subject);
  const texts = [...failed.map(describe), ...unknown.map((one) => `no answer rules out that ${describe(one)}`)];
  if (texts.length === 0) return [];

  const severity = failed.some(({ probe }) => !probe.isOptional) ? "error" : "warning";
  const message = `${name} runs, but ${texts[0]}`;
  const evidence = texts.slice(1).map((text) => `${name}: ${text}`);
  return [{ code: "probe_failed", severity, message, evidence, node: name }];
}
