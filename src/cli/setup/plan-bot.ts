import { botApp, webhookPath } from "../../shared/app-needs.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { chooseBot } from "./choose.ts";
import { type AppPlan, planApp } from "./plan-app.ts";
import { readSavedApp, type SetupState } from "./setup-state.ts";

export interface BotPlan {
  /** The App ID for the settings, or a placeholder for a new App. Undefined if there is no bot. */
  readonly appId: number | undefined;
  /** The plan for the App, if this machine has the App's key or is about to receive it. */
  readonly app?: AppPlan;
  /** Replaces the placeholder in the settings text with the new App's ID. Call this after the App's steps. */
  readonly fillInAppId?: (text: string) => string;
}

/** The placeholder for the App ID in the settings, until GitHub has assigned the real ID. */
const pendingAppId = 999_999_999;

/** Plans the remaining setup of the bot's App. `--bot new` reuses an App that an earlier run registered. */
export async function planBot(
  call: CommandCall,
  state: SetupState,
  currentAppId: number | undefined,
): Promise<BotPlan> {
  const chosen = await chooseBot({ call, state }, currentAppId);
  const webhookUrl = readWebhookUrl(call);
  const canManageApp = chosen === "new" || (await hasKey(call, state, chosen));
  if (!canManageApp) {
    if (webhookUrl === undefined) return { appId: chosen };
    throw new UserError("Cannot use --bot-url: setup hasn't saved the App's key on this machine", {
      code: "input_invalid",
      hint: "Enable the webhook in the App's settings on GitHub, or register an App with --bot new.",
    });
  }

  const details = [
    `The App ID will replace the placeholder ${pendingAppId} in the settings.`,
    describeEvents(webhookUrl),
  ];
  const app = await planApp(call, state, { kind: botApp, webhookUrl, details });
  const fillInAppId = (text: string) => text.replace(`appId: ${pendingAppId}`, `appId: ${app.appId()}`);
  return { appId: app.appId() ?? pendingAppId, app, fillInAppId };
}

/** Reads `--bot-url`, and adds the default webhook path if it has no path. */
function readWebhookUrl({ options }: CommandCall): string | undefined {
  const botUrl = options.text("botUrl");
  if (botUrl === undefined) return undefined;

  const url = URL.parse(botUrl);
  if (url === null || url.protocol !== "https:" || url.username !== "") {
    throw new UserError("Invalid --bot-url: it isn't an HTTPS URL", {
      code: "input_invalid",
      hint: "Use the bot's public URL, such as https://talos-bot.example.com.",
    });
  }

  if (url.pathname === "/") url.pathname = webhookPath;
  return url.href;
}

async function hasKey(call: CommandCall, state: SetupState, appId: number | undefined) {
  const saved = await readSavedApp(call, state, "bot");
  return Number(saved?.["APP_ID"]) === appId;
}

function describeEvents(webhookUrl: string | undefined): string {
  if (webhookUrl === undefined) return "The bot polls GitHub, so it doesn't need a public address.";
  return `GitHub sends its events to ${new URL(webhookUrl).host}.`;
}
