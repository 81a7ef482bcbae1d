/** One node's turn: observe it, skip it if it is done, pass the gates, do the work, verify it. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { isRepair } from "../../../health/repair.ts";
import { type Execution, setState } from "../../execution/execution.ts";
import { type NodeTurn, type NodeView, type NodeWork, unplanned, viewOf } from "../../execution/node-work.ts";
import { bootSecondsLeft, observeSettled } from "../../execution/observe-settled.ts";
import type { Reason } from "../../state/operation.ts";
import type { NodeRecord } from "../../state/operation-record.ts";
import { uncordon } from "../../steps/disrupt-node.ts";
import { waitUntilBack } from "../../steps/wait-for-node.ts";
import { changeNode, resumeRevert } from "./change-node.ts";
import { createTurn } from "./create-turn.ts";
import { awaitTurn } from "./look-again.ts";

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
export async function takeTurn(
  work: NodeWork,
  execution: Execution,
  reasonToPause: () => Promise<Reason | undefined>,
): Promise<Reason | undefined> {
  const { progress, journal, pace } = execution;
  const { node, disrupts } = work.intent;
  progress.node(node.name, "running");

  const previous = journal.previous(node.name);
  const started = previous?.step === undefined ? undefined : previous;
  await resumeRevert(work, execution);

  const startedAt = pace.now();
  const { view, status } = await checkNode(work, started, execution);
  if (status === "pending" && pace.now() - startedAt > longCheckMs) {
    const reason = await reasonToPause();
    if (reason !== undefined) return reason;
  }

  const finish = async (turn: NodeTurn) => {
    const isInService = status !== "done" && journal.entry(node.name)?.step === "uncordon";
    if (!isInService) await returnToService(await afterOutage(turn, execution));
  };
  await changeNode({ work, view, status, finish }, execution);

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
function checkNode(work: NodeWork, started: NodeRecord | undefined, execution: Execution) {
  const { progress, ports, cluster, signal } = execution;
  const { node } = work.intent;
  const assess = async (view: NodeView) => ({ view, status: await work.status(view, ports, { signal }) });

  return progress.step(node.name, "check", async (detail) => {
    const found = await assess(await observeSettled(work.intent, started, execution, detail));
    if (found.status !== "pending") return found;
    if (work.unchanged) throw unplanned(node, "change");

    const first = found.view.observation;
    const waitSeconds = execution.hasDisrupted ? cluster.operations.rebootSeconds : firstGateSeconds;
    const checked = await awaitTurn(work.intent, execution, { first, waitSeconds, detail });
    // The node may have finished while the gates waited.
    return checked === first ? found : assess(viewOf(node.name, checked, started));
  });
}

/**
 * Renews the turn of a repair that began without Kubernetes.
 *
 * A repair that has brought the Kubernetes API back acquires the lock, and can now see the node's cordon.
 */
async function afterOutage(turn: NodeTurn, execution: Execution): Promise<NodeTurn> {
  const { node, observation, work } = turn;
  if (observation.kubernetes.kind === "read" || !isRepair(observation, node.name, execution.intent)) return turn;

  await execution.journal.open(execution);
  const view = await observeSettled(work.intent, undefined, execution, () => undefined);
  return createTurn(work, view, {}, execution);
}

/**
 * Waits until the node is back, and removes our cordon.
 *
 * An interrupted operation, this one or an earlier one, may have left the node cordoned or booting.
 */
async function returnToService(turn: NodeTurn): Promise<void> {
  const { observation, reading, started, work, limits } = turn;
  const { node, staysAway } = work.intent;
  const isCordoned = findKubernetesNode({ node, reading }, observation.kubernetes)?.cordon !== undefined;
  if (!isCordoned && started?.disruptedAt === undefined) return;

  if (staysAway !== true || reading.kind === "read") {
    const seconds = Math.max(resumeSeconds, bootSecondsLeft(started, limits, turn.pace.now()));
    await turn.step("wait", (detail) => waitUntilBack(turn, { seconds, detail }));
  }
  if (isCordoned) await uncordon(turn);
}
