/**
 * Runs a verified operation in the engine, and connects the engine to GitHub.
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
import { operate } from "../../operations/operate.ts";
import type { LockHolder, LockState } from "../../operations/ports/cluster-lock.ts";
import { isBetweenJobs, type OperationRecord } from "../../operations/state/operation-record.ts";
import { isStopped } from "../../operations/state/operation-status.ts";
import { announceOperation } from "../../report/announce/announce-operation.ts";
import type { Announcer } from "../../report/announce/announcer.ts";
import { inComment } from "../../report/complete-hint.ts";
import { readAftermath } from "../../report/notice/read-aftermath.ts";
import { openStates } from "../../report/operation/command-status.ts";
import { withDeadline } from "../../report/operation/describe-wait.ts";
import { supersededState } from "../../report/operation/render-merge-notice.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import { UserError } from "../../shared/errors.ts";
import { audienceOfCommand } from "../command/audience.ts";
import { resumeRequest } from "../command/lock-state.ts";
import { specOf } from "../command/operation-plan.ts";
import { removeMergeNotice } from "../command/post-merge-notice.ts";
import { showDiscarded, showInterimStatus } from "../command/show-status.ts";
import { noteSnapshot } from "../dashboard/note-news.ts";
import { updateDashboards } from "../dashboard/update-dashboards.ts";
import type { ClusterPorts } from "../job/connector.ts";
import type { Job } from "../job/open-job.ts";
import type { Publisher } from "../job/publisher.ts";
import { threadOf } from "../job/tell.ts";
import { type ApprovedOperation, findApprovedOperation } from "./approved-operation.ts";
import { commandPorts } from "./command-ports.ts";
import { findOutlook } from "./find-outlook.ts";
import { nextRunPorts } from "./next-run.ts";
import { relayAbort } from "./relay-abort.ts";
import { type EndingContext, reportEnding } from "./report-ending.ts";
import { type OperateOutcome, reportResult } from "./report-outcome.ts";
import type { SafeProgress } from "./saved-state.ts";
import { hasSteps, showProgress } from "./show-progress.ts";
import { type VerifiedOperation, verifyResume } from "./verify-operation.ts";

interface OpenCluster {
  readonly clusterPorts: ClusterPorts;
  readonly scope: SecretScope;
  /** Set for `continue`. */
  readonly lockState?: LockState;
}

/**
 * Starts or resumes an operation, shows its progress, and reports the outcome.
 *
 * Permission checks and replies to this run's command use `verified`. The progress, notifications and later runs use
 * `approved`, which differs if `continue` reuses an approval from another user or pull request.
 */
export async function executeOperation(
  verified: VerifiedOperation,
  { clusterPorts, scope, lockState }: OpenCluster,
  job: Job,
  options: OperateOptions,
): Promise<OperateOutcome> {
  const { cluster, context } = verified;
  const { publisher } = job;
  const { lock } = clusterPorts.write;
  const holder = holderOf(verified, publisher.links.runUrl);
  const journal = lockState?.kind === "person" ? undefined : lockState?.record;
  const approved = findApprovedOperation(verified, journal);
  const { approvedJournal } = approved;

  // This must precede `execute`, which takes the lock: it also tells the post step to release that lock.
  const display = showProgress(approved, holder, publisher);
  let dashboardUpdate: Promise<void> | undefined;
  const ports: OperatePorts = {
    ...clusterPorts,
    holder,
    onOperation(progress) {
      display.update(progress);
      if (hasSteps(progress)) dashboardUpdate ??= updateDashboards(job);
    },
    onReplace: (replaced) => showReplaced(replaced, verified, publisher),
    ...(await nextRunPorts(approved, {
      timeLimitSeconds: clusterPorts.timeLimitSeconds,
      tookOverNode: approvedJournal?.status.kind === "handed-over",
      onStarted: display.showNextRun,
    })),
    ...queuePorts(verified, publisher),
    ...(verified.ports ?? (await commandPorts(approved, journal, publisher))),
  };
  const execute = (announced: OperatePorts) =>
    lockState === undefined ? start(verified, announced, options) : resume(lockState, verified, announced, options);

  const stopRelay = new AbortController();
  const paused = isBetweenJobs(approvedJournal) ? approvedJournal : undefined;
  const relay = { cluster, context, publisher, lock, paused };
  const relaying = relayAbort(relay, { clock: clusterPorts.clock, signal: stopRelay.signal });

  try {
    const result = await announceOperation(ports, announcerOf(approved, clusterPorts, publisher), execute);
    if (result.snapshot) noteSnapshot(cluster, result.snapshot, job);
    const outlook = await findOutlook(result.progress, lock, cluster);
    const ending = {
      ...endingContextOf(result.progress, approved),
      readAftermath: () => readAftermath(result, { ...clusterPorts, cluster, reader: inComment, signal: options.stop }),
    };
    const writeComment = () => reportResult({ ...result, outlook }, verified, display, publisher);
    const outcome = await reportEnding(result.progress, ending, job, writeComment);
    return { ...outcome, origin: approvedJournal?.approval };
  } catch (thrown) {
    const error = scope.redactError(thrown);
    const lastProgress = display.fail(error, options.signal.aborted ? "cancelled" : "failed");
    if (lastProgress === undefined) throw error;

    await reportEnding(lastProgress, endingContextOf(lastProgress, approved), job, async () => {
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
  { cluster, context, approvedBy, approvedJournal }: ApprovedOperation,
  { audit, notifier }: ClusterPorts,
  publisher: Publisher,
): Announcer {
  const { author, handOver } = context.event;
  // A workflow starts a handover run, so the requester comes from the journal.
  const requester = (handOver && approvedJournal?.requester) || author.login;
  const origin = { reader: inComment, url: publisher.links.runUrl, threadUrl: threadOf(context.event, publisher) };
  const { pullRequest } = context.event;
  return { ...origin, cluster, audit, notifier, requester, approvedBy, pullRequest, warn: publisher.log.warn };
}

/** Decides who is notified of an operation's ending. */
function endingContextOf({ state }: SafeProgress, approved: ApprovedOperation): EndingContext {
  const { cluster, command, context, operation, approvedBy, approvedJournal } = approved;
  const isSyncWorkflow = approved.runAgain !== undefined;
  // The sync workflow knows whether a later run tries again, and tells the merged pull request if none does.
  const isCommentOnly = isSyncWorkflow && state === "refused";

  const commandAudience = audienceOfCommand(context.event, approvedBy);
  const originalRequester = approvedJournal?.approval ? [approvedJournal.approval.requester.login] : [];
  const audience = { ...commandAudience, people: [...originalRequester, ...commandAudience.people] };
  const isContinued = command.name === "continue" && !isSyncWorkflow && !context.event.handOver;
  return { number: operation.number, audience, cluster, isContinued, isCommentOnly };
}

async function start(verified: VerifiedOperation, ports: OperatePorts, options: OperateOptions) {
  const { cluster, command, context } = verified;
  if (!("dryRun" in command) || command.dryRun) {
    throw new UserError(`Cannot execute ${command.name}: it changes nothing`, { code: "input_invalid" });
  }

  const spec = await specOf(command, cluster, context);
  return operate(spec, ports, verified.operation, options);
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
  const onQueued = async ({ name }: LockHolder, deadline: number) => {
    const text = `The command was queued behind the operation of ${codeSpan(publisher.redactor.text(name))}.`;
    publisher.log.info(text);
    const outlook = withDeadline("It starts when the cluster lock is free", deadline);
    await showInterimStatus(verified, openStates.queued, `${text} ${outlook}.`, publisher);
  };
  return { onQueued, onDequeued: verified.verifyAgain };
}
