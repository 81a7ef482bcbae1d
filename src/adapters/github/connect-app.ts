import type { AppCredentials } from "./app-credentials.ts";
import { connectGitHub, type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import type { GitHubConnection } from "./github-connection.ts";
import { awaitApi } from "./github-error.ts";

/** Signs in as the App itself. The token is signed locally and lasts ten minutes. */
export async function connectApp(
  { appId, privateKey }: AppCredentials,
  connection: Omit<GitHubConnection, "token">,
): Promise<GitHub> {
  const { createAppAuth } = await import("@octokit/auth-app");
  const { token } = await createAppAuth({ appId, privateKey })({ type: "app" });
  return connectGitHub({ ...connection, token });
}

/** The repository that an App is created for. The repository's owner also owns the App. */
export interface AppHome {
  /** Such as `https://github.com`. */
  readonly webUrl: string;
  readonly owner: string;
  readonly ownerId: number;
  readonly isOrganization: boolean;
  /** `owner/name` */
  readonly repository: string;
  readonly repositoryId: number;
}

/** Reads what GitHub's pages for registering and installing an App need to know about the repository. */
export async function readAppHome(github: GitHub, options: GitHubCallOptions): Promise<AppHome> {
  const { rest, repo } = await openApi(github, options);
  const { id, full_name, html_url, owner } = (await awaitApi(rest.repos.get(repo), "read the repository")).data;
  return {
    webUrl: new URL(html_url).origin,
    owner: owner.login,
    ownerId: owner.id,
    isOrganization: owner.type === "Organization",
    repository: full_name,
    repositoryId: id,
  };
}

/** Sets where GitHub sends the App's webhook deliveries, or the secret with which it signs them. */
export async function updateWebhook(
  app: GitHub,
  change: { readonly url: string } | { readonly secret: string },
  options: GitHubCallOptions,
): Promise<void> {
  const { request } = await openApi(app, options);
  // Nest the change in `data`. Octokit would treat a top-level `url` as the request's URL, and send the token there.
  const call = (await app.octokit()).request("PATCH /app/hook/config", { data: change, request });
  await awaitApi(call, "update the App's webhook");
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
  const response = await awaitApi(call, "create the GitHub App");

  const { id: appId, slug = "", html_url: url, pem: privateKey, webhook_secret } = response.data;
  return { appId, slug, url, privateKey, webhookSecret: webhook_secret ?? undefined };
}
