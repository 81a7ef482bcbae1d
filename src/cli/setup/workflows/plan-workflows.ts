/** Decides which workflow files a repository needs, and what each of them contains. */

import { readWorkflow, type Workflow } from "../../../adapters/github/read-workflow.ts";
import { type Settings, usesSyncWorkflow } from "../../../desired/cluster/cluster.ts";
import { hasBackups, programsOf } from "../../../desired/cluster/runner-needs.ts";
import { syncSchedule } from "../../../desired/cluster/sync-schedule.ts";
import { logLine } from "../../../report/text/terminal.ts";
import { UserError } from "../../../shared/errors.ts";
import { versionVariable, workflowVersion } from "../../../shared/workflow-version.ts";
import { workflowPath } from "../../doctor/check-workflows.ts";
import type { CommandCall } from "../../terminal/command.ts";
import { currentLabel } from "../choose.ts";
import type { ActionSource } from "../find-action.ts";
import type { Runner } from "../runner.ts";
import { hasEnvironments, type SetupState } from "../setup-state.ts";
import { moveJobs } from "./move-jobs.ts";
import { defaultDiffName, type Purpose, renderWorkflow, type WorkflowValues } from "./render-workflow.ts";
import { updateWorkflow } from "./update-workflow.ts";

export interface WorkflowChoices {
  readonly settings: Settings;
  readonly action: ActionSource;
  /** Undefined for diffs only. */
  readonly runner: Runner | undefined;
  /** The names of the secrets that the settings need. */
  readonly secrets: readonly string[];
  readonly paths: readonly string[];
}

const defaultPaths: Readonly<Record<Purpose, string>> = {
  diff: ".github/workflows/talos-diff.yaml",
  commands: ".github/workflows/talos-chatops.yaml",
  schedule: ".github/workflows/talos-schedule.yaml",
  sync: ".github/workflows/talos-sync.yaml",
};

/**
 * Plans the workflow files. A workflow without a version is its owner's, and only gets new pins.
 *
 * @returns the desired text of each workflow, or undefined for one that is no longer needed
 * @throws UserError `workflow_outdated` if a newer talos-chatops wrote a workflow, `input_invalid` if a name is taken
 */
export async function planWorkflows(
  { output }: CommandCall,
  state: SetupState,
  choices: WorkflowChoices,
): Promise<ReadonlyMap<string, string | undefined>> {
  const purposes = listPurposes(state, choices);
  const note = (text: string) => output.say(`note: ${logLine(text)}`);
  const desired = new Map<string, string | undefined>();

  for (const workflow of state.workflows) {
    const { path, text, version } = workflow;
    if (version === undefined) {
      note(`setup updates only the pins in ${path}, because it has no ${versionVariable}.`);
      desired.set(path, pin(text, choices.action));
    } else {
      refuseNewer(path, version);
      desired.set(path, purposes.includes(purposeOf(workflow)) ? update(workflow, state, choices, note) : undefined);
    }
  }

  for (const purpose of purposes) {
    const existing = findWorkflow(state, purpose);
    const path = choosePath(state, purpose, choices.settings);
    // A second workflow for the same purpose would answer everything twice.
    if (existing && (existing.path === path || existing.version === undefined)) continue;

    await requireFreeName(state, path);
    desired.set(path, existing ? desired.get(existing.path) : render(purpose, state, choices));
    if (existing) desired.set(existing.path, undefined);
  }
  return desired;
}

function listPurposes(state: SetupState, { runner, settings }: WorkflowChoices): readonly Purpose[] {
  if (runner === undefined) return ["diff"];

  const ownerSyncs = state.workflows.some(({ version, tasks }) => version === undefined && tasks.has("wait"));
  const needsSync = settings.clusters.some(usesSyncWorkflow) && !ownerSyncs;
  return needsSync ? ["diff", "commands", "schedule", "sync"] : ["diff", "commands", "schedule"];
}

function refuseNewer(path: string, version: number): void {
  if (version <= workflowVersion) return;
  throw new UserError(`Cannot update ${path}: a newer talos-chatops wrote it`, {
    code: "workflow_outdated",
    hint: "Update your copy of talos-chatops, then run setup again.",
  });
}

/** Finds the workflow that `setup` maintains for the purpose, or else one of the owner's. */
function findWorkflow({ workflows }: SetupState, purpose: Purpose): Workflow | undefined {
  const all = workflows.filter((workflow) => purposeOf(workflow) === purpose);
  const maintained = all.filter(({ version }) => version !== undefined);
  return maintained.find(({ path }) => path === defaultPaths[purpose]) ?? maintained[0] ?? all[0];
}

/** Tells the purpose by the first job of its template, or else by the triggers. */
function purposeOf({ tasks, triggers }: Workflow): Purpose {
  if (tasks.has("admit")) return "commands";
  if (tasks.has("drift")) return "schedule";
  if (tasks.has("wait")) return "sync";
  if (triggers.includes("pull_request")) return "diff";
  return triggers.includes("schedule") ? "schedule" : "commands";
}

/** Returns the path that the workflow for a purpose has after `setup`. */
export function choosePath(state: SetupState, purpose: Purpose, { bot }: Settings): string {
  if (bot && purpose === "commands") return workflowPath(bot);

  const isTaken = state.otherWorkflows.includes(defaultPaths[purpose]);
  const newPath = isTaken ? `.github/workflows/talos-chatops-${purpose}.yaml` : defaultPaths[purpose];
  return findWorkflow(state, purpose)?.path ?? newPath;
}

async function requireFreeName({ files }: SetupState, path: string): Promise<void> {
  if ((await files.read(path)) === undefined) return;
  throw new UserError(`Cannot write ${path}: it exists, but is invalid or doesn't use talos-chatops`, {
    code: "input_invalid",
    hint: "Fix that file if setup wrote it. Otherwise, rename it.",
  });
}

function update(workflow: Workflow, state: SetupState, choices: WorkflowChoices, note: (text: string) => void): string {
  const purpose = purposeOf(workflow);
  const rendered = render(purpose, state, choices);
  refuseRenamedJobs(workflow, rendered);

  const { runner } = choices;
  const staysPut = purpose === "diff" || runner === undefined;
  const moved = staysPut ? workflow.text : moveJobs(workflow, currentLabel(state), runner.label);
  const { text, replaced } = updateWorkflow(moved, rendered);
  for (const { path, was } of replaced) note(`setup replaces ${path} in ${workflow.path}. It was ${was}.`);
  return pin(text, choices.action);
}

/** If the template's job were added beside a renamed one, both would do the same work. */
function refuseRenamedJobs({ path, tasks }: Workflow, rendered: string): void {
  for (const [name, task] of readWorkflow(path, rendered)?.tasks ?? []) {
    const [renamed] = [...tasks].find(([, own]) => own === task) ?? [];
    if (renamed === undefined || tasks.has(name)) continue;

    throw new UserError(`Cannot update ${path}: its job ${renamed} does the work of the job ${name}`, {
      code: "input_invalid",
      hint: `Name that job ${name} again. To maintain the file yourself, remove ${versionVariable} from it.`,
    });
  }
}

/** Renders a workflow. The sync workflow grants the permissions that the workflow for commands has after its update. */
function render(purpose: Purpose, state: SetupState, choices: WorkflowChoices): string {
  const values = valuesOf(state, choices);
  const called = findWorkflow(state, "commands");
  if (purpose !== "sync" || called?.version === undefined) return renderWorkflow(purpose, values);

  const { text } = updateWorkflow(called.text, renderWorkflow("commands", values));
  const { permissions } = readWorkflow(called.path, text) ?? called;
  return renderWorkflow(purpose, { ...values, commands: { ...values.commands, permissions } });
}

function valuesOf(state: SetupState, { settings, action, runner, secrets, paths }: WorkflowChoices): WorkflowValues {
  const { clusters, bot } = settings;
  return {
    action: formatPin(action),
    runner: runner?.label ?? "",
    tailscale: runner?.kind === "tailscale" ? runner : undefined,
    commands: {
      path: choosePath(state, "commands", settings),
      permissions: findWorkflow(state, "commands")?.permissions ?? {},
    },
    secrets,
    paths,
    branch: state.defaultBranch,
    // A pull request that moves the pin then runs the new action, which fails if it needs newer workflows.
    diffPaths: [...paths, choosePath(state, "diff", settings)],
    diffName: findWorkflow(state, "diff")?.name ?? defaultDiffName,
    hasEnvironments: hasEnvironments(state),
    hasBot: bot !== undefined,
    hasBackups: clusters.some(hasBackups),
    canRestore: clusters.some((cluster) => hasBackups(cluster) && cluster.approvals.destroy !== "cli"),
    usesOidc: clusters.some(({ secrets: { akeyless } }) => akeyless?.accessType === "github"),
    installsOp: clusters.flatMap(programsOf).includes("op"),
    syncs: syncSchedule(clusters),
  };
}

/** Points every `uses:` of talos-chatops to the source. One that points there already keeps its comment. */
function pin(text: string, action: ActionSource): string {
  const pinned = `${action.owner}/talos-chatops@${action.commit}`;
  const uses = /(?<=uses: (?:&\S+ )?)["']?([\w-]+\/talos-chatops@[\w./-]+)["']?( +#.*)?(?=(.*))/g;

  return text.replace(uses, (old, source, comment, rest) => {
    if (source === pinned && comment) return old;
    // A comment would swallow the rest of a step that is written on one line.
    return rest.trim() === "" ? formatPin(action) : pinned;
  });
}

/** Renovate skips a commit without a comment that names its tag or branch: https://docs.renovatebot.com/modules/manager/github-actions/ */
function formatPin({ owner, commit, follows }: ActionSource): string {
  return `${owner}/talos-chatops@${commit} # ${follows}`;
}
