/** Reads clusters for a notice, which has to go out even if the settings are what has failed. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { Job } from "./open-job.ts";

/** Lists the default branch's clusters, or only the one with this name. Empty if the settings can't be read. */
export async function findClusters(name: string | undefined, { repository }: Pick<Job, "repository">) {
  const { github, settingsAt, signal } = repository;
  try {
    const { clusters } = await settingsAt((await readDefaultBranch(github, { signal })).sha);
    return clusters.filter((cluster) => name === undefined || cluster.name === name);
  } catch (error) {
    if (error instanceof UserError || signal.aborted) return [];
    throw error;
  }
}

/** As `findClusters`, for one cluster. */
export async function findCluster(name: string, job: Pick<Job, "repository">): Promise<Cluster | undefined> {
  return (await findClusters(name, job))[0];
}
