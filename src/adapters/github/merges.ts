/**
 * Finds the merges, pushes and force pushes to the default branch.
 * The source is GitHub's activity log, because a commit's author can forge the commit's names and dates.
 */
import type { Timing } from "../../operations/execution/poll.ts";
import type { Push } from "../../operations/state/merge-schema.ts";
import { once } from "../../shared/memoize.ts";
import { awaitVisible } from "./await-visible.ts";
import type { DefaultBranch } from "./commits.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { readPullRequest } from "./pull-request.ts";
import { readFingerprints } from "./read-fingerprints.ts";

type Head = Pick<DefaultBranch, "name" | "sha">;

interface Search extends Head {
  /** Files or folders. `.` is the whole repository. */
  readonly paths: readonly string[];
  warn(message: string): void;
}

/** The start time of a search that has covered all pushes. */
const beginningOfHistory = 0;

/**
 * Yields the pushes that changed the paths, newest first, out of the branch's last 50 pushes.
 *
 * @returns how far back the search went in Unix milliseconds, or undefined if GitHub's data is lagging
 */
export async function* listPushes(
  github: GitHub,
  search: Search,
  options: GitHubCallOptions,
): AsyncGenerator<Push, number | undefined> {
  const isHead = ({ sha }: Activity) => sha === search.sha;
  const read = () => readActivity(github, search.name, options);
  const latest = await awaitVisible(github, read, (found) => found.length === 0 || found.some(isHead), options);
  if (latest.length === 0) return beginningOfHistory;
  if (!latest.some(isHead)) {
    search.warn("GitHub doesn't list the push of the default branch's head yet");
    return undefined;
  }

  const pushes = latest.slice(latest.findIndex(isHead)).filter(({ kind }) => kind !== "branch_deletion");
  const commits = pushes.flatMap(({ sha, before }) => (before === undefined ? [sha] : [sha, before]));
  const fingerprints = await readFingerprints(github, [...new Set(commits)], search.paths, options);
  for (const { kind, ...push } of pushes) {
    const fingerprintBefore = push.before === undefined ? undefined : fingerprints.get(push.before);
    if (fingerprints.get(push.sha) === fingerprintBefore) continue;

    const found = isMerge(kind) ? await withPullRequest(github, push, options) : push;
    if (!found) {
      search.warn("GitHub lists no pull request for a merge yet. Start this workflow again.");
      return undefined;
    }
    yield found;
  }

  // A page that isn't full holds the branch's whole log.
  const oldestOfFullPage = latest[pageSize - 1];
  return oldestOfFullPage?.at ?? beginningOfHistory;
}

/** Returns the time of the branch's last push or merge, in Unix milliseconds. Undefined if GitHub doesn't know it. */
export async function readLastPushTime(github: GitHub, branch: string, options: GitHubCallOptions) {
  const [last] = await readActivity(github, branch, options);
  if (last !== undefined) return last.at;

  // The log can be empty, and the repository's last push to any branch is the next best answer.
  const { rest, repo } = await openApi(github, options);
  const { data } = await awaitApi(rest.repos.get(repo), "find the last push", "contents: read");
  return data.pushed_at ? Date.parse(data.pushed_at) : undefined;
}

const pageSize = 50;

/** A push with GitHub's activity type, such as `push`, `force_push`, `pr_merge` or `merge_queue_merge`. */
type Activity = Push & { readonly kind: string };

const isMerge = (kind: string) => kind.endsWith("_merge");

async function readActivity(github: GitHub, branch: string, options: GitHubCallOptions): Promise<readonly Activity[]> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.listActivities({ ...repo, ref: `refs/heads/${branch}`, per_page: pageSize });
  const { data } = await awaitApi(call, "list the default branch's pushes", "contents: read");

  return data.map(({ id, before, after: sha, actor, timestamp, activity_type: type }) => ({
    id,
    sha,
    before: /^0+$/.test(before) ? undefined : before, // all zeros if this push created the branch
    by: { login: actor?.login ?? "ghost", id: actor?.id ?? 0 },
    at: Date.parse(timestamp),
    kind: type,
  }));
}

/**
 * Adds the pull request to a merge, and takes the merging user from it, because a merge queue pushes in its own name.
 */
async function withPullRequest(github: GitHub, push: Push, options: GitHubCallOptions): Promise<Push | undefined> {
  const find = () => findMergedPull(github, push.sha, options);
  const number = await awaitVisible(github, find, (found) => found !== undefined, options);
  if (number === undefined) return undefined;

  const read = () => readPullRequest(github, number, options);
  const { headSha, headRef, merged } = await awaitVisible(github, read, ({ open }) => !open, options);
  if (merged === undefined) return undefined;

  return {
    ...push,
    by: merged.by,
    at: Date.parse(merged.at),
    pull: { number, headSha, headRef, isAutoMerge: merged.isAutomatic },
  };
}

/** Caches the merged pull request's number by commit. A merge is final, but a later read can return stale data. */
const mergedPulls = new WeakMap<GitHub, Map<string, number | undefined>>();

async function findMergedPull(github: GitHub, sha: string, options: GitHubCallOptions) {
  const cache = once(mergedPulls, github, () => new Map<string, number | undefined>());
  const number = cache.get(sha) ?? (await readMergedPull(github, sha, options))?.number;
  cache.set(sha, number);
  return number;
}

async function readMergedPull(github: GitHub, sha: string, options: GitHubCallOptions) {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() => rest.repos.listPullRequestsAssociatedWithCommit({ ...repo, commit_sha: sha }));
  const { data } = await awaitApi(call, "find the commit's pull request", "pull-requests: read");

  // In a fork, a commit can belong to a pull request of the parent.
  return data.find(
    ({ merged_at, base }) =>
      merged_at &&
      base.ref === base.repo.default_branch &&
      base.repo.full_name.toLowerCase() === `${repo.owner}/${repo.repo}`.toLowerCase(),
  );
}

const lagPausesMs = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000];

/**
 * Waits up to a minute until GitHub lists the push of the branch's head and, for a merge, its pull request.
 *
 * @returns false if the push or the pull request is still missing. An empty activity log doesn't count as lagging.
 */
export async function awaitPush(github: GitHub, { name, sha }: Head, options: Timing): Promise<boolean> {
  const isListed = async () => {
    const pushes = await readActivity(github, name, options);
    if (pushes.length === 0) return true;

    const push = pushes.find((one) => one.sha === sha);
    if (push === undefined) return false;
    return !isMerge(push.kind) || (await findMergedPull(github, sha, options)) !== undefined;
  };

  for (const pauseMs of lagPausesMs) {
    if (await isListed()) return true;
    await options.clock.sleep(pauseMs, options.signal);
  }
  return isListed();
}
