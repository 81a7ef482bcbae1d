/** Reads a repository's current setup: from GitHub if there is a token, and otherwise from the working tree. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { type BranchRules, readBranchRules } from "../../adapters/github/branch-rules.ts";
import { type DefaultBranch, readDefaultBranch } from "../../adapters/github/commits.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { readIdentity } from "../../adapters/github/own-comments.ts";
import { isOurs, readWorkflows, type Workflow } from "../../adapters/github/read-workflow.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import { findOpenProposal, type OpenProposal, type ProposedFiles } from "../../adapters/github/setup-pull-request.ts";
import { appFileOf, readAppFile } from "../../adapters/workspace/app-file.ts";
import { guessDefaultBranch } from "../../adapters/workspace/default-branch.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { UserError } from "../../shared/errors.ts";
import { type GitHubClients, openGitHub } from "../doctor/open-github.ts";
import type { CommandCall } from "../terminal/command.ts";
import { openRepository, type Repository, settingsPath } from "../terminal/open-repository.ts";
import { type Answers, readAnswers } from "./answers.ts";

export interface SetupState {
  /** The command that is running. */
  readonly command: Exclude<ProposedFiles["command"], "migrate">;
  readonly local: Repository;
  readonly clients: GitHubClients;
  readonly remote: RemoteState | undefined;
  readonly defaultBranch: string;
  /** The files of the default branch, or of the working tree if there is no token. */
  readonly files: RepositoryFiles;
  /** The workflows that use talos-chatops. */
  readonly workflows: readonly Workflow[];
  /** All workflows, including those that don't use talos-chatops. */
  readonly allWorkflows: readonly Workflow[];
  /** The answers that produced the open pull request. Each question updates its own entry. */
  readonly answers: Answers;
  /** There is an open pull request whose answers are unknown, or out of date. */
  readonly losesAnswers: boolean;
}

export interface RemoteState {
  readonly github: GitHub;
  /** The token's user. */
  readonly login: string;
  readonly branch: DefaultBranch;
  readonly rules: BranchRules;
  /** The open pull request from an earlier run of the command, which is only ever overwritten or closed. */
  readonly proposal: OpenProposal | undefined;
}

/** Reads what is already set up. Throws outside a Git repository, and for `--cluster` or another settings path. */
export async function readSetupState(call: CommandCall, name: SetupState["command"] | "renew"): Promise<SetupState> {
  const local = await openRepository(call);
  requireGitRootAndDefaultSettings(call, name, local);
  // `renew` changes no files, so it has no pull request of its own.
  const command = name === "renew" ? "setup" : name;

  const clients = await openGitHub(call, local.root, noteRefusals(call));
  const remote = clients.github && (await readRemote(clients.github, command, call));

  const files = remote ? openRepositoryFiles(remote.github, remote.branch.sha) : local.files;
  const allWorkflows = await readWorkflows(files, call);
  const workflows = allWorkflows.filter(({ uses }) => uses.some(isOurs));
  const defaultBranch = remote?.branch.name ?? (await guessDefaultBranch(local.root));
  // Empty if there is nothing to restore. Undefined if an open pull request's answers can't be restored.
  const savedAnswers =
    remote?.proposal && command === "setup" ? await readAnswers(remote.proposal, { local, files }) : new Map();
  return {
    command,
    local,
    clients,
    remote,
    defaultBranch,
    files,
    workflows,
    allWorkflows,
    answers: savedAnswers ?? new Map(),
    losesAnswers: !savedAnswers,
  };
}

/** Checks whether the repository's GitHub plan supports environments. Returns true without a token. */
export function hasEnvironments({ remote }: SetupState): boolean {
  return remote?.rules.kind !== "unavailable";
}

/** Reads the variables of an App that an earlier run has registered from this machine. Undefined without a token. */
export async function readSavedApp(
  { environment }: CommandCall,
  { remote, clients }: SetupState,
  role: "bot" | "runner",
) {
  if (remote === undefined || clients.repository === undefined) return undefined;
  return readAppFile(appFileOf(environment, clients.repository, role));
}

function requireGitRootAndDefaultSettings(call: CommandCall, command: string, { root }: Repository): void {
  if (!existsSync(join(root, ".git"))) {
    const hint = `Run ${command} in a clone of the repository with your machine configs.`;
    throw new UserError(`Cannot run ${command} in ${root}: it isn't the root of a Git repository`, {
      code: "input_invalid",
      hint,
    });
  }

  if (settingsPath(call, root) !== defaultSettingsPath || call.options.text("cluster") !== undefined) {
    const message = `Cannot use --config or --cluster: ${command} covers all clusters in ${defaultSettingsPath}`;
    throw new UserError(message, { code: "input_invalid", hint: "Remove the option." });
  }
}

async function readRemote(github: GitHub, command: SetupState["command"], call: CommandCall): Promise<RemoteState> {
  const branch = await readDefaultBranch(github, call);
  const { login } = await readIdentity(github, call);
  const rules = await readBranchRules(github, branch.name, call);
  const proposal = await findOpenProposal(github, { command, login, into: branch.name }, call);
  return { github, login, branch, rules, proposal };
}

/** Creates a listener that prints each distinct 403 once. `setup` tolerates many by leaving a step to the user. */
function noteRefusals({ output }: CommandCall) {
  const noted = new Set<string>();
  return (description: string, status: number | undefined) => {
    if (status !== 403 || noted.has(description)) return;
    noted.add(description);
    output.say(`note: ${description}`);
  };
}
