/** Detects commits that are behind the default branch. Applying such a commit would undo the newer changes. */

import { readMergeBase } from "../../adapters/github/commits.ts";
import { listFileIds } from "../../adapters/github/repository-files.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { recordReads } from "../../desired/cluster/repository-files.ts";
import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { isWatched, watchedPaths } from "../../desired/layouts/watched-paths.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import { isAboutFiles, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { JobRepository, Target } from "../job/repository.ts";
import type { CommandTarget } from "./command-context.ts";

/**
 * Refuses a pull request's commit if it lacks the default branch's changes to the cluster's files.
 *
 * @throws UserError `branch_outdated`
 */
export async function refuseOutdated(
  target: Target & Pick<CommandTarget, "ignoredSha">,
  cluster: Cluster,
  repository: JobRepository,
): Promise<void> {
  const missing = await findMissingChanges(target, cluster, repository);
  if (missing.length === 0) return;

  const usesDefaultBranch = target.isMerged || target.ignoredSha !== undefined;
  const subject = usesDefaultBranch ? "its plan" : `#${target.pullRequest}`;
  const hint = usesDefaultBranch
    ? "Post the command again to get a new plan."
    : "Select Update branch, or merge the default branch into it. Then read the new plan and repeat the command.";
  throw new UserError(
    `Command not run: ${subject} is behind the default branch and is missing changes to ${shortList(missing, 3)}`,
    { code: "branch_outdated", hint },
  );
}

/** `sha` is the commit to apply, and `settingsSha` is the head of the default branch. */
type Commits = Pick<Target, "sha" | "settingsSha" | "pullRequest">;

/** Lists the cluster's files that have changed on the default branch, unless the pull request has the same content. */
export async function findMissingChanges(commits: Commits, cluster: Cluster, repository: JobRepository) {
  const { sha, settingsSha, pullRequest } = commits;
  const { github, signal } = repository;
  if (pullRequest === undefined || sha === settingsSha) return [];

  const base = await readMergeBase(github, { base: settingsSha, head: sha }, { signal });
  if (base === settingsSha) return [];

  const { listDifferences } = await compareWithDefaultBranch(cluster, settingsSha, repository);
  const [changedOnDefaultBranch, differentInPull] = await Promise.all([listDifferences(base), listDifferences(sha)]);
  return changedOnDefaultBranch.filter((path) => differentInPull.includes(path));
}

/** Lists the cluster's files that differ between a commit and the default branch. */
export async function findChangedFiles({ sha, settingsSha }: Commits, cluster: Cluster, repository: JobRepository) {
  if (sha === settingsSha) return [];

  const { listDifferences } = await compareWithDefaultBranch(cluster, settingsSha, repository);
  return listDifferences(sha);
}

/**
 * Returns the files and folders that a cluster's configs come from, and a function that lists the cluster's files that
 * a commit doesn't share with the default branch.
 */
export async function compareWithDefaultBranch(cluster: Cluster, settingsSha: string, repository: JobRepository) {
  const { github, settingsPath, signal } = repository;
  const { watched, read } = await findSources(cluster, settingsSha, repository);
  const paths = [...watched, ...read.filter((file) => !isWatched(file, watched))];
  const idsAt = (commit: string) => listFileIds(github, commit, paths, { signal });
  const defaultBranchIds = await idsAt(settingsSha);

  // Unless a template reads them, ignore Markdown files and the settings, which always come from the default branch.
  const isConfig = (path: string) => read.includes(path) || (path !== settingsPath && !path.endsWith(".md"));
  const listDifferences = async (commit: string) => {
    const ids = await idsAt(commit);
    const files = [...new Set([...ids.keys(), ...defaultBranchIds.keys()])];
    return files.filter(isConfig).filter((path) => ids.get(path) !== defaultBranchIds.get(path));
  };
  return { paths, listDifferences };
}

/**
 * Lists the paths that a cluster's configs come from.
 *
 * Templates can read files outside the watched folders, so the configs are rendered to record which files they read.
 */
async function findSources(cluster: Cluster, sha: string, { filesAt, settingsPath, signal }: JobRepository) {
  const readFiles = new Map<string, string | undefined>();
  const files = recordReads(filesAt(sha), readFiles);

  try {
    const current = await clusterAt(cluster, files, { signal });
    const planRequest = { cluster: current, files, base: files, selectors: ["all"], command: "diff all" };
    await planChanges(planRequest, {}, { signal });
  } catch (error) {
    // A broken default branch must not block the pull request that fixes it.
    if (!isAboutFiles(error)) throw error;
  }
  return { watched: await watchedPaths(cluster, files, settingsPath), read: [...readFiles.keys()] };
}
