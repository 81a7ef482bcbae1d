/** Reads what one push has approved, and says when an approval has ended. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { approvalDays } from "../../desired/settings/check-order.ts";
import type { BadChange } from "../state/bad-changes.ts";
import { type HandledMerges, isOpen } from "../state/merge-state.ts";
import { isStopped, type JournalApproval, type OperationRecord } from "../state/operation-record.ts";
import { findApprover, needsNoPlan, type People, unreviewed } from "./find-approver.ts";
import { listOutcomes } from "./find-push.ts";
import type { MergedPull, OnMergeContext, Push } from "./merge-ports.ts";
import { type Commit, renderCommit } from "./plan-sync.ts";
import { openSigner, type Receipt, readReceipt } from "./signatures.ts";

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

export interface PushApproval extends People {
  /** What the plan showed, if the approval needed a reviewer. */
  readonly receipt?: Receipt;
}

/**
 * Verifies that a push still counts as an approval of the desired state that a later commit has.
 *
 * @returns who approved it, or why it isn't an approval now
 */
export async function readApproval(push: Push, later: Commit, context: SyncContext): Promise<PushApproval | string> {
  const { journal } = context;
  const ended = findEnd(push.at, context) ?? (await findOutcome(push, context));
  if (ended !== undefined) return ended;

  const people = await findApprover(push, 0, context);
  if (typeof people === "string") return people;

  const verify = (await needsNoPlan(push, context)) ? verifyCommit : verifyPlan;
  const seen = await verify(push, later, context);
  if (typeof seen === "string") return seen;

  const { first, last: receipt } = seen;
  if (journal && isStopped(journal) && journal.startedAt >= (receipt ?? push).at) {
    return `Operation ${journal.id} has stopped since then`;
  }

  // Only a review after the plan counts.
  const counted = first === undefined ? people : await findApprover(push, first.at, context);
  return typeof counted === "string" ? counted : { ...counted, receipt };
}

/** The first and the last plan that showed the desired state. */
type Plans = Partial<Record<"first" | "last", Receipt>>;

/** Without a reviewer, a person approves the commit. But a later one may change a file that starts no sync. */
async function verifyCommit({ sha }: Push, later: Commit, context: SyncContext): Promise<Plans | string> {
  const own = sha === later.sha ? later : await renderCommit(sha, context);
  const isSame = openSigner(own.configs)?.desired === openSigner(later.configs)?.desired;
  return isSame ? {} : "A later commit has changed the configs through a file outside the cluster's folders";
}

/** A reviewer approves the plan that the pull request had before its merge. */
async function verifyPlan({ pull, at }: Push, later: Commit, context: SyncContext): Promise<Plans | string> {
  const { history, sha } = context;
  if (pull === undefined) return unreviewed;

  const timely = (await listReceipts(pull, later, context)).filter((receipt) => receipt.at <= at);
  if (timely.length === 0)
    return "Before the merge, the pull request's last commit had no plan that showed every change";

  const matching = timely.filter(({ matches }) => matches).toSorted((a, b) => a.at - b.at);
  const [first, last] = [matching[0], matching.at(-1)];
  if (last === undefined) return "The default branch has other configs, secrets, images or nodes than the plan showed";

  // Otherwise a merge could grant its own permission, or remove the windows.
  const [before, now] = await Promise.all([history.readSettings(last.base), history.readSettings(sha)]);
  return before === now ? { first, last } : settingsChanged;
}

async function listReceipts(pull: MergedPull, { configs }: Commit, { cluster, history }: SyncContext) {
  const signer = openSigner(configs);
  if (signer === undefined) return [];

  const subject = { cluster: cluster.name, pullRequest: pull.number, headSha: pull.headSha };
  return (await history.listPlans(pull)).flatMap((summary) => readReceipt(summary, subject, signer) ?? []);
}

/** Says why a push's sync is over. A failure or an abort while the Kubernetes API is down leaves only a check run. */
export async function findOutcome(push: Push, { handled, history }: SyncContext): Promise<string | undefined> {
  const outcomes = await listOutcomes(push, history);
  const hasStopped = outcomes.some(({ outcome }) => outcome === "failed" || outcome === "cancelled");
  if (hasStopped) return "Its sync has failed or was stopped";
  return handled && !isOpen(push, handled) ? "Its sync has already ended" : undefined;
}

/** Says why an approval from that time has ended, if it has. */
export function findEnd(approvedAt: number, context: SyncContext): string | undefined {
  if (isAborted(approvedAt, context)) return "It was aborted";
  const isValid = context.ports.clock.now() - approvedAt <= approvalMs;
  return isValid ? undefined : `The approval has expired after ${approvalDays} days`;
}

/** Says why the approval in a journal doesn't fit today's settings, or why its push no longer approves anything. */
export function findWithdrawal(
  { kind, push: id = 0, at, rules }: JournalApproval,
  { cluster, handled }: Pick<SyncContext, "cluster" | "handled">,
): string | undefined {
  if (rules !== rulesOf(cluster)) return rulesChanged;
  if (kind !== "merge") return undefined;
  if (cluster.onMerge !== "sync") return "The setting `onMerge` has changed";
  return handled && isOpen({ id, at }, handled) ? undefined : "Its approval has ended";
}

/** Describes the settings that say who has to approve. */
export function rulesOf({ approvals, environment = "" }: Cluster): string {
  return `${approvals.change} ${approvals.destroy} ${environment}`;
}

/** Checks for an `abort` after the approval. It counts wherever it was given, and even if nothing was running. */
export function isAborted(approvedAt: number, { abortedAt }: Pick<SyncContext, "abortedAt">): boolean {
  return abortedAt !== undefined && abortedAt >= approvedAt;
}
