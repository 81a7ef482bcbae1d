/** The one rule for whether an approval still holds: for a command, a merge, and each run that resumes an operation. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { approvalDays } from "../../desired/settings/check-order.ts";
import type { JournalApproval } from "./operation-record.ts";

/** Why an approval no longer holds. */
export type InvalidReason =
  | "aborted"
  | "expired"
  | "rules_changed"
  | "on_merge_changed"
  | "push_ended"
  | "permission_lost";

/** What is true now. Times are Unix milliseconds. */
export interface ApprovalFacts {
  readonly cluster: Pick<Cluster, "approvals" | "environment" | "onMerge">;
  readonly now: number;
  /** The last `abort`. It counts wherever it was given, and even if nothing was running. */
  readonly abortedAt: number | undefined;
  /** A push has its outcome, and no later push waits for one. */
  readonly hasPushEnded: boolean;
  /** Checks that the requester may still run the command. */
  isPermitted(): Promise<boolean>;
}

/** Says why an approval no longer holds, or returns undefined if it does. The caller compares the plans. */
export async function findInvalidReason(
  approval: JournalApproval,
  facts: ApprovalFacts,
): Promise<InvalidReason | undefined> {
  const { kind, at, approvalSettings } = approval;
  if (isAborted(at, facts.abortedAt)) return "aborted";
  if (facts.now > expiryOf(approval)) return "expired";
  if (approvalSettings !== rulesOf(facts.cluster)) return "rules_changed";
  if (isFromGit(approval) && facts.cluster.onMerge !== "sync") return "on_merge_changed";
  if (kind === "merge" && facts.hasPushEnded) return "push_ended";

  // The default branch and a reviewer also approve the pushes of those who have no permission, such as Renovate.
  if (kind === "branch" || kind === "review") return undefined;
  return (await facts.isPermitted()) ? undefined : "permission_lost";
}

/** Writes the reason as a sentence without a period. */
export function describeInvalidReason(invalidReason: InvalidReason, { requester }: JournalApproval): string {
  const texts: Readonly<Record<InvalidReason, string>> = {
    aborted: "The operation was aborted after its approval",
    expired: `The approval expired after ${approvalDays} days`,
    rules_changed: "The settings for approvals have changed",
    on_merge_changed: "The setting `onMerge` has changed",
    push_ended: "The sync of the merge has already ended",
    permission_lost: `${requester.login} no longer has permission`,
  };
  return texts[invalidReason];
}

/** Returns when an approval expires, in Unix milliseconds. The default branch never does. */
export function expiryOf({ kind, at }: Pick<JournalApproval, "kind" | "at">): number {
  return kind === "branch" ? Number.POSITIVE_INFINITY : at + approvalDays * 86_400_000;
}

/** Checks whether the sync has started by itself, without a command or a review of its own. */
export const isFromGit = ({ kind }: JournalApproval): boolean => kind === "branch" || kind === "merge";

/** Checks for an `abort` at that time or later. */
export const isAborted = (at: number, abortedAt: number | undefined): boolean =>
  abortedAt !== undefined && abortedAt >= at;

/** Describes the settings that say who has to approve. */
export function rulesOf({ approvals, environment = "" }: ApprovalFacts["cluster"]): string {
  return `${approvals.change} ${approvals.destroy} ${environment}`;
}

/** What an abort means for a cluster with `onMerge: sync`. The last sentence has no period. */
export const suspensionText =
  "Automatic sync is suspended while the nodes differ from Git, even for later commits. To resume it, revert any unwanted commits, then run `sync`";
