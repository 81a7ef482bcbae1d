import { getOctokit } from "@actions/github";
import { retry } from "@octokit/plugin-retry";
import { throttling } from "@octokit/plugin-throttling";
import type { GitHub } from "./connect-github.ts";
import { clientOptions, limitRetries, reportFailures } from "./create-client.ts";
import type { GitHubConnection } from "./github-connection.ts";
import { quotasOf, trackQuotas } from "./track-quotas.ts";

/** Connects a workflow job to its repository, with the client of the Actions toolkit. */
export function connectToolkit(connection: GitHubConnection): GitHub {
  const [owner = "", repo = ""] = connection.repository.split("/");
  const client = getOctokit(connection.token, clientOptions(connection), retry, throttling);
  const plainClient = getOctokit(connection.token, clientOptions(connection));
  limitRetries(client);
  reportFailures(client, connection);
  reportFailures(plainClient, connection);
  trackQuotas(client);
  trackQuotas(plainClient, quotasOf(client));

  return {
    octokit: async () => client,
    query: plainClient.graphql,
    at: { owner, repo },
    outlastsOutages: connection.outlastsOutages,
  };
}
