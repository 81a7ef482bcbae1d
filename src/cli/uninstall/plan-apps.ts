/**
 * Plans the removal of the GitHub Apps, the bot and the runner.
 *
 * Most steps are manual, because GitHub has no API for deleting an App, and we don't know where the programs run.
 */

import { readAppCredentials } from "../../adapters/github/app-credentials.ts";
import { readApp } from "../../adapters/github/app-state.ts";
import { connectApp, readAppHome } from "../../adapters/github/connect-app.ts";
import { isSelfHosted } from "../../adapters/github/read-workflow.ts";
import { appFileOf, readAppFile, removeAppFile } from "../../adapters/workspace/app-file.ts";
import { isKeyRejected } from "../setup/plan-app.ts";
import { composeCommand } from "../setup/plan-start.ts";
import { appsUrl } from "../setup/register-app.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { Removal } from "./removal.ts";
import { type UninstallState, validSettings } from "./uninstall-state.ts";

interface SavedApp {
  readonly role: "bot" | "runner";
  /** The path of the file with the App's key. */
  readonly path: string;
  readonly appId: number;
  /** The App's name in URLs. Undefined if GitHub no longer accepts the key. */
  readonly slug: string | undefined;
}

/** Plans to stop the programs and delete their Apps. Key files are deleted last, because Compose needs them to stop. */
export async function planApps(call: CommandCall, state: UninstallState): Promise<Removal> {
  const { remote, clients } = state;
  if (remote === undefined || clients.repository === undefined) return {};

  const found = await Promise.all((["bot", "runner"] as const).map((role) => readSavedApp(call, state, role)));
  const saved = found.filter((app) => app !== undefined);
  const page = appsUrl(await readAppHome(remote.github, call));
  return {
    steps: [
      ...planStops(state, saved),
      ...saved.map((app) => planSavedApp(app, page)),
      ...planOtherBot(state, saved, page),
    ],
  };
}

async function readSavedApp(
  call: CommandCall,
  { clients }: UninstallState,
  role: SavedApp["role"],
): Promise<SavedApp | undefined> {
  const { apiUrl, repository = "" } = clients;
  const path = appFileOf(call.environment, repository, role);
  const credentials = await readAppCredentials((await readAppFile(path)) ?? {});
  if (credentials === undefined) return undefined;

  const log = { warn: (message: string) => call.output.say(`note: ${message}`) };
  const github = await connectApp(credentials, { apiUrl, repository, log, paced: false });
  const app = await readApp(github, call).catch((error: unknown) => {
    if (!isKeyRejected(error)) throw error;
  });
  return { role, path, appId: credentials.appId, slug: app?.slug };
}

function planStops(state: UninstallState, saved: readonly SavedApp[]): readonly SetupStep[] {
  const activeApps = saved.filter(({ slug }) => slug);
  // A runner only has an App if it was set up with `--compose`. Compose then runs the bot too.
  const composeRunner = activeApps.find(({ role }) => role === "runner");
  const hasBot = activeApps.some(({ role }) => role === "bot");
  if (composeRunner) {
    const command = `${composeCommand(composeRunner.path, { hasBot })} down -v`;
    return [
      {
        title: hasBot ? "Stop the bot and the runner" : "Stop the runner",
        manual: "Run this where you started Compose:",
        command,
      },
    ];
  }

  const label = state.workflows.map(({ nodeRunner }) => nodeRunner).find(Boolean);
  const stopBot = { title: "Stop the bot", manual: "Stop its process, or remove its Helm release and its Secret." };
  const stopRunner = {
    title: `Stop the runner with the label ${label}, unless other workflows use it`,
    manual: "Then remove it under Settings, Actions, Runners, and revoke any Talos access that you granted it.",
  };
  const revoke = { title: "Revoke the OAuth client with tag:talos-chatops", manual: "Open Tailscale's admin console." };
  return [
    ...(hasBot ? [stopBot] : []),
    ...(label && isSelfHosted([label]) ? [stopRunner] : []),
    ...(state.allWorkflows.some(({ usesTailscale }) => usesTailscale) ? [revoke] : []),
  ];
}

function planSavedApp({ role, path, slug }: SavedApp, page: string): SetupStep {
  if (slug === undefined) {
    const details = ["GitHub no longer accepts this key."];
    return { title: `Delete ${path}`, details, manual: "Delete the file.", apply: () => removeAppFile(path) };
  }

  const manual = `Open ${page}/${slug}/advanced. The next uninstall then deletes its key in ${path}.`;
  return { title: `Delete the ${role}'s App ${slug}`, manual };
}

/** Plans a manual step for a bot that is in the settings, but whose key isn't on this machine. */
function planOtherBot(state: UninstallState, saved: readonly SavedApp[], page: string): readonly SetupStep[] {
  const appId = validSettings(state)?.bot?.appId;
  const isInUse = state.workflows.length > 0;
  if (appId === undefined || !isInUse || saved.some((app) => app.appId === appId)) return [];

  const manual = `Open ${page}. If other repositories use the bot, only remove this repository from the App's installation.`;
  return [{ title: `Stop the bot, and delete its App with the ID ${appId}`, manual }];
}
