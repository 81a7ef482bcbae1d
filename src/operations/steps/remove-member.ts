import type { Node } from "../../desired/cluster/cluster.ts";
import { etcdMembers, etcdOf, etcdSources, quorumOf } from "../../health/etcd-members.ts";
import type { EtcdMember } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { poll } from "../execution/poll.ts";

const removalSeconds = 60;

/**
 * Removes the node's etcd member through another node, unless the member has already left.
 *
 * @throws UserError `operation_refused`, `gate_refused`, `node_timeout`
 */
export async function removeMember(context: WaitContext, member: EtcdMember | undefined): Promise<void> {
  if (member === undefined) {
    // A missing member only proves that the node has left if etcd could be read.
    if (context.observation.nodes.some(etcdOf)) return;
    throw noPeerError(context.node);
  }

  const { ports, signal } = context;
  const isListed = (members: readonly EtcdMember[]) => members.some(({ id }) => id === member.id);
  const before = await readMembers(context);
  if (before === undefined) throw noPeerError(context.node);
  if (!isListed(before)) return context.skip("leave-etcd", `it left; ${before.length} members remain`);

  await context.write("leave-etcd", async (detail) => {
    const via = await waitForQuorumWithout(context, member);
    await context.holdLock();
    await ports.nodeControl.removeMember(via, member.id, { signal });

    const countRemaining = async () => {
      const members = await readMembers(context);
      return members === undefined || isListed(members) ? undefined : members.length;
    };
    const remaining = await poll(countRemaining, context, removalSeconds);
    if (remaining === undefined) throw stillListedError(context.node);
    detail(`${remaining} members remain`);
  });
}

/**
 * Waits until the other members have a quorum without this one.
 *
 * Another member may have failed since the gates were checked.
 * @returns the node of a healthy member
 */
async function waitForQuorumWithout(context: WaitContext, { id }: EtcdMember): Promise<Node> {
  const findHealthy = async () => {
    const voters = etcdMembers((await observePeers(context)).nodes).filter(
      (member) => member.id !== id && !member.isLearner,
    );
    const healthy = voters.filter(({ problem }) => problem === undefined);
    return healthy.length >= quorumOf(voters.length) ? healthy[0]?.node : undefined;
  };

  const node = await poll(findHealthy, context, removalSeconds);
  if (node !== undefined) return node;
  throw new UserError(`Cannot remove ${context.node.name} from etcd: the other members have no quorum without it`, {
    code: "gate_refused",
    hint: "Find the unhealthy members with `etcd status`. Fix them, then run `continue`.",
  });
}

function observePeers({ node: { name }, observation, ports, signal }: WaitContext) {
  const others = observation.nodes.flatMap(({ node }) =>
    node.role === "controlplane" && node.name !== name ? [node] : [],
  );
  return observeCluster(others, ports.probes, { signal });
}

async function readMembers(context: WaitContext): Promise<readonly EtcdMember[] | undefined> {
  return etcdSources((await observePeers(context)).nodes).find(({ facts }) => facts.members)?.facts.members;
}

function noPeerError({ name }: Node): UserError {
  return new UserError(`Cannot determine whether ${name} left etcd: no other member is reachable`, {
    code: "operation_refused",
    hint: `Run \`etcd status\`. If ${name} is still a member, remove it with talosctl etcd remove-member.`,
  });
}

function stillListedError({ name }: Node): UserError {
  return new UserError(`etcd still lists ${name} after its removal`, {
    code: "node_timeout",
    hint: "Run `etcd status`.",
  });
}
