/**
 * The state machine of a whole operation. `node-lifecycle.ts` has the state machine of each node.
 *
 * To add an ending, add its kind to `statusSchema` and its event here. The compiler then asks for its public state in
 * `stateOf`, and whether it requires action in `isStuck`. The public states are a fixed part of the result JSON, so
 * `statusOf` tells the new ending apart by the code of its reason.
 */
import type { Stored } from "../../shared/stored-schema.ts";
import type { statusSchema } from "./journal-schema.ts";
import type { OperationState } from "./operation.ts";

export type OperationStatus = Stored<typeof statusSchema>;
export type FinalState = Exclude<OperationState, "running">;

export type StatusEvent =
  // A new run starts from the stored journal.
  | { readonly kind: "resume" }
  // The run is about to write to a node.
  | { readonly kind: "write" }
  // The run ends. `at` is in Unix milliseconds.
  | { readonly kind: "end"; readonly state: FinalState; readonly reasonCode?: string; readonly at: number }
  // The workflow run was cancelled or killed.
  | { readonly kind: "interrupt" }
  // An abort revoked the operation's permit, and no run has recorded that yet.
  | { readonly kind: "revoke" }
  // A user ran `abort` while no run was executing the operation.
  | { readonly kind: "discard"; readonly by: string };

type HasStatus = { readonly status: OperationStatus };

/** Returns the journal with its status after an event. An event that doesn't apply to the status changes nothing. */
export function transitionStatus<Journal extends HasStatus>(journal: Journal, event: StatusEvent): Journal {
  return { ...journal, status: nextStatus(journal, event) };
}

function nextStatus(journal: HasStatus, event: StatusEvent): OperationStatus {
  const { status } = journal;
  const isRunning = stateOf(journal) === "running";
  switch (event.kind) {
    case "resume":
      // A stored journal that is still running was left by a run that died.
      return { kind: isRunning ? "recovering" : "running" };
    case "write":
      return isRunning ? { kind: "running" } : status;
    case "end":
      return isRunning ? finalStatus(event) : status;
    case "interrupt":
      return isStopped(journal) ? status : { kind: "interrupted" };
    case "revoke":
      return isStopped(journal) ? status : { kind: "cancelled" };
    case "discard":
      return { kind: "discarded", by: event.by, hadFailed: stateOf(journal) === "failed" };
  }
}

function finalStatus({ state: kind, reasonCode = "", at }: Extract<StatusEvent, { kind: "end" }>): OperationStatus {
  if (kind === "paused") return { kind, reasonCode, at };
  return kind === "handed-over" ? { kind, at } : { kind };
}

/** Maps the status to the coarser state that reports, outputs and the history use. */
export function stateOf({ status }: HasStatus): OperationState {
  if (status.kind === "recovering") return "running";
  if (status.kind === "interrupted") return "cancelled";
  if (status.kind === "discarded") return status.hadFailed ? "failed" : "cancelled";
  return status.kind;
}

/** Checks whether the operation has failed or was cancelled. Resuming it requires a new approval. */
export function isStopped(journal: HasStatus): boolean {
  return ["failed", "cancelled"].includes(stateOf(journal));
}

/** Returns the reason code of a paused operation, or undefined if it isn't paused. */
export function pauseReasonOf(journal: HasStatus | undefined): string | undefined {
  return journal?.status.kind === "paused" ? journal.status.reasonCode : undefined;
}

/** Returns when the operation paused or was handed over, in Unix milliseconds, or 0 for any other status. */
export function pauseTimeOf({ status }: HasStatus): number {
  return "at" in status ? status.at : 0;
}
