/** Each choice comes from its flag, else from a question, else from what the repository already has. */
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { defaultRunner } from "../doctor/read-workflow.ts";
import type { CommandCall } from "../terminal/command.ts";
import { ask } from "../terminal/confirm.ts";
import type { SetupState } from "./setup-state.ts";

const modes = ["diff", "approval", "solo"] as const;

export type Mode = (typeof modes)[number];

const modeMenu = `
  diff      Show diffs only. Needs no secret and no self-hosted runner.
  approval  With approval: a reviewer approves each change. Private repositories need the bot or GitHub Enterprise.
  solo      I work alone: changes need no second person. Destructive commands run only from the CLI.
`;

/** Infers the repository's mode from its workflows and approval settings. */
export function currentMode({ workflows }: SetupState, clusters: readonly Cluster[]): Mode {
  if (workflows.every(({ isOffline }) => isOffline)) return "diff";
  return clusters.every(({ approvals }) => approvals.change === "none") ? "solo" : "approval";
}

/** Chooses whether the repository only shows diffs, or changes clusters with or without approval. */
export function chooseMode(call: CommandCall, current: Mode): Promise<Mode> {
  const needsCommands = call.options.text("bot") === "new" || call.options.flag("compose");
  const preset = needsCommands && current === "diff" ? "approval" : current;
  const parse = (text: string) => modes.find((mode) => mode === text);
  return choose(call, {
    flag: "mode",
    menu: modeMenu,
    label: "Mode",
    preset,
    parse,
    hint: "Use diff, approval or solo.",
  });
}

/** Returns the last label of the first runner that the workflows reach the nodes from, or the default label. */
export function currentRunner({ workflows }: SetupState): string {
  return workflows.map(({ nodeRunner }) => nodeRunner).find(Boolean) ?? defaultRunner;
}

/** Chooses the runner's label, or the name of its scale set. */
export function chooseRunner(call: CommandCall, preset: string): Promise<string> {
  return choose(call, {
    flag: "runner",
    label: "Label of your runner, or name of your scale set",
    preset,
    parse: (text) => /^\w[\w.-]*$/.exec(text)?.[0],
    hint: "Use one label, such as talos.",
  });
}

const mergeMenu = `
  plan  A merge changes nothing. You comment /talos sync.
  ask   A merge plans a sync, and asks for approval.
  sync  A merge approves the plan in its pull request.
`;

/** Chooses what a merge does. */
export function chooseOnMerge(call: CommandCall, preset: Cluster["onMerge"]): Promise<string> {
  const parse = (text: string) => /^(plan|ask|sync)$/.exec(text)?.[0];
  return choose(call, {
    flag: "on-merge",
    menu: mergeMenu,
    label: "On merge",
    preset,
    parse,
    hint: "Use plan, ask or sync.",
  });
}

const backupMenu = `
  https://… Recommended: save etcd every night, encrypted, in the S3-compatible bucket at this URL.
  artifact  Save it as a workflow artifact. Needs no bucket, but anyone with write access can delete all backups.
  none      No backup: if you lose the control plane, there is nothing to restore.
`;

/** Chooses the backups for clusters without any: a bucket's URL, `artifact` or `none`. */
export function chooseBackups(call: CommandCall, preset: "artifact" | "none"): Promise<string> {
  const parse = (text: string) => /^(artifact|none|https?:\/\/[\w.:[\]-]+(\/[\w.-]+)?\/?)$/.exec(text)?.[0];
  const hint = "Use a bucket's URL such as https://s3.example.com/backups, artifact or none.";
  return choose(call, { flag: "backups", menu: backupMenu, label: "Backups", preset, parse, hint });
}

const botMenu = `
  The bot is optional. It adds labels as commands, and approval by comment. See docs/guides/bot.md.
  new       Register a GitHub App for it in your browser.
  123456    Use the App with this ID.
  none      No bot.
`;

/** Chooses the bot's App ID, `new` for an App that `setup` registers, or undefined for no bot. */
export async function chooseBot(call: CommandCall, preset: number | undefined): Promise<number | "new" | undefined> {
  const answer = await choose(call, {
    flag: "bot",
    menu: botMenu,
    label: "Bot",
    preset: String(preset ?? "none"),
    parse: (text) => /^(new|none|[1-9]\d{0,14})$/.exec(text)?.[0],
    hint: "Use new, the ID of your App, or none.",
  });
  if (answer === "none") return undefined;
  return answer === "new" ? answer : Number(answer);
}

/** Chooses one to six logins or teams as the reviewers of an environment. */
export function chooseReviewers(call: CommandCall, environment: string, preset: string): Promise<readonly string[]> {
  return choose(call, {
    flag: "reviewers",
    label: `Reviewers of ${environment}`,
    preset,
    parse(text) {
      const names = [...new Set(text.match(/[^\s,@]+/g))];
      if (names.length === 0 || names.length > 6) return undefined;

      const areValid = names.every((name) => /^[\w-]+(\/[\w.-]+)?$/.test(name));
      return areValid ? names : undefined;
    },
    hint: "List one to six logins or teams, such as ann,acme/platform.",
  });
}

interface Choice<Value> {
  readonly flag: string;
  readonly menu?: string;
  readonly label: string;
  readonly preset: string;
  readonly hint: string;
  parse(text: string): Value | undefined;
}

/** Takes the flag's value, or asks until the answer is valid. Takes the preset with `--yes` or without a terminal. */
async function choose<Value>(call: CommandCall, { flag, menu, label, preset, hint, parse }: Choice<Value>) {
  const { options, output } = call;
  const given = options.text(flag.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase()));
  const asks = given === undefined && !options.flag("yes") && output.isLive && call.stdin.isTTY;
  if (asks && menu) output.say(menu);

  for (;;) {
    let text = given ?? preset;
    if (asks) {
      const answer = await ask(call, `${label} [${preset}]: `);
      text = answer.trim() || preset;
    }

    const value = parse(text);
    if (value !== undefined) return value;
    if (!asks) throw new UserError(`Invalid --${flag} ${JSON.stringify(text)}`, { code: "input_invalid", hint });
    output.say(hint);
  }
}
