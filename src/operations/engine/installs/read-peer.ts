import type { Node } from "../../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import type { CurrentNode } from "../../../diff/dangers/find-dangers.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import type { Revision } from "../../../plan/open-revision.ts";
import type { ReadAccess } from "../planning/operation-spec.ts";

export interface PeerSource {
  readonly revision: Revision;
  readonly access: ReadAccess;
  readonly observation: ClusterObservation;
}

/** Reads a running node to compare a new node with, preferably of the same role. The config is empty if none answers. */
export async function readPeer(
  { role }: Node,
  { observation, access, revision }: PeerSource,
): Promise<Pick<CurrentNode, "config" | "schematic">> {
  const running = observation.nodes.filter(({ reading }) => reading.kind === "read").map(({ node }) => node);
  const peers = running.toSorted((a, b) => Number(b.role === role) - Number(a.role === role));

  for (const peer of peers) {
    const reading = await access.liveNodes.read(peer, revision.context);
    if (reading.kind !== "read") continue;
    return { config: parseLiveConfig(peer, reading.live).config, schematic: reading.live.schematic };
  }
  return { config: { documents: [] } };
}
