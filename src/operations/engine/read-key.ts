import type { Node } from "../../desired/cluster/cluster.ts";
import { type KeyedHash, openKeyedHash } from "../../diff/keyed-hash.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { Abortable } from "../../health/probes.ts";

/** Reads the key of the cluster's records, for a plan that has no control plane node. Undefined if none answers. */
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
