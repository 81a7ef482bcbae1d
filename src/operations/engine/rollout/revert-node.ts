/** Takes a change off a node that has failed with it, and off the nodes that got the same config before. */

import { isLoss, isMismatch, type Symptom } from "../../../health/node-symptoms.ts";
import { ignoreUserError, UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import type { Failure } from "../../rules/rollout.ts";
import { baselineOf, hasRebootedFor, type OperationRecord } from "../../state/operation-record.ts";
import { describePendingReboot, pendingReboot } from "../../state/pending-reboot.ts";
import { rebootNode } from "../../steps/reboot-node.ts";
import { effectHint, intendedLossHint, withPodAdvice } from "../../steps/verify-node.ts";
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
  const intended = symptom?.kind === "ability" ? ` ${intendedLossHint}` : "";
  return `Fix or revert the change, then run \`<command>\`.${intended}${slow}`;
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
    const unfinished = await needsReboot(revert, execution);
    if (unfinished !== undefined) return unfinished;

    const message = `${failure}. ${await verifyRevert(task, execution)}. ${describeExtent(revert, execution)}`;
    // The pod that has failed is healthy or gone by now, so its log would show nothing.
    const hint = [revert.symptom?.advice, fixHint(revert)].filter(Boolean).join(" ");
    return new UserError(message, { code: "canary_failed", hint, log });
  } catch (error) {
    return notReverted(revert, error, execution);
  }
}

/** Creates the error for a node that has its previous config, if that can't take effect without a reboot. */
export async function needsReboot(revert: Revert, execution: Execution): Promise<UserError | undefined> {
  const { node } = revert.task.intent;
  const before = baselineOf(execution.journal.entry(node.name));
  if (before?.keptUntilReboot === undefined) return undefined;

  const reading = await execution.ports.probes.nodes.observe(node, execution);
  const pending = pendingReboot(before, reading.kind === "read" ? reading.facts : undefined);
  if (pending === undefined) return undefined;

  // The node needs its reboot in any case, but what the rest of the config has broken can recover now.
  await verifyRevert(revert.task, execution).catch(ignoreUserError);
  const { message, hint } = describePendingReboot(node.name, pending);
  return new UserError(`${revert.failure}. ${message}. ${describeExtent(revert, execution)}`, {
    code: "canary_not_reverted",
    hint: `${hint} Then revert the commit, and run \`sync\`.`,
    log: revert.log,
  });
}

/** Creates the error for a revert that has failed, or hasn't helped. */
export function notReverted(revert: Revert, error: unknown, execution: Execution): UserError {
  if (!(error instanceof UserError)) throw error;
  const { state, hint } = describeFailedRevert(revert.task.intent.node.name, error, execution);
  const message = `${revert.failure}. ${state}. ${describeExtent(revert, execution)}`;
  return new UserError(message, { code: "canary_not_reverted", hint, log: revert.log, cause: error });
}

function describeExtent({ task }: Revert, { journal }: Execution): string {
  const { name } = task.intent.node;
  const brokeBoot = baselineOf(journal.entry(name))?.effects?.brokeBoot;
  return `${brokeBoot ? `Talos refuses the previous config too, so don't reboot ${name}. ` : ""}No further node was started`;
}

/** Tells a revert that didn't help from one that couldn't be made. */
function describeFailedRevert(name: string, error: UserError, { journal }: Execution) {
  const [symptom] = findUnhealthy(error)?.symptoms ?? [];
  const entry = journal.entry(name);
  if (symptom !== undefined && isLoss(symptom) && isChangeGone(name, journal.current())) {
    const hint = "Fix that, then run `<command>`. If it is only slow after a boot, raise `operations.rebootTimeout`.";
    const state = `${name} has the problem without the change too, so the change may be good: ${symptom.text}`;
    return { state, hint: withPodAdvice(symptom, hint) };
  }

  const next = "Revert the commit, then run `sync`.";
  if (symptom !== undefined) {
    const otherwise = hasRebootedFor(entry) ? "the change isn't its only cause" : `run \`reboot ${name}\``;
    const hint = withPodAdvice(symptom, `${next} If the problem stays, ${otherwise}.`);
    return { state: `${name} hasn't recovered after its revert: ${symptom.text}`, hint };
  }

  const kept = baselineOf(entry)?.keptUntilReboot;
  if (kept !== undefined && error.code === "unreachable") {
    const state = `${describePendingReboot(name, kept).message}. ${error.message}`;
    return { state, hint: `Restart ${name} at its console. ${next}` };
  }

  const hasOwnHint = ["gate_refused", "waiting"].includes(error.code) && error.hint !== undefined;
  return { state: `The revert has failed. ${error.message}`, hint: hasOwnHint ? `${error.hint} ${next}` : next };
}

/** Only a reboot is sure to end all that a config has done, and a change can also harm a node from another one. */
function isChangeGone(name: string, { nodes, change, startedAt }: OperationRecord): boolean {
  const hasTakenOver = change !== undefined && change.since < startedAt;
  return !hasTakenOver && nodes.every((entry) => (entry.name === name ? hasRebootedFor(entry) : !entry.verified));
}
