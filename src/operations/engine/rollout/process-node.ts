/** Processes one node: observe it, skip it if it is done, pass the gates, execute the task, verify it. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { isRepair } from "../../../health/repair.ts";
import { type Execution, setState } from "../../execution/execution.ts";
import { type NodeContext, type NodeTask, type NodeView, unplanned, viewOf } from "../../execution/node-task.ts";
import { bootSecondsLeft, observeSettled } from "../../execution/observe-settled.ts";
import type { Reason } from "../../state/operation.ts";
import { isInterrupted, type NodeRecord } from "../../state/operation-record.ts";
import { uncordonCurrentNode } from "../../steps/disrupt-node.ts";
import { waitUntilBack } from "../../steps/wait-for-node.ts";
import { changeNode, resumeRevert } from "./change-node.ts";
import { createNodeContext } from "./create-node-context.ts";
import { awaitNodeGates } from "./look-again.ts";

/** How long a resumed operation waits for something that is overdue already. */
const resumeSeconds = 60;
/** Until a node was taken down, an error is unlikely to clear by itself. */
const firstGateSeconds = 60;
/** A window can close while the gates wait. */
const longCheckMs = 2000;

/**
 * Checks one node, does what is left of its work, and returns it to service.
 *
 * @returns the reason if the operation has to pause instead.
 * @throws UserError that includes the node's state
 */
export async function processNode(
  task: NodeTask,
  execution: Execution,
  reasonToPause: () => Promise<Reason | undefined>,
): Promise<Reason | undefined> {
  const { progress, journal, clock, batch } = execution;
  const { node, disrupts } = task.intent;
  progress.node(node.name, "running");

  const previous = journal.previous(node.name);
  const started = previous?.step === undefined ? undefined : previous;
  await resumeRevert(task, execution);

  const startedAt = clock.now();
  const { view, status } = await checkNode(task, started, execution);
  // A node that was interrupted is finished whatever becomes of the others.
  if (status === "pending" && !isInterrupted(started)) await batch.admit(node);
  batch.pass(node, status === "pending" && task.intent.drains ? "gated" : "cordoned");

  if (status === "pending") {
    const isLate = clock.now() - startedAt > longCheckMs;
    const reason = await batch.once("pause", async () => (isLate ? reasonToPause() : undefined));
    if (reason !== undefined) return reason;
  }

  const finish = async (context: NodeContext) => {
    const isInService = status !== "done" && journal.entry(node.name)?.step === "uncordon";
    if (!isInService) await returnToService(await afterOutage(context, execution));
  };
  await changeNode({ task, view, status, finish }, execution);

  const state = status === "done" && started === undefined ? "unchanged" : "done";
  const unsettlesCluster = disrupts || execution.intent.repairs?.includes(node.name);
  if (unsettlesCluster && state === "done") execution.hasDisrupted = true;
  setState(node, state, execution);
  return undefined;
}

/**
 * Finds out how far the node's work has come, and waits for its gates if the work is pending.
 *
 * Work that is done already needs no gate.
 */
function checkNode(task: NodeTask, started: NodeRecord | undefined, execution: Execution) {
  const { progress, ports, cluster, signal } = execution;
  const { node } = task.intent;
  const assess = async (view: NodeView) => ({ view, status: await task.status(view, ports, { signal }) });

  return progress.step(node.name, "check", async (detail) => {
    const found = await assess(await observeSettled(task.intent, started, execution, detail));
    if (found.status !== "pending") return found;
    if (task.unchanged) throw unplanned(node, "change");

    const first = found.view.observation;
    const waitSeconds = execution.hasDisrupted ? cluster.operations.rebootSeconds : firstGateSeconds;
    const checked = await awaitNodeGates(task.intent, execution, { first, waitSeconds, detail });
    // The node may have finished while the gates waited.
    return checked === first ? found : assess(viewOf(node.name, checked, started));
  });
}

/**
 * Renews the context of a repair that began without Kubernetes.
 *
 * A repair that has brought the Kubernetes API back acquires the lock, and can now see the node's cordon.
 */
async function afterOutage(context: NodeContext, execution: Execution): Promise<NodeContext> {
  const { node, observation, task } = context;
  if (observation.kubernetes.kind === "read" || !isRepair(observation, node.name, execution.intent)) return context;

  await execution.journal.open(execution);
  const view = await observeSettled(task.intent, undefined, execution, () => undefined);
  return createNodeContext(task, view, {}, execution);
}

/**
 * Waits until the node is back, and removes our cordon.
 *
 * An interrupted operation, this one or an earlier one, may have left the node cordoned or booting.
 */
async function returnToService(context: NodeContext): Promise<void> {
  const { observation, reading, started, task, limits } = context;
  const { node, staysAway } = task.intent;
  const isCordoned = findKubernetesNode({ node, reading }, observation.kubernetes)?.cordon !== undefined;
  if (!isCordoned && started?.disruptedAt === undefined) return;

  if (staysAway !== true || reading.kind === "read") {
    const seconds = Math.max(resumeSeconds, bootSecondsLeft(started, limits, context.clock.now()));
    await context.step("wait", (detail) => waitUntilBack(context, { seconds, detail }));
  }
  if (isCordoned) await uncordonCurrentNode(context);
}
