/** Takes back what an earlier `setup` has created, and your answers no longer need. It follows the rules of `uninstall`. */

import { rulesetName } from "../../adapters/github/branch-rules.ts";
import { readCodeOwners } from "../doctor/code-owners.ts";
import { needsSecondPerson } from "../doctor/examine-owners.ts";
import { readWorkflows } from "../doctor/read-workflow.ts";
import { environmentsOf } from "../setup/plan-environments.ts";
import { type ProtectionPlan, restoreOwners } from "../setup/plan-protection.ts";
import { labelsOf } from "../setup/plan-repository.ts";
import type { Needs, TakeBackPlan } from "../setup/plan-setup.ts";
import type { SetupState } from "../setup/setup-state.ts";
import type { CommandCall } from "../terminal/command.ts";
import { planCredentials } from "./plan-credentials.ts";
import { planLabels, planRuleset } from "./plan-github.ts";
import { joinRemovals } from "./removal.ts";

/** Plans to delete the ruleset, environments, secrets and labels that are no longer needed, and to restore CODEOWNERS. */
export async function planTakeBack(
  call: CommandCall,
  state: SetupState,
  receipt: readonly string[],
  desired: Needs,
): Promise<TakeBackPlan> {
  const { remote } = state;
  const unneeded = receipt.filter((line) => !isNeeded(line, desired));
  if (remote === undefined || unneeded.length === 0) return { steps: [], files: [], removed: [] };

  const activeWorkflows = await readWorkflows(state.files, call);
  const removing = { receipt: unneeded, activeWorkflows, settings: undefined };
  const credentials = await planCredentials(call, removing, remote);
  // A lone owner's secrets stay without a rule.
  const ruleset = await planRuleset(call, removing, remote, desired ? undefined : credentials.environmentInUse);
  const { steps, stillOurs } = joinRemovals([credentials, ruleset, await planLabels(call, removing, remote)]);

  const removed = unneeded.filter((line) => !stillOurs.includes(line));
  const files = removed.includes(`ruleset ${rulesetName}`) ? await planOwners(call, state) : [];
  return { steps, files, removed };
}

/** The settings file and the approval of forks always stay. */
function isNeeded(line: string, desired: Needs): boolean {
  if (!/^(environment|secret|label|ruleset) /.test(line)) return true;
  if (desired === undefined) return false;

  const { settings, reviews } = desired;
  if (line.startsWith("ruleset ")) return needsSecondPerson(settings, reviews);
  if (line.startsWith("label ")) return labelsOf(settings.bot).some((name) => line === `label ${name}`);

  const environment = /^(?:environment|secret \w+ in) (.+)$/.exec(line)?.[1];
  return environment === undefined || environmentsOf(settings).includes(environment);
}

async function planOwners(call: CommandCall, { files }: SetupState): Promise<ProtectionPlan["files"]> {
  const { path, text } = await readCodeOwners(files, call);
  const restored = restoreOwners(text);
  return restored === text ? [] : [[path, restored]];
}
