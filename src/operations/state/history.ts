/** The history as it is stored in the cluster. Its texts were redacted before they were stored. */

import type { NodeState, OperationState } from "./operation.ts";

/** What one process did for an operation. A `continue` adds another entry with the same id. */
export interface HistoryEntry {
  readonly id: string;
  readonly command: string;
  readonly revision: string;
  readonly isResumed: boolean;
  readonly requester: string;
  readonly approvedBy: readonly string[];
  /** The workflow run. Missing for the CLI. */
  readonly url?: string;
  /** Unix milliseconds, as is `endedAt`. */
  readonly startedAt: number;
  readonly endedAt?: number;
  /** It stays `running` if the process dies. */
  readonly state: OperationState;
  readonly reason?: string;
  readonly changes: readonly HistoryChange[];
}

/** The nodes with the same planned change and the same outcome. */
export interface HistoryChange {
  readonly nodes: readonly string[];
  /** Usually as in the plan: `v1.13.8 → v1.13.9, reboots`. */
  readonly summary: string;
  readonly state: NodeState;
}

/** An entry as people see it. One that never ended is `interrupted` if the journal shows that, and otherwise `unknown`. */
export type PastOperation = Omit<HistoryEntry, "state"> & {
  readonly state: OperationState | "interrupted" | "unknown";
};

export interface HistoryReport {
  /** Newest first. */
  readonly operations: readonly PastOperation[];
}
