import type { OperationState, Reason } from "../../operations/state/operation.ts";

/** An operation's state as people read it. Outputs and JSON say `paused` for a scheduled operation too. */
export type ShownState = OperationState | "scheduled";

/** Tells a sync that goes on by itself in its maintenance window from an operation that something holds up. */
export function shownState(progress: {
  readonly state: OperationState;
  readonly reason?: Pick<Reason, "isScheduled">;
}): ShownState {
  return progress.reason?.isScheduled ? "scheduled" : progress.state;
}
