/**
 * Handles pushes to the default branch: finds the sync that is approved and due, and reports its outcome.
 * The *open push* is the latest push, unless its sync has a final outcome.
 */

import { isAbsence } from "../../health/absent-workers.ts";
import { errorsOf } from "../../health/gate.ts";
import { UserError } from "../../shared/errors.ts";
import type { OperatePorts } from "../engine/planning/operation-spec.ts";
import { retryOutage } from "../execution/poll.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import { isAborted, isFromGit } from "../state/approval.ts";
import type { Push } from "../state/merge-schema.ts";
import type { OperationProgress, Reason } from "../state/operation.ts";
import { timeLimitCode, waitingCode } from "../state/operation-record.ts";
import { type ApprovedSync, decideSync, type SyncDecision } from "./decide-sync.ts";
import { findPush, formatPush, isApprovalFor, readPushes, recipientOf } from "./find-push.ts";
import { type MergeNotice, offersCommand, syncedNotice } from "./merge-notice.ts";
import type { Branch, OnMergeContext, StoredBranch } from "./merge-ports.ts";
import { planCommand } from "./plan-sync.ts";
import { recordCurrentPush, reportOnPush } from "./report-on-push.ts";
import { bindToDesiredState } from "./signatures.ts";

/** Decides whether a sync should start or resume, and posts any notice. The caller executes the sync. */
export async function followMerges(context: OnMergeContext): Promise<SyncDecision> {
  const { history } = context;
  const decision = await decideWithRetries(context).catch(async (thrown: unknown) => {
    const error = context.redactError?.(thrown) ?? thrown;
    const { openPush } = await readPushes(context);
    if (openPush && error instanceof UserError)
      await history.notify(openPush, { kind: "waiting", reason: error.message, isError: true });
    throw error;
  });
  if (decision.kind === "idle") return decision;

  const { openPush } = await readPushes(context);
  if (decision.kind === "notify") {
    const { to, notice, plan: automatic } = decision;
    const ofCommand = automatic && offersCommand(notice) ? await planCommand(automatic, to, context) : undefined;
    const plan = automatic && { ...automatic, ofCommand };
    if (openPush && openPush.id === to.id) await reportOnPush(openPush, notice, context, plan);
    else await history.notify(to, notice, plan);
  } else if (openPush && !decision.sync.resumes) await recordCurrentPush(openPush, context);
  return decision;
}

const retryDelaysMs = [5_000, 10_000, 15_000, 30_000, 30_000];

/** Decides with retries for transient problems, such as an API server restart. The next run may be a day away. */
async function decideWithRetries(context: OnMergeContext): Promise<SyncDecision> {
  const decide = () =>
    retryOutage(() => decideNow(context), {
      clock: context.ports.clock,
      signal: context.signal,
      detail: context.ports.onRetry,
    });
  for (const pauseMs of retryDelaysMs) {
    try {
      const decision = await decide();
      const hasObstacle = decision.kind !== "execute" && errorsOf(decision.plan?.findings ?? []).some(obstacleOf);
      if (!hasObstacle) return decision;
    } catch (error) {
      // `retryOutage` has already waited for an outage to end.
      const mayRetry = error instanceof UserError && isTransient(error) && !error.isOutage;
      if (!mayRetry) throw error;
    }
    await context.ports.clock.sleep(pauseMs, context.signal);
  }
  return decide();
}

const transientCodes = ["lock_held", "gate_refused", "plan_changed", "github_failed", "secret_store_failed"];

/** Checks whether an error or a refusal may go away on a retry. */
export function isTransient({ code, isOutage }: { readonly code: string; readonly isOutage?: boolean }): boolean {
  return isOutage || transientCodes.includes(code) || code.endsWith("unreachable");
}

async function decideNow(context: OnMergeContext): Promise<SyncDecision> {
  const startedAt = context.ports.clock.now();
  const pushes = await readPushes(context);
  return decideSync({ ...context, ...pushes, startedAt });
}

/** Creates the ports that store a sync's approval, refuse an aborted sync, and pause when the branch moves. */
export function syncPorts(
  { origin, validAt, hold, resumes }: ApprovedSync,
  { history }: Branch,
): Partial<OperatePorts> {
  const ports: Partial<OperatePorts> = {
    isUnattended: true,
    approvalFor: ({ configs }) => bindToDesiredState(origin, configs),
    onEarlierAbort(abortedAt) {
      if (isAborted(origin.at, abortedAt)) throw new UserError("The sync was aborted", { code: "cancelled" });
    },
    async reasonToPause() {
      if (hold !== undefined) return { code: "held", message: hold, hint: "Each scheduled run checks again." };

      const head = await history.readHead().catch(() => undefined);
      if (head === validAt) return undefined;

      const message = head ? "The default branch has a newer commit" : "Cannot read the default branch";
      return { code: "superseded", message, hint: "The next run continues if the latest state is approved too." };
    },
  };
  // Only the run that a user approved can verify that approval again after waiting for the lock.
  if (!isFromGit(origin) && resumes === undefined) return ports;

  // Don't queue behind another operation, which would make the decision stale. A later run decides again.
  const refuseToQueue = async () => {
    throw new UserError("Another operation started first", { code: "lock_held" });
  };
  return { ...ports, onQueued: refuseToQueue, onDequeued: refuseToQueue };
}

/**
 * Returns a reason to pause if a newer push has changed the cluster's files, or the default branch can't be read.
 *
 * Used when a command syncs the default branch. Unrelated commits don't pause the sync, because they may not trigger a
 * run that resumes it.
 */
export async function reasonToYield(branch: Branch): Promise<Reason | undefined> {
  const hint = "The sync workflow continues if the latest state is approved too.";
  try {
    const sha = (await branch.history.readHead()) ?? branch.sha;
    if (sha === branch.sha) return undefined;

    const push = await findPush({ ...branch, sha });
    if (push === undefined || push.id === (await findPush(branch))?.id) return undefined;
    return { code: "superseded", message: `The default branch received ${formatPush(push)} in the meantime`, hint };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { code: "superseded", message: "Cannot read the default branch", hint: "Run `continue`." };
  }
}

type EndedSync = Pick<ApprovedSync, "origin" | "resumes">;

type SyncEnd = Pick<OperationProgress, "state" | "nodes"> &
  Partial<Pick<OperationProgress, "findings">> & { readonly reason?: Omit<Reason, "hint"> };

/** Reports how the operation ended, and returns whether the workflow has to run again now. */
export async function concludeSync(sync: EndedSync, end: SyncEnd, branch: StoredBranch): Promise<boolean> {
  const { history } = branch;
  const { origin } = sync;
  const notice = noticeOf(sync, end);
  if (notice) await reportToOrigin(origin, notice, branch);

  // Read the branch again, because more pushes may have arrived during the sync.
  const sha = (await history.readHead()) ?? branch.sha;
  const { openPush } = await readPushes({ ...branch, sha });
  // Run again for a newer push, which may be the revert. If the failed change remains, it requires confirmation.
  if (notice?.kind === "failed") return openPush !== undefined;
  // An abort also cancels the push that was waiting behind this sync.
  if (notice?.kind === "cancelled" && openPush) await reportOnPush(openPush, notice, { ...branch, sha });

  // Notify a newer push with the same desired state. It has no comment yet, and the pause can last for days.
  if (end.reason?.code === waitingCode && openPush && !isApprovalFor(origin, openPush)) {
    await history.notify(openPush, { kind: "waiting", reason: `An earlier sync is paused. ${end.reason.message}` });
  }

  // The operation has started the next run itself.
  if (end.reason?.code === timeLimitCode) return false;
  // The run for a newer commit may have found the cluster locked.
  if (end.state === "paused") return sha !== branch.sha || end.reason?.code === "superseded";
  // After a success, an open push needs another run, unless it is our own push that waits for powered-off workers.
  const waitsForWorkers = notice?.kind === "partial" && openPush !== undefined && isApprovalFor(origin, openPush);
  return end.state === "succeeded" && openPush !== undefined && !waitsForWorkers;
}

async function reportToOrigin(origin: EndedSync["origin"], notice: MergeNotice, branch: StoredBranch): Promise<void> {
  const isOwn = ({ id }: Push) => id === origin.push;
  const push = (await readPushes(branch)).recent.find(isOwn) ?? (await findPush(branch, isOwn));
  if (push) await reportOnPush(push, notice, branch);
  else await branch.history.notify(recipientOf(origin), notice);
}

/** Marks the open push as succeeded if a command has left nothing to sync. */
export async function concludeCommand(context: OnMergeContext): Promise<void> {
  const { openPush: push } = await readPushes(context);
  const decision = push && (await decideNow(context));
  if (push && decision?.kind === "notify" && decision.notice.kind === "unchanged") {
    await reportOnPush(push, { kind: "succeeded" }, context);
  }
}

/** Chooses the notice for the end of a sync. Undefined if there is nothing to post. */
function noticeOf(
  { origin, resumes }: EndedSync,
  { state, reason, nodes, findings }: SyncEnd,
): MergeNotice | undefined {
  // A successful command doesn't complete a push: it may cover only some nodes, or an open pull request.
  if (state === "succeeded") return origin.kind === "command" ? undefined : successNotice(findings);

  const { code = "", message = "" } = reason ?? {};
  // A later run finds a resumed sync by its journal, and an automatic sync by its open push.
  const willBeRetried = resumes !== undefined || (isFromGit(origin) && reason !== undefined && isTransient(reason));
  if (code === "lock_held" && willBeRetried) return undefined;
  if (state === "failed" || state === "cancelled") return { kind: state, nodes, reason: message };
  if (state !== "refused") return undefined;

  if (code === "cancelled") return { kind: "cancelled", nodes, reason: message };
  return willBeRetried ? { kind: "waiting", reason: message, isError: true } : { kind: "outdated", reason: message };
}

function successNotice(findings: SyncEnd["findings"] = []): MergeNotice {
  const changes = findings.filter(({ code }) => code === "change_not_active");
  const absent = findings.filter(isAbsence);
  if (absent.length > 0) return { kind: "partial", findings: [...absent, ...changes] };
  return changes.length === 0 ? syncedNotice("succeeded", findings) : { kind: "not-active", changes };
}

/**
 * Cancels the sync of the open push. This also works while the Kubernetes API is down.
 *
 * @returns the push's name, or undefined if no push was open
 */
export async function cancelOpenPush(requester: string, branch: StoredBranch): Promise<string | undefined> {
  const { openPush: push } = await readPushes(branch);
  if (push) await reportOnPush(push, { kind: "cancelled", reason: `${requester} aborted the sync`, nodes: [] }, branch);
  return push && formatPush(push);
}
