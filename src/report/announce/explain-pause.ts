import type { Reason } from "../../operations/state/operation.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { describeJournal, type JournalContext } from "../describe-journal.ts";

const toStartEarlier = "To start earlier, run `<command> --now`.";

/**
 * Adds a hint to a pause for a maintenance window, which says whether the sync will resume automatically.
 *
 * This uses `describeJournal`, so that the operation's own reports agree with `status` and the dashboard.
 */
export function explainPause(
  reason: Reason,
  record: OperationRecord,
  context: Omit<JournalContext, "isRunning">,
): Reason {
  if (reason.code !== "outside_window") return reason;

  const isScheduled = describeJournal(record, { ...context, isRunning: false }).kind === "waiting";
  if (!isScheduled) return { ...reason, hint: `Run \`continue\` in that window. ${toStartEarlier}` };
  return {
    ...reason,
    isScheduled,
    hint: `The sync will start automatically in that window, including any pending config changes. ${toStartEarlier}`,
  };
}
