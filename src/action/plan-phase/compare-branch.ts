/**
 * Finds out whether a branch's diff can show what its merge would do.
 *
 * For example, a branch edits a file that no config reads, and the default branch starts to include that file. The
 * branch's diff has no changes, but its merge changes every node.
 */

import type { CheckResult } from "../../adapters/github/check-run.ts";
import { compareCommits } from "../../adapters/github/commits.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { findChangedSources, hasSameSources } from "../../desired/settings/read-settings-change.ts";
import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { compareWithDefaultBranch, type DefaultBranchComparison } from "../command/refuse-outdated.ts";
import type { Job } from "../job/open-job.ts";
import type { JobRepository, Selection, Target } from "../job/repository.ts";
import { livePlanId } from "./require-live-plan.ts";

interface BranchRequest extends Pick<Selection, "settingsChange"> {
  readonly target: Pick<Target, "sha" | "settingsSha">;
  readonly cluster: Cluster;
}

/**
 * Checks whether a branch lacks changes to the cluster's files, which commands refuse.
 *
 * `outdated` has a note if the branch also changes the cluster. Its check must not pass then.
 */
export async function judgeBranch(request: BranchRequest, { publisher, repository }: Job) {
  const branch = await compareBranch(request, repository);
  const missing = (await branch?.listMissing()) ?? [];

  const isBehind = missing.length > 0;
  const notes = isBehind && branch?.changesCluster ? [describeMissing(missing)] : [];
  return { isBehind, outdated: publisher.redactor.data(notes) };
}

/**
 * Compares a branch with the default branch, in one cluster's files.
 *
 * @returns undefined if one of the two contains the other
 */
export async function compareBranch({ target, cluster, settingsChange }: BranchRequest, repository: JobRepository) {
  const { sha, settingsSha } = target;
  if (sha === settingsSha) return undefined;

  const { mergeBase: base, changed } = await compareCommits(
    repository.github,
    { base: settingsSha, head: sha },
    repository,
  );
  if (base === settingsSha || base === sha) return undefined;

  const sources = findChangedSources(settingsChange, cluster.name);
  const files = await compareWithDefaultBranch(cluster, settingsSha, repository, { sha, cluster: sources?.head });
  const ownChanges = changed ? [...changed.before, ...changed.after] : await files.listDifferences(base, sha);
  // Other diffs use the default branch's settings, so they can't lack a change to those.
  const lacksSettings = sources !== undefined && !hasSameSources(sources.base, cluster);

  return {
    /** If false, the merge leaves the cluster's configs alone, however far the branch is behind. */
    changesCluster: sources !== undefined || hasClusterFile(ownChanges, files, repository),
    /** Lists the cluster's files whose newer changes the branch lacks. */
    listMissing: async () => [
      ...(await files.listMissing({ base, sha })),
      ...(lacksSettings ? [repository.settingsPath] : []),
    ],
  };
}

/** Checks whether one of the changed files can affect the cluster's configs. */
export function hasClusterFile(
  paths: readonly string[],
  { isConfig }: DefaultBranchComparison,
  { settingsPath }: JobRepository,
): boolean {
  return paths.some((path) => path === settingsPath || isConfig(path));
}

/** Says which changes a branch lacks, and how to get them. */
export function describeMissing(missing: readonly string[]): Note {
  return {
    code: "branch_outdated",
    severity: "warning",
    message: `This branch is missing the default branch's changes to ${shortList(missing, 3)}, so its diff doesn't show what a merge would do`,
    hint: "Select Update branch, or merge the default branch into this branch. On a pull request from Renovate, select the rebase checkbox instead.",
  };
}

/**
 * The result of a branch that is behind. Renovate rebases a branch regardless of its checks.
 *
 * It has the ID of a live plan, so that the result of an earlier live plan doesn't replace it.
 */
export const outdatedCheck = {
  conclusion: "action_required",
  title: "This branch is behind the default branch. Update it to get a new plan",
  externalId: livePlanId,
} as const satisfies Partial<CheckResult>;
