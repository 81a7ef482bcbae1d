/** Reads an App's permissions, installation and webhook settings with the App's own token. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus, type Lookup, lookUp } from "./github-error.ts";

export interface Grants {
  readonly permissions: Readonly<Record<string, string>>;
  readonly events: readonly string[];
}

export interface App extends Grants {
  readonly id: number;
  readonly slug: string;
  /** The public page, from which the App is installed. */
  readonly url: string;
  /** The page on which the owner changes the App. */
  readonly settingsUrl: string;
}

export interface Installation extends Grants {
  readonly id: number;
  readonly suspended: boolean;
  readonly isPersonal?: boolean;
  /** Installed on all current and future repositories. */
  readonly onAll: boolean;
  readonly url: string;
}

export interface Webhook {
  readonly url: string;
  readonly hasSecret: boolean;
  readonly sendsJson: boolean;
  readonly verifiesTls: boolean;
}

/** Reads the App that is signed in, with the permissions and events that it asks for. */
export async function readApp(app: GitHub, options: GitHubCallOptions): Promise<App> {
  const { rest, request } = await openApi(app, options);
  const { data } = await awaitApi(rest.apps.getAuthenticated({ request }), "read the GitHub App");
  if (data === null) throw new Error("GitHub returned no App for a valid key");

  const { id, slug = "", html_url: url, events, owner } = data;
  const isOrganization = owner && "type" in owner && owner.type === "Organization";
  const account = isOrganization ? `/organizations/${owner.login}` : "";
  const settingsUrl = new URL(`${account}/settings/apps/${slug}`, url).href;
  return { id, slug, url, settingsUrl, permissions: accessLevels(data.permissions), events };
}

/** Reads the App's installation on this repository, with what it was granted. */
export async function readInstallation(app: GitHub, options: GitHubCallOptions): Promise<Lookup<Installation>> {
  const { rest, repo } = await openApi(app, options);
  return lookUp(rest.apps.getRepoInstallation(repo), "find the App's installation", (data) => ({
    id: data.id,
    suspended: data.suspended_at !== null,
    isPersonal: data.target_type === "User",
    onAll: data.repository_selection === "all",
    url: data.html_url,
    permissions: accessLevels(data.permissions),
    events: data.events,
  }));
}

/** Reads the settings of the App's webhook. Returns undefined if the App has none, which GitHub reports with 404. */
export async function readWebhook(app: GitHub, options: GitHubCallOptions): Promise<Webhook | undefined> {
  const { rest, request } = await openApi(app, options);
  const call = rest.apps.getWebhookConfigForApp({ request }).catch(ignoreStatus(404));
  const data = (await awaitApi(call, "read the App's webhook"))?.data;
  if (!data?.url) return undefined;

  return {
    url: data.url,
    hasSecret: Boolean(data.secret),
    sendsJson: data.content_type === "json",
    verifiesTls: String(data.insecure_ssl ?? "0") === "0",
  };
}

/** Creates a read-only token for this repository. It expires after an hour. */
export async function createReadingToken(
  app: GitHub,
  { id, permissions }: Pick<Installation, "id" | "permissions">,
  options: GitHubCallOptions,
): Promise<string> {
  const { rest, request } = await openApi(app, options);
  const call = rest.apps.createInstallationAccessToken({
    installation_id: id,
    repositories: [app.at.repo],
    permissions: Object.fromEntries(Object.keys(permissions).map((name) => [name, "read"])),
    request,
  });
  return (await awaitApi(call, "sign in as the App's installation")).data.token;
}

function accessLevels(permissions: object): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(permissions).filter(([, access]) => typeof access === "string"));
}
