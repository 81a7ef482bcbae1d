/** After `setup`, the plan job tests everything that unattended runs will need, while the user is still watching. */

import { chooseClusters } from "../desired/cluster/choose-cluster.ts";
import type { Cluster } from "../desired/cluster/cluster.ts";
import { type ClusterReadiness, hasPassed, renderReadiness } from "../report/render-readiness.ts";
import { UserError } from "../shared/errors.ts";
import { readBranch } from "./command/merge-history.ts";
import { findUnverifiedSetup } from "./find-setup.ts";
import type { Job } from "./job/open-job.ts";
import { postProblem } from "./job/post-problem.ts";
import { redactionFailed } from "./job/publisher.ts";

/** Checks the runner and posts the result on the `setup` pull request. Never changes a node or blocks a sync. */
export async function verifyRunner(job: Job): Promise<void> {
  try {
    await checkAndPost(job);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    job.publisher.log.warn(`The runner wasn't checked: ${error.message}`);
  }
}

async function checkAndPost(job: Job): Promise<void> {
  const { inputs, publisher, repository } = job;
  const { settings, ...branch } = await readBranch(repository);
  const place = await findUnverifiedSetup(branch, job);
  if (place === undefined) return;

  const { checkReadiness } = await import("./check-readiness.ts");
  const clusters: ClusterReadiness[] = [];
  for (const cluster of chooseClusters(settings, { name: inputs.cluster, selectors: ["all"] })) {
    const readiness = await checkReadiness(cluster, branch, job, place);
    clusters.push(readiness);
    if (cluster.dashboard) await showOnDashboard(readiness, cluster, place.number, job);
  }

  const workflowUrl = `${publisher.links.repositoryUrl}/actions/workflows/${repository.run.workflow}`;
  const text = renderReadiness(publisher.redactor.data(clusters), { ...publisher.links, workflowUrl });
  await publisher.comment(place, [publisher.isClean([text]) ? text : redactionFailed]);
}

/** Lists failed checks among the dashboard's problems until they pass. A failed post must not block a sync. */
async function showOnDashboard({ checks }: ClusterReadiness, cluster: Cluster, pullRequest: number, job: Job) {
  const title = "The runner didn't pass all checks after setup";
  const body = checks.every(hasPassed)
    ? undefined
    : `**${title}.** See #${pullRequest} for the results and next steps.`;
  const problem = { key: `first-run ${cluster.name}`, title, body, cluster, closingMessage: "The runner is ready." };
  await job.publisher.postProgress(postProblem(problem, job.publisher));
}
