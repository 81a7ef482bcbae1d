/** The questions of `setup`. Each answer comes from its flag, else from a question, else from what the repository already has. */

import { defaultRunner } from "../../adapters/github/read-workflow.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { ask, canAsk } from "../terminal/confirm.ts";
import { parseWindow } from "./parse-window.ts";
import type { SetupState } from "./setup-state.ts";

/** Who approves a cluster's changes. Reviewers are logins and `organization/team`. */
export type Approvers =
  | { readonly kind: "none" }
  | { readonly kind: "comment" }
  | { readonly kind: "reviewers"; readonly names: readonly string[] };

/** Tells whether a workflow reaches the nodes already. Otherwise there is no workflow, or only the one for diffs. */
export function hasRunner({ workflows }: SetupState): boolean {
  return workflows.some(({ isOffline }) => !isOffline);
}

/** Returns the last label of the first runner that the workflows reach the nodes from, or the default label. */
export function currentLabel({ workflows }: SetupState): string {
  return workflows.map(({ nodeRunner }) => nodeRunner).find(Boolean) ?? defaultRunner;
}

interface KnownRunners {
  readonly scaleSets: readonly string[];
  /** Of the runner that an earlier run has prepared for Docker Compose. */
  readonly composeLabel: string | undefined;
}

/** Chooses the runner's label, the name of its scale set, or `tailscale`. Returns undefined for diffs only. */
export async function chooseRunner(call: CommandCall, state: SetupState, known: KnownRunners) {
  const answer = await choose(call, {
    flag: "runner",
    question: "Which runner reaches your nodes?",
    menu: [
      ...known.scaleSets.map((name) => [name, "The scale set in this repository."] as const),
      [defaultRunner, "A runner that you start yourself. Any other label works too."],
      ["tailscale", "GitHub's own runner, through your Tailscale network. You keep no machine for it."],
      ["", "A cluster with a single node needs a Tailscale router outside Kubernetes."],
      ["none", "No runner and no secret. Pull requests only get a diff."],
    ],
    label: "Runner",
    preset: presetRunner(call, state, known),
    parse: (text) => (/^(tailscale|none)$/i.test(text) ? text.toLowerCase() : /^\w[\w.-]*$/.exec(text)?.[0]),
    hint: "Use one label, such as talos. Or use tailscale or none.",
  });
  return answer === "none" ? undefined : answer;
}

function presetRunner({ options }: CommandCall, state: SetupState, { scaleSets, composeLabel }: KnownRunners): string {
  if (state.workflows.some(({ usesTailscale }) => usesTailscale)) return "tailscale";
  if (hasRunner(state)) return currentLabel(state);
  if (options.flag("compose")) return composeLabel ?? defaultRunner;

  // An update of a repository that only shows diffs must not put credentials there.
  const needsRunner = ["reviewers", "onMerge", "window", "renovate", "phone", "backups", "bot"].some(
    (name) => options.text(name) !== undefined,
  );
  return state.workflows.length > 0 && !needsRunner ? "none" : (composeLabel ?? scaleSets[0] ?? defaultRunner);
}

/** Stands for you in a list of reviewers. */
export const you = "me";

/** Chooses who approves a cluster's changes. */
export function chooseApprovers(call: CommandCall, cluster: string, preset: string): Promise<Approvers> {
  return choose(call, {
    flag: "reviewers",
    question: `Who approves changes to the cluster ${cluster}?`,
    menu: [
      ["none", "Nobody: you work alone. Destructive commands run only from the CLI."],
      [you, "You, with a click on GitHub after you have read the plan."],
      ["", "A person or bot that can change your workflows can still skip your approval."],
      ["ann,bob", "One of these people or teams. They also review changes to the cluster's files."],
      ["comment", "A second person, by comment. It needs the bot, and works in private repositories."],
    ],
    label: "Reviewers",
    preset,
    parse: parseApprovers,
    hint: "Use none, me, comment, or one to six logins or teams, such as ann,acme/platform.",
  });
}

function parseApprovers(text: string): Approvers | undefined {
  if (text === "none" || text === "comment") return { kind: text };

  const names = [...new Set(text.match(/[^\s,@]+/g))];
  const areValid = names.length > 0 && names.length <= 6 && names.every((name) => /^[\w-]+(\/[\w.-]+)?$/.test(name));
  return areValid ? { kind: "reviewers", names } : undefined;
}

const mergeAnswers = { sync: "yes", ask: "ask", plan: "no" } as const;

/** Chooses whether the nodes follow the default branch. It takes the answers of the menu, and the values of `onMerge`. */
export function chooseOnMerge(call: CommandCall, branch: string, preset: Cluster["onMerge"]) {
  return choose(call, {
    flag: "on-merge",
    question: `Should the nodes follow the branch ${branch}?`,
    menu: [
      ["yes", "What reaches the branch changes the nodes, and reboots them if it has to."],
      ["", "Without a reviewer, anyone who can write to the branch controls the nodes, bots included."],
      ["ask", "A merge posts a plan, and waits for approval."],
      ["no", "Only a command such as /talos sync changes the nodes."],
    ],
    label: "Follow",
    preset: mergeAnswers[preset],
    parse: (text) =>
      (["sync", "ask", "plan"] as const).find((value) => [value, mergeAnswers[value]].some((word) => word === text)),
    hint: "Use yes, ask or no.",
  });
}

/** Chooses the maintenance window. Returns an empty list for any time. */
export function chooseWindows(call: CommandCall) {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return choose(call, {
    flag: "window",
    question: "When may the nodes reboot by themselves?",
    menu: [
      ["any", "At any time, right after a merge."],
      ["02:00-05:00", `Every night, in the time zone ${timeZone}. Add the name of another zone to change that.`],
      ["sat,sun 02:00-05:00", "Only on these days."],
    ],
    label: "Window",
    preset: "any",
    parse: (text) => (text === "any" ? [] : parseWindow(text, timeZone)),
    hint: "Use any, or days, hours and a time zone such as sat,sun 02:00-05:00 Europe/Berlin.",
  });
}

/** Chooses whether a sync may take down a cluster's only control plane node. */
export async function chooseDowntime(call: CommandCall, cluster: string): Promise<boolean> {
  return choose(call, {
    flag: "downtime",
    question: `The cluster ${cluster} has one control plane node. May that node reboot unattended?`,
    menu: [
      ["yes", "The Kubernetes API and the node's apps are down until the node is back."],
      ["no", "Each reboot waits for your command."],
    ],
    label: "Downtime",
    preset: "no",
    parse: (text) => (["yes", "no"].includes(text) ? text === "yes" : undefined),
    hint: "Use yes or no.",
  });
}

const renovateAnswers = ["merge", "propose", "none"] as const;
export type RenovateAnswer = (typeof renovateAnswers)[number];

/** Chooses what Renovate does with new versions. */
export function chooseRenovate(call: CommandCall, preset: RenovateAnswer): Promise<RenovateAnswer> {
  return choose(call, {
    flag: "renovate",
    question: "What should Renovate do with new versions of Talos and Kubernetes?",
    menu: [
      ["merge", "Merge patch releases. Minor releases, and talos-chatops itself, wait for you."],
      ["propose", "Open pull requests, which you merge."],
      ["none", "Add no rules to Renovate's configuration."],
    ],
    label: "Renovate",
    preset,
    parse: (text) => renovateAnswers.find((answer) => answer === text),
    hint: "Use merge, propose or none.",
  });
}

/** Chooses one more service for notifications, or `none`. */
export function choosePhone(call: CommandCall): Promise<string> {
  return choose(call, {
    flag: "phone",
    question: "Where should a message go when you are needed?",
    menu: [
      ["ntfy", "To the ntfy app. You need the URL of a topic with a long, random name."],
      ["discord", "To a Discord channel. You need the URL of its webhook."],
      ["slack", "To a Slack channel. You need the URL of its webhook."],
      ["none", "Only to GitHub, where a comment mentions you."],
    ],
    label: "Phone",
    preset: "none",
    parse: (text) => /^(ntfy|discord|slack|none)$/.exec(text)?.[0],
    hint: "Use ntfy, discord, slack or none.",
  });
}

/** Chooses the backups for clusters without any: a bucket's URL, `artifact` or `none`. */
export function chooseBackups(call: CommandCall, preset: "artifact" | "none"): Promise<string> {
  return choose(call, {
    flag: "backups",
    question: "Where should the nightly, encrypted backup of etcd go?",
    menu: [
      ["https://…", "Recommended: to the S3-compatible bucket at this URL."],
      ["artifact", "To a workflow artifact. Anyone with write access can delete all backups."],
      ["none", "Nowhere. If you lose the control plane, there is nothing to restore."],
    ],
    label: "Backups",
    preset,
    parse: (text) => /^(artifact|none|https?:\/\/[\w.:[\]-]+(\/[\w.-]+)?\/?)$/.exec(text)?.[0],
    hint: "Use a bucket's URL such as https://s3.example.com/backups, artifact or none.",
  });
}

/** Chooses the bot's App ID, `new` for an App that `setup` registers, or undefined for no bot. It asks no question. */
export async function chooseBot(call: CommandCall, preset: number | "new" | undefined) {
  const answer = await choose(call, {
    flag: "bot",
    preset: String(preset ?? "none"),
    parse: (text) => /^(new|none|[1-9]\d{0,14})$/.exec(text)?.[0],
    hint: "Use new, the ID of your App, or none.",
  });
  if (answer === "none") return undefined;
  return answer === "new" ? answer : Number(answer);
}

interface Choice<Value> {
  readonly flag: string;
  /** Without it, only the flag chooses. */
  readonly question?: string;
  readonly menu?: readonly (readonly [answer: string, meaning: string])[];
  readonly label?: string;
  readonly preset: string;
  readonly hint: string;
  parse(text: string): Value | undefined;
}

/** Takes the flag's value, or asks until the answer is valid. Takes the preset with `--yes` or without a terminal. */
async function choose<Value>(call: CommandCall, choice: Choice<Value>): Promise<Value> {
  const { flag, question, label, preset, hint, parse } = choice;
  const { options, output } = call;
  const given = options.text(flag.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase()));
  const asks = question !== undefined && given === undefined && !options.flag("yes") && canAsk(call);
  if (asks) output.say(formatMenu(choice));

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

function formatMenu({ question, menu = [] }: Choice<unknown>): string {
  const width = Math.max(...menu.map(([answer]) => answer.length));
  return ["", question, ...menu.map(([answer, meaning]) => `  ${answer.padEnd(width)}  ${meaning}`)].join("\n");
}
