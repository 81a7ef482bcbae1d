/** What is on its way from Git to the nodes, and what is stuck. The dashboard and the drift check both read this. */

import type { LockState } from "../operations/ports/cluster-lock.ts";
import { isWaiting, type OperationRecord, statesIn } from "../operations/state/operation-record.ts";
import { describeJournal, type JournalContext } from "./describe-journal.ts";

export interface SyncState {
  /** Undefined while the Kubernetes API is down. */
  readonly lock?: LockState;
  /** The latest push or merge, unless its sync is over. */
  readonly push?: PendingPush;
}

export interface PendingPush {
  /** `#12`, or `the push of 3f9a1c2`. */
  readonly name: string;
  /** The commit with its check. */
  readonly sha: string;
  /** `waits`: its sync starts by itself. In the other states, a person has been called. */
  readonly state: "waits" | "asks" | "blocked" | "failed";
}

export interface PendingOperation {
  readonly record: OperationRecord;
  /** `stuck`: a person has been called. `ended`: a person has stopped it, so nothing more happens. */
  readonly state: "running" | "waits" | "stuck" | "ended";
  /** As `JournalSummary.text`. */
  readonly text: string;
}

/** Says what the unfinished operation does next, if there is one. `now` is in Unix milliseconds. */
export function pendingOperation(
  { lock }: SyncState,
  { cluster, now }: Omit<JournalContext, "isRunning">,
): PendingOperation | undefined {
  const record = lock && journalOf(lock);
  if (lock === undefined || record === undefined) return undefined;

  const isRunning = lock.kind === "operation" && !lock.expired;
  const { kind, text } = describeJournal(record, { cluster, now, isRunning });
  if (kind === "running") return { record, text, state: kind };
  if (record.givenUpBy !== undefined) return { record, text, state: "ended" };
  if (isStuck(record)) return { record, text, state: "stuck" };
  if (kind === "waiting") return { record, text: lock.kind === "person" ? "waits for the lock" : text, state: "waits" };
  return { record, text, state: record.state === "cancelled" ? "ended" : "stuck" };
}

/** Returns the journal, whoever holds the lock. */
export const journalOf = (lock: LockState) => (lock.kind === "person" ? lock.suspended : lock.record);

/** Checks whether an operation has failed, has waited too long, or was stopped in the middle of a node. */
export function isStuck(record: OperationRecord): boolean {
  return (
    isWaiting(record) || record.state === "failed" || (record.state === "cancelled" && listUnsettled(record).length > 0)
  );
}

/** Names the nodes that an operation has begun to change, and hasn't finished. */
export function listUnsettled(record: OperationRecord): readonly string[] {
  return statesIn(record, []).flatMap(({ name, state }) => (state === "failed" || state === "running" ? name : []));
}
