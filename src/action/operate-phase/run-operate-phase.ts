/**
 * The operate phase: verifies one planned operation again, executes it, and reports the outcome.
 *
 * An operation records its progress and approval in a journal in the cluster. `continue` resumes that journal for:
 * - a user, under the journal's approval (`keepsApproval`) or a new one
 * - a handover (`event.handOver`), where the previous job started this run, for example at its time limit
 * - the sync workflow (`verified.resumes`), which has verified the approval and calls `executeCommand` directly
 */

import { syncsAll } from "../../chatops/command-table.ts";
import type { SecretScope } from "../../diff/redaction/secret-scope.ts";
import { continueOperation } from "../../operations/continue-operation.ts";
import type { OperateOptions, OperatePorts } from "../../operations/engine/planning/operation-spec.ts";
import { watchLock } from "../../operations/engine/watch-lock.ts";
import { reasonToYield } from "../../operations/on-merge/on-merge.ts";
import { withDesired } from "../../operations/on-merge/signatures.ts";
import { operate } from "../../operations/operate.ts";
import type { ClusterLock, LockHolder, LockState } from "../../operations/ports/cluster-lock.ts";
import { serializeApprovalSettings } from "../../operations/state/approval.ts";
import {
  isBetweenJobs,
  isScheduled,
  type JournalApproval,
  type OperationRecord,
} from "../../operations/state/operation-record.ts";
import { isStopped } from "../../operations/state/operation-status.ts";
import { announceOperation } from "../../report/announce/announce-operation.ts";
import type { Announcer } from "../../report/announce/announcer.ts";
import { inComment } from "../../report/complete-hint.ts";
import { readAftermath } from "../../report/notice/read-aftermath.ts";
import { openStates } from "../../report/operation/command-status.ts";
import { supersededState } from "../../report/operation/render-merge-notice.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import { UserError } from "../../shared/errors.ts";
import { audienceOfCommand } from "../command/audience.ts";
import { commandPlace, openCommand } from "../command/command-context.ts";
import type { CommandEvent, CommandTask, RequestTask } from "../command/command-event.ts";
import { lockDigest, resumeRequest } from "../command/lock-state.ts";
import { openMergeHistory } from "../command/merge-history.ts";
import { specOf } from "../command/operation-plan.ts";
import { type PlannedOperation, parseOperation } from "../command/planned-operation.ts";
import { removeMergeNotice } from "../command/post-merge-notice.ts";
import { showApproval, showDiscarded, showInterimStatus } from "../command/show-status.ts";
import { commandIn, planChangedError } from "../command/verify-command.ts";
import { noteSnapshot } from "../dashboard/note-news.ts";
import { updateDashboards } from "../dashboard/update-dashboards.ts";
import type { ClusterPorts } from "../job/connector.ts";
import type { Cancel } from "../job/listen-for-cancel.ts";
import type { Job } from "../job/open-job.ts";
import type { Publisher } from "../job/publisher.ts";
import { markReported, threadOf } from "../job/tell.ts";
import { concludeMerge } from "./conclude-merge.ts";
import { findOutlook } from "./find-outlook.ts";
import { nextRunPorts } from "./next-run.ts";
import { readOperationEvent } from "./read-operation-event.ts";
import { refuseRecordedAbort, relayAbort } from "./relay-abort.ts";
import { type EndingContext, notifyOfRefusal, reportEnding } from "./report-ending.ts";
import {
  isSuccess,
  type OperateOutcome,
  reportLockCommand,
  reportRefusal,
  reportResult,
  writeOperateOutputs,
} from "./report-outcome.ts";
import type { SafeProgress } from "./saved-state.ts";
import { hasSteps, showProgress } from "./show-progress.ts";
import { type RefreshPlan, showRemaining } from "./show-remaining.ts";
import {
  appliesHead,
  keepsApproval,
  type VerifiedOperation,
  verifyOperation,
  verifyResume,
} from "./verify-operation.ts";

/**
 * Verifies and executes the operation in the job's inputs, and reports its outcome or refusal.
 *
 * @throws UserError `input_invalid`
 */
export async function runOperatePhase(
  task: CommandTask | RequestTask,
  job: Job,
  cancel: Cancel,
  refreshPlan: RefreshPlan,
): Promise<void> {
  const { inputs, publisher, repository } = job;
  const operation = parseOperation(inputs.operation);
  if (operation.digest !== inputs.planDigest) {
    throw new UserError("Command not run: the inputs operation and plan-digest don't match", { code: "input_invalid" });
  }

  let commentId: number | undefined;
  let outcome: OperateOutcome;
  let verified: VerifiedOperation | undefined;

  try {
    const event = pinCommit(await readOperationEvent(task, job), operation);
    commentId = event.commentId;
    verified = await verifyOperation(operation, () => openCommand(event, repository, inputs.cluster));
    await Promise.all([
      publisher.react(commentId, "rocket", AbortSignal.timeout(5_000)),
      showApproval(verified, publisher),
    ]);
    cancel.enableGracePeriod();
    outcome = await executeCommand(verified, job, { signal: cancel.signal, stop: cancel.stop });
    const hasOwnComment = !appliesHead(verified.command) && event.handOver === undefined;
    if (hasOwnComment) await reportLockCommand(outcome, verified, publisher);
    await concludeMerge(outcome, verified, job);
    await showRemaining(outcome, verified, refreshPlan, job);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    publisher.log.failure(error);
    const event = operation.request ?? (task.kind === "command" ? task.event : {});
    const place = commandPlace({ event, repository }, operation.number);
    outcome = { state: cancel.stop.aborted ? "cancelled" : "refused", error };
    await notifyOfRefusal(error, job, verified, async () => {
      await reportRefusal(error, operation, place, publisher);
      return {};
    });
  }

  await publisher.react(commentId, isSuccess(outcome) ? "+1" : "-1", publisher.finalSignal());
  writeOperateOutputs(outcome, publisher);
}

/**
 * Pins an event to the planned commit, except for `unlock` and for a `continue` that may use a pull request's commit.
 *
 * `continue` on a merged pull request may resume a commit that a squash left out of the default branch.
 */
function pinCommit(event: CommandEvent, operation: PlannedOperation): CommandEvent {
  const { command, sha } = operation;
  const mayUsePullRequest = event.pullRequest !== undefined || operation.keepsApproval;
  const isResumed = mayUsePullRequest && commandIn(command)?.name === "continue";
  const hasNoCommit = /^0+$/.test(sha);
  if (isResumed || hasNoCommit) return event;
  return { ...event, plannedSha: sha };
}

/** Executes a verified command. This is the only place where the action changes nodes. */
export async function executeCommand(
  verified: VerifiedOperation,
  job: Job,
  options: OperateOptions,
): Promise<OperateOutcome> {
  const { cluster, command, context, operation } = verified;
  const { connector, publisher } = job;
  const { settingsSha, isMerged, pullRequest } = await context.target();
  if ((isMerged || pullRequest === undefined) && (syncsAll(command) || command.name === "continue")) {
    await removeMergeNotice(pullRequest, cluster, publisher);
  }

  const sha = appliesHead(command) ? operation.sha : settingsSha;
  const files = context.repository.filesAt(sha);
  return connector.withCluster(cluster, files, async (opened, scope) => {
    const { lock } = opened.write;
    if (appliesHead(command)) return executeOperation(verified, { opened, scope }, job, options);

    const lockState = await watchLock(lock, { clock: opened.clock, signal: options.signal, say: publisher.log.info });
    if (verified.resumes === undefined) await refuseRecordedAbort(lockState.abortedAt, context);
    if (command.name === "unlock") return unlock(lock, lockState, operation, options.signal);
    return executeOperation(verified, { opened, scope, lockState }, job, options);
  });
}

interface OpenCluster {
  readonly opened: ClusterPorts;
  readonly scope: SecretScope;
  /** Set for `continue`. */
  readonly lockState?: LockState;
}

/** Starts or resumes an operation, shows its progress, and reports the outcome. */
async function executeOperation(
  verified: VerifiedOperation,
  { opened, scope, lockState }: OpenCluster,
  job: Job,
  options: OperateOptions,
): Promise<OperateOutcome> {
  const { cluster, context } = verified;
  const { publisher } = job;
  const { lock } = opened.write;
  const holder = holderOf(verified, publisher.links.runUrl);
  const { record, approvedJournal, tookOverNode } = describeResumed(lockState, verified);
  const approved = withEarlierApproval(verified, approvedJournal);
  // This must precede `execute`, which takes the lock: it also tells the post step to release that lock.
  const display = showProgress(approved, holder, publisher);
  let dashboardUpdate: Promise<void> | undefined;
  const ports: OperatePorts = {
    ...opened,
    holder,
    onOperation(progress) {
      display.update(progress);
      if (hasSteps(progress)) dashboardUpdate ??= updateDashboards(job);
    },
    onReplace: (record) => showReplaced(record, verified, publisher),
    ...(await nextRunPorts(approved, {
      timeLimitSeconds: opened.timeLimitSeconds,
      tookOverNode,
      onStarted: display.showNextRun,
    })),
    ...queuePorts(verified, publisher),
    ...(verified.ports ?? (await commandPorts(approved, record, publisher))),
  };
  const execute = (announced: OperatePorts) =>
    lockState === undefined ? start(verified, announced, options) : resume(lockState, verified, announced, options);

  const stopRelay = new AbortController();
  const paused = isBetweenJobs(approvedJournal) ? approvedJournal : undefined;
  const relay = { cluster, context, publisher, lock, paused };
  const relaying = relayAbort(relay, { clock: opened.clock, signal: stopRelay.signal });

  try {
    const result = await announceOperation(ports, announcerOf(approved, approvedJournal, opened, publisher), execute);
    if (result.snapshot) noteSnapshot(cluster, result.snapshot, job);
    const outlook = await findOutlook(result.progress, lock, cluster);
    const ending = {
      ...endingContextOf(result.progress, approved, approvedJournal),
      readAftermath: () => readAftermath(result, { ...opened, cluster, reader: inComment, signal: options.stop }),
    };
    const writeComment = () => reportResult({ ...result, outlook }, verified, display, publisher);
    const outcome = await reportEnding(result.progress, ending, job, writeComment);
    return { ...outcome, origin: approvedJournal?.approval };
  } catch (thrown) {
    const error = scope.redactError(thrown);
    const lastProgress = display.fail(error, options.signal.aborted ? "cancelled" : "failed");
    if (lastProgress === undefined) throw error;

    await reportEnding(lastProgress, endingContextOf(lastProgress, approved, approvedJournal), job, async () => {
      await display.finish(lastProgress);
      return { commentUrl: display.url() };
    });
    // Once an operation has started, an error must not be reported as "nothing was changed".
    if (!(error instanceof UserError)) throw error;

    publisher.log.failure(error);
    return { state: lastProgress.state, error };
  } finally {
    stopRelay.abort();
    await Promise.all([relaying, dashboardUpdate]);
  }
}

/** Marks an earlier operation's comment as replaced, or as superseded if a sync of all nodes takes over its merge. */
async function showReplaced(
  record: OperationRecord,
  { cluster, command, context }: VerifiedOperation,
  publisher: Publisher,
) {
  const { pullRequest } = context.event;
  const place = pullRequest === undefined ? "" : ` on #${pullRequest}`;
  const { approval } = record;
  if (approval?.push === undefined || !syncsAll(command))
    return showDiscarded(
      record,
      { state: "⏭️ replaced", text: `A newer operation${place} has replaced this one.` },
      publisher,
    );

  const text = `A later sync${place} will update the nodes to match the default branch, which includes this merge unless it was reverted.`;
  await showDiscarded(record, { state: supersededState, text }, publisher);
  if (approval.pullRequest !== undefined && !isStopped(record))
    await removeMergeNotice(approval.pullRequest, cluster, publisher);
}

function announcerOf(
  { cluster, context, approvedBy }: VerifiedOperation,
  approvedJournal: OperationRecord | undefined,
  { audit, notifier }: ClusterPorts,
  publisher: Publisher,
): Announcer {
  const { author, handOver } = context.event;
  const requester = (handOver && approvedJournal?.requester) || author.login;
  const origin = { reader: inComment, url: publisher.links.runUrl, threadUrl: threadOf(context.event, publisher) };
  return { ...origin, cluster, audit, notifier, requester, approvedBy, warn: publisher.log.warn };
}

/**
 * Decides who is told about an operation's ending.
 *
 * @param approvedJournal the journal, if the operation was resumed under its earlier approval
 */
function endingContextOf(
  { state }: SafeProgress,
  approved: VerifiedOperation,
  approvedJournal: OperationRecord | undefined,
): EndingContext {
  const { cluster, command, context, operation, approvedBy, runAgain } = approved;
  // The sync workflow knows whether a later run tries again, and tells the merged pull request if none does.
  const isCommentOnly = runAgain !== undefined && state === "refused";

  const commandAudience = audienceOfCommand(context.event, approvedBy);
  const originalRequester = approvedJournal?.approval ? [approvedJournal.approval.requester.login] : [];
  const audience = { ...commandAudience, people: [...originalRequester, ...commandAudience.people] };
  const isContinued = command.name === "continue" && !runAgain && !context.event.handOver;
  return { number: operation.number, audience, cluster, isContinued, isCommentOnly };
}

async function unlock(lock: ClusterLock, state: LockState, { digest, number }: PlannedOperation, signal: AbortSignal) {
  if (lockDigest(state) !== digest) throw planChangedError("the lock has changed since the plan");

  await lock.unlock({ signal });
  markReported(number);
  return { state: "succeeded" } as const;
}

/** Returns the journal that `continue` resumes as `record`, and also as `approvedJournal` if its approval is reused. */
function describeResumed(state: LockState | undefined, verified: VerifiedOperation) {
  const record = state?.kind === "person" ? undefined : state?.record;
  const reusesApproval = verified.resumes !== undefined || keepsApproval(verified);
  const approvedJournal = reusesApproval ? record : undefined;
  return { record, approvedJournal, tookOverNode: approvedJournal?.status.kind === "handed-over" };
}

/** Switches a resumed operation to the approvers and the pull request of its original approval, if that is reused. */
function withEarlierApproval(
  verified: VerifiedOperation,
  approvedJournal: OperationRecord | undefined,
): VerifiedOperation {
  const approval = approvedJournal?.approval;
  if (approval === undefined) return verified;

  const { approvedBy, pullRequest } = approval;
  const { event, repository } = verified.context;
  const movedEvent = { ...event, pullRequest, sha: undefined, plannedSha: undefined };
  const context = event.pullRequest === pullRequest ? verified.context : openCommand(movedEvent, repository);
  return { ...verified, context, approvedBy };
}

async function start(verified: VerifiedOperation, ports: OperatePorts, options: OperateOptions) {
  const { cluster, command, context } = verified;
  if (!("dryRun" in command) || command.dryRun) {
    throw new UserError(`Cannot execute ${command.name}: it changes nothing`, { code: "input_invalid" });
  }

  const { digest, parts } = verified.operation;
  const spec = await specOf(command, cluster, context);
  return operate(spec, ports, { digest, parts }, options);
}

async function resume(state: LockState, verified: VerifiedOperation, ports: OperatePorts, options: OperateOptions) {
  const { cluster, context } = verified;
  const request = await resumeRequest(cluster, context);
  if (verified.resumes) return continueOperation({ ...request, id: verified.resumes }, ports, options);

  const record = await verifyResume(state, verified, ports.write.lock);
  // A handover run has posted no plan, so there is no new approval to compare with.
  const approval = context.event.handOver ? undefined : verified.operation;
  return continueOperation({ ...request, id: record.id, approval }, ports, options);
}

/** Describes this job as a lock holder. No other job has the same identity. */
function holderOf({ context, operation }: VerifiedOperation, url: string): LockHolder {
  const { id, attempt } = context.repository.run;
  const name = `${context.event.author.login} via run ${id}`;
  return { name, identity: `run-${id}-${attempt}-${operation.number}`, url };
}

function queuePorts(verified: VerifiedOperation, publisher: Publisher) {
  const onQueued = async ({ name }: LockHolder) => {
    const text = `The command was queued behind the operation of ${codeSpan(publisher.redactor.text(name))}.`;
    publisher.log.info(text);
    await showInterimStatus(verified, openStates.queued, `${text} It starts when the cluster lock is free.`, publisher);
  };
  return { onQueued, onDequeued: verified.verifyAgain };
}

/** Builds the ports of an operation that a command started. The sync workflow provides its own ports. */
async function commandPorts(verified: VerifiedOperation, record: OperationRecord | undefined, publisher: Publisher) {
  return {
    ...approvalPort(verified, record),
    onEarlierAbort: (abortedAt: number) => refuseRecordedAbort(abortedAt, verified.context),
    ...(await pauseForNewerMergePort(verified, publisher)),
  };
}

/** Stores a new approval in the journal, for the runs that resume the operation. */
function approvalPort(verified: VerifiedOperation, resumed: OperationRecord | undefined): Partial<OperatePorts> {
  if (keepsApproval(verified)) return {};

  const { cluster, command, approvedBy } = verified;
  const { author: requester, pullRequest } = verified.context.event;
  const approvalSettings = serializeApprovalSettings(cluster);
  const approval: JournalApproval = {
    kind: "command",
    at: Date.now(),
    pullRequest,
    requester,
    approvedBy,
    approvalSettings,
  };

  // The sync workflow resumes such an operation in the next maintenance window.
  const followsWindows = command.name === "sync" ? !command.now : isScheduled(resumed);
  return { approvalFor: ({ configs }) => (followsWindows ? withDesired(approval, configs) : approval) };
}

/** Lets a sync of the default branch pause for a newer merge. */
async function pauseForNewerMergePort(
  { cluster, command, context, operation }: VerifiedOperation,
  publisher: Publisher,
): Promise<Pick<OperatePorts, "reasonToPause">> {
  const { sha: requested, settingsSha, pullRequest, isMerged } = await context.target();
  // After a handover, compare with the operation's own commit, so that a merge between the two jobs is noticed.
  const isNextJob = context.event.handOver !== undefined;
  const sha = isNextJob ? operation.sha : requested;
  const isDefaultBranch = isNextJob ? pullRequest === undefined || isMerged : sha === settingsSha;
  const maySyncDefaultBranch = isDefaultBranch && ["sync", "continue"].includes(command.name);
  if (cluster.onMerge === "plan" || !maySyncDefaultBranch) return {};

  const history = openMergeHistory(cluster, context.repository, publisher);
  return { reasonToPause: () => reasonToYield({ cluster, history, sha }) };
}
