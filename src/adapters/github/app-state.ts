/** Reads an App's permissions, installation and webhook status with the App's own token. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, type Lookup, lookUp } from "./github-error.ts";
import { listDeliveries } from "./webhook-deliveries.ts";

export interface Grants {
  readonly permissions: Readonly<Record<string, string>>;
  readonly events: readonly string[];
}

export interface App extends Grants {
  readonly id: number;
  readonly slug: string;
  readonly url: string;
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
  /** Empty if no webhook is set. */
  readonly url: string;
  readonly hasSecret: boolean;
  readonly sendsJson: boolean;
  readonly verifiesTls: boolean;
}

export interface Deliveries {
  /** Excludes redeliveries. */
  readonly count: number;
  /** Deliveries with no successful attempt. */
  readonly failed: readonly { readonly event: string; readonly status: number }[];
}

/** Reads the App that is signed in, with the permissions and events that it asks for. */
export async function readApp(app: GitHub, options: GitHubCallOptions): Promise<App> {
  const { rest, request } = await openApi(app, options);
  const { data } = await awaitApi(rest.apps.getAuthenticated({ request }), "read the GitHub App");
  if (data === null) throw new Error("GitHub returned no App for a valid key");

  const { id, slug = "", html_url: url, events } = data;
  return { id, slug, url, permissions: accessLevels(data.permissions), events };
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

/** Reads the settings of the App's webhook. */
export async function readWebhook(app: GitHub, options: GitHubCallOptions): Promise<Webhook> {
  const { rest, request } = await openApi(app, options);
  const { data } = await awaitApi(rest.apps.getWebhookConfigForApp({ request }), "read the App's webhook");
  return {
    url: data.url ?? "",
    hasSecret: Boolean(data.secret),
    sendsJson: data.content_type === "json",
    verifiesTls: String(data.insecure_ssl ?? "0") === "0",
  };
}

/** Summarizes the latest 100 attempts. GitHub keeps them for three days. */
export async function readDeliveries(
  app: GitHub,
  options: GitHubCallOptions & { readonly since: Date },
): Promise<Deliveries> {
  const { attempts } = await listDeliveries(await app.octokit(), undefined, options);
  const recent = attempts.filter(({ at }) => at >= options.since.getTime());
  const deliveries = [...Map.groupBy(recent, ({ guid }) => guid).values()];

  const failed = deliveries
    .filter((all) => !all.some(({ status }) => status >= 200 && status < 400))
    .flatMap(([newest]) => (newest ? [{ event: newest.event, status: newest.status }] : []));
  return { count: deliveries.length, failed };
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
