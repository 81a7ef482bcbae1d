/** Derives a request's progress from a snapshot. It doesn't depend on events, which can be lost or reordered. */

import type { ApprovalRecord } from "./approval-record.ts";
import type { RequestRecord } from "./request-record.ts";
import type { DeploymentReview, PendingEnvironment, RequestRun, RequestSnapshot } from "./request-snapshot.ts";
import type { RunNote } from "./run-note.ts";

export type RequestProgress =
  /** No run is bound to it yet. */
  | { readonly kind: "starting" }
  /** The job is waiting for a runner. */
  | { readonly kind: "queued"; readonly phase: "plan" | "operate" }
  | { readonly kind: "planning" }
  /** Waiting for an environment's reviewers. `pending` is empty if GitHub doesn't name them. */
  | { readonly kind: "in-review"; readonly pending: readonly PendingEnvironment[] }
  /** Waiting for `/talos approve`. */
  | { readonly kind: "awaits-approval"; readonly digest: string }
  /** A second run has to be started to execute the plan. */
  | { readonly kind: "approved"; readonly approval: ApprovalRecord }
  | { readonly kind: "operating" }
  /** Another run resumes the operation and has to be bound. */
  | { readonly kind: "handed-over"; readonly operation: string; readonly nextRun?: number }
  /** The job has ended, but its note isn't available yet. */
  | { readonly kind: "finishing" }
  | RequestEnd;

export interface RequestEnd {
  readonly kind: "ended";
  readonly outcome:
    | "answered"
    | "nothing-to-do"
    | "succeeded"
    | "refused"
    | "failed"
    | "cancelled"
    | "paused"
    | "scheduled"
    | "timed-out"
    | "rejected"
    | "expired";
  readonly code?: string;
  /** The login of the person who rejected it. */
  readonly by?: string;
  /** Whether the operation had started. */
  readonly begun: boolean;
}

/**
 * Works out how far a request has got.
 *
 * An outcome that the run has reported wins, then a rejection by comment, then expiry, then the state of the run.
 */
export function requestProgress(record: Pick<RequestRecord, "expiresAt">, snapshot: RequestSnapshot): RequestProgress {
  const begun = hasBegun(snapshot.run);
  const reported = progressOfNote(noteOf(snapshot, "operate"), true) ?? progressOfNote(noteOf(snapshot, "plan"), false);
  if (reported?.kind === "ended") return reported;

  const { approval } = snapshot;
  if (approval?.decision === "rejected" && !begun) {
    return { kind: "ended", outcome: "rejected", by: approval.person.login, begun };
  }

  const progress = reported ?? progressOfRun(snapshot, begun);
  const canExpire = isWaiting(progress) && !isHandover(snapshot);
  if (canExpire && isExpired(record, snapshot)) return expired(begun);
  return progress;
}

/** Checks whether a request is waiting. Only a waiting request can expire. */
function isWaiting({ kind }: RequestProgress): boolean {
  return kind !== "ended" && kind !== "planning" && kind !== "operating" && kind !== "finishing";
}

/**
 * Checks whether the run took over from another one, or has started one after a pause for its time limit.
 *
 * An operation that started in time doesn't expire during a handover.
 */
function isHandover(snapshot: RequestSnapshot): boolean {
  const { run } = snapshot;
  return (run?.kind === "found" && run.isHandover) || noteOf(snapshot, "operate")?.code === "time_limit";
}

function isExpired({ expiresAt }: Pick<RequestRecord, "expiresAt">, { now }: RequestSnapshot): boolean {
  return Date.parse(now) >= Date.parse(expiresAt);
}

function expired(begun: boolean): RequestEnd {
  return { kind: "ended", outcome: "expired", code: "request_expired", begun };
}

function noteOf({ notes }: RequestSnapshot, phase: RunNote["phase"]): RunNote | undefined {
  return notes.find((note) => note.phase === phase);
}

function progressOfNote(note: RunNote | undefined, begun: boolean): RequestProgress | undefined {
  if (note === undefined) return undefined;
  switch (note.outcome) {
    case "planned":
      return undefined;
    case "handed-over":
      if (note.operation === undefined) return undefined;
      return { kind: "handed-over", operation: note.operation, nextRun: note.nextRun };
    default:
      return { kind: "ended", outcome: note.isScheduled ? "scheduled" : note.outcome, code: note.code, begun };
  }
}

type FoundRun = Extract<RequestRun, { kind: "found" }>;

function hasBegun(run: RequestRun | undefined): boolean {
  return run?.kind === "found" && (run.isHandover || isOperating(run));
}

function isOperating({ operate }: FoundRun): boolean {
  return operate?.hasRunner === true;
}

function progressOfRun(snapshot: RequestSnapshot, begun: boolean): RequestProgress {
  const { run } = snapshot;
  if (run === undefined) return { kind: "starting" };
  if (run.kind === "gone") return { kind: "ended", outcome: "failed", code: "run_deleted", begun };

  const pending = progressOfApproval(snapshot, run);
  if (pending !== undefined) return pending;
  if (run.status === "completed") return outcomeOfRun(snapshot, run, begun);

  const { plan, operate } = run;
  if (operate?.status === "in_progress") return { kind: "operating" };
  if (operate?.status === "completed") return { kind: "finishing" };
  if (run.status === "waiting" || operate?.status === "waiting" || snapshot.pending.length > 0) {
    return { kind: "in-review", pending: snapshot.pending };
  }
  if (operate !== undefined) return { kind: "queued", phase: "operate" };
  if (plan === undefined || plan.status === "queued") return { kind: "queued", phase: "plan" };
  return plan.status === "completed" ? { kind: "finishing" } : { kind: "planning" };
}

/**
 * Returns the progress of a plan that waits for `/talos approve`, or for the run after it.
 *
 * With approval by comment, the first run ends after the plan.
 */
function progressOfApproval(snapshot: RequestSnapshot, run: FoundRun): RequestProgress | undefined {
  const note = noteOf(snapshot, "plan");
  if (note?.outcome !== "planned" || note.approval !== "comment" || note.digest === undefined) return undefined;

  const { approval } = snapshot;
  if (approval === undefined) return { kind: "awaits-approval", digest: note.digest };

  // A run that was created after the approval executes the plan. No further run is needed.
  const predatesApproval = Date.parse(run.createdAt) < Date.parse(approval.at);
  return predatesApproval && !hasBegun(run) ? { kind: "approved", approval } : undefined;
}

function outcomeOfRun(snapshot: RequestSnapshot, run: FoundRun, begun: boolean): RequestProgress {
  const rejection = isOperating(run) ? undefined : rejectionOf(snapshot.reviews);
  if (rejection !== undefined) return { kind: "ended", outcome: "rejected", by: rejection.login, begun };

  switch (run.conclusion) {
    case "cancelled":
      return { kind: "ended", outcome: "cancelled", begun };
    case "timed_out":
      return { kind: "ended", outcome: "timed-out", begun };
    default:
      // A run without a note has failed, even if GitHub reports success.
      return { kind: "ended", outcome: "failed", begun };
  }
}

function rejectionOf(reviews: readonly DeploymentReview[]): DeploymentReview | undefined {
  return reviews.find(({ state }) => state === "rejected");
}
