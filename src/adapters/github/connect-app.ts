import { UserError } from "../../shared/errors.ts";
import type { AppCredentials } from "./app-credentials.ts";
import { connectGitHub, type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import type { GitHubConnection } from "./github-connection.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

/** Signs in as the App itself. The token is signed locally and lasts ten minutes. */
export async function connectApp(
  { appId, privateKey }: AppCredentials,
  connection: Omit<GitHubConnection, "token">,
): Promise<GitHub> {
  const { createAppAuth } = await import("@octokit/auth-app");
  const { token } = await createAppAuth({ appId, privateKey })({ type: "app" });
  return connectGitHub({ ...connection, token });
}

/** Sets the secret with which GitHub signs the App's webhook deliveries. */
export async function setWebhookSecret(app: GitHub, secret: string, options: GitHubCallOptions): Promise<void> {
  const { rest, request } = await openApi(app, options);
  await awaitApi(rest.apps.updateWebhookConfigForApp({ secret, request }), "set the webhook secret");
}

/** Exchanges the code from GitHub's manifest flow for the App's credentials. GitHub returns them only once. */
export async function convertManifest(
  server: Pick<GitHubConnection, "apiUrl" | "log">,
  code: string,
  options: GitHubCallOptions,
) {
  // The code is the only credential.
  const anonymous = connectGitHub({ ...server, token: "", repository: "", paced: false });
  const { rest, request } = await openApi(anonymous, options);

  const call = rest.apps.createFromManifest({ code, request: { ...request, retries: 0 } });
  const response = await awaitApi(call.catch(ignoreStatus(404, 422)), "create the GitHub App");
  if (response === undefined) {
    throw new UserError("Cannot create the GitHub App: the code has expired or was already used", {
      code: "input_invalid",
      hint: "Start the setup again.",
    });
  }

  const { id: appId, slug = "", html_url: url, pem: privateKey, webhook_secret } = response.data;
  return { appId, slug, url, privateKey, webhookSecret: webhook_secret ?? undefined };
}
