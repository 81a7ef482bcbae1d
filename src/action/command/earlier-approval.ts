/**
 * Decides whether `continue` may resume an operation under the approval in its journal.
 *
 * The run that an operation has started goes on as the same job would have. A person may come days later, so
 * everything that the approval relied on is read again.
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
import type { JournalApproval, OperationRecord } from "../../operations/state/operation-record.ts";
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
 * Verifies that the operation's approval covers the rest of it. The caller checks the permission of the person who
 * resumes it, and the engine compares the nodes with the approved plan.
 *
 * @returns why the rest needs a new approval, or undefined if it needs none
 */
export async function verifyEarlierApproval(
  subject: ResumeSubject,
  context: CommandContext,
): Promise<string | undefined> {
  const { record } = subject;
  const isNextRun = context.event.handOver !== undefined;
  const stopped = isNextRun ? undefined : whyNotResumable(subject);
  if (stopped !== undefined) return stopped;
  if (record.approval === undefined) return "The operation wasn't approved on GitHub";

  const ended = await findApprovalEnd(record.approval, subject, context);
  return ended ?? (isNextRun ? verifyNextRun(record, context) : verifyCommit(subject, context));
}

/** Builds the error for a run that relies on an earlier approval, which doesn't cover it. */
export function approvalEnded(reason: string): UserError {
  const hint = "Run `continue`. It requests a new approval if the remaining steps require one.";
  return new UserError(`Cannot resume under the earlier approval. ${reason}`, { code: "approval_missing", hint });
}

const whyNotPaused: Partial<Record<OperationState, string>> = {
  failed: "The operation failed",
  cancelled: "The operation was stopped",
  "handed-over": "The operation was left for another runner",
};

function whyNotResumable({ record, command }: ResumeSubject): string | undefined {
  if (stateOf(record) !== "paused") return whyNotPaused[stateOf(record)] ?? "The operation was interrupted";
  // Its approver has agreed to lose the data of that moment.
  return riskOf(command) === "destroy" ? "The command is destructive" : undefined;
}

/** Says why an approval no longer counts for any run. */
async function findApprovalEnd(approval: JournalApproval, subject: ResumeSubject, context: CommandContext) {
  const { state, command, cluster, lock } = subject;

  // Only the sync workflow has the reports of those clusters.
  const earlier = isFromGit(approval) && cluster.after?.join(", ");
  if (earlier) return `Merges are synced to ${cluster.name} only after ${earlier}`;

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

/** From the pause to the dispatch, with the difference between the runner's clock and GitHub's. */
const maxDispatchMs = 180_000;

export const notNextRun = "The operation didn't start this run";

/**
 * Checks that GitHub created this run when the operation paused. It may have waited for a runner since then.
 *
 * Any writer's workflow can start such a run. At that moment, it does only what was about to happen anyway.
 */
async function verifyNextRun(record: OperationRecord, { event, repository }: CommandContext) {
  const run = await readRun(repository.github, Number(repository.run.id), repository);
  const startedAtPause = run !== undefined && Date.parse(run.createdAt) <= pauseTimeOf(record) + maxDispatchMs;
  // The run stops if its pull request is closed, so it can't choose another one.
  const hasSamePullRequest = event.pullRequest === record.approval?.pullRequest;
  return startedAtPause && hasSamePullRequest ? undefined : notNextRun;
}

/** Checks that Git still has the cluster's files as the operation applies them. */
async function verifyCommit({ record, command, cluster }: ResumeSubject, { repository, target }: CommandContext) {
  const { github, signal } = repository;
  const number = record.approval?.pullRequest;
  const pull = number === undefined ? undefined : await readThread(github, number, { signal });
  if (pull && !pull.open && !pull.defaultSince) return `Pull request ${number} was closed`;

  const usesPullRequest = pull?.open && !installsMachines(command);
  if (usesPullRequest && pull.headSha !== record.revision) return `Pull request ${number} has new commits`;

  const commits = { sha: record.revision, settingsSha: (await target()).settingsSha, pullRequest: number };
  const findChanges = usesPullRequest ? findMissingChanges : findChangedFiles;
  const changed = await findChanges(commits, cluster, repository);
  return changed.length === 0 ? undefined : `The default branch has other changes to ${shortList(changed, 3)}`;
}
