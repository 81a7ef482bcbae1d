/** After `setup`, the plan job tests everything that unattended runs will need, while the user is still watching. */

import { chooseClusters } from "../desired/cluster/choose-cluster.ts";
import { type ClusterReadiness, renderReadiness } from "../report/render-readiness.ts";
import { UserError } from "../shared/errors.ts";
import { readBranch } from "./command/merge-history.ts";
import { findUnverifiedSetup } from "./find-setup.ts";
import type { Job } from "./job/open-job.ts";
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
  for (const cluster of chooseClusters(settings, { name: inputs.cluster, selectors: ["all"] }))
    clusters.push(await checkReadiness(cluster, branch, job, place));

  const workflowUrl = `${publisher.links.repositoryUrl}/actions/workflows/${repository.run.workflow}`;
  const text = renderReadiness(publisher.redactor.data(clusters), { ...publisher.links, workflowUrl });
  await publisher.comment(place, [publisher.isClean([text]) ? text : redactionFailed]);
}
