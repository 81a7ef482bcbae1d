/**
 * Reverts a change on the node where it failed, and on the nodes that received the same config earlier.
 *
 * The rules act on the code of the returned error. `canary_failed` means that the node is healthy again, which counts
 * as proof against the change. `canary_not_reverted` means that the revert failed, is incomplete, or didn't help.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import {
  isMismatch,
  isRegression,
  isUnreachableSymptom,
  type Symptom,
  waitsForTime,
} from "../../../health/node-symptoms.ts";
import { revertHint } from "../../../health/repair.ts";
import { ignoreUserError, UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { JournalUpdate } from "../../execution/journal.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import { obstacleOfSymptoms } from "../../rules/classify-failure.ts";
import { meaningOf } from "../../rules/obstacles.ts";
import type { Failure } from "../../rules/rollout.ts";
import { mayHaveRebooted } from "../../state/node-attempt.ts";
import {
  baselineOf,
  isUndoing,
  type NodeRecord,
  type OperationRecord,
  openChangeOf,
} from "../../state/operation-record.ts";
import { describePendingReboot, pendingReboot } from "../../state/pending-reboot.ts";
import { gitRevertHint } from "../../state/revert-hint.ts";
import { rebootNode } from "../../steps/reboot-node.ts";
import { intendedRegressionHint, keepIneffectiveHint, timeSyncHint, withPodAdvice } from "../../steps/unhealthy.ts";
import { beginLateRevert } from "./late-revert.ts";
import { LostConfigError } from "./previous-config.ts";
import { type Restoration, restorePreviousState, verifyRevert } from "./restore-node.ts";

interface Revert extends Restoration {
  readonly log?: string;
  /** The first symptom of the failure. */
  readonly symptom?: Symptom;
  readonly limit?: Failure["limit"];
}

const retryAfterTimeSync = `${timeSyncHint} Then run \`<command>\`.`;

function fixHint({ symptom, limit }: Revert): string {
  // A resumed revert only has the failure's message, so it can't tell whether the change is the likely cause.
  if (symptom === undefined) return "When the cause is fixed, run `<command>`.";
  if (waitsForTime(symptom)) return retryAfterTimeSync;
  if (isMismatch(symptom)) return `Fix or revert the change, then run \`<command>\`. ${keepIneffectiveHint}`;
  const slow = limit ? ` If the node was just slow, raise \`operations.${limit}\`.` : "";
  const intended = symptom.kind === "ability" ? ` ${intendedRegressionHint}` : "";
  return `Fix or revert the change, then run \`<command>\`.${intended}${slow}`;
}

/**
 * Reverts a node that its change has broken, or finishes an interrupted revert. Returns the error to report.
 *
 * @param failure undefined if an earlier run has begun the revert
 */
export async function revertHarm(
  { node, entry }: NodeView,
  task: NodeTask,
  failure: Failure | undefined,
  execution: Execution,
): Promise<UserError> {
  const { message = storedFailure(entry), log, limit, symptoms } = failure ?? {};
  const revert = { task, cause: "harm", failure: message, log, limit, symptom: symptoms?.[0] } as const;

  // A `watch` action examines a node again after its task. Other nodes may have the change by then.
  const failedAfterVerification = failure?.action === "watch" && entry?.phase.kind !== "reverting";
  const isRevertPossible = !failedAfterVerification || (await beginLateRevert(node, revert, execution));
  if (!isRevertPossible) {
    const hint = `${gitRevertHint([node.name], execution.journal.current())} If the change isn't the cause, fix the node and run \`continue\`.`;
    return new UserError(message, { code: "node_failed", hint, log });
  }
  return revertNode(revert, execution);
}

/** Returns the message of the failure for which an earlier run has begun a revert. */
export function storedFailure(entry: NodeRecord | undefined): string {
  return entry?.phase.kind === "reverting" ? entry.phase.failure : "";
}

/** Returns the task that has changed a node, maybe in an earlier round. A revert takes its reboot mode from it. */
export function lastTaskOf(node: Node, { previousStates, cluster }: Execution, current?: NodeTask): NodeTask {
  return previousStates.get(node.name)?.task ?? current ?? rebootNode(node, cluster.operations.rebootMode);
}

/**
 * Reverts a config on a healthy node, because the change failed on another node.
 *
 * The node keeps the config if it was changed manually since, or if this run doesn't have the previous config.
 * @returns the journal update, which the rollout applies before its next observation
 * @throws UserError if the previous config can't be applied, or the node is unhealthy afterward
 */
export async function undoChange(
  { node, entry }: NodeView,
  task: NodeTask,
  execution: Execution,
): Promise<JournalUpdate> {
  const { journal } = execution;
  const revert = {
    task,
    cause: "other-node",
    failure: storedFailure(entry) || `The change applied to ${node.name} failed on another node`,
  } as const;
  const isRevertPossible = isUndoing(entry) || (await beginLateRevert(node, revert, execution));
  if (!isRevertPossible) return () => undefined;

  try {
    await restorePreviousState(revert, execution);
  } catch (error) {
    if (error instanceof LostConfigError) return () => journal.note(node.name, { kind: "keep" });
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`The rollback of ${node.name} failed. ${error.message}`, { ...error, cause: error });
  }

  const pendingRebootError = await findPendingRebootError(revert, execution);
  if (pendingRebootError !== undefined) throw pendingRebootError;

  try {
    await verifyRevert(task, execution);
    return () => journal.note(node.name, { kind: "restored" });
  } catch (error) {
    const before = execution.previousStates.get(node.name)?.before;
    if (!(error instanceof UserError) || before?.config === undefined || !isOwnHarm(error, entry, execution))
      throw error;
    return () => journal.note(node.name, { kind: "revert", cause: "harm", failure: error.message, before });
  }
}

/** Checks whether the undo has interrupted a change that rebooted the node, and that change has broken the node. */
function isOwnHarm(error: UserError, entry: NodeRecord | undefined, { intent }: Execution): boolean {
  const symptoms = findUnhealthy(error)?.symptoms;
  const wasInterrupted = mayHaveRebooted(entry) && openChangeOf(entry)?.changeKind !== undefined;
  if (!wasInterrupted || symptoms === undefined || symptoms.some(isUnreachableSymptom)) return false;
  return meaningOf(obstacleOfSymptoms(symptoms, entry), intent.consents) === "harm";
}

/** Restores and verifies the node. Even a successful revert returns an error, because the operation has failed. */
async function revertNode(revert: Revert, execution: Execution): Promise<UserError> {
  const { task, failure, log } = revert;
  // The change may have broken the Kubernetes API, so the revert's writes must not depend on the lock.
  execution.journal.beginRepair();

  try {
    await restorePreviousState(revert, execution);
    const pendingRebootError = await findPendingRebootError(revert, execution);
    if (pendingRebootError !== undefined) return pendingRebootError;

    const state = await verifyRevert(task, execution);
    const message = `${failure}. ${state.message}. ${describeStop(revert, execution)}`;
    // The pod that has failed is healthy or gone by now, so its log would show nothing.
    const hint = [revert.symptom?.advice, state.hint ?? fixHint(revert)].filter(Boolean).join(" ");
    return new UserError(message, { code: "canary_failed", hint, log });
  } catch (error) {
    return failedRevertError(revert, error, execution);
  }
}

/** Returns an error if the restored config needs a reboot to take effect, and otherwise undefined. */
export async function findPendingRebootError(revert: Revert, execution: Execution): Promise<UserError | undefined> {
  const { node } = revert.task.intent;
  const before = baselineOf(execution.journal.entry(node.name));
  if (before?.keptUntilReboot === undefined) return undefined;

  const reading = await execution.ports.probes.nodes.observe(node, execution);
  const pending = pendingReboot(before, reading.kind === "read" ? reading.facts : undefined);
  if (pending === undefined) return undefined;

  // The node needs its reboot in any case, but what the rest of the config has broken can recover now.
  await verifyRevert(revert.task, execution).catch(ignoreUserError);
  const { message, hint } = describePendingReboot(node.name, pending);
  // The reboot replaces this operation, so the sync no longer recognizes the revert, which would need no consent.
  const sync = execution.intent.consents.allow?.includes("network")
    ? "`sync --allow network`, which accepts that the network settings of the other nodes change back"
    : "`sync`";
  return new UserError(`${revert.failure}. ${message}. ${describeStop(revert, execution)}`, {
    code: "canary_not_reverted",
    hint: `${hint} Then revert the commit, and run ${sync}.`,
    log: revert.log,
  });
}

/** Creates the error for a revert that has failed, or hasn't helped. */
export function failedRevertError(revert: Revert, error: unknown, execution: Execution): UserError {
  if (!(error instanceof UserError)) throw error;
  const { state, hint } = describeFailedRevert(revert, error, execution);
  const message = `${revert.failure}. ${state}. ${describeStop(revert, execution)}`;
  const log = [revert.log, error.log].filter(Boolean).join("\n\n") || undefined;
  return new UserError(message, { code: "canary_not_reverted", hint, log, cause: error });
}

function describeStop({ task }: Revert, { journal }: Execution): string {
  const { name } = task.intent.node;
  const brokeBoot = baselineOf(journal.entry(name))?.effects?.brokeBoot;
  return `${brokeBoot ? `Talos rejects the previous config too, so don't reboot ${name}. ` : ""}The rollout was stopped`;
}

/** Returns the node's state and a hint, for a revert that either failed or didn't fix the problem. */
function describeFailedRevert(revert: Revert, error: UserError, { journal }: Execution) {
  const { name } = revert.task.intent.node;
  if (error instanceof LostConfigError) return { state: error.message, hint: error.hint };

  // The error has a symptom if the node was restored but failed verification. Otherwise the revert itself failed.
  const [symptom] = findUnhealthy(error)?.symptoms ?? [];
  const entry = journal.entry(name);
  const persists = symptom !== undefined && (isRegression(symptom) || symptom.text === revert.symptom?.text);
  if (persists && isChangeGone(name, journal.current())) {
    const hint = waitsForTime(symptom)
      ? retryAfterTimeSync
      : "Fix the problem, then run `<command>`. If the node is just slow to start, raise `operations.rebootTimeout`.";
    const state = `${name} still has the problem after the rollback, so the change may not be the cause: ${symptom.text}`;
    return { state, hint: withPodAdvice(symptom, hint) };
  }

  if (symptom !== undefined) {
    const otherwise = mayHaveRebooted(entry) ? "the change isn't its only cause" : `run \`reboot ${name}\``;
    const hint = waitsForTime(symptom)
      ? retryAfterTimeSync
      : withPodAdvice(symptom, `${revertHint} If the problem persists, ${otherwise}.`);
    return { state: `${name} didn't recover after the rollback: ${symptom.text}`, hint };
  }

  const kept = baselineOf(entry)?.keptUntilReboot;
  if (kept !== undefined && error.code === "unreachable") {
    const state = `${describePendingReboot(name, kept).message}. ${error.message}`;
    return { state, hint: `Restart ${name} at its console. ${revertHint}` };
  }

  const hasOwnHint = ["gate_refused", "waiting"].includes(error.code) && error.hint !== undefined;
  return {
    state: `The rollback failed. ${error.message}`,
    hint: hasOwnHint ? `${error.hint} ${revertHint}` : revertHint,
  };
}

/**
 * Checks that no effect of the change can remain: the node was rebooted, and no other node has the change.
 * Only a reboot reliably clears a config's effects, and a change on one node can also break another node.
 */
function isChangeGone(name: string, { nodes, changedValues, startedAt }: OperationRecord): boolean {
  // A takeover inherits `since` from the failed operation, whose change may be on nodes that this journal doesn't show.
  const hasTakenOver = changedValues.since < startedAt;
  return !hasTakenOver && nodes.every((entry) => (entry.name === name ? mayHaveRebooted(entry) : !entry.verified));
}
