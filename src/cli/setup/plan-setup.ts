/** Turns the user's answers into the steps of `setup`, in an order that is safe to interrupt. */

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
import { noteSecondVersion } from "./note-second-version.ts";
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
  /** The settings after `setup`. */
  readonly settings: Settings;
  /** How the workflows reach the nodes. Undefined if they only show diffs. */
  readonly access: NodeAccess | undefined;
  /** Merging starts a workflow run that comments on whether the runner is ready. */
  readonly checksRunner: boolean;
  /** The manual steps that remain after the pull request is merged. */
  readonly afterMerge: readonly SetupStep[];
}

/** How the workflows will reach the nodes. */
export interface NodeAccess {
  readonly runner: Runner;
  readonly reviews: Reviews;
  readonly start: StartPlan["start"];
  /** Problems to resolve before merging, which both the terminal and the pull request show. */
  readonly warnings: readonly Note[];
}

/** The configuration that determines which resources the workflows need. Undefined if they only show diffs. */
export type Needs = { readonly settings: Settings; readonly reviews: Reviews } | undefined;

/** The needs of the default branch, before and after the merge of the pull request. */
export interface Transition {
  readonly current: Needs;
  readonly desired: Needs;
  /** The settings, which provide the environment names even if `current` and `desired` are undefined. */
  readonly settings: Settings;
  /** The receipt lines for the resources that the earlier steps create. See receipt.ts. */
  readonly created: readonly string[];
}

/** The removal of resources that an earlier `setup` created and that are no longer needed. */
export interface UnneededRemovalPlan extends ProtectionPlan {
  /** The receipt lines of the resources that no longer exist after the steps. */
  readonly removed: readonly string[];
  /** The receipt lines of the resources that can only be removed after the merge. */
  readonly waiting: readonly string[];
}

/** Plans to remove the unneeded resources in the receipt. Implemented in `uninstall/`, which has the removal rules. */
type PlanUnneededRemoval = (
  call: CommandCall,
  state: SetupState,
  receipt: readonly string[],
  transition: Transition,
) => Promise<UnneededRemovalPlan>;

/** Asks the questions, and compares the repository with what the answers need. */
export async function planSetup(
  call: CommandCall,
  state: SetupState,
  planUnneededRemoval: PlanUnneededRemoval,
): Promise<SetupPlan> {
  const action = await findAction(call, state);
  const initialLayout = await findSetupLayout(call, state);
  const runner = await findRunner(call, state, initialLayout);
  // Without a runner, the workflows only show diffs, and need no access to the nodes.
  const wanted = runner && (await chooseAccess(call, state, initialLayout, runner));
  const text = wanted?.edited.text ?? initialLayout.text;
  const { settings, layout } = wanted ?? (await readLayoutSettings(text, initialLayout, state));
  const renovate = wanted?.renovate;

  const values = { settings, action, runner, paths: layout.paths, secrets: neededSecrets(layout, runner) };
  const workflows = await planWorkflows(call, state, values);
  const access = wanted && (await planAccess(call, state, wanted));

  // The receipt lists the resources that earlier runs created. It is undefined if it can't be read.
  const receipt = state.remote && (await readReceipt(call, state.remote));
  const desired = access && { settings, reviews: access.reviews };
  const current = await readCurrentNeeds(state, initialLayout, desired);
  const created = listCreated(access?.steps ?? []);
  const unneeded = await planUnneededRemoval(call, state, receipt ?? [], { current, desired, settings, created });

  const newFiles = layout.newFiles.map((file) => [file.path, file.text] as const);
  const otherFiles = [access, renovate, unneeded].flatMap((plan) => plan?.files ?? []);
  // A file whose text is undefined is deleted.
  const files = new Map([[defaultSettingsPath, text], ...newFiles, ...otherFiles, ...workflows]);
  const keptWorkflows = [...workflows].flatMap(([path, text]) => (text === undefined ? [] : path));
  const checksRunner = access !== undefined && (await triggersRunnerCheck(call, state, settings, files));
  const effects = describeMerge({
    checksRunner,
    clusters: access ? settings.clusters : [],
    branch: state.defaultBranch,
    renovate: renovate?.answer,
    warnings: access?.warnings ?? [],
  });
  const proposed = await planFiles(call, state, files, { complete: wanted?.edited.bot?.fillInAppId, effects });

  const steps = [
    ...(access?.steps ?? []),
    // The order matters: add protections before proposing workflows, and remove protections only afterward.
    ...proposed.steps,
    ...(await planEnabling(call, state, keptWorkflows)),
    ...unneeded.steps,
    ...(renovate?.steps ?? []),
  ];
  return {
    ...proposed,
    action,
    settings,
    access,
    checksRunner,
    steps: withReceipt(call, state, steps, { receipt, removed: unneeded.removed }),
    afterMerge: [...planSecondRun(proposed, unneeded), ...(await noteSecondVersion(call, state, layout))],
  };
}

/** Checks whether the pull request changes one of the files by which `findUnverifiedSetup` finds it after the merge. */
async function triggersRunnerCheck(
  call: CommandCall,
  state: SetupState,
  settings: Settings,
  files: ReadonlyMap<string, string | undefined>,
): Promise<boolean> {
  const watched = [defaultSettingsPath, choosePath(state, "commands", settings)];
  const isChanged = async (path: string) => files.has(path) && files.get(path) !== (await state.files.read(path, call));
  return (await Promise.all(watched.map(isChanged))).includes(true);
}

/** Reads what the default branch needs before the merge. Uses the new reviewers, which take effect immediately. */
async function readCurrentNeeds(state: SetupState, { text }: SetupLayout, desired: Needs): Promise<Needs> {
  if (!hasRunner(state)) return undefined;
  return {
    settings: await readSettings(withSettings(text, state.local.files)),
    reviews: desired?.reviews ?? new Map(),
  };
}

function planSecondRun({ proposal }: FilesPlan, { waiting }: UnneededRemovalPlan): readonly SetupStep[] {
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

/** Asks the questions that only apply with a runner: about the settings, and then about Renovate. */
async function chooseAccess(
  call: CommandCall,
  state: SetupState,
  initialLayout: SetupLayout,
  runner: Runner,
): Promise<DesiredAccess> {
  const edited = await editSettings(call, state, initialLayout);
  const { settings, layout } = await readLayoutSettings(edited.text, initialLayout, state);
  return { runner, edited, settings, layout, renovate: await planRenovate(call, state, layout) };
}

/** Parses the text of the settings, and updates the layout's clusters to match. */
async function readLayoutSettings(text: string, layout: SetupLayout, state: SetupState) {
  const settings = await readSettings(withSettings(text, state.local.files));
  return { settings, layout: { ...layout, clusters: settings.clusters } };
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

  const keySteps = snapshotKey?.steps ?? [];
  const upgraders = await findUpgraders(state.local.files, call.signal, renovate);
  const runnerSteps = planRunnerNeeds(layout.clusters, state);
  // The environments must be restricted to the default branch before they get secrets.
  const steps = [...repository.steps, ...secrets, ...runnerSteps, ...keySteps, ...apps.steps];
  const warnings = [...upgraders, ...(await noteHostNames(runner, settings.clusters, call))];
  const terminalOnlyWarnings = [
    ...(await checkRunnerAccess(state.local.files, call.signal)),
    ...checkOidc(settings, state.defaultBranch, hasEnvironments(state) ? [secretsEnvironment] : []),
  ];
  return {
    ...repository,
    runner,
    start: apps.start,
    steps: [...steps, ...[...warnings, ...terminalOnlyWarnings].map(planRemedy)],
    warnings,
  };
}

/** Turns a warning into a manual step, so that the warning is shown only once. */
function planRemedy({ message, hint = "", controller }: Problem & Pick<UpgraderNote, "controller">): SetupStep {
  if (controller === undefined) return { title: message, manual: hint };

  const manual = controller === "tuppr" ? "See docs/guides/from-tuppr.md." : "Disable its upgrades.";
  return { title: `Stop ${controller} to prevent two nodes from going down at once`, manual };
}
