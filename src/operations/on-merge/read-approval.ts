/** Reads what one merge has approved, and says when an approval has ended. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { approvalDays } from "../../desired/settings/check-order.ts";
import type { BadChange } from "../state/bad-changes.ts";
import { type HandledMerges, isOpen } from "../state/merge-state.ts";
import { isStopped, type JournalApproval, type OperationRecord } from "../state/operation-record.ts";
import { findApprover, type MergePeople } from "./find-approver.ts";
import type { Merge, OnMergeContext } from "./merge-ports.ts";
import { type Receipt, readReceipt, type Signer } from "./signatures.ts";

export const approvalMs = approvalDays * 86_400_000;

export const settingsChanged = "The settings have changed since the plan";
export const rulesChanged = "The settings for approvals have changed";

/** What the cluster knows about earlier syncs. All of it is missing while the Kubernetes API is down. */
export interface SyncContext extends OnMergeContext {
  readonly journal?: OperationRecord;
  readonly handled?: HandledMerges;
  /** The last `abort`, in Unix milliseconds. */
  readonly abortedAt?: number;
  readonly badChanges?: readonly BadChange[];
}

export type MergeApproval = Receipt & MergePeople;

/**
 * Verifies that a merge still counts as an approval of the signer's desired state.
 *
 * @returns what its plan showed and who approved it, or why the merge isn't an approval now
 */
export async function readApproval(merge: Merge, signer: Signer, context: SyncContext) {
  const { history, journal, sha } = context;
  const ended = findEnd(merge.at, context) ?? (await findOutcome(merge, context));
  if (ended !== undefined) return ended;

  const receipts = await listReceipts(merge, signer, context);
  if (typeof receipts === "string") return receipts;

  const { first, last } = receipts;
  if (journal && isStopped(journal) && journal.startedAt >= last.at) {
    return `Operation ${journal.id} has stopped since the plan was posted`;
  }

  // Otherwise a merge could grant its own permission, or remove the windows.
  const [before, now] = await Promise.all([history.readSettings(last.base), history.readSettings(sha)]);
  if (before !== now) return settingsChanged;

  const people = await findApprover(merge, first.at, context);
  return typeof people === "string" ? people : ({ ...last, ...people } satisfies MergeApproval);
}

/** Says why a merge's sync is over. A failure or an abort while the Kubernetes API is down leaves only a check run. */
export async function findOutcome(merge: Merge, { handled, history }: SyncContext): Promise<string | undefined> {
  if (handled && !isOpen(merge, handled)) return "The merge's sync has already ended";

  const outcomes = await history.listOutcomes(merge);
  const hasStopped = outcomes.some(({ outcome }) => outcome === "failed" || outcome === "cancelled");
  return hasStopped ? "The merge's sync has failed or was stopped" : undefined;
}

/** Finds the first and the last plan before the merge that showed the signer's desired state. */
async function listReceipts(merge: Merge, signer: Signer, { cluster, history }: SyncContext) {
  const subject = { cluster: cluster.name, pullRequest: merge.number, headSha: merge.headSha };
  const found = (await history.listPlans(merge)).flatMap((summary) => readReceipt(summary, subject, signer) ?? []);
  const timely = found.filter(({ at }) => at <= merge.at);
  if (timely.length === 0)
    return "Before the merge, the pull request's last commit had no plan that showed every change";

  const [first, ...later] = timely.filter(({ matches }) => matches).toSorted((a, b) => a.at - b.at);
  if (first === undefined) return "The default branch has other configs, secrets, images or nodes than the plan showed";
  return { first, last: later.at(-1) ?? first };
}

/** Says why an approval from that time has ended, if it has. */
export function findEnd(approvedAt: number, context: SyncContext): string | undefined {
  if (isAborted(approvedAt, context)) return "It was aborted";
  const isValid = context.ports.clock.now() - approvedAt <= approvalMs;
  return isValid ? undefined : `The approval has expired after ${approvalDays} days`;
}

/** Says why the approval in a journal doesn't fit today's settings, or why its merge no longer approves anything. */
export function findWithdrawal(
  { kind, pullRequest: number = 0, at, rules }: JournalApproval,
  { cluster, handled }: Pick<SyncContext, "cluster" | "handled">,
): string | undefined {
  if (rules !== rulesOf(cluster)) return rulesChanged;
  if (kind !== "merge") return undefined;
  if (cluster.onMerge !== "sync") return "The setting `onMerge` has changed";
  return handled && isOpen({ number, at }, handled) ? undefined : "The merge's approval has ended";
}

/** Describes the settings that say who has to approve. */
export function rulesOf({ approvals, environment = "" }: Cluster): string {
  return `${approvals.change} ${approvals.destroy} ${environment}`;
}

/** Checks for an `abort` after the approval. It counts wherever it was given, and even if nothing was running. */
export function isAborted(approvedAt: number, { abortedAt }: Pick<SyncContext, "abortedAt">): boolean {
  return abortedAt !== undefined && abortedAt >= approvedAt;
}
