/** Wraps a disruptive step: takes the node out of service first, and returns it to service afterward. */

import { describePending, pendingInstall } from "../../diff/install-record.ts";
import { etcdOf, etcdService, hasLeader } from "../../health/etcd-members.ts";
import type { EtcdFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { type NodeContext, type StepContext, unplanned, type WaitContext } from "../execution/node-task.ts";
import { poll, retryKubernetes, waitWhile } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { findUnhealthy } from "../execution/unhealthy-node.ts";
import { whyOutOfService } from "./wait-for-node.ts";

/** How long to wait for a failed node to recover. Kubernetes needs time to notice that a node is up again. */
const recoverySeconds = 60;

export interface Disruption {
  /** Runs after the drain, while the node is still up. */
  readonly afterDrain?: () => Promise<void>;
  /** Takes the node down. */
  readonly act: () => Promise<void>;
  /** Waits until the node has reached the task's target state. An upgrade may reboot the node again here. */
  readonly wait: () => Promise<unknown>;
}

/**
 * Cordons and drains a node, takes it down, waits for it, and uncordons it.
 *
 * An etcd snapshot comes first if one is due. After a failure, only a healthy node is uncordoned.
 * @throws UserError that includes the node's state
 */
export async function disruptNode(context: NodeContext, { afterDrain, act, wait }: Disruption): Promise<void> {
  refuseUnplanned(context);
  await context.snapshot();
  await context.endPreparation();

  try {
    await context.cordonAndDrain();
    await afterDrain?.();
    await takeDown(context, act);
    await wait();
    await uncordonCurrentNode(context);
  } catch (error) {
    throw await afterFailure(context, error);
  }
}

/** Rechecks the gates, moves etcd leadership away, and runs `act`. Another node may have failed during the drain. */
export async function takeDown(context: NodeContext, act: Disruption["act"]): Promise<void> {
  await context.gate();
  await moveLeader(context);
  await act();
}

/** Throws unless the plan disrupts the node, because the approval and the gates only cover planned disruptions. */
function refuseUnplanned({ node, task }: NodeContext): void {
  if (!task.intent.disrupts) throw unplanned(node, "reboot");
}

/** Uncordons the node if talos-chatops cordoned it. */
export async function uncordonCurrentNode(context: WaitContext): Promise<void> {
  const { kubernetesName, ports, signal } = context;
  if (kubernetesName === undefined) return;

  const removeCordon = () => ports.kubernetesControl.uncordon(kubernetesName, { signal });
  await context.write("uncordon", () => retryKubernetes(() => context.holdLock().then(removeCordon), context));
}

/**
 * Uncordons a failed node if it is healthy, and returns the error with any pending install added.
 * Does neither for a node without a Kubernetes name, which was never cordoned.
 */
export async function afterFailure(context: NodeContext, error: unknown): Promise<unknown> {
  if (context.kubernetesName === undefined) return error;

  const hasAlreadyTimedOut = findUnhealthy(error)?.code === "node_timeout";
  if (!hasAlreadyTimedOut) await uncordonIfHealthy(context);
  if (!(error instanceof UserError)) return error;

  const message = [error.message, ...(await describeInstall(context))].join(". ");
  return new UserError(message, { code: error.code, hint: error.hint, isOutage: error.isOutage, cause: error });
}

/** Describes the node's pending install, if any. The user must know that the next reboot will start it. */
async function describeInstall({ node, task, ports, signal }: NodeContext): Promise<readonly string[]> {
  if (signal.aborted || task.image === undefined) return [];

  const reading = await ports.probes.nodes.observe(node, { signal });
  const pending = reading.kind === "read" ? pendingInstall(reading.facts) : undefined;
  return pending === undefined ? [] : [describePending(node.name, pending)];
}

/** Uncordons the node if it becomes healthy soon. Never rejects. */
async function uncordonIfHealthy(context: WaitContext): Promise<void> {
  if (context.signal.aborted) return;

  try {
    const seconds = Math.min(recoverySeconds, context.limits.rebootSeconds);
    const problem = await waitWhile(() => findProblem(context), context, seconds);
    if (problem === undefined) await uncordonCurrentNode(context);
  } catch {
    // Don't hide the original error. The operation's result lists the nodes that are still cordoned.
  }
}

async function findProblem(context: WaitContext): Promise<string | undefined> {
  const [symptom] = await whyOutOfService(context, await context.ports.probes.nodes.observe(context.node, context));
  return symptom?.text;
}

/** The timeout for an etcd leadership transfer, which usually takes less than a second. */
const electionSeconds = 30;

/** Moves etcd's leadership away before the node goes down, so that the cluster needs no election. */
async function moveLeader(context: NodeContext): Promise<void> {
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
    const isConclusive = reading.facts.etcd || !etcdService({ node, reading })?.healthy;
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
