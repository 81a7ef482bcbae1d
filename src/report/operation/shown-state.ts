import type { OperationState, Reason } from "../../operations/state/operation.ts";

/** An operation's state for display. Outputs and JSON use `paused` instead of `scheduled`. */
export type ShownState = OperationState | "scheduled";

/** Returns the state to display: `scheduled` if the sync resumes automatically in its maintenance window. */
export function shownState(progress: {
  readonly state: OperationState;
  readonly reason?: Pick<Reason, "isScheduled">;
}): ShownState {
  return progress.reason?.isScheduled ? "scheduled" : progress.state;
}
