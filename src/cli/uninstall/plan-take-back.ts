/** Takes back what an earlier `setup` has created, and your answers no longer need. It follows the rules of `uninstall`. */

import { rulesetName } from "../../adapters/github/branch-rules.ts";
import { readWorkflows } from "../../adapters/github/read-workflow.ts";
import { readCodeOwners } from "../doctor/code-owners.ts";
import { needsSecondPerson } from "../doctor/examine-owners.ts";
import { secretCreation } from "../setup/creation.ts";
import { environmentsOf } from "../setup/plan-environments.ts";
import { type ProtectionPlan, restoreOwners } from "../setup/plan-protection.ts";
import { labelsOf } from "../setup/plan-repository.ts";
import { listPlaces } from "../setup/plan-secrets.ts";
import type { Needs, TakeBackPlan, Transition } from "../setup/plan-setup.ts";
import { hasEnvironments, type SetupState } from "../setup/setup-state.ts";
import type { CommandCall } from "../terminal/command.ts";
import { findGuardedByRule, planCredentials } from "./plan-credentials.ts";
import { planLabels, planRuleset } from "./plan-github.ts";
import { joinRemovals } from "./removal.ts";

const rulesetLine = `ruleset ${rulesetName}`;

/**
 * Plans to delete the ruleset, environments, secrets and labels that are no longer needed, and to restore CODEOWNERS.
 *
 * What the default branch still needs waits for the next run, because the pull request may never be merged.
 */
export async function planTakeBack(
  call: CommandCall,
  state: SetupState,
  receipt: readonly string[],
  transition: Transition,
): Promise<TakeBackPlan> {
  const { remote } = state;
  const { current, desired, settings } = transition;
  const moved = await listMovedSecrets(call, state, receipt, transition);
  const unwanted = receipt.filter((line) => moved.includes(line) || !isNeeded(line, desired));
  const owners = isNeeded(rulesetLine, desired) ? [] : await planOwners(call, state);
  if (remote === undefined || unwanted.length + owners.length === 0)
    return { steps: [], files: [], removed: [], waiting: [] };

  const whole = { receipt, activeWorkflows: await readWorkflows(state.files, call), settings };
  const isUsed = (line: string) => (moved.includes(line) ? readsFromRepository(state, line) : isNeeded(line, current));
  const unused = unwanted.filter((line) => line !== rulesetLine && !isUsed(line));
  const credentials = await planCredentials(call, whole, remote, unused);
  const labels = await planLabels(call, { ...whole, receipt: unused }, remote);

  // The code owners go with the merge. The ruleset goes at once, so the default branch must do without it already.
  const guardedBy = (needs: Needs) => findGuardedByRule(credentials, remote, { trustsWriters: isSolo(needs) });
  const ruleset = await planRuleset(call, { ...whole, receipt: unwanted }, remote, guardedBy(desired));
  const losesRule = ruleset.kept === undefined && guardedBy(desired) === undefined;
  const rulesetWaits = isNeeded(rulesetLine, current) || guardedBy(current) !== undefined;

  const { steps, stillOurs } = joinRemovals([credentials, losesRule && rulesetWaits ? {} : ruleset, labels]);
  const waits = (line: string) => (line === rulesetLine ? rulesetWaits : !unused.includes(line));
  const going = unwanted.filter((line) => !stillOurs.includes(line));
  const { removed = [], waiting = [] } = Object.groupBy(going, (line) => (waits(line) ? "waiting" : "removed"));
  return { steps, files: losesRule ? owners : [], removed, waiting };
}

/** Lists the lines of the repository's secrets that every environment will have. They come from a plan without any. */
async function listMovedSecrets(
  call: CommandCall,
  state: SetupState,
  receipt: readonly string[],
  { current, desired, created }: Transition,
): Promise<readonly string[]> {
  const names = receipt.flatMap((line) => /^secret (\w+)$/.exec(line)?.[1] ?? []);
  if (names.length === 0 || desired === undefined || !hasEnvironments(state)) return [];

  const clusters = [current, desired].flatMap((needs) => needs?.settings.clusters ?? []);
  const places = await listPlaces(call, state, { clusters });
  const isEverywhere = (name: string) =>
    places.every(
      ({ environment, existing }) => existing?.includes(name) || created.includes(secretCreation(name, environment)),
    );
  return names.filter(isEverywhere).map((name) => secretCreation(name, undefined));
}

/** A workflow for a plan without environments names none. */
function readsFromRepository({ workflows }: SetupState, line: string): boolean {
  return workflows.some(
    ({ environments, secrets }) =>
      environments.length === 0 && secrets.some((name) => secretCreation(name, undefined) === line),
  );
}

/** Without workflows that reach the nodes, nobody has chosen to trust every writer with a secret that stays. */
function isSolo(needs: Needs): boolean {
  return needs !== undefined && !needsSecondPerson(needs.settings, needs.reviews);
}

/** The settings file and the approval of forks always stay. */
function isNeeded(line: string, needs: Needs): boolean {
  if (!/^(environment|secret|label|ruleset) /.test(line)) return true;
  if (needs === undefined) return false;

  const { settings, reviews } = needs;
  if (line.startsWith("ruleset ")) return needsSecondPerson(settings, reviews);
  if (line.startsWith("label ")) return labelsOf(settings.bot).some((name) => line === `label ${name}`);

  const environment = /^(?:environment|secret \w+ in) (.+)$/.exec(line)?.[1]?.toLowerCase();
  return environment === undefined || environmentsOf(settings).some((name) => name.toLowerCase() === environment);
}

async function planOwners(call: CommandCall, { files }: SetupState): Promise<ProtectionPlan["files"]> {
  const { path, text } = await readCodeOwners(files, call);
  const restored = restoreOwners(text);
  return restored === text ? [] : [[path, restored]];
}
