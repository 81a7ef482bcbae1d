import { rm } from "node:fs/promises";
import { join } from "node:path";
import { lacksWorkflowScope } from "../../adapters/github/configure-repository.ts";
import { type ProposedFiles, proposeFiles } from "../../adapters/github/setup-pull-request.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

const pullRequests = {
  setup: {
    title: "Set up talos-chatops",
    body: `Written by \`talos-chatops setup\`. Check that the settings list every patch that your nodes use.

After you merge this, each pull request that changes a machine config gets a comment with the diff.`,
    manual: "See docs/guides/action.md.",
  },
  uninstall: {
    title: "Remove talos-chatops",
    body: `Written by \`talos-chatops uninstall\`.

After you merge this, run \`talos-chatops uninstall\` again. It removes what had to wait for the merge, and this branch.`,
    manual: "See docs/guides/uninstall.md.",
  },
};

/**
 * Puts the files that differ into a pull request, or without a token into the working tree.
 *
 * @param complete fills in what only the earlier steps can know, before a text goes into the pull request
 */
export async function planFiles(
  call: CommandCall,
  state: SetupState,
  desired: ReadonlyMap<string, string | undefined>,
  complete: (text: string) => string = (text) => text,
): Promise<readonly SetupStep[]> {
  const { command, remote, local, defaultBranch } = state;
  const { title, body, manual } = pullRequests[command];
  const all = await Promise.all(
    [...desired].map(async ([path, text]) => ({ path, text, old: await state.files.read(path, call) })),
  );
  const files = all.filter(({ text, old }) => text !== old);
  if (files.length === 0) return [];

  const details = files.map(({ path, text, old }) => `${changeVerb(old, text)} ${path}`);
  if (remote === undefined) {
    return [
      { title: "Write the files", details, files, manual, apply: () => writeFiles(local.root, files) },
      {
        title: `Merge the files into the branch ${defaultBranch}`,
        manual: "Commit .github on a new branch, and open a pull request.",
      },
    ];
  }

  const { github, base } = remote;
  if (await lacksWorkflowScope(github, call)) {
    throw new UserError("Nothing was changed: the token lacks the scope workflow", {
      code: "github_failed",
      hint: "Add it to the token. With gh, run gh auth refresh -s workflow.",
    });
  }

  const apply = async () => {
    const completed = files.map(({ path, text }) => ({ path, text: text && complete(text) }));
    await proposeFiles(github, base, { command, title, body, files: completed }, call);
  };
  const stepTitle = base.pullRequest ? `Update ${base.pullRequest}` : "Open a pull request";
  const addsSettings = files.some(({ path, old }) => path === defaultSettingsPath && old === undefined);
  const creates = addsSettings ? [`file ${defaultSettingsPath}` as const] : [];
  return [{ title: stepTitle, details, files, manual, creates, apply }];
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
