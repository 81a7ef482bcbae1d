/** The on-merge journey: finds the sync that is approved and due, and tells the merged pull requests what happened. */

import { isDeepStrictEqual } from "node:util";
import { isAbsence } from "../../health/absent-workers.ts";
import { UserError } from "../../shared/errors.ts";
import type { OperatePorts, OperationPlan } from "../engine/planning/operation-spec.ts";
import { type HandledMerges, isAfter, isOpen, withOutcome } from "../state/merge-state.ts";
import type { OperationProgress, Reason } from "../state/operation.ts";
import { timeLimitCode, waitingCode } from "../state/operation-record.ts";
import { type ApprovedSync, decideSync, keepUnreachable, type SyncDecision } from "./decide-sync.ts";
import type { MergeNotice } from "./merge-notice.ts";
import type { Branch, Merge, MergeOutcome, OnMergeContext, StoredBranch } from "./merge-ports.ts";
import { approvalMs, isAborted } from "./read-approval.ts";
import { withDesired } from "./signatures.ts";
import { findLatestMerge, findMerge } from "./verify-merge.ts";

export { type Branch, findLatestMerge };

const outcomes: Partial<Record<MergeNotice["kind"], MergeOutcome>> = {
  asked: "asked",
  cancelled: "cancelled",
  failed: "failed",
  "not-active": "not-active",
  outdated: "failed",
  partial: "partial",
  succeeded: "succeeded",
  unchanged: "succeeded",
};

/** Decides what the latest merge or an unfinished sync needs, and tells the pull requests. */
export async function followMerges(context: OnMergeContext): Promise<SyncDecision> {
  const { history } = context;
  const merge = await findOpenMerge(context);
  const decision = await decideSync(merge, context).catch(async (thrown: unknown) => {
    const error = context.redactError?.(thrown) ?? thrown;
    if (merge && error instanceof UserError) await history.notify(merge, { kind: "waiting", reason: error.message });
    throw error;
  });

  if (decision.kind === "notify") {
    const { pull, notice, plan } = decision;
    if (merge) await report(merge, notice, context, plan);
    else await history.notify(pull, notice, plan);
  }
  if (decision.kind === "execute" && merge && !decision.sync.resumes) await supersedeEarlier(merge, context);
  return decision;
}

/** Finds the sync that is approved and due, for the job that executes it. It posts nothing. */
export async function findApprovedSync(context: OnMergeContext): Promise<ApprovedSync | undefined> {
  const decision = await decideSync(await findOpenMerge(context), context);
  return decision.kind === "execute" ? decision.sync : undefined;
}

/** Creates the ports that store a sync's approval, keep an aborted one from starting, and pause it when the default branch moves. */
export function syncPorts({ origin, validAt, hold }: ApprovedSync, { history }: Branch): Partial<OperatePorts> {
  const ports: Partial<OperatePorts> = {
    approvalFor: ({ configs }) => withDesired(origin, configs),
    onEarlierAbort(abortedAt) {
      if (isAborted(origin.at, { abortedAt })) throw new UserError("It was aborted", { code: "cancelled" });
    },
    async reasonToPause() {
      if (hold !== undefined) return { code: "held", message: hold, hint: "Each scheduled run checks again." };

      const head = await history.readHead().catch(() => undefined);
      if (head === validAt) return undefined;

      const message = head ? "The default branch has a newer commit" : "Cannot read the default branch";
      return { code: "superseded", message, hint: "The next run continues if the latest state is approved too." };
    },
  };
  if (origin.kind !== "merge") return ports;

  // After another operation, the decision is out of date. A later run decides again.
  const refuseToQueue = async () => {
    throw new UserError("Another operation has started first", { code: "lock_held" });
  };
  return { ...ports, onQueued: refuseToQueue, onDequeued: refuseToQueue };
}

/**
 * Returns a reason to pause if a newer pull request was merged, or the default branch can't be read.
 *
 * It is for a sync of the default branch that a command started. Other commits don't pause it: no run may follow for a
 * while.
 */
export async function reasonToYield(branch: Branch): Promise<Reason | undefined> {
  const hint = "The sync workflow continues if the latest state is approved too.";
  try {
    const sha = (await branch.history.readHead()) ?? branch.sha;
    if (sha === branch.sha) return undefined;

    const merge = await findLatestMerge({ ...branch, sha });
    if (merge === undefined || merge.number === (await findLatestMerge(branch))?.number) return undefined;
    return { code: "superseded", message: `Pull request ${merge.number} was merged in the meantime`, hint };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { code: "superseded", message: "Cannot read the default branch", hint: "Run `continue`." };
  }
}

type EndedSync = Pick<ApprovedSync, "origin" | "resumes">;

type SyncEnd = Pick<OperationProgress, "state" | "nodes"> &
  Partial<Pick<OperationProgress, "findings">> & { readonly reason?: Omit<Reason, "hint"> };

/**
 * Reports how the operation ended.
 *
 * @returns whether the workflow has to run again now
 */
export async function concludeSync(sync: EndedSync, end: SyncEnd, branch: StoredBranch): Promise<boolean> {
  const { history } = branch;
  const { kind, pullRequest: number, requester: by } = sync.origin;
  const notice = noticeOf(sync, end);
  if (notice && number !== undefined) {
    const merge = kind === "command" ? undefined : await findMerge(number, branch);
    if (merge) await report(merge, notice, branch);
    else await history.notify({ number, by }, notice);
  }

  const sha = (await history.readHead()) ?? branch.sha;
  const open = await findOpenMerge({ ...branch, sha });
  // A newer merge may be the revert. If it still has the failed change, it asks.
  if (notice?.kind === "failed") return open !== undefined;
  if (notice?.kind === "cancelled" && open) await report(open, notice, { ...branch, sha });

  // A merge with the same desired state has no comment of its own yet, and the pause can last for days.
  if (end.reason?.code === waitingCode && open && open.number !== number) {
    await history.notify(open, { kind: "waiting", reason: `An earlier sync has paused. ${end.reason.message}` });
  }

  // The operation has started the next run itself.
  if (end.reason?.code === timeLimitCode) return false;
  // The run for a newer commit may have found the cluster locked.
  if (end.state === "paused") return sha !== branch.sha || end.reason?.code === "superseded";
  const waitsForWorkers = notice?.kind === "partial" && open?.number === number;
  return end.state === "succeeded" && open !== undefined && !waitsForWorkers;
}

/** Chooses the notice for the end of a sync. Undefined if there is nothing to post, or a later run tries again. */
function noticeOf(
  { origin, resumes }: EndedSync,
  { state, reason, nodes, findings }: SyncEnd,
): MergeNotice | undefined {
  // A command may be for some nodes, or for an open pull request.
  if (state === "succeeded") return origin.kind === "command" ? undefined : successNotice(findings);

  const { code = "", message = "" } = reason ?? {};
  const isTemporary = /^(lock_held|plan_changed|github_failed)$|unreachable$/.test(code);
  const isRetried = resumes !== undefined || (origin.kind === "merge" && isTemporary);

  if (code === "lock_held" && isRetried) return undefined;
  if (state === "refused" && code === "cancelled") return { kind: "cancelled", nodes, reason: message };
  if (state === "refused") return isRetried ? undefined : { kind: "outdated", reason: message };
  return state === "failed" || state === "cancelled" ? { kind: state, nodes, reason: message } : undefined;
}

function successNotice(findings: SyncEnd["findings"] = []): MergeNotice {
  const changes = findings.filter(({ code }) => code === "change_not_active");
  const absent = findings.filter(isAbsence);
  if (absent.length > 0) return { kind: "partial", findings: [...absent, ...changes] };
  return changes.length === 0 ? { kind: "succeeded" } : { kind: "not-active", changes };
}

/**
 * Ends the approvals of all merges that haven't been synced, also while the Kubernetes API is down.
 *
 * @returns the latest of them
 */
export async function cancelOpenMerge(requester: string, branch: StoredBranch): Promise<number | undefined> {
  const merge = await findOpenMerge(branch);
  if (merge) await report(merge, { kind: "cancelled", reason: `${requester} has aborted it`, nodes: [] }, branch);
  return merge?.number;
}

/**
 * Posts a notice. If it is final, the merge gets its outcome, except for the workers that are off.
 *
 * The cluster is told last, so that a kill can't lose a notice.
 */
async function report(merge: Merge, notice: MergeNotice, branch: StoredBranch, plan?: OperationPlan): Promise<void> {
  const { history, lock } = branch;
  await supersedeEarlier(merge, branch);

  const outcome = outcomes[notice.kind];
  if (outcome === undefined) return history.notify(merge, notice, plan);

  const before = await readHandled(branch);
  const handled = before && withOutcome(before, merge, listOff(notice, branch));
  const waits = handled !== undefined && isOpen(merge, handled);
  await history.notify(merge, notice.kind === "partial" ? { ...notice, isOpen: waits } : notice, plan);
  if (waits && isDeepStrictEqual(handled, before)) return;

  await history.showOutcome(merge, waits ? "waiting" : outcome);
  // A merge that has changed the nodes starts the soak again, even if a later one reverts it.
  const endsSoak = before !== undefined && isAfter(merge, before.latest) && plan?.nodes.every(isUnchanged) !== true;
  if (handled) await lock.saveMerges({ handled, soak: endsSoak ? null : undefined }, branch);
}

const isUnchanged = ({ unchanged }: OperationPlan["nodes"][number]) => unchanged;

/** Names the workers that scheduled runs may still sync under the merge's approval. */
function listOff(notice: MergeNotice, { cluster }: Branch): readonly string[] {
  if (notice.kind !== "partial" || cluster.onMerge !== "sync") return [];
  return notice.findings.flatMap(({ code, node }) => (code === "node_off" && node ? [node] : []));
}

/** Finds the latest merge, unless it is handled. While the Kubernetes API is down, its check runs have to say that. */
async function findOpenMerge(branch: StoredBranch): Promise<Merge | undefined> {
  const merge = await findLatestMerge(branch);
  if (merge === undefined) return undefined;

  const handled = await readHandled(branch);
  const isWaiting = handled ? isOpen(merge, handled) : await seemsOpen(merge, branch.history);
  return isWaiting ? merge : undefined;
}

/** @returns undefined while the Kubernetes API is down */
async function readHandled(branch: StoredBranch): Promise<HandledMerges | undefined> {
  const state = await branch.lock.readMerges(branch).catch(keepUnreachable);
  return state instanceof UserError ? undefined : state.handled;
}

/** Tells the earlier merges that still wait where to find their result. Oldest first, so that a kill leaves no gap. */
async function supersedeEarlier(latest: Merge, { history, sha }: Branch): Promise<void> {
  const earlier: Merge[] = [];
  for await (const merge of history.list(sha)) {
    if (merge.number === latest.number || merge.at > latest.at) continue;
    if (latest.at - merge.at > approvalMs) break;
    if (!(await seemsOpen(merge, history)) || !(await history.expectsSync(merge))) break;
    earlier.unshift(merge);
  }

  for (const merge of earlier) {
    await history.notify(merge, { kind: "superseded", by: latest.number });
    await history.showOutcome(merge, "superseded");
  }
}

/** Checks that no check run shows a final outcome. It needs no cluster, and any writer can make it false. */
export async function seemsOpen(merge: Merge, history: Branch["history"]): Promise<boolean> {
  return (await history.listOutcomes(merge)).every(({ outcome }) => outcome === "waiting" || outcome === "outage");
}
