/** The port to the records that the cluster keeps for people. Others can write them, so they never permit anything. */

import type { Abortable } from "../../health/probes.ts";
import type { HistoryEntry } from "../state/history.ts";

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
  /** Lists the entries, newest first. It leaves out whatever isn't one. */
  readHistory(abortable: Abortable): Promise<readonly HistoryEntry[]>;
  /** Adds or replaces the entry with this id and start, and removes the oldest ones if there are too many. */
  saveEntry(entry: HistoryEntry, abortable: Abortable): Promise<void>;
  removeEntry(entry: HistoryEntry, abortable: Abortable): Promise<void>;
  postEvent(event: NodeEvent, abortable: Abortable): Promise<void>;
}
