/** Decides whether an approval is still valid, for commands, merges, and every run that resumes an operation. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { approvalDays } from "../../desired/settings/check-order.ts";
import type { JournalApproval } from "./operation-record.ts";

/** Why an approval no longer holds. */
export type InvalidReason =
  "aborted" | "expired" | "rules_changed" | "on_merge_changed" | "push_ended" | "permission_lost";

/** The current state that an approval is checked against. Times are Unix milliseconds. */
export interface ApprovalFacts {
  readonly cluster: Pick<Cluster, "approvals" | "environment" | "onMerge">;
  readonly now: number;
  /** The time of the last `abort` from any source, even if no operation was running. */
  readonly abortedAt: number | undefined;
  /** The sync of the latest push has ended, and no later push is pending. */
  readonly hasPushEnded: boolean;
  /** Checks that the requester may still run the command. */
  isPermitted(): Promise<boolean>;
}

/** Returns why an approval is no longer valid, or undefined if it is valid. The caller must compare the plans. */
export async function findInvalidReason(
  approval: JournalApproval,
  facts: ApprovalFacts,
): Promise<InvalidReason | undefined> {
  const { kind, at, approvalSettings } = approval;
  if (isAborted(at, facts.abortedAt)) return "aborted";
  if (facts.now > expiryOf(approval)) return "expired";
  if (approvalSettings !== serializeApprovalSettings(facts.cluster)) return "rules_changed";
  if (isFromGit(approval) && facts.cluster.onMerge !== "sync") return "on_merge_changed";
  // A reviewed merge only approves the sync of its own push.
  if (kind === "merge" && facts.hasPushEnded) return "push_ended";

  // The default branch or a reviewer gave these approvals, so they cover authors without permission, such as Renovate.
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

/** Returns when an approval expires, in Unix milliseconds. An approval by the default branch never expires. */
export function expiryOf({ kind, at }: Pick<JournalApproval, "kind" | "at">): number {
  return kind === "branch" ? Number.POSITIVE_INFINITY : at + approvalDays * 86_400_000;
}

/** Checks whether the sync started automatically, without its own command or review. */
export const isFromGit = ({ kind }: JournalApproval): boolean => kind === "branch" || kind === "merge";

/** Checks whether an `abort` happened at or after `at`. */
export const isAborted = (at: number, abortedAt: number | undefined): boolean =>
  abortedAt !== undefined && abortedAt >= at;

/** Serializes the settings that decide who must approve, so that a later change can be detected. */
export function serializeApprovalSettings({ approvals, environment = "" }: ApprovalFacts["cluster"]): string {
  return `${approvals.change} ${approvals.destroy} ${environment}`;
}

/** What an abort means for a cluster with `onMerge: sync`. The last sentence has no period. */
export const suspensionText =
  "Automatic sync is suspended while the nodes differ from Git, even for later commits. To resume it, revert any unwanted commits, then run `sync`";
