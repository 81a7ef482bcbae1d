import { countVotes, type EtcdMemberView, etcdMembers, etcdService } from "./etcd-members.ts";
import type { ObservedNode } from "./observation.ts";

/**
 * Explains how to repair a member whose node is reachable while its etcd is down, as is common after a power cut.
 *
 * Returns undefined if there is no such member. It also does without a quorum, when that member's data may be needed.
 * @param only limits the search to the node with this name
 */
export function damagedMemberHint(nodes: readonly ObservedNode[], only?: string): string | undefined {
  const members = etcdMembers(nodes);
  const { healthy, quorum } = countVotes(members);
  const candidates = nodes.filter(({ node }) => only === undefined || node.name === only);
  const damaged = candidates.find((observed) => isEtcdDown(observed, members));
  if (damaged === undefined || healthy < quorum) return undefined;

  const { name, address } = damaged.node;
  return (
    `If etcd stays down on ${name}, check \`talosctl -n ${address} logs etcd\`. ` +
    `If its data is damaged, run \`reset ${name} --partitions EPHEMERAL --confirm ${name}\` to rebuild it from the other members. ` +
    "This also erases the node's host paths, local volumes and container images."
  );
}

function isEtcdDown(observed: ObservedNode, members: readonly EtcdMemberView[]): boolean {
  const service = etcdService(observed);
  if (service === undefined || service.healthy) return false;
  return members.some(({ node, facts, isLearner }) => node?.name === observed.node.name && !facts && !isLearner);
}
