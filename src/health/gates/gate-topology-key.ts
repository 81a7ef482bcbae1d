import type { WorkerLimit } from "../../desired/cluster/cluster.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import type { GateFinding } from "../gate.ts";
import type { ClusterObservation } from "../observation.ts";

/** Warns if no Node has the label in `topologyKey`, which is then probably misspelled. */
export function gateTopologyKey(
  { kubernetes }: ClusterObservation,
  { topologyKey }: WorkerLimit,
): readonly GateFinding[] {
  if (topologyKey === undefined || kubernetes.kind !== "read") return [];

  const keys = new Set(kubernetes.facts.nodes.flatMap(({ labels = {} }) => Object.keys(labels)));
  if (keys.has(topologyKey)) return [];

  const nearest = nearestName(topologyKey, [...keys]);
  const message = `No Node has the label ${topologyKey}, so the workers are updated one at a time`;
  const hint = nearest
    ? `Check \`operations.topologyKey\`. Did you mean ${nearest}?`
    : "Label the Nodes, or remove `operations.topologyKey`.";
  return [{ code: "topology_key_unknown", severity: "warning", message, evidence: [], hint }];
}
