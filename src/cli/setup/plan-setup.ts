/** Your answers in, the steps out, in an order that is safe to interrupt. */

import { secretsEnvironment } from "../../adapters/github/read-workflow.ts";
import { defaultSettingsPath, type Settings } from "../../desired/cluster/cluster.ts";
import { withSettings } from "../../desired/settings/propose-clusters.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import type { Note, Problem } from "../../shared/errors.ts";
import { checkRunnerAccess } from "../doctor/check-runner-access.ts";
import { checkOidc } from "../doctor/examine-credentials.ts";
import type { Reviews } from "../doctor/examine-owners.ts";
import { findUpgraders, type UpgraderNote } from "../init/find-upgraders.ts";
import type { CommandCall } from "../terminal/command.ts";
import { hasRunner } from "./choose.ts";
import { describeMerge } from "./describe-merge.ts";
import { type EditedSettings, editSettings } from "./edit-settings.ts";
import { type ActionSource, findAction } from "./find-action.ts";
import { planEnabling } from "./plan-enabling.ts";
import { type FilesPlan, planFiles } from "./plan-files.ts";
import type { ProtectionPlan } from "./plan-protection.ts";
import { planRepository } from "./plan-repository.ts";
import { planRunnerNeeds } from "./plan-runner-needs.ts";
import { neededSecrets, planSecrets } from "./plan-secrets.ts";
import { findSetupLayout, type SetupLayout } from "./plan-settings.ts";
import { planStart, type StartPlan } from "./plan-start.ts";
import { listCreated, readReceipt, withReceipt } from "./receipt.ts";
import { planRenovate, type RenovatePlan } from "./renovate/plan-renovate.ts";
import { findRunner, noteHostNames, type Runner } from "./runner.ts";
import { hasEnvironments, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";
import { choosePath, planWorkflows } from "./workflows/plan-workflows.ts";

export interface SetupPlan extends FilesPlan {
  readonly action: ActionSource;
  /** As they will be. */
  readonly settings: Settings;
  /** Undefined for diffs only. */
  readonly access: NodeAccess | undefined;
  /** The merge starts a run that says on the pull request whether the runner is ready. */
  readonly checksRunner: boolean;
  /** What is left to you once the pull request is merged. */
  readonly afterMerge: readonly SetupStep[];
}

/** How the workflows will reach the nodes. */
export interface NodeAccess {
  readonly runner: Runner;
  readonly reviews: Reviews;
  readonly start: StartPlan["start"];
  /** What to settle before the merge. Both the terminal and the pull request show them. */
  readonly warnings: readonly Note[];
}

/** What the workflows need. Undefined for diffs only. */
export type Needs = { readonly settings: Settings; readonly reviews: Reviews } | undefined;

/** The needs of the default branch, before and after the merge of the pull request. */
export interface Transition {
  readonly current: Needs;
  readonly desired: Needs;
  /** They name the environments, also if no workflow needs them. */
  readonly settings: Settings;
  /** The lines of the receipt for what the earlier steps create. */
  readonly created: readonly string[];
}

export interface TakeBackPlan extends ProtectionPlan {
  /** The lines of the receipt whose things are gone after the steps. */
  readonly removed: readonly string[];
  /** The lines whose things can go only after the merge. */
  readonly waiting: readonly string[];
}

/** Plans to remove what the receipt lists, and is no longer needed. `uninstall` has the rules for that. */
type PlanTakeBack = (
  call: CommandCall,
  state: SetupState,
  receipt: readonly string[],
  transition: Transition,
) => Promise<TakeBackPlan>;

/** Asks the questions, and compares the repository with what the answers need. */
export async function planSetup(call: CommandCall, state: SetupState, planTakeBack: PlanTakeBack): Promise<SetupPlan> {
  const action = await findAction(call, state);
  const found = await findSetupLayout(call, state);
  const runner = await findRunner(call, state, found);
  const edited = runner && (await editSettings(call, state, found));
  const { text } = edited ?? found;
  const settings = await readSettings(withSettings(text, state.local.files));
  const layout = { ...found, clusters: settings.clusters };
  const renovate = runner && (await planRenovate(call, state, layout));

  const values = { settings, action, runner, paths: layout.paths, secrets: neededSecrets(layout, runner) };
  const workflows = await planWorkflows(call, state, values);
  const access = runner && edited && (await planAccess(call, state, { runner, edited, settings, layout, renovate }));
  const known = state.remote && (await readReceipt(call, state.remote));
  const desired = access && { settings, reviews: access.reviews };
  const current = await readNeeds(state, found, desired);
  const created = listCreated(access?.steps ?? []);
  const unneeded = await planTakeBack(call, state, known ?? [], { current, desired, settings, created });

  const newFiles = layout.newFiles.map((file) => [file.path, file.text] as const);
  const others = [access, renovate, unneeded].flatMap((plan) => plan?.files ?? []);
  const files = new Map([[defaultSettingsPath, text], ...newFiles, ...others, ...workflows]);
  const kept = [...workflows].flatMap(([path, text]) => (text === undefined ? [] : path));
  // `findUnverifiedSetup` finds the pull request by a change to one of these files.
  const watched = [defaultSettingsPath, choosePath(state, "commands", settings)];
  const isChanged = async (path: string) => files.has(path) && files.get(path) !== (await state.files.read(path, call));
  const checksRunner = access !== undefined && (await Promise.all(watched.map(isChanged))).includes(true);
  const effects = describeMerge({
    checksRunner,
    clusters: access ? settings.clusters : [],
    branch: state.defaultBranch,
    renovate: renovate?.answer,
    warnings: access?.warnings ?? [],
  });
  const proposed = await planFiles(call, state, files, { complete: edited?.bot?.complete, effects });
  const steps = [
    ...(access?.steps ?? []),
    // No workflow may exist before its protection, and no protection may go before the pull request exists.
    ...proposed.steps,
    ...(await planEnabling(call, state, kept)),
    ...unneeded.steps,
    ...(renovate?.steps ?? []),
  ];
  const all = withReceipt(call, state, steps, { known, removed: unneeded.removed });
  return {
    ...proposed,
    action,
    settings,
    access,
    checksRunner,
    steps: all,
    afterMerge: planSecondRun(proposed, unneeded),
  };
}

/** An environment gets its new reviewers at once, without a merge. */
async function readNeeds(state: SetupState, { text }: SetupLayout, desired: Needs): Promise<Needs> {
  if (!hasRunner(state)) return undefined;
  return {
    settings: await readSettings(withSettings(text, state.local.files)),
    reviews: desired?.reviews ?? new Map(),
  };
}

function planSecondRun({ proposal }: FilesPlan, { waiting }: TakeBackPlan): readonly SetupStep[] {
  if (proposal === undefined || waiting.length === 0) return [];

  const manual = `Until then, the default branch needs: ${waiting.join(", ")}.`;
  return [{ title: "After the merge, run setup again to delete what is no longer needed", manual }];
}

interface DesiredAccess {
  readonly runner: Runner;
  readonly edited: EditedSettings;
  readonly settings: Settings;
  readonly layout: SetupLayout;
  readonly renovate: RenovatePlan | undefined;
}

async function planAccess(
  call: CommandCall,
  state: SetupState,
  { runner, edited, settings, layout, renovate }: DesiredAccess,
) {
  const { reviewers, snapshotKey, bot } = edited;
  const repository = await planRepository(call, state, { settings, reviewers, runner });
  const secrets = await planSecrets(call, state, layout, { runner, exposure: repository.exposure });
  const apps = await planStart(call, state, runner, bot?.app);

  const key = snapshotKey?.steps ?? [];
  const upgraders = await findUpgraders(state.local.files, call.signal, renovate);
  const needs = planRunnerNeeds(layout.clusters, state);
  const steps = [...repository.steps, ...secrets, ...needs, ...key, ...apps.steps];
  const warnings = [...upgraders, ...(await noteHostNames(runner, settings.clusters, call, state))];
  const risks = [
    ...(await checkRunnerAccess(state.local.files, call.signal)),
    ...checkOidc(settings, state.defaultBranch, hasEnvironments(state) ? [secretsEnvironment] : []),
  ];
  return {
    ...repository,
    runner,
    start: apps.start,
    steps: [...steps, ...[...warnings, ...risks].map(planRemedy)],
    warnings,
  };
}

/** A warning is said once, as a step that is left to you. */
function planRemedy({ message, hint = "", controller }: Problem & Pick<UpgraderNote, "controller">): SetupStep {
  if (controller === undefined) return { title: message, manual: hint };

  const manual = controller === "tuppr" ? "See docs/guides/from-tuppr.md." : "Disable its upgrades.";
  return { title: `Stop ${controller} to prevent two nodes from going down at once`, manual };
}
