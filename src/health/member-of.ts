import type { Node } from "../desired/cluster/cluster.ts";
import { etcdSources, hasPeerAddress } from "./etcd-members.ts";
import { firstLabel } from "./gates/gate-identity.ts";
import type { ClusterObservation, EtcdMember } from "./observation.ts";

/** Finds a node's etcd member, even if the node is unreachable. Skips members whose ID another node reports. */
export function memberOf({ nodes }: ClusterObservation, node: Node): EtcdMember | undefined {
  const sources = etcdSources(nodes);
  const reported = sources.find((source) => source.node.name === node.name)?.facts;
  const idsOfOtherNodes = new Set(
    sources.flatMap((source) => (source.node.name === node.name ? [] : [source.facts.memberId])),
  );
  const members = sources.flatMap(({ facts }) => facts.members ?? []).filter(({ id }) => !idsOfOtherNodes.has(id));

  // Trust the id that the node reports. Without one, try the most reliable match first.
  if (reported !== undefined) return members.find(({ id }) => id === reported.memberId);
  return (
    members.find(({ hostname }) => hostname.toLowerCase() === node.name.toLowerCase()) ??
    members.find((member) => hasPeerAddress(member, node)) ??
    members.find(
      ({ hostname }) => firstLabel(hostname) === firstLabel(node.name) && !matchesAnotherNode(hostname, node, nodes),
    )
  );
}

/** Checks whether the hostname could belong to another node. Two node names can differ in their domain alone. */
function matchesAnotherNode(hostname: string, { name }: Node, nodes: ClusterObservation["nodes"]): boolean {
  return nodes.some(({ node }) => node.name !== name && firstLabel(node.name) === firstLabel(hostname));
}
