import { countVotes, type EtcdMemberView, etcdMembers, etcdStateOf } from "./etcd-members.ts";
import { etcdLogId, isFailing } from "./etcd-state.ts";
import type { ObservedNode } from "./observation.ts";

/**
 * Returns repair instructions for a member whose node is reachable but whose etcd is down, as after a power outage.
 *
 * @param only limits the search to the node with this name
 * @returns undefined if there is no such member, or if etcd has no quorum and may still need the member's data
 */
export function damagedMemberHint(nodes: readonly ObservedNode[], only?: string): string | undefined {
  const members = etcdMembers(nodes);
  const { healthy, quorum } = countVotes(members);
  const candidates = nodes.filter(({ node }) => only === undefined || node.name === only);
  const damaged = candidates.find((observed) => isEtcdDown(observed, members));
  if (damaged === undefined || healthy < quorum) return undefined;

  const { name, address } = damaged.node;
  return (
    `If etcd stays down on ${name}, check \`talosctl -n ${address} logs ${etcdLogId(etcdStateOf(damaged))}\`. ` +
    `If its data is damaged, run \`reset ${name} --partitions EPHEMERAL --confirm ${name}\` to rebuild it from the other members. ` +
    "This also erases the node's host paths, local volumes and container images."
  );
}

function isEtcdDown(observed: ObservedNode, members: readonly EtcdMemberView[]): boolean {
  if (!isFailing(etcdStateOf(observed))) return false;
  return members.some(({ node, facts, isLearner }) => node?.name === observed.node.name && !facts && !isLearner);
}
