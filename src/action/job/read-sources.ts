import { readMergedCommits } from "../../adapters/github/pull-request.ts";
import { chooseCluster } from "../../desired/cluster/choose-cluster.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { PullRequestSources, Source } from "../../operations/engine/planning/operation-spec.ts";
import type { JobRepository, Target } from "./repository.ts";

/**
 * Reads the two commits between which a command's pull request makes its changes. Undefined for any other place.
 *
 * An open pull request is compared with the default branch, because commands refuse a branch that is behind.
 */
export async function readSources(
  { pullRequest, isMerged, settingsSha }: Pick<Target, "pullRequest" | "isMerged" | "settingsSha">,
  cluster: Cluster,
  repository: JobRepository,
): Promise<PullRequestSources | undefined> {
  if (pullRequest === undefined) return undefined;
  if (!isMerged) return { base: { cluster, files: repository.filesAt(settingsSha) } };
  return readMergedSources(pullRequest, cluster, repository);
}

/** Reads a merged pull request as its author saw it, whatever the merge method was. Undefined for an issue. */
export async function readMergedSources(
  number: number,
  { name }: Cluster,
  { github, filesAt, settingsAt, signal }: JobRepository,
): Promise<PullRequestSources | undefined> {
  const commits = await readMergedCommits(github, number, { signal });
  if (commits === undefined) return undefined;

  // The settings can change a config too. They only render here, and never choose a node or a secret store.
  const sourceAt = async (sha: string): Promise<Source> => ({
    cluster: chooseCluster(await settingsAt(sha), { name, selectors: [] }),
    files: filesAt(sha),
  });
  const [base, head] = await Promise.all([sourceAt(commits.base), sourceAt(commits.head)]);
  return { base, head };
}
