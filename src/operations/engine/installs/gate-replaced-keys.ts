import pMap from "p-map";
import type { DesiredNode } from "../../../desired/config/desired-node.ts";
import { nodeConcurrency } from "../../../desired/layouts/desire-nodes.ts";
import { findConfigDangers } from "../../../diff/dangers/find-dangers.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { gateRule } from "../gates/gate-dangers.ts";
import { type PeerSource, readPeer } from "./read-peer.ts";

/** Refuses a first config with keys that the running nodes have replaced. */
export async function gateReplacedKeys(
  configs: readonly DesiredNode[],
  source: PeerSource,
): Promise<readonly GateFinding[]> {
  const findRefusals = async ({ node, config }: DesiredNode) => {
    const peer = await readPeer(node, source);
    return findConfigDangers(node.role, { live: peer.config, desired: config, hostname: "" })
      .filter(({ rule }) => rule.isRefused)
      .map(({ rule, place }) => ({ rule, evidence: `${node.name}: ${place}` }));
  };

  const refusals = (await pMap(configs, findRefusals, { concurrency: nodeConcurrency })).flat();
  return [...Map.groupBy(refusals, ({ rule }) => rule)].flatMap(([rule, alike]) => {
    const evidence = alike.map((refusal) => refusal.evidence);
    return gateRule(rule, evidence, { allow: [] });
  });
}
