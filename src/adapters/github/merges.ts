/**
 * Finds what was brought to the default branch, by a merge, a push or a force push.
 * It reads GitHub's activity log, because the author of a commit chooses its names and dates.
 */
import type { Timing } from "../../operations/execution/poll.ts";
import type { Push } from "../../operations/on-merge/merge-ports.ts";
import { awaitVisible } from "./await-visible.ts";
import type { DefaultBranch } from "./commits.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { readPullRequest } from "./pull-request.ts";
import { readContents } from "./read-contents.ts";

type Head = Pick<DefaultBranch, "name" | "sha">;

interface Search extends Head {
  /** Files or folders. `.` is the whole repository. */
  readonly paths: readonly string[];
  warn(message: string): void;
}

/** Yields the pushes that changed the paths, newest first. It reads only as far as the caller does. */
export async function* listPushes(github: GitHub, search: Search, options: GitHubCallOptions): AsyncGenerator<Push> {
  for await (const page of listActivity(github, search, options)) {
    const commits = page.flatMap(({ sha, before }) => (before === undefined ? [sha] : [sha, before]));
    const contents = await readContents(github, [...new Set(commits)], search.paths, options);

    for (const { kind, ...push } of page) {
      if (contents.get(push.sha) === contents.get(push.before ?? "")) continue;

      const found = isMerge(kind) ? await withPullRequest(github, push, kind, options) : push;
      if (found === undefined)
        return search.warn("GitHub lists no pull request for a merge yet. Start this workflow again.");
      yield found;
    }
  }
}

/** `kind` is GitHub's: `push`, `force_push`, `pr_merge`, `merge_queue_merge` … */
type Activity = Push & { readonly kind: string };

const isMerge = (kind: string) => kind.endsWith("_merge");

const pageSize = 50;
/** Every scheduled run reads back to the last change of the cluster's files. */
const maxPages = 10;

/** Yields the branch's log, from the push of this commit back. It is empty if the first page lacks that push. */
async function* listActivity(github: GitHub, head: Search, options: GitHubCallOptions) {
  const hasHead = ({ pushes }: Page) => pushes.some(({ sha }) => sha === head.sha);
  const read = (after?: string) => readActivity(github, head.name, after, options);
  let page = await awaitVisible(github, read, (first) => hasHead(first) || first.pushes.length === 0, options);
  if (page.pushes.length === 0) return;
  if (!hasHead(page)) return head.warn("GitHub doesn't list the push of the default branch's head yet");

  yield page.pushes.slice(page.pushes.findIndex(({ sha }) => sha === head.sha));
  for (let count = 1; page.next !== undefined && count < maxPages; count++) {
    page = await read(page.next);
    yield page.pushes;
  }
}

interface Page {
  readonly pushes: readonly Activity[];
  /** The cursor of the next page. */
  readonly next: string | undefined;
}

async function readActivity(
  github: GitHub,
  branch: string,
  after: string | undefined,
  options: GitHubCallOptions,
): Promise<Page> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.listActivities({ ...repo, ref: `refs/heads/${branch}`, per_page: pageSize, after });
  const { data, headers } = await awaitApi(call, "list the default branch's pushes", "contents: read");

  const pushes = data
    .filter(({ activity_type: type }) => type !== "branch_deletion")
    .map(({ id, before, after: sha, actor, timestamp, activity_type: type }) => ({
      id,
      sha,
      before: /^0+$/.test(before) ? undefined : before,
      by: { login: actor?.login ?? "ghost", id: actor?.id ?? 0 },
      at: Date.parse(timestamp),
      kind: type,
    }));
  const next = /<([^>]+)>; rel="next"/.exec(headers.link ?? "")?.[1];
  return { pushes, next: URL.parse(next ?? "")?.searchParams.get("after") ?? undefined };
}

/** A merge queue pushes in its own name, so the pull request says who has merged. */
async function withPullRequest(
  github: GitHub,
  push: Push,
  kind: string,
  options: GitHubCallOptions,
): Promise<Push | undefined> {
  const find = () => findMergedPull(github, push.sha, options);
  const number = await awaitVisible(github, find, (found) => found !== undefined, options);
  if (number === undefined) return undefined;

  const read = () => readPullRequest(github, number, options);
  const { headSha, headRef, merged } = await awaitVisible(github, read, ({ open }) => !open, options);
  if (merged === undefined) return undefined;

  const how = { isAutomatic: merged.isAutomatic, isQueued: kind === "merge_queue_merge" };
  return { ...push, by: merged.by, at: Date.parse(merged.at), pull: { number, headSha, headRef, ...how } };
}

/** By commit. A merge is final, but a later read can be older than the one that showed it. */
const mergedPulls = new WeakMap<GitHub, Map<string, number | undefined>>();

async function findMergedPull(github: GitHub, sha: string, options: GitHubCallOptions) {
  const known = mergedPulls.get(github) ?? new Map<string, number | undefined>();
  mergedPulls.set(github, known);

  known.set(sha, known.get(sha) ?? (await readMergedPull(github, sha, options))?.number);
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
 * Waits until GitHub lists the push of the branch's head, and links a merge to its pull request. At first, it may not.
 *
 * @returns false if one of them is still missing
 */
export async function awaitPush(github: GitHub, { name, sha }: Head, options: Timing): Promise<boolean> {
  const isListed = async () => {
    const { pushes } = await readActivity(github, name, undefined, options);
    const push = pushes.find((one) => one.sha === sha);
    if (push === undefined) return pushes.length === 0;
    return !isMerge(push.kind) || (await findMergedPull(github, sha, options)) !== undefined;
  };

  for (const pauseMs of lagPausesMs) {
    if (await isListed()) return true;
    await options.clock.sleep(pauseMs, options.signal);
  }
  return isListed();
}
