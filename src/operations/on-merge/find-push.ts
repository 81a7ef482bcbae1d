/**
 * Reads the pushes to the default branch, which determine whom to notify and which pull request was reviewed.
 * A push is "open" until its sync has a final outcome.
 */

import { UserError } from "../../shared/errors.ts";
import type { MergeState, Push } from "../state/merge-schema.ts";
import type { JournalApproval } from "../state/operation-record.ts";
import { type Branch, checkedSha, type Pushes, type Recipient, type StoredBranch } from "./merge-ports.ts";

/** Reads the latest pushes. While the Kubernetes API is down, the check runs say whether a push is open. */
export async function readPushes(branch: StoredBranch): Promise<Pushes> {
  const state = await branch.lock.readMerges(branch).catch(keepUnreachable);
  const stored = state instanceof UserError ? undefined : state;
  const recent = branch.cluster.onMerge === "plan" ? [] : await listSince(stored?.handled?.push, branch);

  const [latest] = recent;
  const isWaiting = latest && (stored ? isOpen(latest, stored) : await seemsOpen(latest, branch));
  return { stored, recent, openPush: isWaiting ? latest : undefined };
}

/** Lists the pushes from the newest back to `lastHandled`, inclusive. Without it, lists only the newest push. */
async function listSince(lastHandled: Push | undefined, { history, sha }: Branch): Promise<readonly Push[]> {
  const newer: Push[] = [];
  for await (const push of history.list(sha)) {
    if (lastHandled === undefined) return [push];
    if (push.id === lastHandled.id || push.at < lastHandled.at) break;
    newer.push(push);
  }
  return lastHandled ? [...newer, lastHandled] : [];
}

/** Checks whether a recent push has no outcome yet, or is waiting for powered-off workers. */
export const isOpen = ({ id }: Push, { handled }: MergeState): boolean =>
  id !== handled?.push.id || handled.status.kind !== "ended";

/**
 * Returns the time of the latest push that wasn't synced automatically, or 0 if there is none.
 *
 * Such a push is still waiting, required confirmation, failed or was aborted. For example, #12 is merged, and its sync
 * is aborted. #13 was branched from #12, so its earlier plan shows the aborted change as its own. `verifyMerge`
 * therefore accepts only a plan of #13 that is newer than the merge of #12.
 * @param earlier the pushes to consider in addition to the stored time, newest first
 */
export function lastRefusal(earlier: readonly Push[], stored: MergeState): number {
  return earlier.find((push) => isOpen(push, stored))?.at ?? stored.handled?.refusedAt ?? 0;
}

/** Checks that no check run shows a final outcome. Anyone with write access can forge such a check run. */
export async function seemsOpen(push: Push, branch: Branch): Promise<boolean> {
  return (await listOutcomes(push, branch)).every(({ outcome }) => outcome === "waiting" || outcome === "outage");
}

/** Lists a push's outcomes. Older check runs on its commit belong to a pre-merge command or an earlier push. */
export async function listOutcomes(push: Push, { history }: Branch) {
  return (await history.listOutcomes(checkedSha(push))).filter(({ at }) => at >= push.at);
}

/** Finds the newest push that GitHub lists, and that passes the test. */
export async function findPush({ history, sha }: Branch, test = (_: Push) => true): Promise<Push | undefined> {
  for await (const push of history.list(sha)) if (test(push)) return push;
  return undefined;
}

/** Checks whether an approval belongs to this push, or to a command on the push's pull request. */
export function isApprovalFor(approval: JournalApproval | undefined, { id, pull }: Push): boolean {
  return approval?.push === id || (pull !== undefined && approval?.pullRequest === pull.number);
}

/** Formats a push for messages: `#12`, or `the push of 3f9a1c2`. */
export function formatPush({ pull, sha }: Pick<Push, "pull" | "sha">): string {
  return pull === undefined ? `the push of ${sha.slice(0, 7)}` : `#${pull.number}`;
}

/** Returns whom to notify about an operation whose push is unknown. */
export function recipientOf({ requester: by, pullRequest: number }: JournalApproval): Recipient {
  return { by, pull: number === undefined ? undefined : { number } };
}

/** Returns the error if it says that the Kubernetes API is down, and throws any other. */
export function keepUnreachable(error: unknown): UserError {
  if (error instanceof UserError && error.code === "kubernetes_unreachable") return error;
  throw error;
}
