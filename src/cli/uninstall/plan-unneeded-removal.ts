/**
 * Lets `setup` remove resources that an earlier run created and the new answers don't need, using the rules of
 * `uninstall`. Each resource is a line of the receipt (see setup/receipt.ts), such as `label talos/diff`.
 */

import { rulesetName } from "../../adapters/github/branch-rules.ts";
import { readCodeOwners } from "../doctor/code-owners.ts";
import { needsSecondPerson } from "../doctor/examine-owners.ts";
import { environmentOfCreation, secretCreation } from "../setup/creation.ts";
import { environmentsOf } from "../setup/plan-environments.ts";
import { type ProtectionPlan, restoreOwners } from "../setup/plan-protection.ts";
import { labelsOf } from "../setup/plan-repository.ts";
import { listPlaces } from "../setup/plan-secrets.ts";
import type { Needs, Transition, UnneededRemovalPlan } from "../setup/plan-setup.ts";
import { hasEnvironments, type RemoteState, type SetupState } from "../setup/setup-state.ts";
import type { CommandCall } from "../terminal/command.ts";
import { type CredentialsRemoval, findEnvironmentNeedingRuleset, planCredentials } from "./plan-credentials.ts";
import { planLabels, planRuleset } from "./plan-github.ts";
import { joinRemovals } from "./removal.ts";
import type { RemovalState } from "./uninstall-state.ts";

const rulesetLine = `ruleset ${rulesetName}`;

/**
 * Plans to delete the ruleset, environments, secrets and labels that are no longer needed, and to restore CODEOWNERS.
 *
 * Resources that the default branch still needs are kept until the next run, because the pull request may never be
 * merged. For example, after `setup --bot none`, the label `talos/diff` is `waiting`. The first run after the merge
 * deletes it.
 */
export async function planUnneededRemoval(
  call: CommandCall,
  state: SetupState,
  receipt: readonly string[],
  transition: Transition,
): Promise<UnneededRemovalPlan> {
  const { remote } = state;
  const { current, desired, settings } = transition;
  const movedSecrets = await listMovedSecrets(call, state, receipt, transition);
  const obsoleteAfterMerge = receipt.filter((line) => movedSecrets.includes(line) || !isNeededBy(line, desired));
  const restoredOwners = isNeededBy(rulesetLine, desired) ? [] : await planOwners(call, state);
  if (remote === undefined || obsoleteAfterMerge.length + restoredOwners.length === 0)
    return { steps: [], files: [], removed: [], waiting: [] };

  const removalState = { ...state, receipt, settings };
  const isNeededNow = (line: string) =>
    movedSecrets.includes(line) ? readsFromRepository(state, line) : isNeededBy(line, current);
  // The ruleset is decided separately, because it also depends on which secrets remain.
  const deletableNow = obsoleteAfterMerge.filter((line) => line !== rulesetLine && !isNeededNow(line));
  const credentials = await planCredentials(call, removalState, remote, deletableNow);
  // The rules of `uninstall` delete whatever the receipt lists, so pass only the lines that may go.
  const limitedTo = (lines: readonly string[]) => ({ ...removalState, receipt: lines });
  const labels = await planLabels(call, limitedTo(deletableNow), remote);
  const ruleset = await planRulesetRemoval(call, limitedTo(obsoleteAfterMerge), remote, credentials, transition);

  // Secrets must be deleted before the ruleset that protects them.
  const { steps, keptReceiptLines } = joinRemovals([credentials, ruleset.removal, labels]);
  const toRemove = obsoleteAfterMerge.filter((line) => !keptReceiptLines.includes(line));
  const unneededNow = ruleset.isNeededNow ? deletableNow : [...deletableNow, rulesetLine];
  const removed = toRemove.filter((line) => unneededNow.includes(line));
  const waiting = toRemove.filter((line) => !unneededNow.includes(line));
  return { steps, files: ruleset.isObsoleteAfterMerge ? restoredOwners : [], removed, waiting };
}

/**
 * Plans to delete the ruleset, unless it protects a secret that remains after `credentials`.
 *
 * CODEOWNERS only changes with the merge, but the ruleset is deleted immediately. The ruleset therefore stays until the
 * current default branch doesn't need it either.
 */
async function planRulesetRemoval(
  call: CommandCall,
  state: RemovalState,
  remote: RemoteState,
  credentials: CredentialsRemoval,
  { current, desired }: Transition,
) {
  const protectedEnvironment = (needs: Needs) =>
    findEnvironmentNeedingRuleset(credentials, remote, { trustsWriters: trustsWriters(needs) });

  const protectedAfterMerge = protectedEnvironment(desired);
  const removal = await planRuleset(call, state, remote, protectedAfterMerge);
  const isNeededNow = isNeededBy(rulesetLine, current) || protectedEnvironment(current) !== undefined;

  // `kept` alone isn't enough, because it is unset if the ruleset is already gone.
  const isNeededAfterMerge = removal.kept !== undefined || protectedAfterMerge !== undefined;
  if (isNeededAfterMerge) return { removal, isObsoleteAfterMerge: false, isNeededNow };
  return { removal: isNeededNow ? {} : removal, isObsoleteAfterMerge: true, isNeededNow };
}

/**
 * Lists the receipt lines of the repository secrets that will also exist in every environment.
 *
 * These secrets were created while the repository's GitHub plan had no environments.
 */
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

/** Checks whether a workflow still reads a repository secret, because the workflow uses no environment. */
function readsFromRepository({ workflows }: SetupState, line: string): boolean {
  return workflows.some(
    ({ environments, secrets }) =>
      environments.length === 0 && secrets.some((name) => secretCreation(name, undefined) === line),
  );
}

/** Checks whether the user chose to trust everyone with write access. A diffs-only setup makes no such choice. */
function trustsWriters(needs: Needs): boolean {
  return needs !== undefined && !needsSecondPerson(needs.settings, needs.reviews);
}

/**
 * Checks whether a receipt line's resource is needed. The settings file and fork approval are always kept.
 *
 * @param needs undefined if the workflows only show diffs, which requires none of the other resources
 */
function isNeededBy(line: string, needs: Needs): boolean {
  if (!/^(environment|secret|label|ruleset) /.test(line)) return true;
  if (needs === undefined) return false;

  const { settings, reviews } = needs;
  if (line.startsWith("ruleset ")) return needsSecondPerson(settings, reviews);
  if (line.startsWith("label ")) return labelsOf(settings.bot).some((name) => line === `label ${name}`);

  const environment = environmentOfCreation(line)?.toLowerCase();
  // A line without an environment is a repository secret. `listMovedSecrets` decides when that is obsolete.
  if (environment === undefined) return true;
  return environmentsOf(settings).some((name) => name.toLowerCase() === environment);
}

async function planOwners(call: CommandCall, { files }: SetupState): Promise<ProtectionPlan["files"]> {
  const { path, text } = await readCodeOwners(files, call);
  const restored = restoreOwners(text);
  return restored === text ? [] : [[path, restored]];
}
