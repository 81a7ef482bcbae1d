import type { Node } from "../../desired/cluster/cluster.ts";
import { type KeyedHash, openKeyedHash } from "../../diff/keyed-hash.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { Abortable } from "../../health/probes.ts";

/**
 * Returns the keyed hash function for the cluster's records, using the first reachable control plane node.
 * Use this if the plan has no control plane config. Returns undefined if all control plane nodes are unreachable.
 */
export async function readKey(
  nodes: readonly Node[],
  liveNodes: LiveNodes,
  { signal }: Abortable,
): Promise<KeyedHash | undefined> {
  for (const node of nodes.filter(({ role }) => role === "controlplane")) {
    const reading = await liveNodes.read(node, { signal });
    if (reading.kind === "read") return openKeyedHash([{ desired: { node }, live: reading.live }]);
  }
  return undefined;
}
