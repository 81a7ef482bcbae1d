/** The on-merge journey: finds the sync that is approved and due, and tells people what happened. */

import { isDeepStrictEqual } from "node:util";
import { isAbsence } from "../../health/absent-workers.ts";
import { UserError } from "../../shared/errors.ts";
import type { OperatePorts, OperationPlan } from "../engine/planning/operation-spec.ts";
import { type HandledMerges, isAfter, isOpen, withOutcome } from "../state/merge-state.ts";
import type { OperationProgress, Reason } from "../state/operation.ts";
import { timeLimitCode, waitingCode } from "../state/operation-record.ts";
import { type ApprovedSync, decideSync, keepUnreachable, type SyncDecision } from "./decide-sync.ts";
import { findLatestPush, findPush, isFor, listOutcomes, nameOf, recipientOf } from "./find-push.ts";
import type { MergeNotice } from "./merge-notice.ts";
import type { Branch, MergeOutcome, OnMergeContext, Push, StoredBranch } from "./merge-ports.ts";
import { approvalMs, isAborted } from "./read-approval.ts";
import { withDesired } from "./signatures.ts";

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

/** Decides what the latest push or an unfinished sync needs, and tells people. */
export async function followMerges(context: OnMergeContext): Promise<SyncDecision> {
  const { history } = context;
  const push = await findOpenPush(context);
  const decision = await decideSync(push, context).catch(async (thrown: unknown) => {
    const error = context.redactError?.(thrown) ?? thrown;
    if (push && error instanceof UserError)
      await history.notify(push, { kind: "waiting", reason: error.message, isError: true });
    throw error;
  });

  if (decision.kind === "notify") {
    const { to, notice, plan } = decision;
    if (push) await report(push, notice, context, plan);
    else await history.notify(to, notice, plan);
  }
  if (decision.kind === "execute" && push && !decision.sync.resumes) await supersedeEarlier(push, context);
  return decision;
}

/** Finds the sync that is approved and due, for the job that executes it. It posts nothing. */
export async function findApprovedSync(context: OnMergeContext): Promise<ApprovedSync | undefined> {
  const decision = await decideSync(await findOpenPush(context), context);
  return decision.kind === "execute" ? decision.sync : undefined;
}

/** Creates the ports that store a sync's approval, keep an aborted one from starting, and pause it when the default branch moves. */
export function syncPorts({ origin, validAt, hold }: ApprovedSync, { history }: Branch): Partial<OperatePorts> {
  const ports: Partial<OperatePorts> = {
    isUnattended: true,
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
 * Returns a reason to pause if a newer push has changed the cluster's files, or the default branch can't be read.
 *
 * It is for a sync of the default branch that a command started. Other commits don't pause it: no run may follow for a
 * while.
 */
export async function reasonToYield(branch: Branch): Promise<Reason | undefined> {
  const hint = "The sync workflow continues if the latest state is approved too.";
  try {
    const sha = (await branch.history.readHead()) ?? branch.sha;
    if (sha === branch.sha) return undefined;

    const push = await findLatestPush({ ...branch, sha });
    if (push === undefined || push.id === (await findLatestPush(branch))?.id) return undefined;
    return { code: "superseded", message: `The default branch has got ${nameOf(push)} in the meantime`, hint };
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
  const { origin } = sync;
  const notice = noticeOf(sync, end);
  if (notice) {
    const push = await findPush(origin, branch);
    if (push) await report(push, notice, branch);
    else await history.notify(recipientOf(origin), notice);
  }

  const sha = (await history.readHead()) ?? branch.sha;
  const open = await findOpenPush({ ...branch, sha });
  // A newer push may be the revert. If it still has the failed change, it asks.
  if (notice?.kind === "failed") return open !== undefined;
  if (notice?.kind === "cancelled" && open) await report(open, notice, { ...branch, sha });

  // A push with the same desired state has no comment of its own yet, and the pause can last for days.
  if (end.reason?.code === waitingCode && open && !isFor(origin, open)) {
    await history.notify(open, { kind: "waiting", reason: `An earlier sync has paused. ${end.reason.message}` });
  }

  // The operation has started the next run itself.
  if (end.reason?.code === timeLimitCode) return false;
  // The run for a newer commit may have found the cluster locked.
  if (end.state === "paused") return sha !== branch.sha || end.reason?.code === "superseded";
  const waitsForWorkers = notice?.kind === "partial" && open !== undefined && isFor(origin, open);
  return end.state === "succeeded" && open !== undefined && !waitsForWorkers;
}

/** Gives the open push its outcome after a command, if that has left nothing to sync. */
export async function concludeCommand(context: OnMergeContext): Promise<void> {
  const push = await findOpenPush(context);
  const decision = push && (await decideSync(push, context));
  if (push && decision?.kind === "notify" && decision.notice.kind === "unchanged") {
    await report(push, { kind: "succeeded" }, context);
  }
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
 * Ends the approvals of all pushes that haven't been synced, also while the Kubernetes API is down.
 *
 * @returns the name of the latest of them
 */
export async function cancelOpenPush(requester: string, branch: StoredBranch): Promise<string | undefined> {
  const push = await findOpenPush(branch);
  if (push) await report(push, { kind: "cancelled", reason: `${requester} has aborted it`, nodes: [] }, branch);
  return push && nameOf(push);
}

/**
 * Posts a notice. If it is final, the push gets its outcome, except for the workers that are off.
 *
 * The cluster is told last, so that a kill can't lose a notice.
 */
async function report(push: Push, notice: MergeNotice, branch: StoredBranch, plan?: OperationPlan): Promise<void> {
  const { history, lock } = branch;
  await supersedeEarlier(push, branch);

  const outcome = outcomes[notice.kind];
  if (outcome === undefined) return history.notify(push, notice, plan);

  const before = await readHandled(branch);
  const handled =
    before && withOutcome(before, push, { off: listOff(notice, branch), hasFailed: notice.kind === "failed" });
  const waits = handled !== undefined && isOpen(push, handled);
  await history.notify(push, notice.kind === "partial" ? { ...notice, isOpen: waits } : notice, plan);
  if (waits && isDeepStrictEqual(handled, before)) return;

  await history.showOutcome(push, waits ? "waiting" : outcome);
  // A push that has changed the nodes starts the soak again, even if a later one reverts it.
  const endsSoak = before !== undefined && isAfter(push, before.latest) && plan?.nodes.every(isUnchanged) !== true;
  if (handled) await lock.saveMerges({ handled, soak: endsSoak ? null : undefined }, branch);
}

const isUnchanged = ({ unchanged }: OperationPlan["nodes"][number]) => unchanged;

/** Names the workers that scheduled runs may still sync under the push's approval. */
function listOff(notice: MergeNotice, { cluster }: Branch): readonly string[] {
  if (notice.kind !== "partial" || cluster.onMerge !== "sync") return [];
  return notice.findings.flatMap(({ code, node }) => (code === "node_off" && node ? [node] : []));
}

/** Finds the latest push, unless it is handled. While the Kubernetes API is down, its check runs have to say that. */
export async function findOpenPush(branch: StoredBranch): Promise<Push | undefined> {
  const push = await findLatestPush(branch);
  if (push === undefined) return undefined;

  const handled = await readHandled(branch);
  const isWaiting = handled ? isOpen(push, handled) : await seemsOpen(push, branch.history);
  return isWaiting ? push : undefined;
}

/** @returns undefined while the Kubernetes API is down */
async function readHandled(branch: StoredBranch): Promise<HandledMerges | undefined> {
  const state = await branch.lock.readMerges(branch).catch(keepUnreachable);
  return state instanceof UserError ? undefined : state.handled;
}

/** Tells the earlier pushes that still wait where to find their result. Oldest first, so that a kill leaves no gap. */
async function supersedeEarlier(latest: Push, { history, sha }: Branch): Promise<void> {
  const earlier: Push[] = [];
  for await (const push of history.list(sha)) {
    if (push.id === latest.id || push.at > latest.at) continue;
    if (latest.at - push.at > approvalMs) break;
    if (!(await seemsOpen(push, history))) break;
    const { onMerge = "plan" } = (await history.clusterAt(push.sha)) ?? {};
    if (onMerge === "plan") break;
    earlier.unshift(push);
  }

  for (const push of earlier) {
    await history.notify(push, { kind: "superseded", by: nameOf(latest) });
    await history.showOutcome(push, "superseded");
  }
}

/** Checks that no check run shows a final outcome. It needs no cluster, and any writer can make it false. */
export async function seemsOpen(push: Push, history: Branch["history"]): Promise<boolean> {
  return (await listOutcomes(push, history)).every(({ outcome }) => outcome === "waiting" || outcome === "outage");
}
