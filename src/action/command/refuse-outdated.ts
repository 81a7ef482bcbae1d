/** Detects commits that are behind the default branch. Applying such a commit would undo the newer changes. */

import { posix } from "node:path";
import { readMergeBase } from "../../adapters/github/commits.ts";
import { listFileIds } from "../../adapters/github/repository-files.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { recordReads } from "../../desired/cluster/repository-files.ts";
import { desireStates } from "../../desired/layouts/desire-nodes.ts";
import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { listSopsFiles } from "../../desired/layouts/list-sops-files.ts";
import { isWatched, watchedPaths } from "../../desired/layouts/watched-paths.ts";
import { openOffline } from "../../plan/open-revision.ts";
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

  const { listMissing } = await compareWithDefaultBranch(cluster, settingsSha, repository, { sha });
  return listMissing({ base, sha });
}

/** Lists the cluster's files that differ between a commit and the default branch. */
export async function findChangedFiles({ sha, settingsSha }: Commits, cluster: Cluster, repository: JobRepository) {
  if (sha === settingsSha) return [];

  const { listDifferences } = await compareWithDefaultBranch(cluster, settingsSha, repository);
  return listDifferences(sha);
}

export type DefaultBranchComparison = Awaited<ReturnType<typeof compareWithDefaultBranch>>;

/**
 * Finds the files and folders that a cluster's configs come from, and compares commits with the default branch there.
 *
 * @param second another commit whose configs count, such as a branch whose configs read another file
 */
export async function compareWithDefaultBranch(
  cluster: Cluster,
  settingsSha: string,
  repository: JobRepository,
  second?: { readonly sha: string; readonly cluster?: Cluster },
) {
  const { github, filesAt, settingsPath, signal } = repository;
  const read = new Set(await listReadFiles(cluster, settingsSha, repository));
  for (const file of second ? await listReadFiles(second.cluster ?? cluster, second.sha, repository) : [])
    read.add(file);

  // A watched folder can also hold the apps. If both commits were rendered, a file has to be beside one that they read.
  const readFolders = new Set([...read].map((file) => posix.dirname(file)));
  const isNearConfigs = (path: string) => !second || readFolders.has(posix.dirname(path));
  const folders = await watchedPaths(cluster, filesAt(settingsSha), settingsPath);
  // The root has the files of every other tool.
  const watched = second ? folders.filter((path) => path !== ".") : folders;
  const paths = [...watched, ...[...read].filter((file) => !isWatched(file, watched))];
  const idsAt = (commit: string) => listFileIds(github, commit, paths, { signal });

  // Unless a template reads them, ignore Markdown files and the settings, which always come from the default branch.
  const isConfig = (path: string) =>
    read.has(path) ||
    (isWatched(path, watched) && isNearConfigs(path) && path !== settingsPath && !path.endsWith(".md"));
  const listDifferences = async (commit: string, other = settingsSha) => {
    const [ids, otherIds] = await Promise.all([idsAt(commit), idsAt(other)]);
    const files = [...new Set([...ids.keys(), ...otherIds.keys()])];
    return files.filter(isConfig).filter((path) => ids.get(path) !== otherIds.get(path));
  };
  const listMissing = async ({ base, sha }: Readonly<Record<"base" | "sha", string>>) => {
    const [changedOnDefaultBranch, differentInPull] = await Promise.all([listDifferences(base), listDifferences(sha)]);
    return changedOnDefaultBranch.filter((path) => differentInPull.includes(path));
  };
  return { paths, isConfig, listDifferences, listMissing };
}

/**
 * Renders a commit's configs, and lists the files that they need. Those can be outside the watched folders.
 */
async function listReadFiles(cluster: Cluster, sha: string, { filesAt, signal }: JobRepository) {
  const readFiles = new Map<string, string | undefined>();
  const files = recordReads(filesAt(sha), readFiles);

  try {
    const {
      cluster: current,
      nodes,
      context,
    } = await openOffline(await clusterAt(cluster, files, { signal }), files, {}, signal);
    for (const file of listSopsFiles(await desireStates(current, nodes, context))) readFiles.set(file, undefined);
  } catch (error) {
    // A broken default branch must not block the pull request that fixes it.
    if (!isAboutFiles(error)) throw error;
  }
  return [...readFiles.keys()];
}
