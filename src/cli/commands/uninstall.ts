/** `uninstall`: removes the resources that talos-chatops created on GitHub, in the clusters and on the nodes. */

import { removeAnswers } from "../setup/answers.ts";
import { applySteps, confirmSteps, formatSteps } from "../setup/run-steps.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { formatCommandLine } from "../uninstall/format-command-line.ts";
import { openClusters } from "../uninstall/open-clusters.ts";
import { planUninstall, type UninstallPlan } from "../uninstall/plan-uninstall.ts";
import { readUninstallState, type UninstallState } from "../uninstall/uninstall-state.ts";

/** Plans the removal, and applies it after one confirmation. Exits with 2 if it couldn't read everything. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const state = await readUninstallState(call);
  const clusters = await openClusters(call, state);
  try {
    return await uninstall(call, state, await planUninstall(call, state, clusters));
  } finally {
    clusters.close();
  }
}

async function uninstall(call: CommandCall, state: UninstallState, plan: UninstallPlan): Promise<ExitCode> {
  const { output } = call;
  const { kept, unread } = plan;
  const { changes = [], todo = [] } = Object.groupBy(plan.steps, ({ apply }) => (apply ? "changes" : "todo"));

  if (state.remote) output.say(`Repository  ${state.clients.repository} (logged in as ${state.remote.login})\n`);
  const sections = [
    formatSteps(call, "uninstall will:", changes) || "uninstall found nothing to remove.\n",
    formatSteps(call, "uninstall will keep:", kept),
    formatSteps(call, "Could not be checked:", unread),
  ];
  output.say(sections.filter(Boolean).join("\n"));

  if (await confirmSteps(call, changes)) {
    await plan.underLocks(() => applySteps(call, "uninstall", changes));
    await removeAnswers(state.local.root);
    output.say("");
  }

  const pullRequest = plan.proposal()?.url;
  const nextSteps = [...todo, ...planMerge(call, pullRequest)];
  if (output.json)
    output.writeJson({
      version: 1,
      kind: "uninstall",
      changes,
      kept,
      unread,
      todo: nextSteps,
      pullRequest,
    });
  else output.write(formatSteps(call, "Next steps:", nextSteps));
  return unread.length > 0 ? 2 : 0;
}

function planMerge(call: CommandCall, pullRequest: string | undefined): readonly SetupStep[] {
  if (pullRequest === undefined) return [];

  const skips = call.options.flag("skipUnreachable") ? ["--skip-unreachable"] : [];
  return [
    { title: "Review and merge the pull request", manual: pullRequest },
    {
      title: "After the merge, run uninstall again",
      manual: "This deletes the pull request's branch and everything that was needed until the merge:",
      command: formatCommandLine(call, "uninstall", ...skips),
    },
  ];
}
