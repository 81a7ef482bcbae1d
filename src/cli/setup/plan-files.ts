import { rm } from "node:fs/promises";
import { join } from "node:path";
import { lacksWorkflowScope } from "../../adapters/github/configure-repository.ts";
import {
  deleteBranch,
  type Proposal,
  type ProposedFiles,
  proposeFiles,
} from "../../adapters/github/setup-pull-request.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { saveAnswers } from "./answers.ts";
import type { RemoteState, SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

export interface FilesPlan {
  readonly steps: readonly SetupStep[];
  /** Returns undefined until the steps have written a pull request. */
  readonly proposal?: () => Proposal | undefined;
}

const pullRequests = {
  setup: {
    title: "Set up talos-chatops",
    body: "Written by `talos-chatops setup`. Check that the settings list every patch that your nodes use.",
    manual: "See docs/guides/action.md.",
  },
  uninstall: {
    title: "Remove talos-chatops",
    body: `Written by \`talos-chatops uninstall\`.

After you merge this, run \`talos-chatops uninstall\` again. It removes what had to wait for the merge, and this branch.`,
    manual: "See docs/guides/uninstall.md.",
  },
};

const answersAreLost =
  "Answers that only that pull request has, such as a window, are lost. To keep them, merge it first.";

/**
 * Puts the files that differ into a pull request, or without a token into the working tree.
 *
 * An open pull request of the command is replaced or closed, because any writer may have pushed to it.
 * @param complete fills in what only the earlier steps can know, before a text goes into the pull request
 * @param effects says in the pull request what merging it turns on
 */
export async function planFiles(
  call: CommandCall,
  state: SetupState,
  desired: ReadonlyMap<string, string | undefined>,
  {
    complete = (text) => text,
    effects,
  }: { readonly complete?: (text: string) => string; readonly effects?: string } = {},
): Promise<FilesPlan> {
  const { command, remote, local, defaultBranch } = state;
  const { title, body: lead, manual } = pullRequests[command];
  const body = effects === undefined ? lead : `${lead}\n\n${effects}`;
  const all = await Promise.all(
    [...desired].map(async ([path, text]) => ({ path, text, old: await state.files.read(path, call) })),
  );
  const files = all.filter(({ text, old }) => text !== old);
  if (files.length === 0) return { steps: remote ? planClosing(call, remote) : [] };

  const details = files.map(({ path, text, old }) => `${changeVerb(old, text)} ${path}`);
  if (remote === undefined) {
    const steps = [
      { title: "Write the files", details, files, manual, apply: () => writeFiles(local.root, files) },
      {
        title: `Merge the files into the branch ${defaultBranch}`,
        manual: `Commit them on a branch named talos-chatops/${command}, and open a pull request.`,
      },
    ];
    return { steps };
  }

  const { github, branch, proposal: replaces } = remote;
  if (await lacksWorkflowScope(github, call)) {
    throw new UserError("Nothing was changed: the token lacks the scope workflow", {
      code: "github_failed",
      hint: "Add it to the token. With gh, run gh auth refresh -s workflow.",
    });
  }

  let proposal: Proposal | undefined;
  const apply = async () => {
    const completed = files.map(({ path, text }) => ({ path, text: text && complete(text) }));
    proposal = await proposeFiles(github, branch, { command, replaces, title, body, files: completed }, call);
    if (command === "setup") await saveAnswers(state.answers, proposal, state);
  };
  const stepTitle = replaces ? `Overwrite ${replaces.url} with only the changes of this run` : "Open a pull request";
  if (state.losesAnswers) details.push(answersAreLost);
  const addsSettings = files.some(({ path, old }) => path === defaultSettingsPath && old === undefined);
  const creates = addsSettings ? [`file ${defaultSettingsPath}` as const] : [];
  return { steps: [{ title: stepTitle, details, files, manual, creates, apply }], proposal: () => proposal };
}

function planClosing(call: CommandCall, { github, branch, proposal }: RemoteState): readonly SetupStep[] {
  if (proposal === undefined) return [];

  const step = {
    title: `Close ${proposal.url}, and delete its branch`,
    details: [`The branch ${branch.name} already has all that this run needs.`],
    manual: "Open Pull requests.",
    apply: () => deleteBranch(github, proposal.branch, call),
  };
  return [step];
}

function changeVerb(before: string | undefined, after: string | undefined): string {
  if (after === undefined) return "delete";
  return before === undefined ? "add" : "update";
}

async function writeFiles(root: string, files: ProposedFiles["files"]): Promise<void> {
  for (const { path, text } of files) {
    if (text === undefined) await rm(join(root, path));
    else await writeFileAtomically(join(root, path), text, { replace: true });
  }
}
