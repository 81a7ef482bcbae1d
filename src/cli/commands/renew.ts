import { planRenewal } from "../renew/plan-renewal.ts";
import { applySteps, confirmSteps, formatSteps } from "../setup/run-steps.ts";
import { readSetupState } from "../setup/setup-state.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";

/** Renews the talosconfig after one confirmation. Exits with 2 if a step is left for the user. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { options, output } = call;
  const steps = await planRenewal(call, await readSetupState(call, "renew"));
  const { changes = [], todo = [] } = Object.groupBy(steps, ({ apply }) => (apply ? "changes" : "todo"));
  output.say(formatSteps(call, "renew will:", changes) || "renew cannot make any changes automatically.\n");

  if (await confirmSteps(call, changes)) await applySteps(call, "renew", changes);

  if (output.json) output.writeJson({ version: 1, kind: "renew", changes, todo });
  else output.write(formatSteps(call, "Next steps:", todo));
  return options.flag("dryRun") || todo.length > 0 ? 2 : 0;
}
