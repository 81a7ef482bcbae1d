/** The questions of `setup`. A flag skips its question, and defaults come from an earlier run or the repository. */

import { defaultRunner } from "../../adapters/github/read-workflow.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { type CommandCall, camelCase } from "../terminal/command.ts";
import { ask, canAsk } from "../terminal/confirm.ts";
import { describeQuota } from "./artifact-quota.ts";
import { parseWindow } from "./parse-window.ts";
import type { SetupState } from "./setup-state.ts";

export interface Dialog {
  readonly call: CommandCall;
  readonly state: SetupState;
}

/** Who approves a cluster's changes. Reviewers are logins and `organization/team`. */
export type Approvers =
  | { readonly kind: "none" }
  | { readonly kind: "comment" }
  | { readonly kind: "reviewers"; readonly names: readonly string[] };

/** Checks whether an existing workflow connects to the nodes. The offline diff workflow doesn't count. */
export function hasRunner({ workflows }: SetupState): boolean {
  return workflows.some(({ isOffline }) => !isOffline);
}

/** Returns the label of the runner that currently connects to the nodes (the last of several), or the default. */
export function currentRunnerLabel({ workflows }: SetupState): string {
  return workflows.map(({ nodeRunner }) => nodeRunner).find(Boolean) ?? defaultRunner;
}

interface KnownRunners {
  readonly scaleSets: readonly string[];
  /** The label of the runner that an earlier `setup` prepared for Docker Compose. */
  readonly composeLabel: string | undefined;
}

/** Chooses the runner's label, the name of its scale set, or `tailscale`. Returns undefined for diffs only. */
export async function chooseRunner(dialog: Dialog, known: KnownRunners) {
  // `--compose` answers the question, and overrides an earlier choice of diffs only.
  const usesCompose = dialog.call.options.flag("compose");
  if (usesCompose && dialog.state.answers.get("runner") === "none") dialog.state.answers.delete("runner");

  const answer = await choose(dialog, {
    flag: "runner",
    question: usesCompose ? undefined : "Which runner should the workflows use to reach your nodes?",
    menu: [
      ...known.scaleSets.map((name) => [name, "The runner scale set found in this repository."] as const),
      [defaultRunner, "A self-hosted runner with this label. You can enter another label."],
      ["tailscale", "GitHub-hosted runners, connected through Tailscale."],
      ["none", "No cluster access. Pull requests only show offline diffs."],
    ],
    label: "Runner",
    defaultAnswer: defaultRunnerAnswer(dialog, known),
    parse: (text) => (/^(tailscale|none)$/i.test(text) ? text.toLowerCase() : /^\w[\w.-]*$/.exec(text)?.[0]),
    hint: "Use a single runner label (such as talos), tailscale or none.",
  });
  return answer === "none" ? undefined : answer;
}

function defaultRunnerAnswer(dialog: Dialog, { scaleSets, composeLabel }: KnownRunners): string {
  const { call, state } = dialog;
  if (state.workflows.some(({ usesTailscale }) => usesTailscale)) return "tailscale";
  if (hasRunner(state)) return currentRunnerLabel(state);
  if (call.options.flag("compose")) return composeLabel ?? defaultRunner;

  // If the repository only shows diffs, don't add credentials by default, unless a flag requires a runner.
  const needsRunner = ["reviewers", "on-merge", "window", "renovate", "phone", "backups", "bot"].some((flag) =>
    hasFlag(flag, dialog),
  );
  const onlyShowsDiffs = state.workflows.length > 0;
  if (onlyShowsDiffs && !needsRunner) return "none";
  return composeLabel ?? scaleSets[0] ?? defaultRunner;
}

/** The placeholder for the current user in a list of reviewers. */
export const currentUserAlias = "me";

/** Chooses who approves a cluster's changes. */
export function chooseApprovers(dialog: Dialog, cluster: string, defaultAnswer: string): Promise<Approvers> {
  return choose(dialog, {
    flag: "reviewers",
    cluster,
    question: `Who should approve changes to the cluster ${cluster}?`,
    menu: [
      ["none", "Changes don't require approval."],
      [currentUserAlias, "You approve each change on GitHub."],
      ["ann,bob", "One of these users or teams approves each change."],
      ["comment", "A second user approves with a comment (works in private repositories)."],
    ],
    label: "Reviewers",
    defaultAnswer,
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

/** Chooses the automatic sync mode. Accepts both the menu's answers and the values of `onMerge`. */
export function chooseOnMerge(dialog: Dialog, branch: string, defaultAnswer: Cluster["onMerge"]) {
  return choose(dialog, {
    flag: "on-merge",
    question: `Should changes on the ${branch} branch be applied to the nodes automatically?`,
    menu: [
      ["yes", "Sync after every push. This can reboot nodes."],
      ["ask", "Plan a sync after every push, and wait for confirmation."],
      ["no", "Change nodes only when you run a command."],
    ],
    label: "Automatic sync",
    defaultAnswer: mergeAnswers[defaultAnswer],
    parse: (text) => (["sync", "ask", "plan"] as const).find((mode) => text === mode || text === mergeAnswers[mode]),
    hint: "Use yes, ask or no.",
  });
}

/** Chooses the maintenance window. Returns an empty list for any time. */
export function chooseWindows(dialog: Dialog) {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return choose(dialog, {
    flag: "window",
    question: "When is an automatic sync allowed to reboot nodes?",
    menu: [
      ["any", "At any time."],
      ["02:00-05:00", `Daily, in your time zone (${timeZone}).`],
      ["sat,sun 02:00-05:00 UTC", "On specific days, in a specific time zone."],
    ],
    label: "Maintenance window",
    defaultAnswer: "any",
    parse: (text) => (text === "any" ? [] : parseWindow(text, timeZone)),
    hint: "Use any, or days, hours and a time zone such as sat,sun 02:00-05:00 Europe/Berlin.",
  });
}

/** Chooses whether a sync may take down a cluster's only control plane node. */
export async function chooseDowntime(dialog: Dialog, cluster: string): Promise<boolean> {
  return choose(dialog, {
    flag: "downtime",
    cluster,
    question: `The cluster ${cluster} has only one control plane node. Allow automatic reboots of this node?`,
    menu: [
      ["yes", "The Kubernetes API and the node's workloads are down during each reboot."],
      ["no", "Each reboot requires a manual command."],
    ],
    label: "Downtime",
    defaultAnswer: "no",
    parse: (text) => (["yes", "no"].includes(text) ? text === "yes" : undefined),
    hint: "Use yes or no.",
  });
}

const renovateAnswers = ["merge", "propose", "none"] as const;
export type RenovateAnswer = (typeof renovateAnswers)[number];

/** Chooses what Renovate does with new versions. */
export function chooseRenovate(dialog: Dialog, defaultAnswer: RenovateAnswer): Promise<RenovateAnswer> {
  return choose(dialog, {
    flag: "renovate",
    question: "How should Renovate update Talos and Kubernetes?",
    menu: [
      ["merge", "Open pull requests, and merge patch releases automatically."],
      ["propose", "Open pull requests for you to merge."],
      ["none", "Don't add Renovate rules."],
    ],
    label: "Renovate",
    defaultAnswer,
    parse: (text) => renovateAnswers.find((answer) => answer === text),
    hint: "Use merge, propose or none.",
  });
}

/** Chooses a notification service in addition to GitHub, or `none`. */
export function chooseNotificationService(dialog: Dialog): Promise<string> {
  return choose(dialog, {
    flag: "phone",
    question: "Where should notifications be sent, in addition to GitHub?",
    menu: [
      ["ntfy", "An ntfy topic."],
      ["discord", "A Discord webhook."],
      ["slack", "A Slack webhook."],
      ["none", "GitHub notifications only."],
    ],
    label: "Notifications",
    defaultAnswer: "none",
    parse: (text) => /^(ntfy|discord|slack|none)$/.exec(text)?.[0],
    hint: "Use ntfy, discord, slack or none.",
  });
}

/** Chooses the backups for clusters without any: a bucket URL, `artifact` or `none`. */
export function chooseBackups(dialog: Dialog, defaultAnswer: "artifact" | "none"): Promise<string> {
  return choose(dialog, {
    flag: "backups",
    question: "Where should nightly etcd backups be stored?",
    menu: [
      ["https://…", "The URL of an S3 bucket (recommended)."],
      ["artifact", `Workflow artifacts${describeQuota(dialog.state)}.`],
      ["none", "Don't keep backups."],
    ],
    label: "Backups",
    defaultAnswer,
    parse: (text) => /^(artifact|none|https?:\/\/[\w.:[\]-]+(\/[\w.-]+)?\/?)$/.exec(text)?.[0],
    hint: "Use a bucket URL such as https://s3.example.com/backups, artifact or none.",
  });
}

/** Reads `--bot` without prompting. Returns an App ID, `new` to register an App, or undefined for no bot. */
export async function chooseBot(dialog: Dialog, currentAppId: number | undefined) {
  const answer = await choose(dialog, {
    flag: "bot",
    defaultAnswer: String(currentAppId ?? "none"),
    parse: (text) => /^(new|none|[1-9]\d{0,14})$/.exec(text)?.[0],
    hint: "Use new, the ID of your App, or none.",
  });
  if (answer === "none") return undefined;
  return answer === "new" ? answer : Number(answer);
}

/** One question. `parse` returns undefined for an invalid answer. */
interface Choice<Value> {
  readonly flag: string;
  /** The cluster's name, if each cluster has its own answer. */
  readonly cluster?: string;
  /** The question to ask. If omitted, the default can only be changed with the flag. */
  readonly question?: string;
  readonly menu?: readonly (readonly [answer: string, meaning: string])[];
  readonly label?: string;
  readonly defaultAnswer: string;
  readonly hint: string;
  parse(text: string): Value | undefined;
}

/**
 * Returns the flag's value, or prompts until the answer is valid. Records explicit choices in `state.answers`.
 *
 * Uses the default with `--yes` or without a terminal.
 */
async function choose<Value>({ call, state: { answers } }: Dialog, choice: Choice<Value>): Promise<Value> {
  const { flag, cluster = "", question, hint, parse } = choice;
  const key = `${flag} ${cluster}`.trim();
  const defaultAnswer = answers.get(key) ?? choice.defaultAnswer;
  const flagValue = call.options.text(camelCase(flag));
  // This second entry lets `hasFlag` see the flag in later runs, until the pull request is merged.
  if (flagValue !== undefined) answers.set(`--${flag}`, flagValue);

  const shouldPrompt = question !== undefined && flagValue === undefined && !call.options.flag("yes") && canAsk(call);
  const text = shouldPrompt ? await promptUntilValid(call, choice, defaultAnswer) : (flagValue ?? defaultAnswer);
  const value = parse(text);
  if (value === undefined)
    throw new UserError(`Invalid --${flag} ${JSON.stringify(text)}`, { code: "input_invalid", hint });

  const isExplicit = flagValue !== undefined || text !== defaultAnswer;
  if (isExplicit) answers.set(key, text);
  return value;
}

async function promptUntilValid(call: CommandCall, choice: Choice<unknown>, defaultAnswer: string): Promise<string> {
  call.output.say(formatMenu(choice));
  for (;;) {
    const text = (await ask(call, `${choice.label} [${defaultAnswer}]: `)).trim() || defaultAnswer;
    if (choice.parse(text) !== undefined) return text;
    call.output.say(choice.hint);
  }
}

/** Checks whether a flag was passed in this run or for the open pull request. A flag applies to every cluster. */
export function hasFlag(flag: string, { call, state }: Dialog): boolean {
  return call.options.text(camelCase(flag)) !== undefined || state.answers.has(`--${flag}`);
}

function formatMenu({ question, menu = [] }: Choice<unknown>): string {
  const width = Math.max(...menu.map(([answer]) => answer.length));
  return ["", question, ...menu.map(([answer, meaning]) => `  ${answer.padEnd(width)}  ${meaning}`)].join("\n");
}
