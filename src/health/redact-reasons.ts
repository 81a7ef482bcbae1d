/** Redacts the reasons why nodes aren't ready. They can quote secrets that `status` or `reboot` haven't learned. */

import pMap from "p-map";
import type { Node } from "../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import type { LiveNodes } from "../diff/live-nodes.ts";
import { createRedactor, type Redactor } from "../diff/redaction/create-redactor.ts";
import { ignoreUserError } from "../shared/errors.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";
import { publicTokens } from "./observe-cluster.ts";
import type { Abortable } from "./probes.ts";

/**
 * Redacts each node's unmet conditions using its live config. If the config can't be read, the reasons are withheld.
 */
export async function withRedactedReasons(
  observation: ClusterObservation,
  { liveNodes, redactor: sharedRedactor }: { readonly liveNodes: LiveNodes; readonly redactor: Redactor },
  abortable: Abortable,
): Promise<ClusterObservation> {
  const redactNode = async (observed: ObservedNode): Promise<ObservedNode> => {
    const { node, reading } = observed;
    if (reading.kind !== "read" || reading.facts.unmetConditions.length === 0) return observed;

    const nodeRedactor = await learnConfig(node, liveNodes, abortable).catch(ignoreUserError);
    for (const token of publicTokens(observation)) nodeRedactor?.allow(token);
    const unmetConditions = reading.facts.unmetConditions.map(({ name, reason }) => ({
      name,
      reason: nodeRedactor?.liveText(sharedRedactor.liveText(reason)) ?? "details withheld",
    }));
    return { node, reading: { ...reading, facts: { ...reading.facts, unmetConditions } } };
  };
  return { ...observation, nodes: await pMap(observation.nodes, redactNode, { concurrency: 8 }) };
}

/**
 * Creates a separate redactor for one node's secrets. If the shared redactor learned them, a pull request could guess
 * a secret, and see from the redacted output that the guess is right.
 */
async function learnConfig(node: Node, liveNodes: LiveNodes, abortable: Abortable): Promise<Redactor | undefined> {
  const reading = await liveNodes.read(node, abortable);
  if (reading.kind !== "read") return undefined;

  const redactor = createRedactor();
  redactor.learn(parseLiveConfig(node, reading.live).config);
  return redactor;
}
