/** The state of a cluster's pending or stuck changes, as used by the dashboard and the drift check. */

import type { LockState } from "../operations/ports/cluster-lock.ts";
import { listUnsettled } from "../operations/state/derive-progress.ts";
import type { LastApplied, Trial } from "../operations/state/merge-schema.ts";
import { isWaiting, type OperationRecord } from "../operations/state/operation-record.ts";
import { type OperationStatus, stateOf } from "../operations/state/operation-status.ts";
import { describeJournal, type JournalContext } from "./describe-journal.ts";

export interface SyncState {
  /** Undefined while the Kubernetes API is down. */
  readonly lock?: LockState;
  /** The latest push or merge, unless its sync is over. */
  readonly push?: PendingPush;
  /** A user aborted a sync, and syncing hasn't been resumed since. */
  readonly isAborted?: boolean;
  readonly applied?: LastApplied;
  /** Only read for the dashboard, and only if an operation is stuck. */
  readonly defaultBranch?: DefaultBranchState;
}

/** Whether the default branch has changed the cluster's files since an operation began. `reason` isn't redacted. */
export type DefaultBranchState =
  /** `sha` is the last commit that changed the cluster's files. */
  | { readonly kind: "changed"; readonly sha: string }
  | { readonly kind: "unchanged" }
  | { readonly kind: "unknown"; readonly reason: string };

export interface PendingPush {
  /** `#12`, or `the push of 3f9a1c2`. */
  readonly name: string;
  /** The commit that has the push's sync check. */
  readonly sha: string;
  /** The push arrived after the unfinished operation had started. */
  readonly isAfterOperation?: boolean;
  /**
   * `waits` means that the sync starts automatically. `was-suspended` means that the push's check still reports a
   * suspension that has ended. In the other states, a user has been notified.
   */
  readonly state: "waits" | "asks" | "blocked" | "failed" | "was-suspended";
}

/** Why a node differs from Git. `isNews` means that nobody was notified, and no automatic sync will fix it. */
export type Difference =
  | { readonly node: string; readonly status: "trial" | "abandoned"; readonly trial: Trial }
  | { readonly node: string; readonly status: "drifted" | "behind" | "upgraded"; readonly isNews: boolean };

export interface PendingOperation {
  readonly record: OperationRecord;
  /** `stuck` means that action is required, and `ended` that a user stopped the operation. */
  readonly state: "running" | "waits" | "stuck" | "ended";
  /** See `JournalSummary.text`. */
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
  if (record.status.kind === "discarded") return { record, text, state: "ended" };
  // `isStuck` comes before `waiting`: an operation that has waited too long requires action, even if it is retried.
  if (isStuck(record)) return { record, text, state: "stuck" };
  if (kind === "waiting")
    return { record, text: lock.kind === "person" ? "waiting for the lock" : text, state: "waits" };
  return { record, text, state: stateOf(record) === "cancelled" ? "ended" : "stuck" };
}

/** Checks whether the push ended without a sync, and can be considered resolved once the nodes match Git. */
export function resolvesWhenInSync({ push, lock }: SyncState): boolean {
  // Matching Git isn't enough while a journal remains: an operation can fail after changing its last node.
  const isIdle = lock?.kind === "free" && (lock.record === undefined || lock.record.status.kind === "discarded");
  return isIdle && push !== undefined && ["asks", "failed", "was-suspended"].includes(push.state);
}

/** Returns the journal, whoever holds the lock. */
export const journalOf = (lock: LockState) => (lock.kind === "person" ? lock.suspended : lock.record);

/** Checks whether an operation failed, was interrupted, waited too long, or was stopped in the middle of a node. */
export function isStuck(record: OperationRecord): boolean {
  const byStatus: Record<OperationStatus["kind"], boolean> = {
    failed: true,
    interrupted: true,
    cancelled: listUnsettled(record).length > 0,
    paused: isWaiting(record),
    "handed-over": false,
    running: false,
    recovering: false,
    succeeded: false,
    refused: false,
    discarded: false,
  };
  return byStatus[record.status.kind];
}

/** Groups the nodes that differ for the same reason. */
export function groupDifferences(differences: readonly Difference[]) {
  const groups = Map.groupBy(differences, (one) => ("trial" in one ? one.trial.pullRequest : one.status));
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((first) => ({ first, nodes: [...new Set(group.map(({ node }) => node))] })),
  );
}
