import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

/**
 * Checks that more than half of the hourly rate limits remain. Untrusted users must never use up the other half.
 *
 * This call doesn't count against the limits. An Enterprise Server without rate limits returns 404.
 * @see https://docs.github.com/rest/rate-limit/rate-limit
 */
export async function hasCallsToSpare(github: GitHub, options: GitHubCallOptions): Promise<boolean> {
  const { rest, request } = await openApi(github, options);
  const response = await awaitApi(rest.rateLimit.get({ request }).catch(ignoreStatus(404)), "read the rate limit");

  const { core, graphql } = response?.data.resources ?? {};
  return [core, graphql].every((quota) => quota === undefined || quota.remaining > quota.limit / 2);
}
