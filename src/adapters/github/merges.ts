/** Finds the pull requests that were merged into the default branch, by merge commit, squash or rebase. */
import type { Timing } from "../../operations/execution/poll.ts";
import { type DefaultBranch, readLastPush } from "./commits.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

interface MergedPull {
  readonly number: number;
  /** Its last commit that changed one of the paths. */
  readonly sha: string;
  readonly at: number;
}

interface Search {
  readonly sha: string;
  /** Files or folders. `.` is the whole repository. */
  readonly paths: readonly string[];
  warn(message: string): void;
}

/** Each commit costs a call, also in a repository without pull requests. */
const maxPushesInRow = 30;

/** Yields the merged pull requests that changed the paths, newest first. It reads only as far as the caller does. */
export async function* listMerges(
  github: GitHub,
  search: Search,
  options: GitHubCallOptions,
): AsyncGenerator<MergedPull> {
  const lists = search.paths.map((path) => listMergesOf(github, search, path, options));
  const next = await Promise.all(lists.map(async (list) => (await list.next()).value));

  const seen = new Set<number>();
  for (;;) {
    const [newest] = next.filter((merge) => merge !== undefined).sort((a, b) => b.at - a.at);
    if (newest === undefined) return;
    if (!seen.has(newest.number)) yield newest;
    seen.add(newest.number);

    const index = next.indexOf(newest);
    next[index] = (await lists[index]?.next())?.value;
  }
}

async function* listMergesOf(
  github: GitHub,
  { sha: head, warn }: Search,
  path: string,
  options: GitHubCallOptions,
): AsyncGenerator<MergedPull, undefined> {
  let pushes = 0;
  for await (const { sha } of listCommits(github, head, path, options)) {
    if (pushes === maxPushesInRow) {
      warn(`Older merges that changed ${path} start no sync: ${pushes} commits without a pull request follow them`);
      return;
    }

    const pull = await findMergedPull(github, sha, options);
    pushes = pull ? 0 : pushes + 1;
    if (pull?.merged_at) yield { number: pull.number, sha, at: Date.parse(pull.merged_at) };
  }
}

type LinkedPull = Awaited<ReturnType<typeof readMergedPull>>;

/** By commit. A merge is final, but a later read can be older than the one that showed it. */
const mergedPulls = new WeakMap<GitHub, Map<string, LinkedPull>>();

async function findMergedPull(github: GitHub, sha: string, options: GitHubCallOptions) {
  const known = mergedPulls.get(github) ?? new Map<string, LinkedPull>();
  mergedPulls.set(github, known);

  known.set(sha, known.get(sha) ?? (await readMergedPull(github, sha, options)));
  return known.get(sha);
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
 * Waits until GitHub links the branch's head to its pull request. Just after a merge, it may not.
 *
 * @returns false if the head is a merge, and the link is still missing
 */
export async function awaitMergeLink(
  github: GitHub,
  { name, sha }: Pick<DefaultBranch, "name" | "sha">,
  options: Timing,
) {
  for (const pauseMs of lagPausesMs) {
    if (await findMergedPull(github, sha, options)) return true;

    // The list of pushes can lag too.
    const push = await readLastPush(github, name, options);
    if (push === undefined || (push.sha === sha && !push.isMerge)) return true;
    await options.clock.sleep(pauseMs, options.signal);
  }
  return (await findMergedPull(github, sha, options)) !== undefined;
}

async function* listCommits(github: GitHub, sha: string, path: string, options: GitHubCallOptions) {
  const { rest, repo, onceFound } = await openApi(github, options);
  for (let page = 1; ; page++) {
    const call = onceFound(() => rest.repos.listCommits({ ...repo, sha, path: path === "." ? undefined : path, page }));
    const { data, headers } = await awaitApi(call, "list the default branch's commits", "contents: read");
    yield* data;
    if (!headers.link?.includes('rel="next"')) return;
  }
}
