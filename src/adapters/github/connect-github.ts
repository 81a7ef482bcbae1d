import { awaitFound } from "./await-visible.ts";
import type { RepositoryClient } from "./create-client.ts";
import type { GitHubConnection } from "./github-connection.ts";
import type { Quotas } from "./track-quotas.ts";

type Endpoints =
  "actions" | "apps" | "checks" | "git" | "issues" | "pulls" | "rateLimit" | "reactions" | "repos" | "teams" | "users";

/** The part of Octokit that @octokit/rest, @actions/github and Probot all provide. */
export interface GitHubClient extends Pick<RepositoryClient, "graphql" | "paginate" | "request"> {
  readonly rest: Pick<RepositoryClient["rest"], Endpoints>;
}

/** One repository, accessed with one token. */
export interface GitHub extends Pick<GitHubConnection, "outlastsOutages"> {
  octokit(): Promise<GitHubClient>;
  /**
   * Sends a GraphQL request without throttling or retries. Octokit's `graphql` would wait a second, as for a write.
   * If this method is missing, each file is read with its own REST call.
   */
  query?<Answer>(text: string, variables: Record<string, unknown>): Promise<Answer>;
  readonly at: { readonly owner: string; readonly repo: string };
  /** Scales the waits for replication lag: the length of one second in milliseconds (default: 1,000). */
  readonly secondMs?: number;
  /** The page size for lists of comments (default: 100). Smaller pages need less memory, but more calls. */
  readonly commentsPerPage?: number;
}

export interface GitHubCallOptions {
  readonly signal: AbortSignal | undefined;
}

/** Connects to one repository. The first call loads Octokit. */
export function connectGitHub(connection: GitHubConnection): GitHub {
  const [owner = "", repo = ""] = connection.repository.split("/");
  const quotas: Quotas = new Map();
  let client: Promise<GitHubClient> | undefined;
  const load = async () => (await import("./create-client.ts")).createClient(connection, quotas);
  const query: GitHub["query"] = async (text, variables) =>
    (await import("./create-client.ts")).createPlainClient(connection, quotas).graphql(text, variables);
  return { octokit: () => (client ??= load()), query, at: { owner, repo }, secondMs: connection.retryUnitMs };
}

/**
 * Returns the client, and the common parameters to spread into a call, usually as `...repo`.
 *
 * Wrap a call in `onceFound` if its target may have been created a moment ago.
 * Use `repoForCreate` for a call that isn't idempotent. It is only retried in operate, close, snapshot and sync jobs
 * (`outlastsOutages`), where a duplicate run or issue is better than a missing follow-up run or report.
 */
export async function openApi(github: GitHub, { signal }: GitHubCallOptions) {
  const client = await github.octokit();
  const { rest } = client;
  const request = signal ? { signal } : {};
  const paginate = paginateWith(client, request);
  const repo = { ...github.at, request };
  const repoWithoutRetry = { ...repo, request: { ...request, retries: 0 } };
  const repoForCreate = github.outlastsOutages ? repo : repoWithoutRetry;
  const onceFound = <T>(call: () => Promise<T>) => awaitFound(github, call, { signal });
  return { rest, paginate, request, repo, repoWithoutRetry, repoForCreate, onceFound };
}

/** Passes request options such as the abort signal to every page. Octokit's own `paginate` drops them. */
function paginateWith(client: GitHubClient, request: object): GitHubClient["paginate"] {
  return new Proxy(client.paginate, {
    apply: (target, _, [route, ...rest]) => {
      const method = typeof route === "string" ? client.request.defaults(client.request.endpoint.merge(route)) : route;
      return Reflect.apply(target, undefined, [method.defaults({ request }), ...rest]);
    },
  });
}
