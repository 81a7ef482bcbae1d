/**
 * Executes a plan under the lock, and always releases the lock.
 *
 * The order is:
 * 1. `recordApplied` records the progress of a replaced operation, and the values to send, in `LastApplied`.
 * 2. The journal is stored, which overwrites the journal of the replaced operation.
 * 3. The nodes change, and the `when: after` Jobs run.
 * 4. `recordApplied` and `recordBadChanges` record the outcome.
 * 5. The lock is released. Only then does a next run start, because it needs the lock.
 *
 * These steps report a failure in the `ExecutionResult` instead of throwing, so that nothing skips the release.
 */

import { riskOf } from "../../chatops/command-table.ts";
import { isApiDown } from "../../health/api-outage.ts";
import { errorsOf, type GateFinding } from "../../health/gate.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { isOutage, UnhandledError, UserError } from "../../shared/errors.ts";
import {
  checkStop,
  type Execution,
  type ExecutionResult,
  fail,
  type NextWork,
  pauseOrFail,
  reasonOf,
} from "../execution/execution.ts";
import { type Journal, openJournal, releaseOnError, releaseUnused } from "../execution/journal.ts";
import { Observer } from "../execution/observer.ts";
import { type ProgressRecorder, recordProgress } from "../execution/record-progress.ts";
import type { HeldLock } from "../ports/cluster-lock.ts";
import { ownedBy } from "../rules/rollout-scope.ts";
import { isLostAgain } from "../state/lost-runs.ts";
import { isUnfinishedAfterCordon } from "../state/node-attempt.ts";
import { isFinal, type OperationProgress, type Reason } from "../state/operation.ts";
import {
  type NodeRecord,
  namesWithFault,
  noNextRunCode,
  type OperationRecord,
  timeLimitCode,
  waitingCode,
} from "../state/operation-record.ts";
import { pauseReasonOf, type StatusEvent, transitionStatus } from "../state/operation-status.ts";
import { gitRevertHint, withRevertHint } from "../state/revert-hint.ts";
import { runAfterJobs } from "../steps/run-hooks.ts";
import { awaitRecovery } from "./await-recovery.ts";
import { listShownAtEnd, listShownAtStart } from "./current-findings.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import type { OperateOptions, OperatePorts, OperationResult, OperationSpec } from "./planning/operation-spec.ts";
import { repairsApi } from "./planning/plan-repair.ts";
import { recordApplied } from "./record-applied.ts";
import { recordBadChanges } from "./record-bad-changes.ts";
import { createProgressRedactor, withRedactedErrors } from "./redact-cluster-text.ts";
import { createJobRedactor } from "./redact-job-text.ts";
import { createLogRedactor, withRedactedWarnings } from "./redact-logs.ts";
import { withReconnect } from "./resume.ts";
import { newJournal, resumeJournal } from "./start-journal.ts";
import { reasonToPauseForTimeLimit } from "./time-limit.ts";

interface OperationInputs {
  readonly id: string;
  readonly spec: OperationSpec;
  readonly plan: ExecutablePlan;
  readonly ports: OperatePorts;
  readonly options: OperateOptions;
  /** Unix milliseconds. A resumed operation keeps its original start. */
  readonly startedAt: number;
  /** The journal of the operation that is resumed. */
  readonly previous?: OperationRecord;
  /** This run had to wait for another operation to release the lock. */
  readonly hasQueued?: boolean;
}

export interface OperationContext extends OperationInputs {
  /** The journal that this run starts with. It isn't stored unless the operation starts. */
  readonly record: OperationRecord;
  readonly progress: ProgressRecorder;
}

/** Creates the operation's context and initial journal. Progress updates are redacted and sent to `onOperation`. */
export function openOperation(context: OperationInputs): OperationContext {
  const { plan, ports, previous } = context;
  const { redactor, configs, nodes, stages } = plan.prepared;
  // From now on, the nodes' errors and logs can quote the desired configs.
  for (const { desired } of configs) if (desired?.config) redactor.learn(desired.config);

  const initial: OperationProgress = {
    ...headerOf(context),
    hasNeighbors: plan.prepared.hasNeighbors,
    state: "running",
    resumed: previous && { at: ports.clock.now(), workedMs: previous.workedMs },
    stages: stages?.map(({ name }) => name),
    steps: [],
    nodes: nodes.map(({ node: { name, role }, unchanged }) => ({
      name,
      role,
      state: "waiting",
      expectsNoWork: unchanged || undefined,
      steps: [],
    })),
    findings: listShownAtStart(plan.prepared),
  };
  const redact = createProgressRedactor(plan.prepared);
  const onChange = (progress: OperationProgress) => ports.onOperation(redact(progress));
  const options = { clock: ports.clock, onChange, expected: plan.expected };
  const record = previous ? resumeJournal(previous, plan) : newJournal(headerOf(context), plan);
  return { ...context, record, progress: recordProgress(initial, record, options) };
}

function headerOf({ id, spec, startedAt, previous }: OperationInputs) {
  const { commandText: command, cluster, files } = spec;
  const requester = previous?.requester ?? spec.requester;
  return { id, command, cluster: cluster.name, revision: files.revision, requester, startedAt };
}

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

  const execution = await releaseOnError(held, () => start(context, held));
  return executeAndClose({ ...context, found: held?.previous }, execution);
}

/** Announces the operation, and creates its execution. */
async function start(context: OperationContext, held: HeldLock | undefined): Promise<Execution> {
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

/** Opens the journal, and collects what the steps of the operation share. */
function createExecution(context: OperationContext, held: HeldLock | undefined): Execution {
  const { plan, ports, progress, id } = context;
  const { write, access, runner, holder, clock } = ports;
  const controlPlanes = plan.nodes.filter(({ role }) => role === "controlplane");
  const record = { ...context.record, approval: ports.approvalFor?.(plan.prepared) ?? context.record.approval };
  const journal = openJournal(record, {
    held,
    lock: write.lock,
    holder,
    clock,
    awaitsLock: held === undefined && repairsApi(plan) && !plan.intent.consents.withoutLock,
    isApiDown: async (abortable) =>
      isApiDown(await observeCluster(controlPlanes, access, { ...abortable, podsOn: [] })),
    onChange: progress.follow,
    signal: context.options.signal,
  });
  if (plan.intent.repairs?.length) journal.beginRepair();

  const { redactor, configs } = plan.prepared;
  const redacting = <Port extends object>(port: Port) => withRedactedErrors(port, redactor, configs);
  const probes = { ...access, kubernetes: redacting(access.kubernetes) };
  const readPauseReason = createPauseReader(context);
  const execution: Execution = {
    id,
    cluster: context.spec.cluster,
    nodes: plan.nodes,
    intent: plan.intent,
    owned: ownedBy(plan.intent),
    ports: {
      probes,
      components: access.nodes,
      redactLog: createLogRedactor(access, plan.prepared),
      redactJobText: createJobRedactor(plan.nodes, access, plan.prepared),
      machines: access.machines,
      liveNodes: access.liveNodes,
      nodeControl: redacting(withRedactedWarnings(write.nodes, plan.prepared)),
      kubernetesControl: redacting(write.kubernetes),
      openHelmfile: write.openHelmfile,
      snapshots: write.snapshots,
    },
    progress,
    journal,
    observer: new Observer(plan.nodes, probes, { clock, signal: context.options.signal }),
    underWay: new Set(),
    failing: new Set(),
    previousStates: new Map(),
    maxWaitSeconds: (ports.timeLimitSeconds ?? Number.POSITIVE_INFINITY) / 2,
    pulled: new Set(),
    jobs: plan.jobs ?? [],
    passedJobs: new Set(),
    isPublished: ports.isPublished === true,
    clock,
    runnerNode: plan.runnerNode,
    runnerPod: runner.pod,
    signal: context.options.signal,
    stop: context.options.stop,
    reasonToPause: async (next) => {
      const reason = await readPauseReason(next);
      // Without the lock, there is no journal that another run could resume.
      if (reason !== undefined || ports.timeLimit === undefined || held === undefined) return reason;
      return reasonToPauseForTimeLimit(next, execution, { timeLimit: ports.timeLimit, hasQueued: context.hasQueued });
    },
  };
  return execution;
}

/**
 * Creates the function that finds a reason to pause other than the time limit: a newer commit, or a closed window.
 *
 * The reason from `ports.reasonToPause` stays once it is found, even if it was only a GitHub outage, because
 * `pullFirst` has skipped its pulls for it.
 */
function createPauseReader({ plan, ports }: OperationContext) {
  const isSync = plan.rounds !== undefined;
  let syncReason: Reason | undefined;

  return async ({ disrupts, isMidStep, trustsCommit }: NextWork) => {
    if (isMidStep) return undefined;
    if (isSync && !trustsCommit) syncReason ??= await ports.reasonToPause?.();
    return syncReason ?? (disrupts ? plan.closedWindow?.(ports.clock.now()) : undefined);
  };
}

/** Returns the errors that prevent the operation from starting or resuming. */
export function blockingErrors(plan: ExecutablePlan, previous: OperationRecord | undefined): readonly GateFinding[] {
  const errors = errorsOf(plan.prepared.findings);
  if (previous === undefined) return errors;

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
  const ended = await close(result, execution.journal, context);
  const findings = await listShownAtEnd(plan.prepared, result, execution, context.found);
  const finalProgress = progress.end(execution.journal.current(), ended.reason, findings);
  if (ended.bug !== undefined) throw ended.bug;

  const { prepared } = plan;
  const snapshot = await discardTemporarySnapshot(ended, plan, execution);
  const suggested = ended.state === "succeeded" ? plan.suggestedChange : undefined;
  return {
    progress: createProgressRedactor(prepared)(finalProgress),
    prepared,
    lastObservation: execution.observer.latest(),
    snapshot,
    suggestedChange: suggested && prepared.redactor.data(suggested),
  };
}

/** Changes the cluster, records what the nodes have received, and completes the reason for the report. */
async function executeAndRecord(context: LockedContext, execution: Execution): Promise<ExecutionResult> {
  const changed = await recordApplied(context, execution, async () => {
    const nodesResult = await storeJournalAndChangeNodes(context, execution);
    const jobsResult = await runAfterJobs(nodesResult, execution);
    return applyStopRequest(jobsResult, execution);
  });
  const result = await recordBadChanges(changed, context.ports.write.lock, context.plan.prepared, execution);
  if (result.reason === undefined) return { ...result, reason: undefined };

  // A paused operation never leaves a node cordoned.
  const reason = result.state === "paused" ? result.reason : withCordons(result.reason, execution);
  return { ...result, reason: withRevertAdvice(reason, result, execution) };
}

function withRevertAdvice(reason: Reason, { state }: ExecutionResult, { journal }: Execution): Reason {
  const affected = namesWithFault("keeps-bad-change", journal.current());
  if (affected.length > 0)
    return { ...reason, hint: `${reason.hint ?? ""} ${gitRevertHint(affected, journal.current())}`.trim() };

  const hasTriedRevert = isFinal(reason) || reason.code === "canary_not_reverted";
  const isStuck = (state === "failed" && !hasTriedRevert) || reason.code === waitingCode;
  return isStuck ? { ...reason, hint: withRevertHint(reason.hint, journal.current()) } : reason;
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

/** Deletes a temporary snapshot, unless it was the purpose of the command, or may be the last copy of etcd's data. */
async function discardTemporarySnapshot(
  { state }: ExecutionResult,
  plan: ExecutablePlan,
  { snapshot, ports }: Execution,
) {
  const wasPrecaution = plan.intent.nodes.length > 0 && riskOf(plan.prepared.command) !== "destroy";
  const wentWell = state !== "failed" && state !== "cancelled";
  if (!snapshot?.temporary || !wasPrecaution || !wentWell) return snapshot;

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
    return await plan.changeNodes(execution);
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

/** Appends each node's cordon state to a reason. Uses the journal, because Kubernetes may be unreachable. */
function withCordons(reason: Reason, { journal }: Execution): Reason {
  const describe = ({ name }: NodeRecord): readonly string[] => {
    const writes = journal.writesOn(name);
    const last = writes.findLast(({ step }) => step === "cordon" || step === "uncordon");
    if (!last?.hasSucceeded) return [`${name} may still be cordoned`];
    if (last.step === "cordon") return [`${name} stays cordoned`];
    // The message of a revert already describes the node's state.
    return writes.some(({ step }) => step === "revert") ? [] : [`${name} is uncordoned`];
  };

  const cordoned = journal.nodes().filter(isUnfinishedAfterCordon);
  return { ...reason, message: [reason.message, ...cordoned.flatMap(describe)].join(". ") };
}

/**
 * Closes the journal and releases the lock, then starts the next run if one is needed.
 * Never rejects: a failure becomes the result's `reason` or `bug`.
 */
async function close(result: ExecutionResult, journal: Journal, context: OperationContext): Promise<ExecutionResult> {
  const { ports, id } = context;
  try {
    await journal.close(endEventOf(result, journal, ports.clock.now()), await shouldKeepJournal(result, context));
    if (result.reason?.code === timeLimitCode) await ports.timeLimit?.startNextRun(id);
    if (result.state === "paused" && result.reason && ports.explainPause) {
      return { ...result, reason: ports.explainPause(result.reason, journal.current()) };
    }
    if (result.state === "handed-over") {
      if (ports.handOver === undefined) return { ...result, reason: continueElsewhere };
      await ports.handOver(id);
    }
    return result;
  } catch (error) {
    if (!(error instanceof UserError)) return { ...result, bug: result.bug ?? error };
    return { ...result, reason: reasonAfterFailedClose(result, error) };
  }
}

/** Returns the reason to report if releasing the lock or starting the next run has failed. `continue` still works. */
function reasonAfterFailedClose({ state, reason }: ExecutionResult, error: UserError): Reason {
  // This pause promises a next run, which won't start. Any other reason is still true.
  if (reason?.code === timeLimitCode) return noNextRun(reason, error);
  if (reason !== undefined) return reason;

  const what = state === "handed-over" ? "Cannot pass the operation to another runner" : "Cannot release the lock";
  return { code: error.code, message: `${what}: ${error.message}`, hint: "Run `continue`." };
}

/**
 * Returns the journal's final event. A workflow run that was canceled without `abort` counts as interrupted, because
 * GitHub may have canceled the run.
 */
function endEventOf({ state, reason }: ExecutionResult, journal: Journal, at: number): StatusEvent {
  const isFromWorkflow = journal.current().approval !== undefined;
  if (state === "cancelled" && isFromWorkflow && reason?.by === undefined) return { kind: "interrupt" };
  return { kind: "end", state, reasonCode: reason?.code, at };
}

/**
 * Decides whether the journal stays in the Lease.
 *
 * After a failure that can't be resumed (see `isFinal`), the journal is only kept if a node may still be cordoned.
 */
async function shouldKeepJournal({ state, reason }: ExecutionResult, { ports, options }: OperationContext) {
  if (!isFinal(reason)) return state !== "succeeded";

  const kubernetes = await ports.access.kubernetes
    .observe({ signal: options.signal, podsOn: [] })
    .catch(() => undefined);
  return kubernetes?.kind !== "read" || kubernetes.facts.nodes.some((node) => node.cordon && node.unschedulable);
}

function noNextRun(pause: Reason, { message, hint }: UserError): Reason {
  const resume = "Run `continue` to resume the operation.";
  return {
    code: noNextRunCode,
    message: `${pause.message}, and no workflow run will resume it. ${message}`,
    hint: hint === undefined ? resume : `${hint} ${resume}`,
  };
}

const continueElsewhere = {
  code: "handed-over",
  message: "Only the runner's own node is left",
  hint: "Run `continue` from another machine.",
};
