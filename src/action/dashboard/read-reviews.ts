import { listWaitingJobs } from "../../adapters/github/waiting-jobs.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { composeReviews } from "../../report/dashboard/compose-sections.ts";
import type { Job } from "../job/open-job.ts";
import { sectionContext } from "./note-news.ts";

/**
 * Writes which operations wait for a reviewer of the cluster's environment. Their jobs are named after their commands.
 *
 * @returns an empty text if none waits, and undefined if this job may not read that
 */
export async function readReviews(cluster: Cluster, branch: string, job: Job): Promise<string | undefined> {
  const { publisher, repository } = job;
  const { approvals, environment } = cluster;
  if (environment === undefined || ![approvals.change, approvals.destroy].includes("environment")) return "";

  const waiting = await listWaitingJobs(repository.github, { branch, environment }, repository);
  if (waiting === undefined) return undefined;

  // The operations that this job has planned begin to wait only when it has ended.
  const own = publisher.planned
    .filter((operation) => operation.cluster === cluster.name && operation.environment !== "")
    .map(({ command }) => ({ name: command, runUrl: publisher.links.runUrl }));
  const reviews = [...own, ...waiting].map(({ name, runUrl }) => ({ command: publisher.redactor.text(name), runUrl }));
  return composeReviews(reviews, sectionContext(cluster, job));
}
