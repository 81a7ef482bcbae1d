import { getOctokit } from "@actions/github";
import { retry } from "@octokit/plugin-retry";
import { throttling } from "@octokit/plugin-throttling";
import type { GitHub } from "./connect-github.ts";
import { clientOptions } from "./create-client.ts";
import { describeGraphqlErrors, describeRequestError } from "./describe-request.ts";
import type { GitHubConnection } from "./github-connection.ts";

/**
 * Connects a workflow job to its repository, with the client of the Actions toolkit.
 *
 * @param onFailure receives a description of every failed request, including those whose caller ignores the failure
 */
export function connectToolkit(connection: GitHubConnection, onFailure?: (description: string) => void): GitHub {
  const [owner = "", repo = ""] = connection.repository.split("/");
  const client = getOctokit(connection.token, clientOptions(connection), retry, throttling);
  const plainClient = getOctokit(connection.token, clientOptions(connection));

  for (const { hook } of [client, plainClient]) {
    hook.after("request", ({ data }, { url }) => {
      if (url.endsWith("/graphql") && data?.errors) onFailure?.(describeGraphqlErrors(data));
    });
    hook.error("request", (error) => {
      const description = describeRequestError(error);
      if (description !== undefined) onFailure?.(description);
      throw error;
    });
  }

  return { octokit: async () => client, query: plainClient.graphql, at: { owner, repo } };
}
