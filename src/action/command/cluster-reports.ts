/**
 * Gets the reports that `after` needs. A job makes them itself, or takes them from the outputs of an earlier job.
 * Only the run's own workflow can set those, and that comes from the default branch.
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

type Access = Pick<Job, "connector" | "publisher" | "repository">;

/** Answers from the reports of another job. */
export function givenReports(reports: readonly FleetReport[] = []): ReadReport {
  return async (name) => reports.find(({ cluster }) => cluster === name);
}

/**
 * Answers by looking at the clusters, with this job's credentials. The nodes of each are asked at most once.
 *
 * @param others answers for the clusters that aren't in `own`
 */
export function openReports(own: readonly Cluster[], sha: string, job: Access, others = givenReports()): ReadReport {
  const known = new Map<string, FleetReport>();
  const readReport: ReadReport = async (name, soakMs) => {
    const cluster = own.find((one) => one.name === name);
    if (cluster === undefined) return others(name, soakMs);

    const report = known.get(name) ?? (await makeReport({ cluster, sha, readReport }, soakMs, job));
    if (report.kind !== "soaking") known.set(name, report);
    return report;
  };
  return readReport;
}

/** A cluster that can't be checked holds the others. */
async function makeReport(
  subject: Pick<OnMergeContext, "cluster" | "sha" | "readReport">,
  soakMs: number,
  { connector, publisher, repository }: Access,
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

/** Reports on the cluster for the jobs of the clusters after it, if one of them has a merge that waits. */
export async function reportForOthers(cluster: Cluster, head: BranchHead, readReport: ReadReport, job: Access) {
  const soaks: number[] = [];
  for (const later of clustersAfter(cluster, head.settings.clusters)) {
    if (await mayWait(later, head, job)) soaks.push((later.soakSeconds ?? 0) * 1000);
  }
  return soaks.length === 0 ? undefined : readReport(cluster.name, Math.min(...soaks));
}

/** This job can't read the other cluster's state. A forged check run only keeps a report from that cluster. */
async function mayWait(cluster: Cluster, head: BranchHead, job: Access): Promise<boolean> {
  const history = openMergeHistory(cluster, job.repository, job.publisher);
  const branch = { cluster, history, sha: head.sha };
  const push = await findPush(branch);
  if (push === undefined || (await seemsOpen(push, branch))) return true;

  for (const later of clustersAfter(cluster, head.settings.clusters)) if (await mayWait(later, head, job)) return true;
  return false;
}
