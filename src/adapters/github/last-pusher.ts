import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

/**
 * Returns the login of the last user who pushed or merged to the ref, or undefined if bots made the last 100 changes.
 */
export async function findLastPusher(github: GitHub, ref: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.listActivities({ ...repo, ref, per_page: 100 });
  const { data } = await awaitApi(call, "find a user to notify", "contents: read");
  return data.find(({ actor }) => actor?.type === "User")?.actor?.login;
}
