/** The history as it is stored in the cluster. Its texts were redacted before they were stored. */

import type { Stored } from "../../shared/stored-schema.ts";
import type { historyChangeSchema, historyEntrySchema } from "./history-schema.ts";
import type { OperationState } from "./operation.ts";

export type HistoryEntry = Stored<typeof historyEntrySchema>;
export type HistoryChange = Stored<typeof historyChangeSchema>;

/** An entry for display. An entry that never ended is `interrupted` if the journal confirms it, or else `unknown`. */
export type PastOperation = Omit<HistoryEntry, "state"> & {
  readonly state: OperationState | "interrupted" | "unknown";
};

export interface HistoryReport {
  /** Newest first. */
  readonly operations: readonly PastOperation[];
}
