/** Each choice comes from its flag, else from a question, else from what the repository already has. */
import type { Cluster } from "../../cluster/cluster.ts";
import { UserError } from "../../errors.ts";
import { defaultRunner, isSelfHosted } from "../doctor/read-workflow.ts";
import type { CommandCall } from "../io/command.ts";
import { ask } from "../io/confirm.ts";
import type { SetupState } from "./setup-state.ts";

const modes = ["diff", "approval", "solo"] as const;

export type Mode = (typeof modes)[number];

const modeMenu = `
  diff      Show diffs only. Needs no secret and no self-hosted runner.
  approval  With approval: a reviewer approves each change. Private repositories need GitHub Enterprise.
  solo      I work alone: changes need no second person. Destructive commands run only from the CLI.
`;

export function currentMode({ workflows }: SetupState, clusters: readonly Cluster[]): Mode {
  if (workflows.every(({ isOffline }) => isOffline)) return "diff";
  return clusters.every(({ approvals }) => approvals.change === "none") ? "solo" : "approval";
}

export function chooseMode(call: CommandCall, preset: Mode): Promise<Mode> {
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

export function currentRunner({ workflows }: SetupState): string {
  return (
    workflows
      .flatMap(({ labels }) => labels)
      .find(isSelfHosted)
      ?.at(-1) ?? defaultRunner
  );
}

export function chooseRunner(call: CommandCall, preset: string): Promise<string> {
  return choose(call, {
    flag: "runner",
    label: "Label of your runner, or name of your scale set",
    preset,
    parse: (text) => /^\w[\w.-]*$/.exec(text)?.[0],
    hint: "Use one label, such as talos.",
  });
}

export function chooseReviewers(call: CommandCall, environment: string, preset: string): Promise<readonly string[]> {
  return choose(call, {
    flag: "reviewers",
    label: `Reviewers of ${environment}`,
    preset,
    parse(text) {
      const names = [...new Set(text.match(/[^\s,@]+/g))];
      return names.length > 0 && names.length <= 6 && names.every((name) => /^[\w-]+(\/[\w.-]+)?$/.test(name))
        ? names
        : undefined;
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

async function choose<Value>(call: CommandCall, { flag, menu, label, preset, hint, parse }: Choice<Value>) {
  const { options, output } = call;
  const given = options.text(flag);
  const asks = given === undefined && !options.flag("yes") && output.isLive && call.stdin.isTTY;
  if (asks && menu) output.say(menu);
  for (;;) {
    const text = asks ? (await ask(call, `${label} [${preset}]: `)).trim() || preset : (given ?? preset);
    const value = parse(text);
    if (value !== undefined) return value;
    if (!asks) throw new UserError(`Invalid --${flag} ${JSON.stringify(text)}`, { code: "input_invalid", hint });
    output.say(hint);
  }
}
