/** Finds out each night whether the last operation still needs a person. No other process may be left to say so. */

import type { Abortable } from "../../health/probes.ts";
import type { AuditTrail } from "../../operations/ports/audit-trail.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import type { HistoryChange, HistoryEntry } from "../../operations/state/history.ts";
import { isBetweenJobs, isWaiting, type OperationRecord } from "../../operations/state/operation-record.ts";

export type Review =
  /** An operation is running or will resume, or nothing is on record. */
  | { readonly kind: "nothing-to-say" }
  /** The last operation didn't succeed, but nothing is left of it, or it was given up. */
  | { readonly kind: "over" }
  /** `isNews`: nobody has been told, because it was killed in a terminal or its next run got lost. */
  | { readonly kind: "unfinished"; readonly entry: HistoryEntry; readonly isNews: boolean };

interface ReviewPorts {
  readonly clock: Pick<Clock, "now">;
  readonly lock: Pick<ClusterLock, "read">;
  readonly audit: Pick<AuditTrail, "readHistory" | "saveEntry">;
}

const abandoned = "The operation should have continued in another run, but that run never resumed it";
const maxHandoverMs = 3_600_000;
const killed = "Its process ended without a result, so a node may be down or cordoned";

/**
 * Compares the newest entry of the history with the journal. It ends the entry of a process that has died.
 *
 * @throws UserError `kubernetes_unreachable`, `kubernetes_failed`
 */
export async function reviewLastOperation({ lock, audit, clock }: ReviewPorts, abortable: Abortable): Promise<Review> {
  const state = await lock.read(abortable);
  const [entry] = (await audit.readHistory(abortable)).entries;
  const isBusy = state.kind === "person" || (state.kind === "operation" && !state.expired);
  if (isBusy || entry === undefined || entry.state === "succeeded") return { kind: "nothing-to-say" };

  const { record } = state;
  if (record?.id !== entry.id || record.givenUpBy !== undefined) return { kind: "over" };
  if (isAbandoned(record, clock.now())) {
    return {
      kind: "unfinished",
      entry: { ...entry, state: "paused", reason: abandoned },
      isNews: entry.url !== undefined,
    };
  }
  if (entry.state !== "running") {
    const needsPerson = isWaiting(record) || entry.state === "failed" || entry.changes.some(isUnsettled);
    return needsPerson ? { kind: "unfinished", entry, isNews: false } : { kind: "nothing-to-say" };
  }

  const ended = { ...entry, state: "cancelled", reason: killed } as const;
  await audit.saveEntry(ended, abortable);
  return { kind: "unfinished", entry: ended, isNews: entry.url === undefined };
}

function isUnsettled({ state }: HistoryChange): boolean {
  return state === "failed" || state === "running";
}

function isAbandoned(record: OperationRecord, now: number): boolean {
  const awaitsRun = record.state === "handed-over" || isBetweenJobs(record);
  return awaitsRun && now - (record.pausedAt ?? now) > maxHandoverMs;
}
