import type { OperationState, Reason } from "../../operations/state/operation.ts";
import type { Badge } from "../text/terminal.ts";

/** An operation's state for display. Outputs and JSON use `paused` instead of `scheduled`. */
export type ShownState = OperationState | "scheduled";

/** How each state is shown. Later jobs parse `running`, `failed` and `cancelled` in a heading: see command-status.ts. */
export const stateBadges: Readonly<Record<ShownState, Badge>> = {
  running: { icon: "🔄", text: "running", color: "cyan" },
  succeeded: { icon: "✅", text: "done", color: "green" },
  failed: { icon: "❌", text: "failed", color: "red" },
  refused: { icon: "⛔", text: "refused", color: "red" },
  paused: { icon: "⏸️", text: "paused", color: "yellow" },
  cancelled: { icon: "🛑", text: "stopped", color: "yellow" },
  "handed-over": { icon: "🤝", text: "left for another runner", color: "yellow" },
  scheduled: { icon: "🗓️", text: "scheduled", color: "cyan" },
};

/** Returns the state to display: `scheduled` if the sync resumes automatically in its maintenance window. */
export function shownState(progress: {
  readonly state: OperationState;
  readonly reason?: Pick<Reason, "isScheduled">;
}): ShownState {
  return progress.reason?.isScheduled ? "scheduled" : progress.state;
}

/** Writes a state for a heading or a title: `✅ done`. */
export function stateText(state: ShownState): string {
  return `${stateBadges[state].icon} ${stateBadges[state].text}`;
}
