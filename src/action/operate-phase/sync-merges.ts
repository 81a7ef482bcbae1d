/**
 * The operate phase of the sync workflow. It either decides again whether a sync is due, or verifies this run's review.
 * The only data that it trusts from the plan job is the reports on other clusters.
 */

import { dispatchWorkflow } from "../../adapters/github/dispatch-workflow.ts";
import { chooseCluster } from "../../desired/cluster/choose-cluster.ts";
import { clustersAfter } from "../../desired/cluster/cluster.ts";
import { recordedCommand } from "../../operations/continue-operation.ts";
import type { ApprovedSync } from "../../operations/on-merge/decide-sync.ts";
import { isCurrent } from "../../operations/on-merge/find-hold.ts";
import { readPushes } from "../../operations/on-merge/find-push.ts";
import type { Branch, StoredBranch } from "../../operations/on-merge/merge-ports.ts";
import { concludeSync, followMerges, isTransient, syncPorts } from "../../operations/on-merge/on-merge.ts";
import { serializeApprovalSettings } from "../../operations/state/approval.ts";
import { isOutage, UserError } from "../../shared/errors.ts";
import { lookUpReports } from "../command/cluster-reports.ts";
import { openCommand } from "../command/command-context.ts";
import { openMergeHistory, readBranch, withMergeContext } from "../command/merge-history.ts";
import { type PlannedOperation, parseOperation } from "../command/planned-operation.ts";
import { findReviewEnvironment } from "../command/post-merge-notice.ts";
import { requireApproval } from "../command/require-approval.ts";
import { planChangedError } from "../command/verify-command.ts";
import type { Cancel } from "../job/listen-for-cancel.ts";
import type { Job } from "../job/open-job.ts";
import type { JobRepository } from "../job/repository.ts";
import { markReported } from "../job/tell.ts";
import { refuseCommentedAbort, refuseRecordedAbort } from "./relay-abort.ts";
import { type OperateOutcome, writeOperateOutputs } from "./report-outcome.ts";
import { executeCommand } from "./run-operate-phase.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

/** Executes a cluster's approved sync, records its outcome, and starts the workflow again if more is due. */
export async function syncMerges(job: Job, cancel: Cancel, triesLeft = 2): Promise<void> {
  const { connector, inputs, publisher, repository } = job;
  const planned = parseOperation(inputs.operation);
  const { sha, settings } = await readBranch(repository);
  const cluster = chooseCluster(settings, { name: planned.cluster });
  const history = openMergeHistory(cluster, repository, publisher);
  const branch = { cluster, sha, history, readReport: lookUpReports(planned.reports), signal: repository.signal };

  // A sync is approved either by a review of this job's environment, or by the merge itself.
  const isReviewed = planned.environment !== "";
  const verifyReviewAt = (sha: string) =>
    withMergeContext({ ...branch, sha }, connector, (opened) => verifyReview(planned, opened, repository));
  const decision = isReviewed ? undefined : await withMergeContext(branch, connector, followMerges);
  const automaticSync = decision?.kind === "execute" ? decision.sync : undefined;
  const sync = isReviewed ? await verifyReviewAt(sha) : automaticSync;
  if (sync === undefined) {
    publisher.log.info("Nothing to do: the sync is no longer due");
    // Any new commit makes the reports stale, but a commit to unrelated files doesn't trigger a run.
    const needsNewReports = planned.reports?.some((report) => !isCurrent(report, sha, Date.now()));
    if (needsNewReports) await runAgain(repository);
    return markReported(planned.number);
  }

  const operation = toOperation(sync, planned, branch, repository);
  const onEarlierAbort = (abortedAt: number) => refuseRecordedAbort(abortedAt, operation.context);
  const refuseIfAborted = async () => {
    if (isReviewed) await refuseCommentedAbort(cluster, operation.context);
  };
  const verified = {
    ...operation,
    ports: { ...syncPorts(sync, branch), ...(isReviewed && { onEarlierAbort }) },
    runAgain: () => runAgain(repository),
    // Only a reviewed sync queues for the lock.
    verifyAgain: async () => verifyReviewAt((await readBranch(repository)).sha).then(refuseIfAborted),
  };
  cancel.enableGracePeriod();

  const outcome = await refuseIfAborted()
    .then(() => executeCommand(verified, job, cancel))
    .catch(toRefusal);
  const { state, progress, error } = outcome;
  const ending = progress ?? { state, nodes: [], reason: error };
  // A transient error or another run can interfere between the decision and the start. Deciding again handles both.
  const isTransientRefusal =
    state === "refused" && !isReviewed && ending.reason !== undefined && isTransient(ending.reason);
  if (isTransientRefusal && !error?.isOutage && triesLeft > 0) return syncMerges(job, cancel, triesLeft - 1);

  writeOperateOutputs(outcome, publisher);
  try {
    const needsAnotherRun = await withMergeContext(branch, connector, (opened) => concludeSync(sync, ending, opened));
    if (state === "refused") markReported(planned.number);

    const unblocksLaterClusters = state === "succeeded" && clustersAfter(cluster, settings.clusters).length > 0;
    if (needsAnotherRun || unblocksLaterClusters) await runAgain(repository);
  } catch (thrown) {
    if (!isOutage(thrown) || state === "refused") throw thrown;
    publisher.log.warn(`${thrown.message}. The next scheduled run will record the outcome.`);
  }
}

/** Checks that the sync is still for the latest push, and that a reviewer approved this run. */
async function verifyReview(
  planned: PlannedOperation,
  branch: StoredBranch,
  repository: JobRepository,
): Promise<ApprovedSync> {
  const { environment, digest, sha } = planned;
  const { cluster } = branch;
  const [push] = (await readPushes(branch)).recent;
  if (push === undefined || push.id !== planned.push) {
    throw planChangedError("this is no longer the latest push");
  }
  if (environment !== (await findReviewEnvironment(cluster, repository))) {
    throw planChangedError("the cluster's settings have changed since the plan");
  }

  const subject = { command: recordedCommand({ command: "sync" }), risk: "change", cluster, digest } as const;
  const context = openCommand({ author: push.by, lines: [] }, repository);
  const approvedBy = await requireApproval({ kind: "environment", environment }, subject, context);

  const people = { pullRequest: push.pull?.number, requester: push.by, approvedBy };
  return {
    origin: {
      kind: "review",
      at: Date.now(),
      push: push.id,
      ...people,
      approvalSettings: serializeApprovalSettings(cluster),
    },
    command: "sync",
    sha,
    validAt: sha,
    digest,
  };
}

function toOperation(
  sync: ApprovedSync,
  planned: PlannedOperation,
  branch: Branch,
  repository: JobRepository,
): Omit<VerifiedOperation, "verifyAgain"> {
  const { cluster } = branch;
  const { command, digest, sha, resumes, origin } = sync;
  const { requester: author, pullRequest, approvedBy } = origin;
  const event = {
    author,
    lines: [command],
    pullRequest,
    plannedSha: resumes ? undefined : sha,
  };

  return {
    operation: { ...planned, command, digest, sha },
    context: openCommand(event, repository),
    command: resumes ? { name: "continue" } : recordedCommand(sync),
    cluster,
    approvedBy,
    resumes,
  };
}

function toRefusal(error: unknown): OperateOutcome {
  if (error instanceof UserError) return { state: "refused", error };
  throw error;
}

async function runAgain({ github, run: { workflow, ref } }: JobRepository) {
  if (workflow === undefined) return undefined;
  const target = { workflow, ref: ref.replace("refs/heads/", ""), inputs: {} };
  return dispatchWorkflow(github, target, { signal: undefined });
}
