/**
 * The operate phase of the sync workflow. It either decides again whether a sync is due, or verifies this run's review.
 * It trusts the plan job's reports on other clusters. A reviewed sync also uses the planned commit and digest.
 */

import { dispatchWorkflow } from "../../adapters/github/dispatch-workflow.ts";
import { chooseCluster } from "../../desired/cluster/choose-cluster.ts";
import { type Cluster, clustersAfter } from "../../desired/cluster/cluster.ts";
import type { ApprovedSync } from "../../operations/on-merge/decide-sync.ts";
import { isCurrent } from "../../operations/on-merge/find-hold.ts";
import { readPushes } from "../../operations/on-merge/find-push.ts";
import type { Branch, OnMergeContext, StoredBranch } from "../../operations/on-merge/merge-ports.ts";
import { concludeSync, followMerges, isTransient, syncPorts } from "../../operations/on-merge/on-merge.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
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
import { branchOf, type JobRepository } from "../job/repository.ts";
import { markReported } from "../job/tell.ts";
import { refuseCommentedAbort, refuseRecordedAbort } from "./refuse-abort.ts";
import { type OperateOutcome, writeOperateOutputs } from "./report-outcome.ts";
import { executeCommand } from "./run-operate-phase.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

interface SyncRun {
  readonly job: Job;
  readonly cancel: Cancel;
  readonly planned: PlannedOperation;
  readonly branch: Branch & Pick<OnMergeContext, "readReport" | "signal">;
  readonly allClusters: readonly Cluster[];
}

/** Executes a cluster's approved sync, records its outcome, and starts the workflow again if more is due. */
export async function syncMerges(job: Job, cancel: Cancel, retriesLeft = 2): Promise<void> {
  const { inputs, publisher, repository } = job;
  const planned = parseOperation(inputs.operation);
  const { sha, settings } = await readBranch(repository);
  const cluster = chooseCluster(settings, { name: planned.cluster });
  const history = openMergeHistory(cluster, repository, publisher);
  const branch = { cluster, sha, history, readReport: lookUpReports(planned.reports), signal: repository.signal };

  const run = { job, cancel, planned, branch, allClusters: settings.clusters };
  const needsReview = planned.environment !== "";
  return needsReview ? runReviewedSync(run) : runDueSync(run, retriesLeft);
}

/** Runs the sync that a reviewer of this job's environment has approved. */
async function runReviewedSync(run: SyncRun): Promise<void> {
  const { job, cancel, planned, branch } = run;
  const { connector, repository } = job;
  const verifyReviewAt = (sha: string) =>
    withMergeContext({ ...branch, sha }, connector, (opened) => verifyReview(planned, opened, repository));
  const sync = await verifyReviewAt(branch.sha);
  const operation = toOperation(sync, run);

  // The default `onEarlierAbort` needs the approval's time. GitHub doesn't say when a review happened, so check for
  // aborts in the same way as for a command.
  const onEarlierAbort = (abortedAt: number) => refuseRecordedAbort(abortedAt, operation.context);
  const verifyAgain = async () => {
    await verifyReviewAt((await readBranch(repository)).sha);
    await refuseCommentedAbort(branch.cluster, operation.context);
  };
  const verified = { ...operation, ports: { ...operation.ports, onEarlierAbort }, verifyAgain };

  cancel.enableGracePeriod();
  const outcome = await refuseCommentedAbort(branch.cluster, operation.context)
    .then(() => executeCommand(verified, job, cancel))
    .catch(toRefusal);
  await recordOutcome(sync, outcome, run);
}

/** Decides again whether a sync is due without a review of this job, and runs it. */
async function runDueSync(run: SyncRun, retriesLeft: number): Promise<void> {
  const { job, cancel, planned, branch } = run;
  const { connector, publisher, repository } = job;
  const decision = await withMergeContext(branch, connector, followMerges);
  if (decision.kind !== "execute") {
    publisher.log.info("Nothing to do: the sync is no longer due");
    // Any new commit makes the reports stale, but a commit to unrelated files doesn't trigger a run.
    const needsNewReports = planned.reports?.some((report) => !isCurrent(report, branch.sha, Date.now()));
    if (needsNewReports) await runAgain(repository);
    return markReported(planned.number);
  }

  // Only called after queuing for the lock, which `syncPorts` refuses for an automatic or a resumed sync.
  const verifyAgain = () => Promise.reject(new Error("an automatic sync has queued for the lock"));
  const verified = { ...toOperation(decision.sync, run), verifyAgain };

  cancel.enableGracePeriod();
  const outcome = await executeCommand(verified, job, cancel).catch(toRefusal);
  if (shouldDecideAgain(outcome) && retriesLeft > 0) return syncMerges(job, cancel, retriesLeft - 1);
  await recordOutcome(decision.sync, outcome, run);
}

/** Checks whether a transient error or another run interfered between the decision and the start. */
function shouldDecideAgain({ state, progress, error }: OperateOutcome): boolean {
  // In an outage, the failed call has already been retried for minutes.
  if (state !== "refused" || error?.isOutage) return false;

  const reason = progress ? progress.reason : error;
  return reason !== undefined && isTransient(reason);
}

async function recordOutcome(sync: ApprovedSync, outcome: OperateOutcome, run: SyncRun): Promise<void> {
  const { planned, branch, allClusters } = run;
  const { connector, publisher, repository } = run.job;
  const { state, progress, error } = outcome;
  const ending = progress ?? { state, nodes: [], reason: error };

  writeOperateOutputs(outcome, publisher);
  try {
    const needsAnotherRun = await withMergeContext(branch, connector, (opened) => concludeSync(sync, ending, opened));
    // `concludeSync` reports a refusal, so it must succeed in that case. Other endings were already reported.
    if (state === "refused") markReported(planned.number);

    const unblocksLaterClusters = state === "succeeded" && clustersAfter(branch.cluster, allClusters).length > 0;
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
  if (environment !== (await findReviewEnvironment(cluster, push.by, repository))) {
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
  { planned, branch, job: { repository } }: SyncRun,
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
    ports: syncPorts(sync, branch),
    runAgain: () => runAgain(repository),
  };
}

function toRefusal(error: unknown): OperateOutcome {
  if (error instanceof UserError) return { state: "refused", error };
  throw error;
}

async function runAgain({ github, run }: JobRepository) {
  if (run.workflow === undefined) return undefined;
  return dispatchWorkflow(github, { workflow: run.workflow, ref: branchOf(run), inputs: {} }, { signal: undefined });
}
