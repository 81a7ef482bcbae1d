import type { MergeState, Push } from "../state/merge-schema.ts";
import { formatPush, isOpen, lastRefusal, readPushes, seemsOpen } from "./find-push.ts";
import type { MergeNotice, NoticePlan } from "./merge-notice.ts";
import type { Branch, MergeOutcome, StoredBranch } from "./merge-ports.ts";

/** The notices that conclude a push, and what its check run then shows. Other notices leave the push open. */
const finalOutcomeByNotice: Partial<Record<MergeNotice["kind"], MergeOutcome>> = {
  asked: "asked",
  cancelled: "cancelled",
  failed: "failed",
  "not-active": "not-active",
  outdated: "failed",
  partial: "partial",
  succeeded: "succeeded",
  suspended: "suspended",
  unchanged: "succeeded",
};

/**
 * Posts a notice, and records the push's outcome if the notice is final. Powered-off workers keep the push open.
 *
 * The state in the cluster is saved last, so that an interrupted run can't lose a notice.
 */
export async function reportOnPush(
  push: Push,
  notice: MergeNotice,
  branch: StoredBranch,
  plan?: NoticePlan,
): Promise<void> {
  const { history, lock } = branch;
  const storedPush = await recordCurrentPush(push, branch);
  const outcome = finalOutcomeByNotice[notice.kind];
  if (outcome === undefined) return history.notify(push, notice, plan);

  // Don't wait again for a worker that was synced and has been powered off since.
  const awaitedWorkers = storedPush?.status.kind === "waiting-for-workers" ? storedPush.status.workers : [];
  const isFirstOutcome = storedPush === undefined || storedPush.status.kind === "open";
  const offWorkers = listOffWorkers(notice, branch).filter((name) => isFirstOutcome || awaitedWorkers.includes(name));
  const staysOpen = offWorkers.length > 0;
  await history.notify(push, notice.kind === "partial" ? { ...notice, isOpen: staysOpen } : notice, plan);
  // The list of awaited workers can only shrink, so the same length means that there is nothing new to record.
  if (staysOpen && offWorkers.length === awaitedWorkers.length) return;

  await history.showOutcome(push, staysOpen ? "waiting" : outcome, plan);
  if (storedPush === undefined) return;

  // `verifyMerge` rejects plans from before `refusedAt`, which may include this push's unsynced changes.
  const refusedAt = ["asked", "failed", "cancelled", "suspended"].includes(outcome) ? push.at : storedPush.refusedAt;
  const suspendedAt = outcome === "suspended" ? push.at : storedPush.suspendedAt;
  // A push that changed the nodes restarts the soak, even if a later push reverts it.
  const hadNothingToDo = plan?.nodes.every(({ unchanged }) => unchanged);
  const endsSoak = isFirstOutcome && !hadNothingToDo;
  const status = staysOpen ? { kind: "waiting-for-workers" as const, workers: offWorkers } : { kind: "ended" as const };
  const handled = { push, status, refusedAt, suspendedAt };
  // `null` removes the stored soak, and `undefined` keeps it.
  await lock.saveMerges({ handled, soak: endsSoak ? null : undefined }, branch);
}

/** Lists the powered-off workers that scheduled runs may still sync under the push's approval. */
function listOffWorkers(notice: MergeNotice, { cluster }: Branch): readonly string[] {
  if (notice.kind !== "partial" || cluster.onMerge !== "sync") return [];
  return notice.findings.flatMap(({ code, node }) => (code === "node_off" && node ? [node] : []));
}

/**
 * Stores a push as the cluster's current push, and marks earlier open pushes as superseded.
 *
 * @returns the stored entry. Undefined while the Kubernetes API is down, or if a later push has replaced this push.
 */
export async function recordCurrentPush(push: Push, branch: StoredBranch): Promise<MergeState["handled"]> {
  const { stored, recent } = await readPushes(branch);
  const position = recent.findIndex(({ id }) => id === push.id);
  if (stored === undefined || position === -1) return undefined;
  if (stored.handled?.push.id === push.id) return stored.handled;

  const earlierPushes = recent.slice(position + 1);
  for (const earlier of earlierPushes) {
    // Ask both the cluster and the check runs, which alone have the outcomes from an API outage.
    if (!isOpen(earlier, stored) || !(await seemsOpen(earlier, branch))) continue;
    await branch.history.notify(earlier, { kind: "superseded", by: formatPush(push) });
    await branch.history.showOutcome(earlier, "superseded");
  }

  const refusedAt = lastRefusal(earlierPushes, stored);
  const handled = { push, status: { kind: "open" }, refusedAt, suspendedAt: stored.handled?.suspendedAt } as const;
  await branch.lock.saveMerges({ handled }, branch);
  return handled;
}
