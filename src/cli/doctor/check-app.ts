import type { App, Installation, Webhook } from "../../adapters/github/app-state.ts";
import type { Lookup } from "../../adapters/github/github-error.ts";
import { eventNeeds, permissionNeeds, permissionsFor, webhookPath } from "../../shared/app-needs.ts";
import { type Finding, type Findings, findingsOf } from "./finding.ts";

interface Account {
  readonly isOrganization: boolean;
}

const { ok, unknown, warning, error } = findingsOf("app");

/** The hint for checking that the bot is running. The bot stores nothing on GitHub, so only a reply shows that. */
export const howToConfirmBot = "Comment `/talos help` on a pull request. A running bot replies within seconds.";

export const botUnknown = unknown("bot_unknown", "Cannot determine whether the bot is running", howToConfirmBot);

/** Checks that the App has the ID from the settings, and exactly the permissions that the bot needs. */
export function* checkApp(app: App, configuredAppId: number | undefined, account: Account): Findings {
  if (configuredAppId !== undefined && configuredAppId !== app.id) {
    const message = `The settings specify App ${configuredAppId}, but the key belongs to App ${app.id} (${app.slug}), so the bot ignores this repository`;
    yield error("app_mismatch", message, `Set \`bot.appId\` to ${app.id} on the default branch, or use the other key.`);
  }
  yield* problemsOrSuccess(
    checkPermissions(app, account),
    ok("app_ok", `${app.slug} has the permissions that it needs`),
  );
}

function* checkPermissions({ permissions, settingsUrl }: App, account: Account): Findings {
  const page = `${settingsUrl}/permissions`;
  for (const { name, access, why } of permissionsFor(permissionNeeds, account)) {
    if (isEnough(permissions[name], access)) continue;
    const message = `The App is missing the permission ${name}: ${access} (${why})`;
    yield error("app_permission", message, `Add it at ${page}, then accept it for the installation.`);
  }

  for (const [name, access] of Object.entries(permissions)) {
    const need = permissionNeeds.find((candidate) => candidate.name === name);
    const isExcessive = need === undefined || (access !== need.access && isEnough(access, need.access));
    if (!isExcessive) continue;
    yield warning("app_excess", `The App doesn't need the permission ${name}: ${access}`, `Reduce it at ${page}`);
  }
}

function isEnough(granted: string | undefined, needed: string): boolean {
  return granted === needed || granted === "admin" || (granted === "write" && needed === "read");
}

/** Checks that the App is installed and active, with its current permissions, on selected repositories only. */
export function* checkInstallation(lookup: Lookup<Installation>, app: App, repository: string): Findings {
  if (lookup.kind === "forbidden")
    return yield error("github_failed", `Cannot read the installation: ${lookup.reason}`);
  if (lookup.kind === "missing") {
    const fix = `Install it at ${app.url}/installations/new`;
    return yield error("installation_missing", `${app.slug} is not installed on ${repository}`, fix);
  }

  const { suspended, permissions, onAll, isPersonal, url } = lookup.value;
  if (suspended) {
    return yield error("installation_suspended", `${app.slug} is suspended on ${repository}`, `Unsuspend it at ${url}`);
  }
  yield ok("installation_found", `${app.slug} is installed on ${repository}`);

  const needs = permissionsFor(permissionNeeds, { isOrganization: !isPersonal });
  const hasUnaccepted = needs.some(({ name }) => app.permissions[name] && permissions[name] !== app.permissions[name]);
  if (hasUnaccepted) {
    yield error(
      "installation_outdated",
      "The App's new permissions haven't been accepted yet",
      `Accept them at ${url}`,
    );
  }
  if (onAll) {
    const message = `${app.slug} is installed on all current and future repositories of the account`;
    yield warning("installation_wide", message, `Choose "Only select repositories" at ${url}`);
  }
}

/**
 * Checks that the webhook is configured to send the bot's events as signed JSON over verified HTTPS.
 *
 * Shows only the host: the rest of the URL can contain a proxy's secret.
 */
export function checkWebhook(webhook: Webhook, app: App): Findings {
  const url = URL.parse(webhook.url);
  if (url === null) {
    const fix = `Set it to https://<the bot's address>${webhookPath} at ${app.settingsUrl}`;
    return [error("webhook_invalid", "The App's webhook URL is invalid", fix)];
  }

  const secure = ok("webhook_ok", `The webhook to ${url.host} is configured with HTTPS, a secret and the bot's events`);
  return problemsOrSuccess(webhookProblems(webhook, url, app), secure);
}

function* webhookProblems({ hasSecret, sendsJson, verifiesTls }: Webhook, { protocol, host }: URL, app: App): Findings {
  const problem = (code: string, message: string, fix: string) => error(code, message, `${fix} at ${app.settingsUrl}`);
  if (protocol !== "https:") yield problem("webhook_plain", `The webhook to ${host} isn't encrypted`, "Use https");
  if (!verifiesTls) {
    yield problem("webhook_unverified", `GitHub doesn't verify the certificate of ${host}`, "Enable SSL verification");
  }
  if (!hasSecret) {
    const fix = "Enter the bot's WEBHOOK_SECRET (at least 32 bytes)";
    yield problem("webhook_secret", "The webhook has no secret, so the bot rejects every delivery", fix);
  }
  if (!sendsJson) yield problem("webhook_form", "The webhook doesn't send JSON", "Choose application/json");

  for (const { name, why } of eventNeeds.filter((need) => !app.events.includes(need.name))) {
    const fix = `Subscribe to it at ${app.settingsUrl}/permissions`;
    yield error("app_event", `The App has a webhook, but isn't subscribed to ${name} (${why})`, fix);
  }
}

function problemsOrSuccess(problems: Findings, success: Finding): Findings {
  const list = [...problems];
  return list.length === 0 ? [success] : list;
}
