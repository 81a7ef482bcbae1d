/**
 * `setup`: asks about the runner, reviewers, automatic sync and notifications, and configures the repository.
 *
 * Resources from an earlier `setup` are removed if the new answers no longer require them.
 */

import { logLine } from "../../report/text/terminal.ts";
import { howToConfirmBot } from "../doctor/check-app.ts";
import { type Finding, renderFindings } from "../doctor/finding.ts";
import { openGitHub } from "../doctor/open-github.ts";
import { describeSetup } from "../setup/describe-setup.ts";
import { planSetup, type SetupPlan } from "../setup/plan-setup.ts";
import { applySteps, confirmSteps, formatSteps } from "../setup/run-steps.ts";
import { readSetupState, type SetupState } from "../setup/setup-state.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository } from "../terminal/open-repository.ts";
import { planUnneededRemoval } from "../uninstall/plan-unneeded-removal.ts";
import { examine } from "./doctor.ts";

/** Plans the setup, applies it after one confirmation, and checks the result with `doctor`. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const state = await readSetupState(call, "setup");
  const plan = await planSetup(call, state, planUnneededRemoval);
  const changes = plan.steps.filter(({ apply }) => apply);

  call.output.say(describeSetup(call, state, plan));
  call.output.say(formatSteps(call, "setup will:", changes) || "setup has nothing to change.\n");
  if (await confirmSteps(call, changes)) await applySteps(call, "setup", changes);

  if (!call.options.flag("dryRun")) return checkSetup(call, state, plan);
  report(call, [...plan.steps, ...plan.afterMerge], {});
  return 0;
}

/** The codes of `doctor` findings to hide, because a question or step has already covered them. */
const alreadyReportedCodes = [
  ...["runner_privileged", "runner_missing", "other_upgrader", "installer_retired", "oidc_unknown"],
  ...["backup_deletable", "secret_unset", "notification_untested", "bot_unknown"],
];

/** Runs `doctor` as if the pull request were merged, and prints the problems and the next steps. */
async function checkSetup(
  call: CommandCall,
  { local }: SetupState,
  { steps, settings, access, checksRunner, proposal, afterMerge }: SetupPlan,
): Promise<ExitCode> {
  const { output } = call;
  const start = access?.start;
  const proposed = proposal?.();
  // Reopen the clients, because a step may have saved a new App's key.
  const clients = await openGitHub(call, local.root);
  const doctorFindings = await examine(call, await openRepository(call), clients, proposed?.sha);
  const isNewProblem = ({ severity, code }: Finding) => severity !== "ok" && !alreadyReportedCodes.includes(code);
  const stepFindings = await Promise.all(steps.map(({ verify }) => verify?.() ?? []));
  const findings = [...stepFindings.flat(), ...doctorFindings.filter(isNewProblem)];

  const problems = findings.filter(({ severity }) => severity !== "ok");
  if (!output.json)
    output.write(formatResult(findings, proposed ? "doctor (as if the pull request were merged)" : "doctor", call));

  // `manual` holds a step's instructions, and is empty if the title is enough.
  const fixProblems = problems.length > 0 && {
    title: "Resolve the problems that doctor found (see above)",
    manual: "",
  };
  const merge = proposed && {
    title: `Merge ${proposed.url}`,
    manual: checksRunner ? "The first workflow run then comments on whether the runner is ready." : "",
  };
  const confirmBot = access && settings.bot && { title: "Confirm that the bot is running", manual: howToConfirmBot };
  const finalSteps = [fixProblems, start && { ...start, manual: "" }, merge, confirmBot].filter((step) => !!step);
  report(call, [...steps, ...finalSteps, ...afterMerge], { pullRequest: proposed?.url, findings, start });
  return problems.some(({ severity }) => severity === "error") ? 1 : 0;
}

/** Formats the findings. If all are ok, omits the headline, because only the first workflow run tests the runner. */
function formatResult(findings: readonly Finding[], heading: string, { output }: CommandCall): string {
  if (findings.some(({ severity }) => severity !== "ok"))
    return `\n${renderFindings(heading, findings, output.terminal)}\n`;
  return `${findings.map(({ message }) => `${logLine(message)}\n`).join("")}\n`;
}

function report(call: CommandCall, steps: readonly SetupStep[], result: object): void {
  const { changes = [], todo = [] } = Object.groupBy(steps, ({ apply }) => (apply ? "changes" : "todo"));
  if (call.output.json) call.output.writeJson({ version: 1, kind: "setup", changes, todo, ...result });
  else call.output.write(formatSteps(call, "Next steps:", todo));
}
