/** Finds the pull requests that were merged into the default branch, by merge commit, squash or rebase. */
import { type CallOptions, type GitHub, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

interface MergedPull {
  readonly number: number;
  /** Its last commit that changed one of the paths. */
  readonly sha: string;
  readonly at: number;
}

/** Each commit costs a call, also in a repository without pull requests. */
const commitsPerPath = 30;

/** Newest first. It reads only as far as the caller does. @param paths files or folders; `.` is the whole repository */
export async function* listMerges(
  github: GitHub,
  { sha, paths }: { readonly sha: string; readonly paths: readonly string[] },
  options: CallOptions,
): AsyncGenerator<MergedPull> {
  const lists = paths.map((path) => listMergesOf(github, sha, path, options));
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
  head: string,
  path: string,
  options: CallOptions,
): AsyncGenerator<MergedPull, undefined> {
  const { rest, repo } = await openApi(github, options);
  const commits = rest.repos.listCommits({
    ...repo,
    sha: head,
    ...(path !== "." && { path }),
    per_page: commitsPerPath,
  });
  for (const { sha } of (await awaitApi(commits, "list the default branch's commits", "contents: read")).data) {
    const call = rest.repos.listPullRequestsAssociatedWithCommit({ ...repo, commit_sha: sha });
    const { data } = await awaitApi(call, "find the commit's pull request", "pull-requests: read");
    // In a fork, a commit can belong to a pull request of the parent.
    const pull = data.find(
      ({ merged_at, base }) =>
        merged_at &&
        base.ref === base.repo.default_branch &&
        base.repo.full_name.toLowerCase() === `${repo.owner}/${repo.repo}`.toLowerCase(),
    );
    if (pull?.merged_at) yield { number: pull.number, sha, at: Date.parse(pull.merged_at) };
  }
}
