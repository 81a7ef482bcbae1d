/** Reads the bot's GitHub App with its private key. */
import {
  createReadingToken,
  readApp,
  readDeliveries,
  readInstallation,
  readWebhook,
} from "../../adapters/github/app-state.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { isUnreachable } from "../../shared/app-needs.ts";
import { checkApp, checkDeliveries, checkInstallation, checkWebhook } from "./check-app.ts";
import { type Finding, findingsOf, tryCheck } from "./finding.ts";
import type { GitHubClients } from "./open-github.ts";

export interface ExaminedApp {
  readonly findings: (settingsApp: number | undefined) => Promise<readonly Finding[]>;
  /** A client with an installation token, if the App is installed. */
  readonly github: GitHub | undefined;
}

/** All deliveries fail then, so they don't show whether the bot is running. */
const fetchesEvents = findingsOf("app").ok(
  "webhook_polled",
  "The App needs no public address: the bot fetches its events",
);

const dayMs = 86_400_000;

/**
 * Checks the App's installation. The other checks of the App run when `findings` is called.
 *
 * Runs first: without a personal token, the other checks use the installation's.
 */
export async function examineApp(
  { app: github, byToken, repository }: GitHubClients,
  { signal, now }: { readonly signal: AbortSignal; readonly now: Date },
): Promise<ExaminedApp> {
  if (github === undefined) {
    const hint = "If you use the bot, set APP_ID and PRIVATE_KEY_PATH to its values.";
    const skipped = findingsOf("app").unknown("app_skipped", "The App was not checked: there is no private key", hint);
    return { findings: async () => [skipped], github: undefined };
  }

  let installed: GitHub | undefined;
  const installationFindings = await tryCheck("app", async () => {
    if (repository === undefined) return [];
    const found = await readInstallation(github, { signal });
    if (found.kind === "found" && !found.value.suspended) {
      installed = byToken(await createReadingToken(github, found.value, { signal }));
    }
    return checkInstallation(found, await readApp(github, { signal }), repository);
  });

  const findings = async (settingsApp: number | undefined) => {
    if (installationFindings.some(({ code }) => code === "github_failed")) return installationFindings;
    const appFindings = await tryCheck("app", async () => {
      const [state, webhook] = await Promise.all([readApp(github, { signal }), readWebhook(github, { signal })]);
      if (isUnreachable(webhook.url)) return [...checkApp(state, settingsApp), fetchesEvents];

      const deliveries = await readDeliveries(github, { signal, since: new Date(now.getTime() - dayMs) });
      return [...checkApp(state, settingsApp), ...checkWebhook(webhook, state), ...checkDeliveries(deliveries, state)];
    });
    return [...installationFindings, ...appFindings];
  };
  return { findings, github: installed };
}
