/** Plans the removal of our files: in a pull request, or in the working tree if there is no token. */
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { readCodeOwners } from "../doctor/code-owners.ts";
import { planFiles } from "../setup/plan-files.ts";
import { restoreOwners } from "../setup/plan-protection.ts";
import type { CommandCall } from "../terminal/command.ts";
import { isMaintained } from "./plan-workflows.ts";
import { joinRemovals, notCreated, type Removal } from "./removal.ts";
import { removeJobs } from "./remove-jobs.ts";
import type { UninstallState } from "./uninstall-state.ts";

interface FileRemoval extends Removal {
  /** The file's path and new text. Undefined text deletes the file. */
  readonly file?: readonly [path: string, text: string | undefined];
}

/**
 * Plans to remove our workflows, the settings file and our lines in CODEOWNERS.
 *
 * @param options.keepsOwners keeps the CODEOWNERS lines, because they may still protect a secret
 */
export async function planFileRemoval(
  call: CommandCall,
  state: UninstallState,
  { keepsOwners }: { readonly keepsOwners: boolean },
): Promise<Removal> {
  const changes = [
    ...planWorkflowFiles(state),
    await planSettings(call, state),
    await planOwners(call, state, keepsOwners),
  ];
  const desired = new Map(changes.flatMap(({ file }) => (file ? [file] : [])));
  return joinRemovals([await planFiles(call, state, desired), ...changes]);
}

function planWorkflowFiles({ workflows }: UninstallState): readonly FileRemoval[] {
  return workflows.filter(isMaintained).map((workflow) => {
    const remaining = removeJobs(workflow);
    const steps = (remaining?.detached ?? []).map((job) => ({
      title: `Check your job ${job} in ${workflow.path} before you merge`,
      manual: "It depended on a talos-chatops job, and will now run without that dependency.",
    }));
    return { file: [workflow.path, remaining?.text], steps };
  });
}

async function planSettings(call: CommandCall, { files, receipt, workflows }: UninstallState): Promise<FileRemoval> {
  if ((await files.read(defaultSettingsPath, call)) === undefined) return {};

  // The receipt lists what `setup` created. A settings file that isn't listed belongs to the user.
  const keptReceiptLines = receipt.filter((line) => line === `file ${defaultSettingsPath}`);
  const keep = (manual: string) => ({ kept: [{ title: `The file ${defaultSettingsPath}`, manual }], keptReceiptLines });
  if (keptReceiptLines.length === 0) return keep(`${notCreated} Delete it last, unless you still use the CLI.`);

  const userWorkflow = workflows.find((workflow) => !isMaintained(workflow));
  return userWorkflow ? keep(`${userWorkflow.path} needs it.`) : { file: [defaultSettingsPath, undefined] };
}

async function planOwners(call: CommandCall, { files }: UninstallState, keepsOwners: boolean): Promise<FileRemoval> {
  const { path, text } = await readCodeOwners(files, call);
  const restored = restoreOwners(text);
  if (restored === text) return {};
  if (!keepsOwners) return { file: [path, restored] };

  const manual =
    "Without them, anyone with write access could add a workflow that reads the secrets. After you delete the secrets, run uninstall again.";
  return { kept: [{ title: `The talos-chatops entries in ${path}`, manual }] };
}
