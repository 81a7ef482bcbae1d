/** The action's inputs. action.yml describes them, and a contract test keeps both in sync. */
import { getInput } from "@actions/core";
import { UserError } from "../../shared/errors.ts";

export const inputDefaults = {
  "github-token": "",
  "team-token": "",
  mode: "auto",
  phase: "plan",
  operation: "",
  "plan-digest": "",
  until: "",
  reports: "",
  cluster: "",
  nodes: "all",
  "config-path": ".github/talos-chatops.yaml",
  talosconfig: "",
  root: "",
  comment: "true",
  check: "true",
  "fail-on-changes": "false",
  "fail-on-unreachable": "false",
  "timeout-minutes": "360",
};

type InputName = keyof typeof inputDefaults;

export type Inputs = Readonly<ReturnType<typeof readInputs>>;

/**
 * Reads and validates the action's inputs. An empty one gets its default.
 *
 * @throws UserError `input_invalid`, which names the input but never its value
 */
export function readInputs() {
  const text = (name: InputName) => getInput(name) || inputDefaults[name];
  const choice = <const Value extends string>(name: InputName, values: readonly Value[]) =>
    values.find((value) => value === text(name)) ?? refuse(name, `must be one of ${values.join(", ")}`);
  const flag = (name: InputName) => choice(name, ["true", "false"]) === "true";

  return {
    token: text("github-token") || refuse("github-token", "must not be empty"),
    teamToken: text("team-token") || undefined,
    mode: choice("mode", ["auto", "plan", "drift", "snapshot", "sync"]),
    phase: choice("phase", ["plan", "operate", "wait", "watch", "admit", "close"]),
    operation: text("operation"),
    planDigest: text("plan-digest"),
    until: text("until"),
    reports: text("reports"),
    cluster: text("cluster") || undefined,
    selectors: text("nodes").match(/[^\s,]+/g) ?? [],
    settingsPath: text("config-path"),
    talosconfig: text("talosconfig") || undefined,
    root: text("root") || undefined,
    comment: flag("comment"),
    check: flag("check"),
    failOnChanges: flag("fail-on-changes"),
    failOnUnreachable: flag("fail-on-unreachable"),
    timeLimitSeconds: readJobMinutes(text("timeout-minutes")) * 60,
  };
}

/** The job's token expires after 24 hours, even if the job may run longer. */
const tokenMinutes = 24 * 60;
/** The time limit of a job on a GitHub-hosted runner, regardless of `timeout-minutes`. */
const hostedMinutes = 6 * 60;

function readJobMinutes(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) refuse("timeout-minutes", "must be a positive whole number");

  return Math.min(Number(text), isHostedRunner() ? hostedMinutes : tokenMinutes);
}

/** Checks whether this job runs on a GitHub-hosted runner. */
export function isHostedRunner(): boolean {
  return process.env["RUNNER_ENVIRONMENT"] === "github-hosted";
}

function refuse(name: InputName, rule: string): never {
  throw new UserError(`The input ${name} ${rule}`, {
    code: "input_invalid",
    hint: "Fix it under `with:` in the workflow.",
  });
}
