/**
 * Executes a plan under the lock, and always releases the lock.
 *
 * The order is:
 * 1. `recordApplied` records the progress of a replaced operation, and the values to send, in `LastApplied`.
 * 2. The journal is stored, which overwrites the journal of the replaced operation.
 * 3. The nodes change, `recordInactive` records what isn't active yet, and the `when: after` Jobs run.
 * 4. `recordApplied` and `recordBadChanges` record the outcome.
 * 5. The lock is released. Only then does a next run start, because it needs the lock.
 *
 * These steps report a failure in the `ExecutionResult` instead of throwing, so that nothing skips the release.
 */

import { riskOf } from "../../chatops/command-table.ts";
import { errorsOf, type GateFinding } from "../../health/gate.ts";
import { isOutage, UnhandledError, UserError } from "../../shared/errors.ts";
import {
  checkStop,
  type Execution,
  type ExecutionResult,
  fail,
  pauseOrFail,
  reasonOf,
} from "../execution/execution.ts";
import { releaseOnError, releaseUnused } from "../execution/journal-lease.ts";
import type { HeldLock } from "../ports/cluster-lock.ts";
import { isLostAgain } from "../state/lost-runs.ts";
import type { Reason } from "../state/operation.ts";
import { type OperationRecord, undoesNetwork } from "../state/operation-record.ts";
import { pauseReasonOf, transitionStatus } from "../state/operation-status.ts";
import { runAfterJobs } from "../steps/run-hooks.ts";
import { awaitRecovery } from "./await-recovery.ts";
import { closeOperation } from "./close-operation.ts";
import { completeReason } from "./complete-reason.ts";
import { createExecution } from "./create-execution.ts";
import { listShownAtEnd, listShownAtStart } from "./current-findings.ts";
import type { OperationContext } from "./open-operation.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import type { OperationResult } from "./planning/operation-spec.ts";
import { withReconnect } from "./reconnect.ts";
import { recordApplied } from "./record-applied.ts";
import { recordBadChanges } from "./record-bad-changes.ts";
import { recordInactive } from "./record-inactive.ts";
import { createProgressRedactor } from "./redact-cluster-text.ts";
import { reportLateFailures } from "./report-late-failures.ts";
import { guardChangedNodes } from "./rollout/guard-changed-nodes.ts";
import { uncordonAfterPause } from "./uncordon-after-pause.ts";

/** Ends the operation before anything changes. */
export function refuse(context: OperationContext, reason: Reason): OperationResult {
  const { prepared } = context.plan;
  const event = { kind: "end", state: "refused", at: context.ports.clock.now() } as const;
  const journal = { ...context.record, nodes: context.previous?.nodes ?? [] };
  const progress = context.progress.end(transitionStatus(journal, event), reason, listShownAtStart(prepared));
  return { progress: createProgressRedactor(prepared)(progress), prepared };
}

/**
 * Executes the plan, unless there is a refusal, and releases the lock in both cases.
 *
 * @param refusal default: the first error among the findings
 */
export async function executePlan(
  context: OperationContext,
  held: HeldLock | undefined,
  refusal = refusalOf(context),
): Promise<OperationResult> {
  if (refusal !== undefined) {
    await releaseUnused(held);
    return refuse(context, refusal);
  }

  const execution = await releaseOnError(held, () => announceAndStart(context, held));
  return executeAndClose({ ...context, found: held?.previous }, execution);
}

async function announceAndStart(context: OperationContext, held: HeldLock | undefined): Promise<Execution> {
  const { ports, previous } = context;
  if (held?.previous && previous === undefined) await ports.onReplace?.(held.previous);
  await ports.onStart?.({
    plan: context.plan.prepared,
    isResumed: previous !== undefined,
    pausedFor: pauseReasonOf(previous),
    hasLock: held !== undefined,
  });
  return createExecution(context, held);
}

/** Returns the errors that prevent the operation from starting or resuming. */
export function blockingErrors(plan: ExecutablePlan, previous: OperationRecord | undefined): readonly GateFinding[] {
  const errors = errorsOf(plan.prepared.findings);
  if (previous === undefined) return errors;

  // The run only finishes that rollback. See `guardChangedNodes`.
  if (previous.nodes.some(undoesNetwork)) return [];

  // A missing etcd member is expected after a reset. If the reset never happened, the node's gates still run later.
  const hasBegunRemoval = previous.nodes.some(
    ({ attempt }) => attempt?.etcd === "left" || attempt?.disruption?.by === "reset",
  );
  if (plan.intent.traits.removesNode && hasBegunRemoval) return [];

  // The canary was chosen at the start.
  return errors.filter(({ code }) => code !== "canary_unusable");
}

function refusalOf({ plan, previous }: OperationContext): Reason | undefined {
  const [first, ...others] = blockingErrors(plan, previous);
  if (first === undefined) return undefined;

  const more = others.length === 0 ? "" : `, and ${others.length} more`;
  return { code: "gate_refused", message: `${first.message}${more}`, hint: first.hint || undefined };
}

interface LockedContext extends OperationContext {
  /** The journal that was in the Lease when the operation acquired the lock. */
  readonly found: OperationRecord | undefined;
}

/** Changes the cluster, releases the lock and builds the result. Internal errors are thrown after the release. */
async function executeAndClose(context: LockedContext, execution: Execution): Promise<OperationResult> {
  const { plan, progress } = context;
  const result = await executeAndRecord(context, execution).catch((error: unknown) => fail(error, execution));
  const closed = await closeOperation(result, execution.journal, context);
  const findings = await listShownAtEnd(plan.prepared, result, execution, context.found);
  const finalProgress = progress.end(execution.journal.current(), closed.reason, findings);
  if (closed.bug !== undefined) throw closed.bug;

  const { prepared } = plan;
  const snapshot = await discardTemporarySnapshot(closed, plan, execution);
  const suggested = closed.state === "succeeded" ? plan.suggestedChange : undefined;
  return {
    progress: createProgressRedactor(prepared)(finalProgress),
    prepared,
    lastObservation: execution.observer.latest(),
    snapshot,
    suggestedChange: suggested && prepared.redactor.data(suggested),
  };
}

async function executeAndRecord(context: LockedContext, execution: Execution): Promise<ExecutionResult> {
  const applied = await recordApplied(context, execution, async () => {
    const nodesResult = await recordInactive(context, execution, () => storeJournalAndChangeNodes(context, execution));
    const jobsResult = await runAfterJobs(nodesResult, execution);
    return reportLateFailures(applyStopRequest(jobsResult, execution), execution);
  });
  const result = await recordBadChanges(applied, context.ports.write.lock, context.plan.prepared, execution);
  return { ...result, reason: completeReason(result, execution.journal) };
}

/**
 * Applies a stop request to a result. A stop overrides a pause, because another run would resume a paused operation.
 * A stop caused by an unhandled exception becomes a failure, because no user canceled the operation.
 */
function applyStopRequest(result: ExecutionResult, execution: Execution): ExecutionResult {
  const ending = result.state === "paused" ? (checkStop(execution, result.reason) ?? result) : result;
  const { reason } = execution.stop;
  return ending.state === "cancelled" && reason instanceof UnhandledError ? fail(reason.cause, execution) : ending;
}

/** Deletes a snapshot outside the destination, unless it was the command's purpose, or may be etcd's last copy. */
async function discardTemporarySnapshot(
  { state }: ExecutionResult,
  plan: ExecutablePlan,
  { snapshots: [snapshot], ports }: Execution,
) {
  const wasPrecaution = plan.intent.nodes.length > 0 && riskOf(plan.prepared.command) !== "destroy";
  const wentWell = state !== "failed" && state !== "cancelled";
  if (!(snapshot?.temporary || snapshot?.local) || !wasPrecaution || !wentWell) return snapshot;

  // If this fails, the report says where the file still is.
  return ports.snapshots.discard(snapshot).then(
    () => ({ ...snapshot, discarded: true }),
    () => snapshot,
  );
}

async function storeJournalAndChangeNodes(
  { plan, ports, previous }: OperationContext,
  execution: Execution,
): Promise<ExecutionResult> {
  let isJournalStored = false;
  try {
    await withReconnect(() => execution.journal.open(execution), execution);
    isJournalStored = true;
    if (ports.isUnattended && previous && isLostAgain(previous)) throw interruptedTwiceError(previous);
    if (ports.isUnattended) await awaitRecovery(execution);
    const result = await guardChangedNodes(plan.changeNodes, execution);
    if (result.state === "paused") await uncordonAfterPause(plan.prepared.observation, execution);
    return result;
  } catch (error) {
    // If the lock was lost before the journal was stored, nothing has changed, so the result is a refusal.
    const hasNotStarted = !isJournalStored && error instanceof UserError && error.code === "lock_held";
    if (hasNotStarted) return { state: "refused", reason: reasonOf(error, execution.signal) };

    // Without the lock, there is no journal that `continue` could resume.
    const canResume = plan.intent.traits.lock !== "none" && plan.prepared.observation.kubernetes.kind === "read";
    return isOutage(error) && canResume ? pauseOrFail(error, execution) : fail(error, execution);
  }
}

function interruptedTwiceError({ nodes }: OperationRecord): UserError {
  const current = nodes.find(({ phase, attempt }) => phase.kind === "changing" && attempt);
  const step = current ? `the step ${current.attempt?.step} on ${current.name}` : "the same step";
  return new UserError(`The workflow run was interrupted twice at ${step}, so the change itself may be the cause`, {
    code: "node_failed",
    hint: "Check the runner, and the cluster with `status`. To try again, run `continue`.",
  });
}
