/** Takes a change off a node that has failed with it, and off the nodes that got the same config before. */

import { isLoss, isMismatch, type Symptom } from "../../../health/node-symptoms.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import type { Failure } from "../../rules/rollout.ts";
import { baselineOf } from "../../state/operation-record.ts";
import { rebootNode } from "../../steps/reboot-node.ts";
import { abilityHint, effectHint, withPodAdvice } from "../../steps/verify-node.ts";
import { reopenChange } from "./late-revert.ts";
import { goBack, type Restoration, verifyRevert } from "./restore-node.ts";

interface Revert extends Restoration {
  readonly log?: string;
  /** The first symptom of the failure. */
  readonly symptom?: Symptom;
  readonly limit?: Failure["limit"];
}

function fixHint({ symptom, limit }: Revert): string {
  if (isMismatch(symptom)) return effectHint;
  const slow = limit ? ` If the node was only slow, raise \`operations.${limit}\`.` : "";
  return `${symptom?.kind === "ability" ? abilityHint : "Fix or revert the change, then run `<command>`."}${slow}`;
}

/**
 * Reverts a node, or finishes an interrupted revert. Returns the error that ends the operation.
 *
 * @param planned the node's task in this rollout. An earlier round may have changed it instead.
 * @param failure undefined if the revert was interrupted
 */
export async function revertHarm(
  { node }: NodeView,
  planned: NodeTask | undefined,
  failure: Failure | undefined,
  execution: Execution,
): Promise<UserError> {
  const { journal, waysBack } = execution;
  const way = waysBack.get(node.name);
  const phase = journal.entry(node.name)?.phase;
  const message = failure?.message ?? (phase?.kind === "reverting" ? phase.failure : "");
  const log = failure?.log;

  if (failure?.action === "watch" && !(await reopenChange(node, execution))) {
    return new UserError(message, { code: "node_failed", hint: failure.hint, log });
  }

  const task = way?.task ?? planned ?? rebootNode(node, execution.cluster.operations.rebootMode);
  const cause = { log, symptom: failure?.symptoms?.[0], limit: failure?.limit };
  return revertNode({ task, failure: message, previous: way?.config, ...cause }, execution);
}

/**
 * Takes a config off a node that was verified with it, because another node has failed with it.
 *
 * @returns whether it has. It leaves a node alone that was touched since
 * @throws UserError if the node doesn't take its previous config, or isn't healthy with it
 */
export async function undoChange({ node }: NodeView, execution: Execution): Promise<boolean> {
  const way = execution.waysBack.get(node.name);
  if (way === undefined || !(await reopenChange(node, execution))) return false;

  await goBack(
    { task: way.task, failure: `The change of ${node.name} has failed on another node`, previous: way.config },
    execution,
  );
  await verifyRevert(way.task, execution);
  return true;
}

async function revertNode(revert: Revert, execution: Execution): Promise<UserError> {
  const { task, failure, log } = revert;
  execution.journal.beginRepair();

  try {
    await goBack(revert, execution);
    const message = `${failure}. ${await verifyRevert(task, execution)}. ${describeExtent(revert, execution)}`;
    return new UserError(message, { code: "canary_failed", hint: withPodAdvice(revert.symptom, fixHint(revert)), log });
  } catch (error) {
    return notReverted(revert, error, execution);
  }
}

/** Creates the error for a revert that has failed, or hasn't helped. */
export function notReverted(revert: Revert, error: unknown, execution: Execution): UserError {
  if (!(error instanceof UserError)) throw error;
  const { state, hint } = describeFailedRevert(revert.task.intent.node.name, error);
  const message = `${revert.failure}. ${state}. ${describeExtent(revert, execution)}`;
  return new UserError(message, { code: "canary_not_reverted", hint, log: revert.log, cause: error });
}

function describeExtent({ task }: Revert, { journal }: Execution): string {
  const { name } = task.intent.node;
  const brokeBoot = baselineOf(journal.entry(name))?.effects?.brokeBoot;
  return `${brokeBoot ? `Talos refuses the previous config too, so don't reboot ${name}. ` : ""}No further node was started`;
}

/** Tells a revert that didn't help from one that couldn't be made. */
function describeFailedRevert(name: string, error: UserError) {
  const [symptom] = findUnhealthy(error)?.symptoms ?? [];
  if (symptom !== undefined && isLoss(symptom)) {
    return {
      state: `${name} has the problem without the change too, so the change may be good: ${symptom.text}`,
      hint: withPodAdvice(
        symptom,
        "Fix that, then run `<command>`. If it is only slow after a boot, raise `operations.rebootTimeout`.",
      ),
    };
  }
  if (symptom !== undefined) {
    return {
      state: `${name} hasn't recovered after its revert: ${symptom.text}`,
      hint: "Check the node: the change may not be the only cause. Revert the commit before the next `sync`.",
    };
  }

  const next = "Revert the commit, then run `sync`.";
  const hasOwnHint = ["gate_refused", "waiting"].includes(error.code) && error.hint !== undefined;
  return { state: `The revert has failed. ${error.message}`, hint: hasOwnHint ? `${error.hint} ${next}` : next };
}
