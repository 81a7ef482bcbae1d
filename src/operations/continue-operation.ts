/**
 * Resumes an unfinished operation. The journal and a new observation show what is left to do.
 *
 * The command is planned again, and two comparisons of digests can refuse the new plan:
 * 1. The plan's own digest must match the first plan's, which is in the journal, except for the operation's changes.
 * 2. If a user has approved the resumption, the approval must match `resumeDigest`, which covers plan and journal.
 */

import { leaderRaftIndex } from "../health/etcd-members.ts";
import { listSurpriseIds } from "../health/surprises.ts";
import { UserError } from "../shared/errors.ts";
import { executePlan } from "./engine/execute-plan.ts";
import { invalidJournal } from "./engine/gates/gate-lock.ts";
import { type OperationContext, openOperation } from "./engine/open-operation.ts";
import { findChange } from "./engine/planning/compare-digests.ts";
import type { ExecutablePlan } from "./engine/planning/executable-plan.ts";
import type { OperateOptions, OperatePorts, OperationResult } from "./engine/planning/operation-spec.ts";
import { releaseOnError } from "./execution/journal-lease.ts";
import { type ContinueRequest, planRemainingWork } from "./plan-remaining-work.ts";
import type { HeldLock, LockState } from "./ports/cluster-lock.ts";
import type { Reason } from "./state/operation.ts";
import type { OperationRecord } from "./state/operation-record.ts";
import { isStopped, stateOf } from "./state/operation-status.ts";

/** Explains why the lock has no journal to resume. */
export function noJournal(state: LockState): UserError {
  if (state.kind === "person" || !state.hasInvalidJournal) return nothingToContinue();
  const hint = `${invalidJournal.hint} Then start a new operation.`;
  return new UserError(invalidJournal.message, { code: "nothing_to_continue", hint });
}

/**
 * Acquires the lock, plans what is left of the unfinished operation, and executes that.
 *
 * @throws UserError `nothing_to_continue`, `lock_held`, `kubernetes_unreachable`, or as `prepareOperation`
 */
export async function continueOperation(
  request: ContinueRequest,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<OperationResult> {
  const recordBeforeLock = await readResumableRecord(request, ports, options.signal);
  const held = await ports.write.lock.acquire(ports.holder, { signal: options.signal });
  const { context, refusal } = await releaseOnError(held, () =>
    replanUnderLock(recordBeforeLock, held, request, ports, options),
  );

  if (isFromSnapshot(recordBeforeLock, context.plan)) {
    await held.release({});
    throw restoredSince(recordBeforeLock);
  }
  return executePlan(context, held, refusal);
}

/** Creates the error for a journal that `isFromSnapshot`. */
export function restoredSince({ id, command }: OperationRecord): UserError {
  return new UserError(`Cannot resume ${id}: etcd was restored from a snapshot since it started`, {
    code: "nothing_to_continue",
    hint: `Check the cluster with \`status\`. Run \`${command}\` if you still need it.`,
  });
}

/**
 * Checks whether the journal was restored from an etcd snapshot, which shows as a lower Raft index.
 *
 * A snapshot taken during an operation contains that operation's journal, even if the operation finished long ago.
 */
export function isFromSnapshot({ raftIndexAtStart }: OperationRecord, plan: ExecutablePlan): boolean {
  const raftIndex = leaderRaftIndex(plan.prepared.observation.nodes);
  return raftIndex !== undefined && raftIndexAtStart !== undefined && raftIndex < raftIndexAtStart;
}

async function readResumableRecord(request: ContinueRequest, { write, holder }: OperatePorts, signal: AbortSignal) {
  const { cluster, id, approval } = request;
  const state = await write.lock.read({ signal });
  if (state.kind === "person") throw heldBy(state.holder.name);
  if (state.kind === "operation" && !state.expired && state.holder.identity !== holder.identity) {
    throw heldBy(state.holder.name);
  }

  const { record } = state;
  if (record === undefined || record.cluster !== cluster.name) throw noJournal(state);
  if (stateOf(record) === "succeeded" || stateOf(record) === "refused") throw nothingToContinue();
  if (id !== undefined && id !== record.id) throw nothingToContinue();

  // The operation may have failed or been aborted since the caller verified its approval.
  const inheritsApproval = id !== undefined && approval === undefined;
  if (inheritsApproval && isStopped(record)) throw stoppedSince(record);
  return record;
}

function stoppedSince(record: OperationRecord): UserError {
  const hint = "Run `continue` to request approval for the remaining steps.";
  const reason = stateOf(record) === "failed" ? "it failed" : "it was aborted";
  return new UserError(`Cannot resume: ${reason}`, { code: "plan_changed", hint });
}

/** Returns the context, and a refusal if the plan differs from the approved plan. */
async function replanUnderLock(
  recordBeforeLock: OperationRecord,
  held: HeldLock,
  request: ContinueRequest,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<{ readonly context: OperationContext; readonly refusal: Reason | undefined }> {
  const record = held.previous;
  const isSameJournal =
    record !== undefined && record.id === recordBeforeLock.id && stateOf(record) === stateOf(recordBeforeLock);
  if (!isSameJournal) throw nothingToContinue();

  const { approval } = request;
  const remaining = await planRemainingWork(record, request, ports, options);
  const { spec, plan, resumeDigest, recordWithCurrentJobs, refusal } = remaining;

  const { id, startedAt } = record;
  // Store the digest of the latest approval, which the next run inherits if this run hands the operation over.
  const digest = approval?.digest ?? record.digest;
  const confirmed = approval ? listSurpriseIds(plan.prepared.findings) : [];
  const acceptedSurprises = [...new Set([...(record.acceptedSurprises ?? []), ...confirmed])];
  const previous = { ...recordWithCurrentJobs, digest, acceptedSurprises };
  const context = openOperation({ id, spec, plan, ports, options, startedAt, previous });
  if (refusal !== undefined || approval === undefined) return { context, refusal };
  return { context, refusal: findChange(approval, { ...plan.prepared, digest: resumeDigest }) };
}

function heldBy(name: string): UserError {
  const hint = "Wait until the lock is released.";
  return new UserError(`Cannot resume: the cluster lock is held by ${name}`, { code: "lock_held", hint });
}

/** Creates the error for a journal that is missing, finished or from another operation. */
export function nothingToContinue(): UserError {
  return new UserError("There is nothing to continue: no operation is unfinished", { code: "nothing_to_continue" });
}
