/** The frame around every change of a node: note its baseline, change it, verify it, and revert it if it fails. */

import type { Execution } from "../../execution/execution.ts";
import type { NodeTurn, NodeView, NodeWork, WorkStatus } from "../../execution/node-work.ts";
import { noteBaseline } from "./baseline.ts";
import { createTurn, startOf } from "./create-turn.ts";
import { keepLateRevert } from "./late-revert.ts";
import { verifyChecks } from "./look-again.ts";
import { handleFailure, revertNode } from "./revert-node.ts";

export interface NodeChange {
  readonly work: NodeWork;
  readonly view: NodeView;
  readonly status: WorkStatus;
  /** Runs between the work and its verification. */
  readonly finish?: (turn: NodeTurn) => Promise<void>;
}

/**
 * Does what is left of a node's work, and returns when the node is verified.
 * @throws UserError that includes the node's state: `canary_failed` if it was reverted
 */
export async function changeNode({ work, view, status, finish }: NodeChange, execution: Execution): Promise<void> {
  const isNewChange = status === "pending" && takesEffect(work);
  const previous = isNewChange ? await noteBaseline(work, view, execution) : undefined;
  const turn = createTurn(work, view, startOf(work, view, status), execution);

  try {
    if (status !== "done") await work.run(turn);
    await finish?.(turn);
    await verifyChange(turn, execution);
  } catch (error) {
    throw await handleFailure(error, turn, previous, execution);
  }

  if (previous !== undefined) await keepLateRevert(turn, previous, execution);
}

/**
 * Finishes a revert that was interrupted.
 *
 * @throws UserError `canary_failed` or `canary_not_reverted` if there is one
 */
export async function resumeRevert(work: NodeWork, execution: Execution): Promise<void> {
  const failure = execution.journal.previous(work.intent.node.name)?.failure;
  if (failure !== undefined) throw await revertNode({ work, failure }, execution);
}

/**
 * Checks whether the work has a result that can be verified now.
 *
 * A staged change isn't active yet, and a node that stays off can't be healthy.
 */
function takesEffect({ intent, revertible }: NodeWork): boolean {
  return revertible === true || (intent.disrupts && !intent.staysAway);
}

/** Verifies the node and the checks that passed before, then drops its baseline from the journal. */
async function verifyChange({ node, work, before, verify }: NodeTurn, execution: Execution): Promise<void> {
  if (before === undefined) return;

  const verified = takesEffect(work);
  if (verified) await verify();
  if (verified && before.passedChecks) await verifyChecks(node, execution);
  execution.journal.note(node.name, { before: undefined, revertsAt: undefined, verified });
}
