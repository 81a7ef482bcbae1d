/** What `uninstall` reads before it plans: the workflows, the settings and the receipt. */

import { findCommitBeforeDeletion } from "../../adapters/github/commits.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import { readVariable } from "../../adapters/github/variables.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { isAboutFiles, UserError } from "../../shared/errors.ts";
import { receiptLines, receiptVariable } from "../setup/receipt.ts";
import { readSetupState, type SetupState } from "../setup/setup-state.ts";
import type { CommandCall } from "../terminal/command.ts";

export interface UninstallState extends SetupState {
  /** The files of the latest revision that has settings. */
  readonly clusterFiles: RepositoryFiles;
  /** The settings, the error if they are invalid, or undefined if the repository never had settings. */
  readonly settings: Settings | UserError | undefined;
  /** The resources that `setup` created (see setup/receipt.ts). Empty without a token. */
  readonly receipt: readonly string[];
}

/** Reads the repository. @throws UserError `github_failed` if the token can't read the receipt */
export async function readUninstallState(call: CommandCall): Promise<UninstallState> {
  const state = await readSetupState(call, "uninstall");
  const { remote } = state;

  const variable = remote && (await readVariable(remote.github, receiptVariable, call));
  if (variable?.kind === "forbidden") {
    throw new UserError(`Nothing was changed: ${variable.reason}`, { code: "github_failed" });
  }

  const receipt = receiptLines(variable);
  const clusterFiles = await findClusterFiles(call, state);
  return { ...state, clusterFiles, settings: await tryToRead(call, clusterFiles), receipt };
}

/** The state that is needed to remove resources on GitHub. Only resources in `receipt` are removed. */
export type RemovalState = Pick<UninstallState, "receipt" | "workflows" | "allWorkflows" | "settings">;

/** Returns the settings if they are valid. */
export function validSettings({ settings }: RemovalState): Settings | undefined {
  return settings instanceof UserError ? undefined : settings;
}

/** Finds files with settings: the default branch, the working tree, or the last commit before their deletion. */
async function findClusterFiles(call: CommandCall, { remote, local, files }: SetupState) {
  if (remote === undefined || (await files.read(defaultSettingsPath, call)) !== undefined) return files;

  const sha = await findCommitBeforeDeletion(
    remote.github,
    { sha: remote.branch.sha, path: defaultSettingsPath },
    call,
  );
  const isInWorkingTree = (await local.files.read(defaultSettingsPath, call)) !== undefined;
  return sha === undefined || isInWorkingTree ? local.files : openRepositoryFiles(remote.github, sha);
}

async function tryToRead({ signal }: CommandCall, files: RepositoryFiles): Promise<UninstallState["settings"]> {
  try {
    return await readSettings(files, { signal });
  } catch (error) {
    if (!isAboutFiles(error)) throw error;
    return error.code === "settings_missing" ? undefined : error;
  }
}
