/** Lists the open pull requests with their changed files, for three API calls per 100 pull requests. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { isFork, otherBaseOf, type PullRequest } from "./pull-request.ts";
import { queryRepository } from "./query-repository.ts";

export interface OpenPull extends Pick<PullRequest, "number" | "headSha" | "otherBase" | "fork"> {
  /** The files that differ from the merge base with the default branch. Undefined if they aren't all known. */
  readonly paths?: readonly string[];
}

interface QueriedFiles {
  readonly totalCount: number;
  readonly nodes: readonly { readonly path: string; readonly changeType: string }[];
}

const pullsPerQuery = 50;

/** Lists every open pull request, including those of forks and strangers. */
export async function listOpenPulls(github: GitHub, options: GitHubCallOptions): Promise<readonly OpenPull[]> {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.pulls.list, { ...repo, state: "open", per_page: 100 }, ({ data }) =>
    data.map(({ number, head, base }) => {
      return { number, headSha: head.sha, otherBase: otherBaseOf(base), fork: isFork(head.repo?.id, base.repo.id) };
    }),
  );
  const remaining = await awaitApi(call, "list the open pull requests", "pull-requests: read");

  const pulls: OpenPull[] = [];
  while (remaining.length > 0) pulls.push(...(await addPaths(github, remaining.splice(0, pullsPerQuery), options)));
  return pulls;
}

/** Adds the changed files to each pull request, in one query. If the query fails, they stay unknown. */
export async function addPaths(github: GitHub, pulls: readonly OpenPull[], options: GitHubCallOptions) {
  const files = "files(first: 100) { totalCount nodes { path changeType } }";
  const fields = pulls.map(({ number }) => `p${number}: pullRequest(number: ${number}) { ${files} }`);
  const answer = await queryRepository<Record<string, { readonly files: QueriedFiles | null }>>(
    github,
    fields,
    options,
  );

  return pulls.map((pull) => {
    const listed = pull.otherBase === undefined ? answer?.[`p${pull.number}`]?.files : undefined;
    return listed && isComplete(listed) ? { ...pull, paths: listed.nodes.map(({ path }) => path) } : pull;
  });
}

/** GraphQL doesn't list the former path of a renamed file: https://docs.github.com/graphql/reference/objects#pullrequestchangedfile */
function isComplete({ totalCount, nodes }: QueriedFiles): boolean {
  return nodes.length === totalCount && nodes.every(({ changeType }) => changeType !== "RENAMED");
}
