/** What a run of the sync workflow can decide for one cluster. */

import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { Push } from "../state/merge-schema.ts";
import type { JournalApproval } from "../state/operation-record.ts";
import type { MergeNotice } from "./merge-notice.ts";
import type { Recipient } from "./merge-ports.ts";

export type SyncDecision =
  | { readonly kind: "idle"; readonly reason: string; readonly plan?: OperationPlan }
  | { readonly kind: "notify"; readonly to: Recipient; readonly notice: MergeNotice; readonly plan?: OperationPlan }
  | { readonly kind: "execute"; readonly sync: ApprovedSync };

export interface ApprovedSync {
  readonly origin: JournalApproval;
  readonly command: string;
  readonly sha: string;
  /** The expected head of the default branch. If the head moves, the operation pauses before the next node. */
  readonly validAt: string;
  readonly digest: string;
  /** The id of the operation to resume. */
  readonly resumes?: string;
  /**
   * Why the cluster must wait, such as for a cluster under `after` or another upgrade tool.
   * If set, the operation only finishes the nodes that an interrupted run left drained.
   */
  readonly hold?: string;
}

export const nothingWaits = "No push or merge is waiting";

export const idle = (reason: string): SyncDecision => ({ kind: "idle", reason });

/**
 * Returns the decision to post a notice on the open push, or `idle` if no push is open.
 *
 * A push with a final outcome gets no more notices. Its unapplied changes are reported as drift.
 */
export function notifyOrIdle(push: Push | undefined, notice: MergeNotice, plan?: OperationPlan): SyncDecision {
  if (push !== undefined) return { kind: "notify", to: push, notice, plan };
  return { kind: "idle", reason: ("reason" in notice && notice.reason) || nothingWaits, plan };
}
