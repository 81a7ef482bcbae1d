/**
 * Provides the reports for the `after` setting, which delays a cluster's sync until earlier clusters have the commit.
 * For example, prod has `after: [staging]`. The report on staging is `held` until staging has the commit, `soaking`
 * while staging has to stay healthy for prod's soak time, and then `confirmed`.
 *
 * A job either creates a report or takes it from an earlier job's outputs. Those outputs are trusted, because only the
 * run's own workflow can set them, and the workflow comes from the default branch.
 */
import { type Cluster, clustersAfter, type Settings } from "../../desired/cluster/cluster.ts";
import { findPush, seemsOpen } from "../../operations/on-merge/find-push.ts";
import type { FleetReport, OnMergeContext, ReadReport } from "../../operations/on-merge/merge-ports.ts";
import { reportOnCluster } from "../../operations/on-merge/report-on-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { Job } from "../job/open-job.ts";
import { openMergeHistory, withMergeContext } from "./merge-history.ts";

/** The head of the default branch. */
export interface BranchHead {
  readonly sha: string;
  readonly settings: Settings;
}

type ReportingJob = Pick<Job, "connector" | "publisher" | "repository">;

/** Creates a `ReadReport` that looks up the reports from another job. */
export function lookUpReports(reports: readonly FleetReport[] = []): ReadReport {
  return async (name) => reports.find(({ cluster }) => cluster === name);
}

/**
 * Creates a `ReadReport` that inspects `ownClusters`. Reports are cached unless the cluster is still soaking.
 *
 * @param others provides the reports for all other clusters
 */
export function openReports(
  ownClusters: readonly Cluster[],
  sha: string,
  job: ReportingJob,
  others = lookUpReports(),
): ReadReport {
  const cache = new Map<string, FleetReport>();
  const readReport: ReadReport = async (name, soakMs) => {
    const cluster = ownClusters.find((one) => one.name === name);
    if (cluster === undefined) return others(name, soakMs);

    const report = cache.get(name) ?? (await makeReport({ cluster, sha, readReport }, soakMs, job));
    if (report.kind !== "soaking") cache.set(name, report);
    return report;
  };
  return readReport;
}

/** Inspects a cluster. If that fails with a `UserError`, the report is `held`, so later clusters keep waiting. */
async function makeReport(
  subject: Pick<OnMergeContext, "cluster" | "sha" | "readReport">,
  soakMs: number,
  { connector, publisher, repository }: ReportingJob,
): Promise<FleetReport> {
  const { cluster, sha } = subject;
  try {
    const history = openMergeHistory(cluster, repository, publisher);
    const branch = { ...subject, history, signal: repository.signal };
    return await withMergeContext(branch, connector, (context) => reportOnCluster(context, soakMs));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    publisher.log.failure(error);
    return { kind: "held", reason: `can't be checked (${error.code})`, cluster: cluster.name, sha, at: Date.now() };
  }
}

/**
 * Returns the cluster's report if a later cluster may have a pending merge, and undefined otherwise.
 * The report is for the shortest soak time of those clusters.
 */
export async function reportForOthers(cluster: Cluster, head: BranchHead, readReport: ReadReport, job: ReportingJob) {
  const soakTimesMs: number[] = [];
  for (const later of clustersAfter(cluster, head.settings.clusters)) {
    if (await mayHavePendingMerge(later, head, job)) soakTimesMs.push((later.soakSeconds ?? 0) * 1000);
  }
  return soakTimesMs.length === 0 ? undefined : readReport(cluster.name, Math.min(...soakTimesMs));
}

/**
 * Checks whether this cluster, or any cluster after it, seems to have a pending merge.
 *
 * The job can't read that cluster's state, so it relies on check runs. A forged check run can only withhold a report.
 */
async function mayHavePendingMerge(cluster: Cluster, head: BranchHead, job: ReportingJob): Promise<boolean> {
  const history = openMergeHistory(cluster, job.repository, job.publisher);
  const branch = { cluster, history, sha: head.sha };
  const push = await findPush(branch);
  if (push === undefined || (await seemsOpen(push, branch))) return true;

  for (const later of clustersAfter(cluster, head.settings.clusters))
    if (await mayHavePendingMerge(later, head, job)) return true;
  return false;
}
