/** Plans what the user starts after `setup`: the bot, or the services in deploy/compose with `--compose`. */
import { dirname, join } from "node:path";
import { readAppFile } from "../../adapters/workspace/app-file.ts";
import { quoteIfNeeded } from "../../report/text/shell-quote.ts";
import { runnerApp } from "../../shared/app-needs.ts";
import type { CommandCall } from "../terminal/command.ts";
import { packageRoot } from "./find-action.ts";
import { type AppPlan, planApp } from "./plan-app.ts";
import type { Runner } from "./runner.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

export interface StartPlan {
  /** The steps that prepare the GitHub Apps. */
  readonly steps: readonly SetupStep[];
  /** The command for the user to run. Undefined if there is nothing to start on this machine. */
  readonly start?: { readonly title: string; readonly command: string };
}

/** Plans the runner's App if Compose is used, and returns a single command that starts all services. */
export async function planStart(
  call: CommandCall,
  state: SetupState,
  { label, usesCompose }: Runner,
  bot: AppPlan | undefined,
): Promise<StartPlan> {
  if (!usesCompose) {
    if (bot === undefined) return { steps: [] };

    const command = `node ${quoteIfNeeded(join(packageRoot, "dist/bot/index.mjs"))} ${quoteIfNeeded(bot.path)}`;
    // The bot of an earlier run may already be running on another machine.
    const isNewBot = bot.appId() === undefined;
    const title = isNewBot
      ? "Start the bot, and keep it running"
      : "Start the bot, unless it is already running elsewhere";
    return { steps: bot.steps, start: { title, command } };
  }

  const runner = await planApp(call, state, {
    kind: runnerApp,
    variables: { REPOSITORY: state.clients.repository ?? "", LABEL: label },
    details: ["This App requires admin access to the repository to register runners."],
  });
  const steps = [...(bot?.steps ?? []), ...runner.steps, ...(await planLabel(runner.path, label))];

  const command = `${composeCommand(runner.path, { hasBot: bot !== undefined })} up -d`;
  const services = bot ? "the bot and the runner" : "the runner";
  const isNewRunner = runner.appId() === undefined;
  const title = isNewRunner ? `Start ${services}` : `Start or update ${services}, on the same machine as before`;
  return { steps, start: { title, command } };
}

/** Builds the `docker compose` command for the runner whose key is at `keyPath`. The caller appends `up` or `down`. */
export function composeCommand(keyPath: string, { hasBot }: { readonly hasBot: boolean }): string {
  const file = join(packageRoot, "deploy/compose", hasBot ? "compose.yaml" : "runner.yaml");
  return `TALOS_CHATOPS_KEYS=${quoteIfNeeded(dirname(keyPath))} docker compose -f ${quoteIfNeeded(file)}`;
}

/** Plans a manual step to change the runner's label, because `setup` never rewrites a file that holds a key. */
async function planLabel(path: string, label: string): Promise<readonly SetupStep[]> {
  const saved = await readAppFile(path);
  if (saved === undefined || saved["LABEL"] === label) return [];
  return [{ title: `Give the runner the label ${label}`, manual: `Set LABEL in ${path}.` }];
}
