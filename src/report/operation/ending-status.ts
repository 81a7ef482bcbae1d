/** Decides what an operation's ending means for the user. Comments, notifications and the dashboard all use this. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { isLateWarning, type OperationProgress } from "../../operations/state/operation.ts";
import { timeLimitCode } from "../../operations/state/operation-record.ts";
import { inComment, type Reader } from "../complete-hint.ts";
import { isActionRequired, type Status, statuses } from "../status.ts";

/** An operation's progress, or only its command, state and reason if no progress is available. */
export type Ending =
  Safe<OperationProgress> | Pick<Safe<OperationProgress>, "command" | "cluster" | "hasNeighbors" | "state" | "reason">;

/** The codes of routine pauses, which a workflow run resumes automatically. */
const plannedPauses: readonly string[] = [timeLimitCode, "superseded", "held"];
/** The codes of refusals that a user has just caused, which therefore need no notification. */
const withdrawals: readonly string[] = ["cancelled", "comment_changed", "rerun_refused"];

/** Decides what kind of notice an outcome gets, if any. */
export function eventOf(ending: Ending, reader: Reader): Notice["event"] | undefined {
  return statuses[statusOf(ending, reader)].event;
}

/** Checks whether an operation that ended in a workflow run requires a user's action. */
export function requiresAction(ending: Ending): boolean {
  return isActionRequired({ event: eventOf(ending, inComment) });
}

/** Classifies an operation's start or ending. `statuses` says what each status means for the user. */
export function statusOf(ending: Ending, reader: Reader): Status {
  // In a terminal, nothing resumes a pause automatically, and a stop without `abort` is the user's own Ctrl-C.
  const isInTerminal = reader.kind === "terminal";
  const { state, reason } = ending;
  const code = reason?.code ?? "";
  switch (state) {
    case "running":
      return state;
    case "succeeded":
      return problemsOf(ending).length > 0 ? "warned" : "done";
    case "failed":
      return state;
    case "refused":
      return withdrawals.includes(code) ? "ended" : state;
    case "paused":
      if (reason?.isScheduled) return "scheduled";
      return !isInTerminal && plannedPauses.includes(code) ? "waits" : "stuck";
    case "handed-over":
      // A handover only has a reason if no run could take over.
      return reason ? "stuck" : "waits";
    case "cancelled": {
      const isBetweenNodes = unsettledNodesOf(ending).length === 0;
      const wasAskedFor = isInTerminal || reason?.by !== undefined;
      return wasAskedFor && isBetweenNodes ? "ended" : "interrupted";
    }
    default:
      return state satisfies never;
  }
}

/** Lists the nodes that a cancellation left in the middle of a change. */
export function unsettledNodesOf(ending: Ending): readonly string[] {
  return ("nodes" in ending && ending.unsettledNodes) || [];
}

/** Lists the reason and the late warnings. A success only has a reason if its lock couldn't be released. */
export function problemsOf(ending: Ending) {
  const warnings = "findings" in ending ? ending.findings.filter(isLateWarning) : [];
  return ending.reason ? [ending.reason, ...warnings] : warnings;
}
