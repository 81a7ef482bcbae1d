/** The frame around every change of a node: note its baseline, change it, verify it, and revert it if it fails. */

import type { Execution } from "../../execution/execution.ts";
import type { NodeContext, NodeTask, NodeView, TaskStatus } from "../../execution/node-task.ts";
import { noteBaseline } from "./baseline.ts";
import { createNodeContext, startOf } from "./create-node-context.ts";
import { keepLateRevert } from "./late-revert.ts";
import { isExemptFromChecks, verifyChecks } from "./look-again.ts";
import { handleFailure, revertNode } from "./revert-node.ts";

export interface NodeChange {
  readonly task: NodeTask;
  readonly view: NodeView;
  readonly status: TaskStatus;
  /** Runs between the work and its verification. */
  readonly finish?: (context: NodeContext) => Promise<void>;
}

/**
 * Does what is left of a node's work, and returns when the node is verified.
 * @throws UserError that includes the node's state: `canary_failed` if it was reverted
 */
export async function changeNode({ task, view, status, finish }: NodeChange, execution: Execution): Promise<void> {
  const isNewChange = status === "pending" && takesEffect(task);
  const previous = isNewChange ? await noteBaseline(task, view, execution) : undefined;
  const context = createNodeContext(task, view, startOf(task, view, status), execution);

  try {
    if (status !== "done") await task.run(context);
    await finish?.(context);
    await verifyChange(context, status, execution);
  } catch (error) {
    throw await handleFailure(error, context, previous, execution);
  } finally {
    execution.observer.noteChange(context.node);
  }

  if (previous !== undefined) await keepLateRevert(context, previous, execution);
}

/**
 * Finishes a revert that was interrupted.
 *
 * @throws UserError `canary_failed` or `canary_not_reverted` if there is one
 */
export async function resumeRevert(task: NodeTask, execution: Execution): Promise<void> {
  const failure = execution.journal.previous(task.intent.node.name)?.failure;
  if (failure !== undefined) throw await revertNode({ task, failure }, execution);
}

/**
 * Checks whether the work has a result that can be verified now.
 *
 * A staged change isn't active yet, and a node that stays off can't be healthy.
 */
function takesEffect({ intent, revertible }: NodeTask): boolean {
  return revertible === true || (intent.disrupts && !intent.staysAway);
}

/** Verifies the node and the checks that passed before, then drops its baseline from the journal. */
async function verifyChange({ node, task, before, verify }: NodeContext, status: TaskStatus, execution: Execution) {
  if (before === undefined) return;

  // An earlier operation's change may have broken the checks, and a later round of this one may undo it.
  const isInherited = status === "done" && execution.journal.previous(node.name) === undefined;
  const needsChecks = before.passedChecks && !(isInherited && isExemptFromChecks(node, execution));

  const verified = takesEffect(task);
  if (verified) await verify();
  if (verified && needsChecks) await verifyChecks(node, execution);
  execution.journal.note(node.name, { before: undefined, revertsAt: undefined, verified });
}
