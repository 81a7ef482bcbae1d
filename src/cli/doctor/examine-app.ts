/** Reads the bot's GitHub App with its private key. */
import { createReadingToken, readApp, readInstallation, readWebhook } from "../../adapters/github/app-state.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { botUnknown, checkApp, checkInstallation, checkWebhook } from "./check-app.ts";
import { type Finding, findingsOf, tryCheck } from "./finding.ts";
import type { GitHubClients } from "./open-github.ts";

export interface ExaminedApp {
  readonly findings: (configuredAppId: number | undefined) => Promise<readonly Finding[]>;
  /** A client with an installation token, if the App is installed. */
  readonly github: GitHub | undefined;
}

/**
 * Checks the App's installation. The App's other checks run when `findings` is called.
 *
 * Call this first, because the other GitHub checks use the installation's token if the user has no token.
 */
export async function examineApp(
  { app: appClient, byToken, repository }: GitHubClients,
  { signal }: { readonly signal: AbortSignal },
): Promise<ExaminedApp> {
  if (appClient === undefined) {
    const hint = "If you use the bot, set APP_ID and PRIVATE_KEY_PATH to its values.";
    const skipped = findingsOf("app").unknown("app_skipped", "The App was not checked: there is no private key", hint);
    return {
      findings: async (configuredAppId) => (configuredAppId ? [skipped, botUnknown] : [skipped]),
      github: undefined,
    };
  }

  let installationClient: GitHub | undefined;
  let isOrganization = false;
  const installationFindings = await tryCheck("app", async () => {
    if (repository === undefined) return [];
    const found = await readInstallation(appClient, { signal });
    isOrganization = found.kind === "found" && !found.value.isPersonal;
    if (found.kind === "found" && !found.value.suspended) {
      installationClient = byToken(await createReadingToken(appClient, found.value, { signal }));
    }
    return checkInstallation(found, await readApp(appClient, { signal }), repository);
  });

  const findings = async (configuredAppId: number | undefined) => {
    if (installationFindings.some(({ code }) => code === "github_failed")) return installationFindings;
    const appFindings = await tryCheck("app", async () => {
      const [app, webhook] = await Promise.all([readApp(appClient, { signal }), readWebhook(appClient, { signal })]);
      return [...checkApp(app, configuredAppId, { isOrganization }), ...(webhook ? checkWebhook(webhook, app) : [])];
    });
    return [...installationFindings, ...appFindings, botUnknown];
  };
  return { findings, github: installationClient };
}
