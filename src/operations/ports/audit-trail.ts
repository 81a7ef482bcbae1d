/** The port for the history and Kubernetes events. Others can write these records, so never use them to authorize. */

import type { Abortable } from "../../health/probes.ts";
import type { HistoryEntry } from "../state/history.ts";

export interface NodeEvent {
  /** The name of the Node object. */
  readonly node: string;
  readonly type: "Normal" | "Warning";
  /** The reason in UpperCamelCase, following the Kubernetes convention. */
  readonly reason: string;
  readonly message: string;
  /** Unix milliseconds. */
  readonly at: number;
}

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface AuditTrail {
  /** Lists the history entries, newest first. Invalid entries are skipped. */
  readHistory(abortable: Abortable): Promise<readonly HistoryEntry[]>;
  /** Adds or replaces the entry with this id and start, and removes the oldest ones if there are too many. */
  saveEntry(entry: HistoryEntry, abortable: Abortable): Promise<void>;
  removeEntry(entry: HistoryEntry, abortable: Abortable): Promise<void>;
  postEvent(event: NodeEvent, abortable: Abortable): Promise<void>;
}
