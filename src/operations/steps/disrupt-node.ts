/** Wraps a disruptive step: takes the node out of service first, and returns it to service afterward. */

import { describePending, pendingInstall } from "../../diff/install-record.ts";
import { UserError } from "../../shared/errors.ts";
import { type NodeContext, unplanned, type WaitContext } from "../execution/node-task.ts";
import { retryKubernetes, waitWhile } from "../execution/poll.ts";
import { unsealPower } from "../execution/seal-power.ts";
import { NodeHeld } from "../execution/storage-guard.ts";
import { findUnhealthy } from "../execution/unhealthy-node.ts";
import type { PowerControl } from "../ports/node-control.ts";
import { awaitInstaller } from "./boot-entries.ts";
import { moveLeader } from "./move-leader.ts";
import { whyOutOfService } from "./wait-for-node.ts";

/** How long to wait for a failed node to recover. Kubernetes needs time to notice that a node is up again. */
const recoverySeconds = 60;

export interface Disruption {
  /** Runs after the drain, while the node is still up. */
  readonly afterDrain?: () => Promise<void>;
  /** Takes the node down. No other code of a task gets these calls. */
  readonly act: (power: PowerControl) => Promise<void>;
  /** Waits until the node has reached the task's target state. An upgrade may reboot the node again here. */
  readonly wait: () => Promise<unknown>;
}

/**
 * Cordons and drains a node, takes it down, waits for it, and uncordons it.
 *
 * An etcd snapshot comes first if one is due. After a failure, only a healthy node is uncordoned.
 * @throws UserError that includes the node's state, or NodeHeld
 */
export async function disruptNode(context: NodeContext, { afterDrain, act, wait }: Disruption): Promise<void> {
  // The approval and the gates only cover planned disruptions.
  if (!context.task.intent.disrupts) throw unplanned(context.node, "reboot");
  await context.snapshot();
  await context.endPreparation();

  try {
    await context.storage.whileLeaving(async () => {
      await context.storage.requireSpare();
      await context.cordonAndDrain();
      await awaitInstaller(context);
      await afterDrain?.();
      await takeDown(context, act);
      await wait();
      await uncordonCurrentNode(context);
    });
  } catch (error) {
    throw error instanceof NodeHeld ? error : await afterFailure(context, error);
  }
}

/**
 * Rechecks the gates, moves etcd leadership away, asks the storage, and runs `act`. Another node or a copy of a volume
 * may have failed during the drain.
 */
export async function takeDown(context: NodeContext, act: Disruption["act"]): Promise<void> {
  await context.gate();
  await moveLeader(context);
  await context.storage.requireSpare();
  await act(unsealPower(context.ports.power));
}

/** Uncordons the node if talos-chatops cordoned it. */
export async function uncordonCurrentNode(context: WaitContext): Promise<void> {
  const { kubernetesName, ports, signal } = context;
  if (kubernetesName === undefined) return;

  const removeCordon = () => ports.kubernetesControl.uncordon(kubernetesName, { signal });
  await context.write("uncordon", (detail) =>
    retryKubernetes(() => context.holdLock().then(removeCordon), { ...context, detail }),
  );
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
  return new UserError(message, { ...error, cause: error });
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
