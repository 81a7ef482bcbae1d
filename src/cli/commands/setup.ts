/** Compares the repository with what the chosen mode needs, asks once, then changes what is out of date. */

import { findSetupBranch } from "../../adapters/github/setup-pull-request.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { withSettings } from "../../desired/settings/propose-clusters.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { logLine, wrapText } from "../../report/text/terminal.ts";
import { checkRunnerAccess } from "../doctor/check-runner-access.ts";
import { writersAreAdmins } from "../doctor/examine-credentials.ts";
import { renderFindings } from "../doctor/finding.ts";
import { openGitHub } from "../doctor/open-github.ts";
import { findUpgraders } from "../init/find-upgraders.ts";
import { chooseMode, chooseRunner, currentMode, currentRunner } from "../setup/choose.ts";
import { editSettings } from "../setup/edit-settings.ts";
import { findAction } from "../setup/find-action.ts";
import { planEnabling } from "../setup/plan-enabling.ts";
import { planFiles } from "../setup/plan-files.ts";
import { planRepository } from "../setup/plan-repository.ts";
import { neededSecrets, planSecrets } from "../setup/plan-secrets.ts";
import { findSetupLayout } from "../setup/plan-settings.ts";
import { planStart, type StartPlan } from "../setup/plan-start.ts";
import { planReceipt } from "../setup/receipt.ts";
import { applySteps, formatSteps, showFiles, withUserTokenHint } from "../setup/run-steps.ts";
import { hasEnvironments, readSetupState, type SetupState } from "../setup/setup-state.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import { planWorkflows } from "../setup/workflows/plan-workflows.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirm } from "../terminal/confirm.ts";
import { openRepository } from "../terminal/open-repository.ts";
import { formatNote } from "../terminal/show-error.ts";
import { examine } from "./doctor.ts";

interface SetupPlan {
  readonly steps: readonly SetupStep[];
  readonly start: StartPlan["start"];
}

/** Plans the setup, applies it after one confirmation, and checks the result with `doctor`. */
export async function run(call: CommandCall): Promise<ExitCode> {
  try {
    const state = await readSetupState(call, "setup");
    const { steps, start } = await planSetup(call, state);
    const changes = steps.filter(({ apply }) => apply);

    call.output.say(formatSteps(call, "setup will:", changes) || "setup has nothing to change.\n");
    if (call.options.flag("dryRun")) return report(call, steps, {});
    if (changes.length > 0 && !call.options.flag("yes")) await confirm(call, {});

    await applySteps(call, "setup", changes);
    return await checkSetup(call, state, { steps, start });
  } catch (error) {
    throw withUserTokenHint(error);
  }
}

async function planSetup(call: CommandCall, state: SetupState): Promise<SetupPlan> {
  const action = await findAction(call, state);
  const layout = await findSetupLayout(call, state);
  const mode = await chooseMode(call, currentMode(state, layout.clusters));
  const runner = mode === "diff" ? "" : await chooseRunner(call, currentRunner(state));
  const { text, snapshotKey, bot } = await editSettings(call, state, layout, mode);
  const settings = await readSettings(withSettings(text, state.local.files));
  const edited = { ...layout, clusters: settings.clusters };

  const values = { mode, settings, action, runner, paths: layout.paths, secrets: neededSecrets(edited) };
  const workflows = await planWorkflows(call, state, values);
  const repository = mode === "diff" ? undefined : await planRepository(call, state, settings, runner);
  const owners = repository?.files ?? [];

  const steps = repository ? [...repository.steps, ...(await planSecrets(call, state, edited))] : [];
  if (snapshotKey) steps.push(snapshotKey.step);
  const apps = mode === "diff" ? undefined : await planStart(call, state, { bot: bot?.app, label: runner });
  if (apps) steps.push(...apps.steps);
  // Last, so that no workflow exists before its protection.
  const newFiles = layout.newFiles.map((file) => [file.path, file.text] as const);
  const files = new Map([[defaultSettingsPath, text], ...newFiles, ...owners, ...workflows]);
  steps.push(...(await planFiles(call, state, files, bot?.complete)));
  const kept = [...workflows].flatMap(([path, text]) => (text === undefined ? [] : path));
  steps.push(...(await planEnabling(call, state, kept)));

  showFiles(call, steps);
  call.output.say(
    `\nRepository  ${describeRepository(state)}\nMode        ${mode}\nAction      ${action.owner}/talos-chatops@${action.commit}\n`,
  );
  if (mode !== "diff") await showRisks(call, state);
  if (settings.clusters.some(({ approvals }) => approvals.change === "comment")) {
    call.output.say("note: Nobody can approve their own command by comment. If you work alone, use --mode solo.");
  }
  return { steps: [...(await planReceipt(call, state, steps)), ...steps], start: apps?.start };
}

/** Says before the confirmation who else can change the cluster. */
async function showRisks({ output, signal }: CommandCall, state: SetupState): Promise<void> {
  const { files } = state.local;
  const admins = [...(hasEnvironments(state) ? [] : [writersAreAdmins]), ...(await checkRunnerAccess(files, signal))];
  for (const { message, hint } of admins)
    output.say(wrapText(logLine(`warning: ${message}. ${hint}`), output.terminal.width, ""));

  for (const warning of await findUpgraders(files, signal)) output.say(formatNote(warning, output.color.stderr));
}

function describeRepository({ clients: { repository }, remote }: SetupState): string {
  if (repository === undefined) return "unknown; to let setup change GitHub, pass --repository";
  if (remote) return `${repository}, as ${remote.login}`;
  return `${repository}; to let setup change GitHub, run gh auth login or set GITHUB_TOKEN`;
}

/** Runs `doctor` as if the pull request were merged. */
async function checkSetup(
  call: CommandCall,
  { remote, local }: SetupState,
  { steps, start }: SetupPlan,
): Promise<ExitCode> {
  const { output } = call;
  const proposed = remote && (await findSetupBranch(remote.github, { command: "setup", login: remote.login }, call));
  // Opened again, because there may now be an App's key.
  const clients = await openGitHub(call, local.root);
  const examined = await examine(call, await openRepository(call), clients, proposed?.sha);
  // The plan has already said who is an admin, and the last lines say how to start the bot and the runner.
  const isSaid = (code: string) =>
    code === "pushers_are_admins" ||
    code.startsWith("deliveries_") ||
    (code === "runner_missing" && call.options.flag("compose"));
  const findings = examined.filter(({ code }) => !isSaid(code));

  const heading = proposed ? "doctor, after the merge" : "doctor";
  if (!output.json) output.write(`\n${renderFindings(heading, findings, output.terminal)}\n`);

  const merge = proposed ? [{ title: "Review and merge the pull request", manual: `${proposed.pullRequest}` }] : [];
  report(call, [...steps, ...merge], { pullRequest: proposed?.pullRequest, findings, start });
  // Not one of the steps, because those are wrapped, and a wrapped command can't be copied.
  if (start && !output.json) output.write(`\n${start.title}:\n  ${logLine(start.command)}\n`);
  return findings.some(({ severity }) => severity === "error") ? 1 : 0;
}

function report(call: CommandCall, steps: readonly SetupStep[], result: object): 0 {
  const { changes = [], todo = [] } = Object.groupBy(steps, ({ apply }) => (apply ? "changes" : "todo"));
  if (call.output.json) call.output.writeJson({ version: 1, kind: "setup", changes, todo, ...result });
  else call.output.write(formatSteps(call, "Left for you:", todo));
  return 0;
}
