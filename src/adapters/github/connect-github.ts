import { awaitFound } from "./await-visible.ts";
import type { RepositoryClient } from "./create-client.ts";
import type { GitHubConnection } from "./github-connection.ts";

/** The part of Octokit that @octokit/rest, @actions/github and Probot all provide. */
export type GitHubClient = Pick<RepositoryClient, "graphql" | "paginate" | "request" | "rest">;

/** One repository, accessed with one token. */
export interface GitHub {
  octokit(): Promise<GitHubClient>;
  /**
   * Sends a GraphQL request at once, and only once. Octokit's own would wait a second, as it does between writes.
   * Without it, each file costs a call.
   */
  query?<Answer>(text: string, variables: Record<string, unknown>): Promise<Answer>;
  readonly at: { readonly owner: string; readonly repo: string };
  /** How long a second lasts while waiting for GitHub to show a write (default: 1,000). */
  readonly secondMs?: number;
}

export interface GitHubCallOptions {
  readonly signal: AbortSignal | undefined;
}

/** Connects to one repository. The first call loads Octokit. */
export function connectGitHub(connection: GitHubConnection): GitHub {
  const [owner = "", repo = ""] = connection.repository.split("/");
  let client: Promise<GitHubClient> | undefined;
  const load = async () => (await import("./create-client.ts")).createClient(connection);
  const query: GitHub["query"] = async (text, variables) =>
    (await import("./create-client.ts")).createPlainClient(connection).graphql(text, variables);
  return { octokit: () => (client ??= load()), query, at: { owner, repo }, secondMs: connection.retryUnitMs };
}

/**
 * Returns the client, and the common parameters to spread into a call.
 *
 * Wrap a call in `onceFound` if it names something that may have been created a moment ago.
 */
export async function openApi(github: GitHub, { signal }: GitHubCallOptions) {
  const { rest, paginate } = await github.octokit();
  const request = signal ? { signal } : {};
  const repo = { ...github.at, request };
  const repoWithoutRetry = { ...repo, request: { ...request, retries: 0 } };
  const onceFound = <T>(call: () => Promise<T>) => awaitFound(github, call, { signal });
  return { rest, paginate, request, repo, repoWithoutRetry, onceFound };
}
