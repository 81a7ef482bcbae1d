/** The operate phase: verifies one planned operation again, executes it, and reports the outcome. */

import { syncsAll } from "../../chatops/command-table.ts";
import type { OperateOptions } from "../../operations/engine/planning/operation-spec.ts";
import { watchLock } from "../../operations/engine/watch-lock.ts";
import type { ClusterLock, LockState } from "../../operations/ports/cluster-lock.ts";
import { UserError } from "../../shared/errors.ts";
import { commandPlace, openCommand } from "../command/command-context.ts";
import type { CommandEvent, CommandTask, RequestTask } from "../command/command-event.ts";
import { lockDigest } from "../command/lock-state.ts";
import { type PlannedOperation, parseOperation } from "../command/planned-operation.ts";
import { removeMergeNotice } from "../command/post-merge-notice.ts";
import { showApproval } from "../command/show-status.ts";
import { commandIn, planChangedError } from "../command/verify-command.ts";
import type { Cancel } from "../job/listen-for-cancel.ts";
import type { Job } from "../job/open-job.ts";
import { markReported } from "../job/tell.ts";
import { concludeMerge } from "./conclude-merge.ts";
import { executeOperation } from "./execute-operation.ts";
import { readOperationEvent } from "./read-operation-event.ts";
import { refuseRecordedAbort } from "./refuse-abort.ts";
import { notifyOfRefusal } from "./report-ending.ts";
import {
  isSuccess,
  type OperateOutcome,
  reportLockCommand,
  reportRefusal,
  writeOperateOutputs,
} from "./report-outcome.ts";
import { type RefreshPlan, showRemaining } from "./show-remaining.ts";
import { appliesHead, type VerifiedOperation, verifyOperation } from "./verify-operation.ts";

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
    // `unlock` and a user's `continue` have a comment of their own, in addition to any progress comment.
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
  // The plan of `unlock` has a commit of all zeros.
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
  const isOnDefaultBranch = isMerged || pullRequest === undefined;
  const resolvesMergeNotice = isOnDefaultBranch && (syncsAll(command) || command.name === "continue");
  if (resolvesMergeNotice) await removeMergeNotice(pullRequest, cluster, publisher);

  const sha = appliesHead(command) ? operation.sha : settingsSha;
  const files = context.repository.filesAt(sha);
  return connector.withCluster(cluster, files, async (clusterPorts, scope) => {
    const { lock } = clusterPorts.write;
    if (appliesHead(command)) return executeOperation(verified, { clusterPorts, scope }, job, options);

    // Only `continue` and `unlock` remain, and both act on what the lock holds.
    const watching = { clock: clusterPorts.clock, signal: options.signal, say: publisher.log.info };
    const lockState = await watchLock(lock, watching);
    const isSyncWorkflow = verified.resumes !== undefined;
    // The sync workflow has already compared its approval with the last abort.
    if (!isSyncWorkflow) await refuseRecordedAbort(lockState.abortedAt, context);
    if (command.name === "unlock") return unlock(lock, lockState, operation, options.signal);
    return executeOperation(verified, { clusterPorts, scope, lockState }, job, options);
  });
}

async function unlock(lock: ClusterLock, state: LockState, { digest, number }: PlannedOperation, signal: AbortSignal) {
  if (lockDigest(state) !== digest) throw planChangedError("the lock has changed since the plan");

  await lock.unlock({ signal });
  markReported(number);
  return { state: "succeeded" } as const;
}
