/**
 * Answers a push or pull request that changes nothing for Talos, such as most of Renovate's, with five API calls.
 *
 * They are the comparison, one overview, the tree, one batch of files and the check runs. In a public repository,
 * `admitsPullRequest` may already have spent one more on the author. A branch that is behind takes up to three more.
 */
import { recordCheckRuns } from "../../adapters/github/check-run.ts";
import { compareCommits, readDefaultBranch } from "../../adapters/github/commits.ts";
import { listComments, markedKey } from "../../adapters/github/own-comments.ts";
import { type Overview, readOverview } from "../../adapters/github/read-overview.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles, Revisions } from "../../desired/cluster/repository-files.ts";
import { isPlanCommentKey, planCheckName, planCommentKey } from "../job/diff-names.ts";
import type { Job } from "../job/open-job.ts";
import { writeSummary } from "../job/outputs.ts";
import type { PullRequestCommits } from "../job/repository.ts";
import { compareBranch } from "./compare-branch.ts";
import { type Changes, findUnaffected, isBelow, type Unaffected } from "./find-unaffected.ts";
import { listLiveDiffs } from "./require-live-plan.ts";
import { writeDiffOutputs } from "./write-diff-outputs.ts";

/** The commits of a pull request or a push. A push has a `number` only if it is the head of a pull request. */
interface ChangedCommits extends Partial<PullRequestCommits> {
  readonly baseSha: string;
  readonly headSha: string;
  readonly isPush?: boolean;
}

export type Screening =
  | { readonly kind: "answered" }
  /** `defaultSha` is the head of the default branch, if that has been read. */
  | { readonly kind: "needs-diff"; readonly defaultSha?: string };

/** Handles changes that don't affect Talos: a pull request gets a check, a push none. If unsure, requests a diff. */
export async function screenChanges(commits: ChangedCommits, job: Job): Promise<Screening> {
  const { github, settingsPath, limit, signal } = job.repository;
  if (!showsAllChanges(commits, job)) return { kind: "needs-diff" };

  const base = await chooseBase(commits, job);
  const { mergeBase, changed } = await compareCommits(github, { base, head: commits.headSha }, { signal });
  if (changed === undefined) return { kind: "needs-diff" };

  const files = [...changed.before.map(inCommit(mergeBase)), ...changed.after.map(inCommit(commits.headSha))];
  const overview = await readOverview(github, { number: commits.number, settingsPath, files }, { signal });
  if (overview === undefined) return { kind: "needs-diff" };

  const needsDiff = { kind: "needs-diff", defaultSha: overview.defaultSha } as const;
  const lacksCustomSettingsFile = overview.settings === undefined && settingsPath !== defaultSettingsPath;
  if (lacksCustomSettingsFile) return needsDiff;

  const sides = openSides({ ...changed, mergeBase, headSha: commits.headSha }, overview, job);
  const changes = { ...changed, ...sides, settings: overview.settings };
  const unaffected = await findUnaffected(changes, { ...job.inputs, allowNodes: limit.allowNodes }, signal);
  if (unaffected === undefined) return needsDiff;

  // Only the head was built, but the default branch's configs may have started to read one of the changed files.
  const target = { sha: commits.headSha, settingsSha: overview.defaultSha };
  for (const cluster of mergeBase === overview.defaultSha ? [] : unaffected.clusters) {
    const branch = await compareBranch({ target, cluster }, job.repository);
    if (branch?.changesCluster && (await branch.listMissing()).length > 0) return needsDiff;
  }

  const { number, headSha, isPush } = commits;
  if (number === undefined) job.publisher.log.info("Nothing to do: the push changes no Talos file");
  else await answerUnrelated({ number, headSha, isPush }, unaffected, overview, job);
  writeDiffOutputs([], job.publisher);
  return { kind: "answered" };
}

/**
 * Checks whether comparing the two commits finds every change that the diff has to show.
 *
 * It doesn't for a drift check, or if earlier workflow steps can change the files in `root`. The live plan of a stacked
 * pull request also includes the changes of its base branch.
 */
function showsAllChanges({ fork, otherBase }: ChangedCommits, { connector, inputs }: Job): boolean {
  const includesBaseBranch = otherBase !== undefined && !fork && connector.hasTalosconfig;
  return !includesBaseBranch && inputs.mode !== "drift" && inputs.root === undefined;
}

/** Returns the commit to compare with. A live plan is due for a stacked pull request even if only its base needs one. */
async function chooseBase({ baseSha, fork, otherBase }: ChangedCommits, { repository }: Job): Promise<string> {
  if (otherBase === undefined || fork) return baseSha;

  const { sha } = await readDefaultBranch(repository.github, repository);
  return (await listLiveDiffs(sha, repository)).length > 0 ? sha : baseSha;
}

const inCommit = (sha: string) => (path: string) => `${sha}:${path}`;

/**
 * Opens both commits while fetching only the head's tree. The files that differ come from the overview.
 *
 * `before` and `after` list the changed files that exist in each commit, so a file only in `after` was added.
 */
function openSides(
  { before, after, mergeBase, headSha }: Pick<Changes, "before" | "after"> & Record<"mergeBase" | "headSha", string>,
  { texts }: Overview,
  { repository: { filesAt } }: Job,
): Revisions {
  const head = filesAt(headSha);
  const readChanged = (sha: string): RepositoryFiles["read"] => {
    return async (path, options) => texts.get(inCommit(sha)(path)) ?? filesAt(sha).read(path, options);
  };

  const isAdded = (path: string) => after.includes(path) && !before.includes(path);
  const base: RepositoryFiles = {
    revision: mergeBase,
    async read(path, options) {
      if (isAdded(path)) return undefined;
      return before.includes(path) ? readChanged(mergeBase)(path, options) : head.read(path, options);
    },
    async list(directory, options) {
      const kept = (await head.list(directory, options)).filter((path) => !isAdded(path));
      const removed = before.filter((path) => !after.includes(path) && isBelow(directory, path));
      return [...kept, ...removed].sort();
    },
  };
  return { base, head: { ...head, read: readChanged(headSha) } };
}

/** Reports in check runs that nothing changes for Talos. Overwrites earlier plan comments, but posts no new one. */
async function answerUnrelated(
  commits: Pick<PullRequestCommits, "number" | "headSha"> & Pick<ChangedCommits, "isPush">,
  unaffected: Unaffected,
  overview: Overview,
  job: Job,
) {
  const { inputs, publisher } = job;
  const { names: clusters, isProven } = unaffected;
  const subject = `As of ${commits.headSha.slice(0, 7)}, this pull request changes no`;
  const title = isProven ? "No changes for Talos" : "No Talos file differs";
  const summary = isProven
    ? `${subject} Talos file, and no file that the configs are built from.`
    : `${subject} file that looks like a Talos file. talos-chatops doesn't build this repository's configs, so it can't rule out that another file affects them.`;
  publisher.log.info(summary);

  if (inputs.comment && overview.mayHaveOwnComment) {
    const { number } = commits;
    const comments = await publisher.post((github, abortable) => listComments(github, { number }, abortable));
    for (const key of findPlanKeys(comments ?? [], overview, clusters))
      await publisher.comment({ number, key }, [`## ${title}\n\n${summary}\n`]);
  }

  // A branch rule can require a cluster's check, so each gets the name that a diff would give it.
  const names = clusters.length === 0 ? [planCheckName()] : clusters.map(planCheckName);
  const conclusion = isProven ? "success" : "neutral";
  const checks = {
    names,
    repositoryId: overview.repositoryId,
    sha: commits.headSha,
    conclusion,
    title,
    summary,
  } as const;
  if (inputs.check && !commits.isPush)
    await publisher.post((github, abortable) => recordCheckRuns(github, checks, abortable));

  await writeSummary(summary);
}

/** Lists the keys of existing plan comments. With settings, skips other clusters, which other jobs may handle. */
function findPlanKeys(comments: readonly { body: string }[], { settings }: Overview, clusters: readonly string[]) {
  const keys = new Set(comments.flatMap(({ body }) => markedKey(body) ?? []));
  if (settings === undefined) return [...keys].filter(isPlanCommentKey);

  const ownKeys = [planCommentKey(), ...clusters.map(planCommentKey)];
  return [...keys].filter((key) => ownKeys.includes(key));
}
