import type { WorkflowPermissions } from "../../adapters/github/actions-settings.ts";
import { type Lookup, withReason } from "../../adapters/github/github-error.ts";
import { isOurs, isSelfHosted, type Workflow } from "../../adapters/github/read-workflow.ts";
import type { BotSettings, Cluster } from "../../desired/cluster/cluster.ts";
import { fitsSettings } from "../../desired/cluster/sync-schedule.ts";
import { noteUnwatchedFiles } from "../../desired/layouts/unwatched-files.ts";
import { listBrokenCalls } from "../../shared/workflow-call.ts";
import { workflowVersion } from "../../shared/workflow-version.ts";
import { type Finding, type Findings, findingsOf } from "./finding.ts";

const { ok, unknown, warning, error } = findingsOf("workflow");

const botExample = "examples/workflows/bot.yaml";
const runSetup = "Run talos-chatops setup.";

/** Checks the workflow that the bot starts, and all others that use talos-chatops. */
export function checkWorkflows(
  workflows: readonly Workflow[],
  bot: BotSettings | undefined,
  branch: string,
): Finding[] {
  const ours = workflows.filter(({ uses }) => uses.some(isOurs));
  const botWorkflow = bot && workflows.find(({ path }) => path === workflowPath(bot));

  const problems: Finding[] = [];
  const isMissing = bot ? botWorkflow === undefined : ours.length === 0;
  if (isMissing) problems.push(missingWorkflow(bot, branch));
  if (botWorkflow) problems.push(...checkBotWorkflow(botWorkflow));
  for (const workflow of ours) {
    problems.push(...checkWorkflow(workflow, bot !== undefined), ...checkJobs(workflow));
  }

  const paths = (botWorkflow ? [botWorkflow] : ours).map(({ path }) => path);
  if (paths.length === 0 || problems.some(({ severity }) => severity === "error")) return problems;
  return [ok("workflow_ok", `Set up correctly on the branch ${branch}: ${paths.join(", ")}`), ...problems];
}

export const diffsOnly = ok(
  "diffs_only",
  "The workflows only show diffs, so they don't require an environment, runner or talosconfig",
);

/** Checks whether there are workflows that use talos-chatops, and all of them are offline. */
export function showsOnlyDiffs(workflows: readonly Workflow[]): boolean {
  const ours = workflows.filter(({ uses }) => uses.some(isOurs));
  return ours.length > 0 && ours.every(({ isOffline }) => isOffline);
}

/** Returns the path of the workflow that the bot starts. */
export function workflowPath({ workflow }: BotSettings): string {
  return `.github/workflows/${workflow}`;
}

function missingWorkflow(bot: BotSettings | undefined, branch: string): Finding {
  if (bot === undefined) {
    return warning("workflow_missing", `No workflow on the branch ${branch} uses talos-chatops`, runSetup);
  }
  const fix = `Copy ${botExample} there, or set \`bot.workflow\` to another file.`;
  return error(
    "workflow_missing",
    `The bot's workflow ${workflowPath(bot)} is missing or invalid on the branch ${branch}`,
    fix,
  );
}

/** Matches `inputs.request-id` or `inputs['request-id']`. */
const requestInput = /\binputs(\.request-id\b|\[["']request-id["']\])/g;

function* checkBotWorkflow({ path, triggers, dispatchInputs, runName, uses }: Workflow): Findings {
  const copy = (key: string) => `Copy \`${key}\` from ${botExample}.`;
  if (triggers.includes("workflow_dispatch")) {
    for (const input of ["request-id", "command"].filter((name) => !dispatchInputs.includes(name))) {
      const message = `The bot can't start ${path}: it has no input ${input}`;
      yield error("input_missing", message, copy("on.workflow_dispatch.inputs"));
    }
  } else {
    yield error("dispatch_missing", `The bot can't start ${path}: it has no workflow_dispatch trigger`, copy("on"));
  }

  const hasRequestId = runName.search(requestInput) !== -1;
  // The title also needs the literal word "request", outside the input's name.
  const hasRequestWord = /\brequest\b/.test(runName.replaceAll(requestInput, ""));
  if (!hasRequestId || !hasRequestWord) {
    const message = `The action will refuse the bot's requests: the run titles of ${path} don't include the request ID`;
    yield error("run_name_missing", message, copy("run-name"));
  }
  if (!uses.some(isOurs)) yield error("action_missing", `${path} doesn't use talos-chatops`, copy("jobs"));
}

/**
 * Matches a local action, or a pin to a commit or digest. Tags can move, and these jobs have the talosconfig.
 * A SHA of 40 zeros doesn't count, because it is the placeholder in our examples.
 */
const pinned = /^\.\/|@(?!0{40})[0-9a-f]{40}$|@sha256:[0-9a-f]{64}$/;

function* checkWorkflow({ path, uses, triggers, labels }: Workflow, hasBot: boolean): Findings {
  for (const name of uses.filter((name) => !pinned.test(name))) {
    const fix = "Put the full commit SHA after the @, and the version in a comment.";
    yield error("uses_unpinned", `${path} uses ${name}, which is not pinned to a commit`, fix);
  }
  if (triggers.includes("pull_request_target")) {
    const message = `${path} uses pull_request_target: it runs with secrets for anyone's pull request`;
    yield error("pull_request_target", message, "Use `pull_request`, and `workflow_run` for jobs that need secrets.");
  }
  if (triggers.includes("pull_request") && labels.some(isSelfHosted)) {
    const message = `${path} runs a pull request's own workflow on your runner`;
    yield error("pull_request_runner", message, "Delete it, and run talos-chatops setup.");
  }
  if (hasBot && triggers.includes("issue_comment")) {
    const message = `Both ${path} and the bot respond to comments: every command would start two workflow runs`;
    yield error("workflow_conflict", message, "Remove the workflow or its `issue_comment` trigger.");
  }
}

function* checkJobs({ path, version, shortJobs, setsPermissions }: Workflow): Findings {
  if (version !== undefined && version < workflowVersion) {
    yield warning("workflow_outdated", `${path} was written for an older version of talos-chatops`, runSetup);
  }
  for (const job of shortJobs) {
    const message = `GitHub may cancel the job ${job} in ${path} while it changes a node: its time limit is lower than the action expects`;
    yield error("timeout_short", message, "Give the job and the action's input the same `timeout-minutes`.");
  }
  if (!setsPermissions) {
    const fix = "Add `permissions: {}` at the top, and give each job the permissions from the examples.";
    yield warning("permissions_default", `${path} uses the repository's default token permissions`, fix);
  }
}

/** Checks the default permissions of workflows. */
export function* checkDefaults(lookup: Lookup<WorkflowPermissions>): Findings {
  const fix = 'Choose "Read repository contents and packages permissions" in Settings, Actions, General.';
  if (lookup.kind !== "found") {
    return yield unknown(
      "defaults_unknown",
      withReason("The token can't read the default workflow permissions", lookup),
      fix,
    );
  }

  if (lookup.value.writes) yield warning("defaults_write", "Workflows have write access by default", fix);
  else yield ok("defaults_read", "Workflows have read-only access by default");
}

/** Reports the talos-chatops workflows that are disabled on GitHub. */
export function* checkDisabled(disabled: Lookup<readonly string[]>, workflows: readonly Workflow[]): Findings {
  if (disabled.kind !== "found") {
    return yield unknown(
      "disabled_unknown",
      withReason("The token can't see disabled workflows", disabled),
      "Use a token with Actions: read.",
    );
  }

  const fix = "Enable it under Actions. In a public repository, GitHub disables schedules after 60 days of inactivity.";
  for (const { path, uses } of workflows) {
    if (uses.some(isOurs) && disabled.value.includes(path))
      yield error("workflow_disabled", `${path} is disabled`, fix);
  }
}

/** Checks that the scheduled sync can start, and that its times match the settings `windows`, `after` and `checks`. */
export function* checkSchedules(workflows: readonly Workflow[], clusters: readonly Cluster[]): Findings {
  const fix = `${runSetup} If you maintain that file yourself, compare it with examples/workflows.`;
  for (const message of listBrokenCalls(workflows)) yield error("schedule_outdated", message, fix);

  const schedules = workflows.filter(({ uses }) => uses.some(isOurs)).flatMap((workflow) => workflow.schedules);
  if (fitsSettings(schedules, clusters)) return;

  yield warning(
    "schedule_outdated",
    "The schedule doesn't match the settings, so a sync can miss its maintenance window, or wait a day for a check or another cluster",
    runSetup,
  );
}

/** Warns if the Talos files have moved since `setup` wrote the workflows' `paths`. */
export function* checkPaths(workflows: readonly Workflow[], clusters: readonly Cluster[]): Findings {
  for (const { code, message } of noteUnwatchedFiles(workflows, clusters)) yield warning(code, message, runSetup);
}
