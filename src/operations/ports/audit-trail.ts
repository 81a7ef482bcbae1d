/** The port to the records that the cluster keeps for people. No decision depends on them. */

import type { Abortable } from "../../health/probes.ts";
import type { HistoryEntry, StoredHistory } from "../state/history.ts";

export interface NodeEvent {
  /** The name of the Node object. */
  readonly node: string;
  readonly type: "Normal" | "Warning";
  /** In UpperCamelCase, as Kubernetes asks. */
  readonly reason: string;
  readonly message: string;
  /** Unix milliseconds. */
  readonly at: number;
}

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface AuditTrail {
  readHistory(abortable: Abortable): Promise<StoredHistory>;
  /** Adds or replaces the entry with this id and start, and removes the oldest ones if there are too many. */
  saveEntry(entry: HistoryEntry, abortable: Abortable): Promise<void>;
  removeEntry(entry: HistoryEntry, abortable: Abortable): Promise<void>;
  postEvent(event: NodeEvent, abortable: Abortable): Promise<void>;
}
