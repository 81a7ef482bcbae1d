import type { App, Deliveries, Installation, Webhook } from "../../adapters/github/app-state.ts";
import type { Lookup } from "../../adapters/github/github-error.ts";
import { eventNeeds, permissionNeeds, webhookPath } from "../../shared/app-needs.ts";
import { type Finding, type Findings, findingsOf } from "./finding.ts";

const { ok, unknown, warning, error } = findingsOf("app");

/** Checks that the App is the one in the settings, has what it needs, and has no further permission. */
export function* checkApp(app: App, settingsApp: number | undefined): Findings {
  if (settingsApp !== undefined && settingsApp !== app.id) {
    const message = `The settings name App ${settingsApp}, but the key belongs to App ${app.id} (${app.slug}): its requests are refused`;
    yield error("app_mismatch", message, `Set \`bot.appId\` to ${app.id} on the default branch, or use the other key.`);
  }
  yield* orElse(checkGrants(app), ok("app_ok", `${app.slug} has the permissions and events that it needs`));
}

function* checkGrants({ permissions, events, url }: App): Findings {
  const page = `${url}/permissions`;
  for (const { name, access, why } of permissionNeeds) {
    if (isEnough(permissions[name], access)) continue;
    const message = `The App lacks the permission ${name}: ${access} (${why})`;
    yield error("app_permission", message, `Add it at ${page}, then accept it for the installation.`);
  }

  for (const { name, why } of eventNeeds) {
    if (events.includes(name)) continue;
    yield error("app_event", `The App isn't subscribed to ${name} (${why})`, `Subscribe to it at ${page}`);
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

  // Only organizations have members.
  const needs = permissionNeeds.filter(({ name }) => !isPersonal || name !== "members");
  const hasUnaccepted = needs.some(({ name }) => app.permissions[name] && permissions[name] !== app.permissions[name]);
  if (hasUnaccepted) {
    yield error("installation_outdated", "The App's new permissions aren't accepted yet", `Accept them at ${url}`);
  }
  if (onAll) {
    const message = `${app.slug} is installed on all current and future repositories of the account`;
    yield warning("installation_wide", message, `Choose "Only select repositories" at ${url}`);
  }
}

/**
 * Checks that the webhook sends signed JSON over verified HTTPS.
 *
 * Shows only the host: the rest of the URL can contain a proxy's secret.
 */
export function checkWebhook(webhook: Webhook, app: App): Findings {
  const url = URL.parse(webhook.url);
  if (url === null) {
    const fix = `Set it to https://<the bot's address>${webhookPath} at ${app.url}`;
    return [error("webhook_missing", "The App has no webhook URL, so the bot gets no events", fix)];
  }

  const secure = ok("webhook_ok", `The webhook to ${url.host} is encrypted and signed`);
  return orElse(webhookProblems(webhook, url, app), secure);
}

function* webhookProblems({ hasSecret, sendsJson, verifiesTls }: Webhook, { protocol, host }: URL, app: App): Findings {
  const problem = (code: string, message: string, fix: string) => error(code, message, `${fix} at ${app.url}`);
  if (protocol !== "https:") yield problem("webhook_plain", `The webhook to ${host} isn't encrypted`, "Use https");
  if (!verifiesTls) {
    yield problem("webhook_unverified", `GitHub doesn't verify the certificate of ${host}`, "Enable SSL verification");
  }
  if (!hasSecret) {
    const fix = "Enter the bot's WEBHOOK_SECRET (at least 32 bytes)";
    yield problem("webhook_secret", "The webhook has no secret, so the bot rejects every delivery", fix);
  }
  if (!sendsJson) yield problem("webhook_form", "The webhook doesn't send JSON", "Choose application/json");
}

function orElse(problems: Findings, success: Finding): Findings {
  const list = [...problems];
  return list.length === 0 ? [success] : list;
}

/** Reports failed webhook deliveries: as an error if all failed, otherwise as a warning. */
export function checkDeliveries({ count, failed }: Deliveries, app: App): readonly Finding[] {
  if (count === 0) {
    const message = "GitHub has delivered nothing in the last day";
    return [unknown("deliveries_none", message, "Comment `/talos help` on a pull request, then run doctor again.")];
  }
  if (failed.length === 0) return [ok("deliveries_ok", `The bot accepted the last ${count} deliveries`)];

  const answers = [...new Set(failed.map(({ event, status }) => `${event} ${status || "without an answer"}`))];
  const message = `${failed.length} of the last ${count} deliveries failed: ${answers.slice(0, 5).join(", ")}`;
  const hint = `See ${app.url}/advanced. 400 means a wrong secret, 503 that the bot was stopping. The bot fetches failed deliveries from GitHub for three days.`;
  if (failed.length === count) return [error("deliveries_failing", message, hint)];
  return [warning("deliveries_failed", message, hint)];
}
