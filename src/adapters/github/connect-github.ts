import type { RepositoryClient } from "./create-client.ts";
import type { GitHubConnection } from "./github-connection.ts";

/** The part of Octokit that @octokit/rest, @actions/github and Probot all provide. */
export type GitHubClient = Pick<RepositoryClient, "graphql" | "paginate" | "request" | "rest">;

/** One repository, accessed with one token. */
export interface GitHub {
  octokit(): Promise<GitHubClient>;
  readonly at: { readonly owner: string; readonly repo: string };
}

export interface GitHubCallOptions {
  readonly signal: AbortSignal | undefined;
}

/** Connects to one repository. The first call loads Octokit. */
export function connectGitHub(connection: GitHubConnection): GitHub {
  const [owner = "", repo = ""] = connection.repository.split("/");
  let client: Promise<GitHubClient> | undefined;
  const load = async () => (await import("./create-client.ts")).createClient(connection);
  return { octokit: () => (client ??= load()), at: { owner, repo } };
}

/** Returns the client, and the common parameters to spread into a call. */
export async function openApi(github: GitHub, { signal }: GitHubCallOptions) {
  const { rest, paginate } = await github.octokit();
  const request = signal ? { signal } : {};
  const repo = { ...github.at, request };
  return { rest, paginate, request, repo, repoWithoutRetry: { ...repo, request: { ...request, retries: 0 } } };
}
