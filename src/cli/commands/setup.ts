/**
 * Asks which runner reaches the nodes, who approves, when the nodes change, and who is told.
 *
 * The repository then gets what the answers need, and loses what `setup` has created and they no longer need.
 */

import { logLine } from "../../report/text/terminal.ts";
import { type Finding, renderFindings } from "../doctor/finding.ts";
import { openGitHub } from "../doctor/open-github.ts";
import { describeSetup } from "../setup/describe-setup.ts";
import { planSetup, type SetupPlan } from "../setup/plan-setup.ts";
import { applySteps, confirmSteps, formatSteps, withUserTokenHint } from "../setup/run-steps.ts";
import { readSetupState, type SetupState } from "../setup/setup-state.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository } from "../terminal/open-repository.ts";
import { planTakeBack } from "../uninstall/plan-take-back.ts";
import { examine } from "./doctor.ts";

/** Plans the setup, applies it after one confirmation, and checks the result with `doctor`. */
export async function run(call: CommandCall): Promise<ExitCode> {
  try {
    const state = await readSetupState(call, "setup");
    const plan = await planSetup(call, state, planTakeBack);
    const changes = plan.steps.filter(({ apply }) => apply);

    call.output.say(await describeSetup(call, state, plan));
    call.output.say(formatSteps(call, "setup will:", changes) || "setup has nothing to change.\n");
    if (await confirmSteps(call, changes)) await applySteps(call, "setup", changes);

    return call.options.flag("dryRun")
      ? report(call, [...plan.steps, ...plan.afterMerge], {})
      : await checkSetup(call, state, plan);
  } catch (error) {
    throw withUserTokenHint(error);
  }
}

/** Runs `doctor` as if the pull request were merged, and shows what it finds wrong. */
async function checkSetup(
  call: CommandCall,
  { local }: SetupState,
  { steps, access, proposal, afterMerge }: SetupPlan,
): Promise<ExitCode> {
  const { output } = call;
  const start = access?.start;
  const proposed = proposal?.();
  // Opened again, because there may now be an App's key.
  const clients = await openGitHub(call, local.root);
  const examined = await examine(call, await openRepository(call), clients, proposed?.sha);
  // The summary has said who is an admin, and which runner there is or how to start it. New URLs are tested below.
  const isSaid = ({ code }: Finding) =>
    /^(runner_privileged|runner_missing|notification_untested|deliveries_\w+)$/.test(code);
  const verified = await Promise.all(steps.map(({ verify }) => verify?.() ?? []));
  const findings = [...verified.flat(), ...examined.filter((finding) => finding.severity !== "ok" && !isSaid(finding))];

  const heading = proposed ? "doctor, after the merge" : "doctor";
  if (!output.json) output.write(`\n${renderFindings(heading, findings, output.terminal)}\n`);

  const merge = proposed ? [{ title: "Review and merge the pull request", manual: proposed.url }] : [];
  report(call, [...steps, ...merge, ...afterMerge], { pullRequest: proposed?.url, findings, start });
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
