/** Updates each cluster's dashboard issue. A failed update never fails the job. */

import { type DefaultBranch, readDefaultBranch } from "../../adapters/github/commits.ts";
import { updateDashboard } from "../../adapters/github/dashboard-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { composeEnding } from "../../report/dashboard/compose-nodes.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import { type Ending, requiresAction } from "../../report/operation/ending-status.ts";
import type { PlannedOperation } from "../command/planned-operation.ts";
import type { Job } from "../job/open-job.ts";
import { describeError } from "../job/outputs.ts";
import { dashboardOf } from "../job/post-problem.ts";
import { redactionFailed } from "../job/publisher.ts";
import { sectionContext } from "./note-news.ts";
import { readReviews } from "./read-reviews.ts";
import { readSections } from "./read-sections.ts";

/** Refreshes the dashboard of each cluster that the job has opened, using the default branch's settings. */
export function updateDashboards(job: Job): Promise<void> {
  return update([...job.connector.usedClusters], job, async (cluster, { name, sha }) => ({
    ...job.publisher.dashboardSections.get(cluster.name),
    ...(await readSections(cluster, sha, job)),
    reviews: await readReviews(cluster, name, job),
  }));
}

/**
 * Updates only the list of pending reviews, because an operation no longer waits for its review.
 * A job that has opened the cluster leaves that to `updateDashboards`.
 */
export async function updateReviews({ cluster: clusterName, environment }: PlannedOperation, job: Job): Promise<void> {
  if (environment === "" || job.connector.usedClusters.has(clusterName)) return;
  await update([clusterName], job, async (cluster, { name }) => ({ reviews: await readReviews(cluster, name, job) }));
}

/**
 * Shows an operation's ending at once, in place of the sections that may say that the operation is running.
 *
 * It doesn't read the cluster, because a cancelled job has no time, and the job `close` has no access. Any other
 * job calls `updateDashboards` before it exits, so an ending that requires no action can wait for that.
 */
export async function showEndingOnDashboard(ending: Ending, cluster: Cluster, job: Job): Promise<void> {
  const { publisher, repository } = job;
  const canWait = !requiresAction(ending) && !repository.signal.aborted;
  if (!cluster.dashboard || ending.state === "refused" || canWait) return;

  const sections = withoutLeakedSecrets(composeEnding(ending, sectionContext(cluster, job)), job);
  await publisher.postProgress(async (github, abortable) => {
    if (!runsOn(await readDefaultBranch(github, abortable), job)) return;
    await updateDashboard(github, dashboardOf(cluster, sections, publisher), abortable);
  });
}

async function update(
  names: readonly string[],
  job: Job,
  read: (cluster: Cluster, branch: DefaultBranch) => Promise<Sections>,
) {
  const { publisher, repository } = job;
  const { github, signal } = repository;
  try {
    const branch = await readDefaultBranch(github, { signal });
    if (!runsOn(branch, job)) return;

    const { clusters } = await repository.settingsAt(branch.sha);
    for (const cluster of clusters.filter((one) => one.dashboard && names.includes(one.name))) {
      const sections = withoutLeakedSecrets(await read(cluster, branch), job);
      await updateDashboard(github, dashboardOf(cluster, sections, publisher), { signal });
    }
  } catch (error) {
    if (signal.aborted) return;
    const { code, message } = describeError(error, publisher.redactor);
    if (code === "bug") publisher.log.failure(error);
    const level = code === "issues_disabled" ? "info" : "warn";
    publisher.log[level](`Cannot update the dashboard. ${message}`);
  }
}

/** Checks whether the run is on this branch. Another branch's workflow may have another cluster's credentials. */
const runsOn = ({ name }: DefaultBranch, { repository }: Job) => repository.run.ref === `refs/heads/${name}`;

function withoutLeakedSecrets(sections: Sections, { publisher }: Job): Sections {
  const entries = Object.entries(sections).filter(([, text]) => text !== undefined);
  return Object.fromEntries(entries.map(([name, text]) => [name, publisher.isClean([text]) ? text : redactionFailed]));
}
