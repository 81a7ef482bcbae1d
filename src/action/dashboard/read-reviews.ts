import { listWaitingJobs } from "../../adapters/github/waiting-jobs.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { composeReviews } from "../../report/dashboard/compose-sections.ts";
import type { Job } from "../job/open-job.ts";
import { sectionContext } from "./note-news.ts";

/**
 * Renders the dashboard section for operations that await a deployment review. Each job is named after its command.
 *
 * @returns an empty string if nothing is waiting, or undefined if this job isn't allowed to list the waiting jobs
 */
export async function readReviews(cluster: Cluster, branch: string, job: Job): Promise<string | undefined> {
  const { publisher, repository } = job;
  const { approvals, environment } = cluster;
  if (environment === undefined || ![approvals.change, approvals.destroy].includes("environment")) return "";

  const waiting = await listWaitingJobs(repository.github, { branch, environment }, repository);
  if (waiting === undefined) return undefined;

  // Add the operations that this job planned, because their jobs only start waiting after this job ends.
  const own = publisher.planned
    .filter((operation) => operation.cluster === cluster.name && operation.environment !== "")
    .map(({ command }) => ({ name: command, runUrl: publisher.links.runUrl }));
  const reviews = [...own, ...waiting].map(({ name, runUrl }) => ({ command: publisher.redactor.text(name), runUrl }));
  return composeReviews(reviews, sectionContext(cluster, job));
}
