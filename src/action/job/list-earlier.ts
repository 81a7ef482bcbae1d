import { isAncestor, readDefaultBranch } from "../../adapters/github/commits.ts";
import { listPushes } from "../../adapters/github/merges.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { watchedPaths } from "../../desired/layouts/watched-paths.ts";
import type { JobRepository } from "./repository.ts";

/** How many pushes to look back. Each revision costs API calls, and rendering it counts toward the diff's limit. */
const maxPushes = 5;

/**
 * Yields the default branch as it was before each of the latest pushes to a cluster's files, newest first.
 * It leaves out a commit that a force push has removed.
 */
export async function* listEarlier(
  cluster: Cluster,
  sha: string,
  { github, filesAt, settingsPath, signal }: JobRepository,
): AsyncIterable<RepositoryFiles> {
  const { name } = await readDefaultBranch(github, { signal });
  const paths = await watchedPaths(cluster, filesAt(sha), settingsPath);

  let count = 0;
  for await (const { before } of listPushes(github, { name, sha, paths, warn: () => undefined }, { signal })) {
    if (before && (await isAncestor(github, { commit: before, of: sha }, { signal }))) yield filesAt(before);
    if (++count === maxPushes) return;
  }
}
