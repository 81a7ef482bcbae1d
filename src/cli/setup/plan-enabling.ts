import { listDisabledWorkflows } from "../../adapters/github/actions-settings.ts";
import { findCommitBeforeDeletion } from "../../adapters/github/commits.ts";
import { enableWorkflow } from "../../adapters/github/configure-repository.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

const manual = "Open Actions, select the workflow, and choose Enable workflow.";

/**
 * Plans to enable our workflows that are disabled, as they are after `uninstall`.
 *
 * GitHub may not list a deleted workflow until its file exists again, so that case needs a second run after the merge.
 */
export async function planEnabling(call: CommandCall, { remote, files }: SetupState, paths: readonly string[]) {
  if (remote === undefined) return [];

  const { github, branch } = remote;
  const disabled = await listDisabledWorkflows(github, call);
  const steps: SetupStep[] = [];
  let restoresDeletedWorkflow = false;

  for (const path of paths) {
    if (disabled.kind === "found" && disabled.value.includes(path)) {
      steps.push({ title: `Enable the workflow ${path}`, manual, apply: () => enableWorkflow(github, path, call) });
    } else if ((await files.read(path, call)) === undefined) {
      restoresDeletedWorkflow ||=
        (await findCommitBeforeDeletion(github, { sha: branch.sha, path }, call)) !== undefined;
    }
  }
  return restoresDeletedWorkflow ? [...steps, afterMerge] : steps;
}

const afterMerge: SetupStep = {
  title: "Run setup again after the merge",
  manual: "This enables the workflows that uninstall disabled.",
};
