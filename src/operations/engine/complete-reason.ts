import { shortList } from "../../shared/plain-text.ts";
import type { ExecutionResult } from "../execution/execution.ts";
import type { Journal } from "../execution/journal.ts";
import { hasRecordedCordon, isUnfinishedAfterCordon, mayBeCordoned } from "../state/node-attempt.ts";
import { isFinal, type Reason } from "../state/operation.ts";
import {
  hasUnverifiedChange,
  isUndoing,
  type NodeRecord,
  namesWithFault,
  undoesNetwork,
  waitingCode,
} from "../state/operation-record.ts";
import { gitRevertHint, withRevertHint } from "../state/revert-hint.ts";
import { finishUndoHint } from "./gates/gate-network.ts";
import { storedFailure } from "./rollout/revert-node.ts";

/** Returns the result's reason, with the nodes that are still cordoned and the advice on how to revert. */
export function completeReason(result: ExecutionResult, journal: Journal): Reason | undefined {
  const { state, reason } = result;
  if (reason === undefined) return undefined;

  // A pause normally removes the cordons, so it only mentions those that are left.
  const cordoned = journal.nodes().filter(state === "paused" ? mayBeCordoned : isUnfinishedAfterCordon);
  return withRevertAdvice(withCordons(withUnfinishedUndo(reason, journal), cordoned, journal), result, journal);
}

function withUnfinishedUndo(reason: Reason, journal: Journal): Reason {
  const undoing = journal.nodes().filter(isUndoing);
  if (undoing.length === 0) return reason;

  const names = undoing.map(({ name }) => name);
  const cause = undoing.find(undoesNetwork);
  const message = `${reason.message}. The rollback isn't complete on ${shortList(names, 10)}`;
  if (cause === undefined) return { ...reason, message };
  return { ...reason, message: `${message}, after ${storedFailure(cause)}`, hint: reason.hint ?? finishUndoHint };
}

/** Appends each node's cordon state to a reason. Uses the journal, because Kubernetes may be unreachable. */
function withCordons(reason: Reason, cordoned: readonly NodeRecord[], journal: Journal): Reason {
  const describe = ({ name }: NodeRecord): readonly string[] => {
    const writes = journal.writesOn(name);
    const last = writes.findLast(({ step }) => step === "cordon" || step === "uncordon");
    if (!last?.hasSucceeded) return [`${name} may still be cordoned`];
    if (last.step === "cordon") return [`${name} stays cordoned`];
    // The message of a revert already describes the node's state.
    return writes.some(({ step }) => step === "revert") ? [] : [`${name} is uncordoned`];
  };

  return { ...reason, message: [reason.message, ...cordoned.flatMap(describe)].join(". ") };
}

/**
 * Adds the advice to revert in Git. The advice is firm if nodes keep a change that is known to be faulty, and only a
 * suggestion if the operation is stuck and the change may be the cause.
 */
function withRevertAdvice(reason: Reason, { state, recoversSlowly }: ExecutionResult, journal: Journal): Reason {
  const affected = namesWithFault("keeps-bad-change", journal.current());
  if (affected.length > 0)
    return { ...reason, hint: `${reason.hint ?? ""} ${gitRevertHint(affected, journal.current())}`.trim() };

  // Any reboot degrades such storage, and a revert would only reboot the nodes again.
  if (recoversSlowly && journal.nodes().filter(hasUnverifiedChange).every(hasRecordedCordon)) return reason;

  const isCauseKnown = isFinal(reason) || reason.code === "canary_not_reverted";
  const isStuck = (state === "failed" && !isCauseKnown) || reason.code === waitingCode;
  return isStuck ? { ...reason, hint: withRevertHint(reason.hint, journal.current()) } : reason;
}
