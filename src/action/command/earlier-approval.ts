/**
 * Decides whether `continue` may resume an operation under the approval in its journal.
 *
 * A run that the operation itself started is treated like a continuation of the same job. A user may resume days later,
 * so in that case everything that the approval relied on is read again.
 */

import { readThread } from "../../adapters/github/thread.ts";
import { readRun } from "../../adapters/github/workflow-run.ts";
import { authorizeCommand } from "../../chatops/authorize-command.ts";
import type { Command } from "../../chatops/command.ts";
import { installsMachines, riskOf } from "../../chatops/command-table.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { ClusterLock, LockState } from "../../operations/ports/cluster-lock.ts";
import { describeInvalidReason, findInvalidReason, isFromGit } from "../../operations/state/approval.ts";
import type { OperationState } from "../../operations/state/operation.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { pauseTimeOf, stateOf } from "../../operations/state/operation-status.ts";
import { UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { CommandContext } from "./command-context.ts";
import { findChangedFiles, findMissingChanges } from "./refuse-outdated.ts";

export interface ResumeSubject {
  readonly state: LockState;
  readonly record: OperationRecord;
  /** The command in the journal. */
  readonly command: Command;
  readonly cluster: Cluster;
  readonly lock: Pick<ClusterLock, "readMerges">;
}

/**
 * Returns why the rest of an operation needs a new approval, or undefined if the earlier approval still covers it.
 *
 * The caller checks the permission of the user who resumes, and the engine compares the nodes with the approved plan.
 */
export async function whyNeedsNewApproval(
  subject: ResumeSubject,
  context: CommandContext,
): Promise<string | undefined> {
  if (context.event.handOver !== undefined) {
    return (await whyApprovalInvalid(subject, context)) ?? whyNotNextRun(subject.record, context);
  }
  return (
    whyUserCannotResume(subject) ?? (await whyApprovalInvalid(subject, context)) ?? whyCommitOutdated(subject, context)
  );
}

/** Builds the error for a run that the earlier approval doesn't cover. */
export function approvalEndedError(reason: string): UserError {
  const hint = "Run `continue`. It requests a new approval if the remaining steps require one.";
  return new UserError(`Cannot resume under the earlier approval. ${reason}`, { code: "approval_missing", hint });
}

const whyNotPaused: Partial<Record<OperationState, string>> = {
  failed: "The operation failed",
  cancelled: "The operation was stopped",
  "handed-over": "The operation was left for another runner",
};

function whyUserCannotResume({ record, command }: ResumeSubject): string | undefined {
  if (stateOf(record) !== "paused") return whyNotPaused[stateOf(record)] ?? "The operation was interrupted";
  // The approver only agreed to lose the data that existed at the time of the approval.
  return riskOf(command) === "destroy" ? "The command is destructive" : undefined;
}

/** Returns why the approval can't be used, regardless of who resumes. Undefined if the approval is still valid. */
async function whyApprovalInvalid({ state, record, command, cluster, lock }: ResumeSubject, context: CommandContext) {
  const { approval } = record;
  if (approval === undefined) return "The operation wasn't approved on GitHub";

  // An automatic sync has to wait for the clusters under `after`, and only the sync workflow can check those.
  const earlierClusters = cluster.after?.join(", ");
  if (isFromGit(approval) && earlierClusters)
    return `Merges are synced to ${cluster.name} only after ${earlierClusters}`;

  const { handled } = await lock.readMerges(context.repository);
  const rights = () => context.rightsOf(approval.requester, cluster);
  const invalidReason = await findInvalidReason(approval, {
    cluster,
    now: Date.now(),
    abortedAt: state.abortedAt,
    hasPushEnded: handled?.status.kind === "ended",
    isPermitted: async () => authorizeCommand(command, cluster, await rights()).kind === "allowed",
  });
  return invalidReason && describeInvalidReason(invalidReason, approval);
}

/** The longest time from a pause to the creation of the next run, including clock skew between runner and GitHub. */
const maxDispatchMs = 180_000;

export const notNextRun = "The operation didn't start this run";

/**
 * Returns a reason to refuse, unless this run is for the same pull request, and was created no later than
 * `maxDispatchMs` after the operation paused.
 *
 * The creation time is used because the run may have waited for a runner. Any user with write access can start such a
 * run from a workflow, but at that moment the run only does what was about to happen anyway.
 */
async function whyNotNextRun(record: OperationRecord, { event, repository }: CommandContext) {
  const run = await readRun(repository.github, Number(repository.run.id), repository);
  const wasCreatedInTime = run !== undefined && Date.parse(run.createdAt) <= pauseTimeOf(record) + maxDispatchMs;
  // Closing the pull request stops the run, so the run must not be able to pick a different pull request.
  const hasSamePullRequest = event.pullRequest === record.approval?.pullRequest;
  return wasCreatedInTime && hasSamePullRequest ? undefined : notNextRun;
}

/** Returns a reason to refuse if the pull request was closed, or Git no longer matches the operation's commit. */
async function whyCommitOutdated({ record, command, cluster }: ResumeSubject, { repository, target }: CommandContext) {
  const { github, signal } = repository;
  const number = record.approval?.pullRequest;
  const pull = number === undefined ? undefined : await readThread(github, number, { signal });
  const isClosedUnmerged = pull && !pull.open && !pull.defaultSince;
  if (isClosedUnmerged) return `Pull request ${number} was closed`;

  // An install uses the default branch even on an open pull request.
  const usesPullRequest = pull?.open && !installsMachines(command);
  if (usesPullRequest && pull.headSha !== record.revision) return `Pull request ${number} has new commits`;

  const commits = { sha: record.revision, settingsSha: (await target()).settingsSha, pullRequest: number };
  // A pull request only has to include the default branch's changes. Any other commit must have the same files.
  const findChanges = usesPullRequest ? findMissingChanges : findChangedFiles;
  const changed = await findChanges(commits, cluster, repository);
  return changed.length === 0 ? undefined : `The default branch has other changes to ${shortList(changed, 3)}`;
}
