/** The plan phase of the sync workflow: follows the merges of each cluster, and outputs the syncs to execute. */

import { realClock } from "../../adapters/clock/real-clock.ts";
import { awaitPush } from "../../adapters/github/merges.ts";
import { chooseClusters } from "../../desired/cluster/choose-cluster.ts";
import { type Cluster, clustersAfter, usesSyncWorkflow } from "../../desired/cluster/cluster.ts";
import type { FleetReport, ReadReport } from "../../operations/on-merge/merge-ports.ts";
import { followMerges } from "../../operations/on-merge/on-merge.ts";
import { UserError } from "../../shared/errors.ts";
import { audienceOfApproval } from "../command/audience.ts";
import { type BranchHead, lookUpReports, openReports, reportForOthers } from "../command/cluster-reports.ts";
import { openMergeHistory, readBranch, withMergeContext } from "../command/merge-history.ts";
import { encodeOperations, encodeReport, type PlannedOperation, parseReports } from "../command/planned-operation.ts";
import { findReviewEnvironment } from "../command/post-merge-notice.ts";
import type { Job } from "../job/open-job.ts";
import { writeOutputs } from "../job/outputs.ts";

const notListed = "GitHub doesn't list the latest push or its pull request yet";

/** Plans the syncs that are due. Returns true if any of them is new rather than resumed. */
export async function planMerges(job: Job): Promise<boolean> {
  const { inputs, publisher, repository } = job;
  const { name, sha, settings } = await readBranch(repository);
  const isListed = await awaitPush(repository.github, { name, sha }, { clock: realClock, signal: repository.signal });
  if (!isListed) publisher.log.warn(`${notListed}. Start this workflow again.`);

  const clusters = chooseClusters(settings, { name: inputs.cluster, selectors: ["all"] });
  const readReport = openReports(clusters, sha, job, lookUpReports(parseReports(inputs.reports)));
  const operations: PlannedOperation[] = [];
  const failures: string[] = [];

  let startsSync = false;
  for (const cluster of inRolloutOrder(clusters.filter(usesSyncWorkflow))) {
    try {
      const { operation, isNew = false } = (await planCluster(cluster, sha, readReport, job)) ?? {};
      startsSync ||= isNew;
      const place = { number: operations.length + 1, cluster: cluster.name, runner: cluster.runner };
      if (operation) operations.push({ ...operation, ...place });
      else if (!isListed) failures.push(`${cluster.name}: ${notListed}`);
      await reportToLaterClusters(cluster, { sha, settings }, readReport, job);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      publisher.log.failure(error);
      failures.push(`${cluster.name}: ${error.message}`);
    }
  }

  publisher.planned.push(...operations);
  writeOutputs({ operate: String(operations.length > 0), operations: encodeOperations(operations) });
  // `conclude` fails the job if there are failures, which would skip the syncs of the other clusters.
  if (operations.length === 0) publisher.conclude(failures);
  else publisher.failures.push(...publisher.redactor.data(failures));
  return startsSync;
}

/** Sorts each cluster after the clusters in its `after`, whose merges may only need their outcome recorded. */
function inRolloutOrder(clusters: readonly Cluster[]): readonly Cluster[] {
  const withEarlier = (cluster: Cluster): readonly Cluster[] => [
    ...clusters.filter(({ name }) => cluster.after?.includes(name)).flatMap(withEarlier),
    cluster,
  ];
  return [...new Set(clusters.flatMap(withEarlier))];
}

/** Outputs the cluster's report if later clusters' jobs need it. Otherwise, only starts the soak time, if any. */
async function reportToLaterClusters(
  cluster: Cluster,
  head: BranchHead,
  readReport: ReadReport,
  job: Job,
): Promise<void> {
  const hasOwnJob = job.inputs.cluster !== undefined;
  const report = hasOwnJob ? await reportForOthers(cluster, head, readReport, job) : undefined;
  if (report) return writeOutputs({ report: encodeReport(report) });

  const hasSoak = clustersAfter(cluster, head.settings.clusters).some(({ soakSeconds }) => soakSeconds);
  // Reading the report starts the soak, the time that a cluster must stay healthy. The infinite `soakMs` keeps this
  // read from also confirming the soak.
  if (hasSoak) await readReport(cluster.name, Number.POSITIVE_INFINITY);
}

/** Returns the sync to schedule for a cluster: an approved one, or one that waits for a review. */
async function planCluster(cluster: Cluster, sha: string, read: ReadReport, { connector, publisher, repository }: Job) {
  // Keep the reports that the decision uses, because the operate job may be unable to reach those clusters.
  const reports: FleetReport[] = [];
  const readReport: ReadReport = async (name, soakMs) => {
    const report = await read(name, soakMs);
    if (report) reports.push(report);
    return report;
  };

  const history = openMergeHistory(cluster, repository, publisher, { offersReview: true });
  const branch = { cluster, sha, history, readReport, signal: repository.signal };
  const decision = await withMergeContext(branch, connector, followMerges);
  if (decision.kind === "idle") {
    publisher.log.info(`${cluster.name}: ${decision.reason}`);
    return undefined;
  }

  if (decision.kind === "execute") {
    const { command, digest, origin, resumes, sha: syncSha } = decision.sync;
    const audience = audienceOfApproval(origin);
    // The empty environment tells the operate job that the sync is already approved.
    const operation = { command, digest, sha: syncSha, environment: "", reports, audience };
    return { operation, isNew: resumes === undefined };
  }

  const { notice, plan, to: push } = decision;
  if (notice.kind !== "asked") return undefined;

  // The sync requires confirmation, which a reviewer can give by approving the operate job's environment.
  const environment = await findReviewEnvironment(cluster, push.by, repository);
  if (!environment || plan === undefined) return undefined;

  const { value: digest, parts } = plan.digest;
  const audience = { pullRequest: push.pull?.number, people: [push.by.login] };
  return { operation: { command: "sync", digest, parts, sha, environment, push: push.id, audience }, isNew: true };
}
