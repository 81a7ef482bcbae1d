/** Every job that has opened a cluster updates its dashboard. That never fails the job. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { updateDashboard } from "../../adapters/github/dashboard-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import type { Job } from "../job/open-job.ts";
import { describeError } from "../job/outputs.ts";
import { dashboardOf } from "../job/post-problem.ts";
import { redactionFailed } from "../job/publisher.ts";
import { readReviews } from "./read-reviews.ts";
import { readSections } from "./read-sections.ts";

type Branch = { readonly name: string; readonly sha: string };

/** Reads the clusters that the job has opened once more, as the default branch describes them. */
export function updateDashboards(job: Job): Promise<void> {
  return update([...job.connector.opened], job, async (cluster, { name, sha }) => ({
    ...job.publisher.news.get(cluster.name),
    ...(await readSections(cluster, sha, job)),
    reviews: await readReviews(cluster, name, job),
  }));
}

/** Updates only what waits for a reviewer, for a job that can't reach the cluster. */
export function updateReviews(clusterName: string, job: Job): Promise<void> {
  return update([clusterName], job, async (cluster, { name }) => ({ reviews: await readReviews(cluster, name, job) }));
}

async function update(
  names: readonly string[],
  job: Job,
  read: (cluster: Cluster, branch: Branch) => Promise<Sections>,
) {
  const { publisher, repository } = job;
  const { github, run, signal } = repository;
  try {
    const { name, sha } = await readDefaultBranch(github, { signal });
    // A branch's copy of the workflow may have the credentials of another cluster.
    if (run.ref !== `refs/heads/${name}`) return;

    const { clusters } = await repository.settingsAt(sha);
    for (const cluster of clusters.filter((one) => one.dashboard && names.includes(one.name))) {
      const sections = onlyClean(await read(cluster, { name, sha }), job);
      await updateDashboard(github, dashboardOf(cluster, sections, publisher), { signal });
    }
  } catch (error) {
    if (signal.aborted) return;
    const { code, message } = describeError(error, publisher.redactor);
    if (code === "bug") publisher.log.failure(error);
    const level = code === "issues_disabled" ? "info" : "warn";
    publisher.log[level](`The dashboard isn't up to date. ${message}`);
  }
}

function onlyClean(sections: Sections, { publisher }: Job): Sections {
  const entries = Object.entries(sections).filter(([, text]) => text !== undefined);
  return Object.fromEntries(entries.map(([name, text]) => [name, publisher.isClean([text]) ? text : redactionFailed]));
}
