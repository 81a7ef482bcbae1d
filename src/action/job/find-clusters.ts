/** Looks up clusters for a notice, which must be sent even if the settings are invalid. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { Job } from "./open-job.ts";

/**
 * Lists the default branch's clusters, or only the one with this name. Empty if the settings can't be read.
 *
 * @param sha a commit of the default branch. Default: its head.
 */
export async function findClusters(name: string | undefined, { repository }: Pick<Job, "repository">, sha?: string) {
  const { github, settingsAt, signal } = repository;
  try {
    const { clusters } = await settingsAt(sha ?? (await readDefaultBranch(github, { signal })).sha);
    return clusters.filter((cluster) => name === undefined || cluster.name === name);
  } catch (error) {
    if (error instanceof UserError || signal.aborted) return [];
    throw error;
  }
}

/** Finds a cluster by name. Undefined if the cluster doesn't exist or the settings can't be read. */
export async function findCluster(name: string, job: Pick<Job, "repository">): Promise<Cluster | undefined> {
  return (await findClusters(name, job))[0];
}
