import { etcdOf, hasLeader } from "../../health/etcd-members.ts";
import { isHealthy } from "../../health/etcd-state.ts";
import type { EtcdFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { NodeContext, StepContext } from "../execution/node-task.ts";
import { poll } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";

/** The timeout for an etcd leadership transfer, which usually takes less than a second. */
const electionSeconds = 30;

/** Moves etcd's leadership away before the node goes down, so that the cluster needs no election. */
export async function moveLeader(context: NodeContext): Promise<void> {
  const { node, signal } = context;
  if (node.role !== "controlplane") return;

  const etcd = await requireEtcdStatus(context);
  if (etcd === undefined || etcd.memberId !== etcd.leaderId) return;

  const voters = etcd.members?.filter(({ isLearner }) => !isLearner);
  if (voters?.length === 1) return;

  await context.write("move-leader", async (detail) => {
    await context.ports.nodeControl.forfeitLeadership(node, { signal });
    await waitForLeader(context, detail);
  });
}

/**
 * Reads the status of the node's etcd member. Returns undefined only if Talos reports no healthy etcd service.
 *
 * @throws UserError `unreachable` if the status can't be read, because the node may still be the leader
 */
async function requireEtcdStatus(context: NodeContext): Promise<EtcdFacts | undefined> {
  const { node, ports, signal } = context;
  const read = async () => {
    const reading = await ports.probes.nodes.observe(node, { signal });
    if (reading.kind !== "read") return undefined;
    const isConclusive = reading.facts.etcd || !isHealthy(reading.facts.etcdState);
    return isConclusive ? reading.facts : undefined;
  };
  const readAgain = async () => {
    await poll(read, context, electionSeconds);
    // Another node may have failed during the wait.
    await context.gate();
    return read();
  };

  const facts = (await read()) ?? (await readAgain());
  if (facts !== undefined) return facts.etcd;
  throw leaderUnknownError(node.name);
}

function leaderUnknownError(name: string): UserError {
  return new UserError(`Cannot check whether ${name} leads etcd: the node is unreachable`, {
    code: "unreachable",
    hint: "Run `continue` when the node is reachable again.",
  });
}

async function waitForLeader(context: StepContext, detail: Detail): Promise<void> {
  const { node, ports, signal } = context;
  let wasLastReadUnreachable = false;
  const read = async () => {
    const reading = await ports.probes.nodes.observe(node, { signal });
    wasLastReadUnreachable = reading.kind === "problem";
    const etcd = etcdOf({ node, reading });
    const hasMoved = etcd !== undefined && etcd.leaderId !== etcd.memberId && hasLeader(etcd);
    return hasMoved ? etcd : undefined;
  };

  const moved = await poll(read, context, electionSeconds);
  if (wasLastReadUnreachable) throw leaderUnknownError(node.name);
  if (moved === undefined) {
    const message = `${node.name} still leads etcd after ${electionSeconds} seconds`;
    throw new UserError(message, { code: "node_timeout", hint: "Run `etcd status` to check the other members." });
  }

  const leader = moved.members?.find(({ id }) => id === moved.leaderId)?.hostname;
  if (leader !== undefined) detail(`to ${leader}`);
}
