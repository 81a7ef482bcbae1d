/** Checks each night whether the last operation requires action. Its own process may have died without reporting. */

import type { Abortable } from "../../health/probes.ts";
import type { AuditTrail } from "../../operations/ports/audit-trail.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import type { OperationState } from "../../operations/state/operation.ts";
import { isBetweenJobs, type OperationRecord } from "../../operations/state/operation-record.ts";
import { pauseTimeOf, stateOf } from "../../operations/state/operation-status.ts";
import { isStuck } from "../sync-state.ts";

export type Review =
  /** The cluster is locked, the last operation has succeeded or isn't stuck, or nothing is on record. */
  | { readonly kind: "nothing-to-say" }
  /** The last operation didn't succeed, but its journal is gone or was discarded. */
  | { readonly kind: "over" }
  /** `isNews` means that nobody was notified: the CLI was killed or the next run never resumed the operation. */
  | { readonly kind: "unfinished"; readonly operation: Unfinished; readonly isNews: boolean };

interface Unfinished extends Pick<OperationRecord, "id" | "command" | "revision" | "startedAt"> {
  readonly state: OperationState;
  readonly reason: string;
}

interface ReviewPorts {
  readonly clock: Pick<Clock, "now">;
  readonly lock: Pick<ClusterLock, "read">;
  readonly audit: Pick<AuditTrail, "readHistory" | "saveEntry">;
}

const neverResumedReason = "The operation should have continued in another run, but that run never resumed it";
const unresolvedReason = "The operation hasn't been resumed or aborted";
const maxHandoverMs = 3_600_000;
const killedReason = "The operation's process ended without a result, so a node may be down or cordoned";

/**
 * Classifies the last operation from its signed journal, and closes the history entry of a process that died.
 *
 * Others can write the history, so the history must not hide an unfinished operation or add text to a notice.
 *
 * @throws UserError `kubernetes_unreachable`, `kubernetes_failed`
 */
export async function reviewLastOperation({ lock, audit, clock }: ReviewPorts, abortable: Abortable): Promise<Review> {
  const lockState = await lock.read(abortable);
  const entries = await audit.readHistory(abortable);
  const isBusy = lockState.kind === "person" || (lockState.kind === "operation" && !lockState.expired);
  if (isBusy) return { kind: "nothing-to-say" };

  const { record } = lockState;
  if (record === undefined || record.status.kind === "discarded") {
    const [last] = entries;
    return { kind: last === undefined || last.state === "succeeded" ? "nothing-to-say" : "over" };
  }

  const { id, command, revision, startedAt } = record;
  const unfinished = (state: OperationState, reason: string, { isNews = false } = {}): Review => {
    return { kind: "unfinished", operation: { id, command, revision, startedAt, state, reason }, isNews };
  };
  const wasApprovedOnGitHub = record.approval !== undefined;
  if (isAbandoned(record, clock.now()))
    return unfinished("paused", neverResumedReason, { isNews: wasApprovedOnGitHub });

  // No process holds the lock, so a journal or a history entry that still says `running` was left by a dead process.
  const journalState = stateOf(record);
  const entry = entries.find((candidate) => candidate.id === id);
  if (entry?.state === "running" && (journalState === "running" || journalState === "cancelled")) {
    await audit.saveEntry({ ...entry, state: "cancelled", reason: killedReason }, abortable);
    // A workflow run reports its own interruption, but nothing reports a killed CLI.
    const wasRunFromCli = entry.url === undefined;
    return unfinished("cancelled", killedReason, { isNews: wasRunFromCli });
  }

  if (journalState === "running") return unfinished("cancelled", killedReason);
  return isStuck(record) ? unfinished(journalState, unresolvedReason) : { kind: "nothing-to-say" };
}

function isAbandoned(record: OperationRecord, now: number): boolean {
  const awaitsRun = stateOf(record) === "handed-over" || isBetweenJobs(record);
  return awaitsRun && now - pauseTimeOf(record) > maxHandoverMs;
}
