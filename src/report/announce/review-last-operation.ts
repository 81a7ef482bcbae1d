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
  /** An operation is running or will resume, or nothing is on record. */
  | { readonly kind: "nothing-to-say" }
  /** The last operation didn't succeed, but its journal is gone or was discarded. */
  | { readonly kind: "over" }
  /** `isNews` means that nobody was notified: the CLI was killed or the next run never resumed the operation. */
  | { readonly kind: "unfinished"; readonly operation: Unfinished; readonly isNews: boolean };

interface Unfinished extends Pick<OperationRecord, "id" | "command"> {
  readonly state: OperationState;
  readonly reason: string;
}

interface ReviewPorts {
  readonly clock: Pick<Clock, "now">;
  readonly lock: Pick<ClusterLock, "read">;
  readonly audit: Pick<AuditTrail, "readHistory" | "saveEntry">;
}

const abandoned = "The operation should have continued in another run, but that run never resumed it";
const unresolved = "The operation hasn't been resumed or aborted";
const maxHandoverMs = 3_600_000;
const killed = "The operation's process ended without a result, so a node may be down or cordoned";

/**
 * Classifies the last operation from its signed journal, and closes the history entry of a process that died.
 *
 * Others can write the history, so the history must not hide an unfinished operation or add text to a notice.
 *
 * @throws UserError `kubernetes_unreachable`, `kubernetes_failed`
 */
export async function reviewLastOperation({ lock, audit, clock }: ReviewPorts, abortable: Abortable): Promise<Review> {
  const state = await lock.read(abortable);
  const entries = await audit.readHistory(abortable);
  const isBusy = state.kind === "person" || (state.kind === "operation" && !state.expired);
  if (isBusy) return { kind: "nothing-to-say" };

  const { record } = state;
  if (record === undefined || record.status.kind === "discarded") {
    const [last] = entries;
    return { kind: last === undefined || last.state === "succeeded" ? "nothing-to-say" : "over" };
  }

  const { id, command } = record;
  const unfinished = (state: OperationState, reason: string, { isNews = false } = {}): Review => {
    return { kind: "unfinished", operation: { id, command, state, reason }, isNews };
  };
  const wasApprovedOnGitHub = record.approval !== undefined;
  if (isAbandoned(record, clock.now())) return unfinished("paused", abandoned, { isNews: wasApprovedOnGitHub });

  const entry = entries.find((candidate) => candidate.id === id);
  if (entry?.state === "running" && (stateOf(record) === "running" || stateOf(record) === "cancelled")) {
    await audit.saveEntry({ ...entry, state: "cancelled", reason: killed }, abortable);
    // A workflow run reports its own interruption, but nothing reports a killed CLI.
    const wasRunFromCli = entry.url === undefined;
    return unfinished("cancelled", killed, { isNews: wasRunFromCli });
  }

  if (stateOf(record) === "running") return unfinished("cancelled", killed);
  return isStuck(record) ? unfinished(stateOf(record), unresolved) : { kind: "nothing-to-say" };
}

function isAbandoned(record: OperationRecord, now: number): boolean {
  const awaitsRun = stateOf(record) === "handed-over" || isBetweenJobs(record);
  return awaitsRun && now - pauseTimeOf(record) > maxHandoverMs;
}
