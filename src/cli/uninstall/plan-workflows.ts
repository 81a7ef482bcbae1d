/** Disables our workflows, so that no run needs a secret or takes the lock between `uninstall` and the merge. */
import { listDisabledWorkflows } from "../../adapters/github/actions-settings.ts";
import { disableWorkflow, findActiveRun } from "../../adapters/github/clean-repository.ts";
import { isOurs, type Workflow } from "../../adapters/github/read-workflow.ts";
import { UserError } from "../../shared/errors.ts";
import { versionVariable } from "../../shared/workflow-version.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { Removal } from "./removal.ts";
import { removeJobs } from "./remove-jobs.ts";
import type { UninstallState } from "./uninstall-state.ts";

/** Tells whether `setup` maintains the workflow. */
export const isMaintained = ({ uses, version }: Workflow): boolean => uses.some(isOurs) && version !== undefined;

/** Checks whether `setup` maintains the workflow and the user has added no job, so that the file can be deleted. */
export const isOnlyOurs = (workflow: Workflow): boolean => isMaintained(workflow) && removeJobs(workflow) === undefined;

/** Plans to disable the workflows that reach the nodes, unless they also contain the user's own jobs. */
export async function planWorkflows(call: CommandCall, { remote, workflows }: UninstallState): Promise<Removal> {
  const handWritten = workflows.filter((workflow) => !isMaintained(workflow));
  const manualSteps = handWritten.map(({ path }) => ({
    title: `Remove talos-chatops from ${path}, then run uninstall again`,
    manual: `You maintain this workflow yourself, because it has no ${versionVariable}.`,
  }));
  if (remote === undefined) return { steps: manualSteps };

  const disabled = await listDisabledWorkflows(remote.github, call);
  const isDisabled = (path: string) => disabled.kind === "found" && disabled.value.includes(path);
  const steps = workflows
    .filter((workflow) => isOnlyOurs(workflow) && !workflow.isOffline && !isDisabled(workflow.path))
    .map(({ path }) => ({
      title: `Disable the workflow ${path}`,
      manual: "Open Actions, select the workflow, and choose Disable workflow.",
      apply: () => disableWorkflow(remote.github, path, call),
    }));
  return { steps: [...steps, ...manualSteps] };
}

/**
 * Throws `lock_held` while a run that can reach the nodes is executing a job.
 *
 * That job has its secrets already. If it is waiting for the lock, it would start its operation after `uninstall`.
 */
export async function refuseActiveRuns(call: CommandCall, { remote, clients, workflows }: UninstallState) {
  if (remote === undefined) return;

  for (const { path } of workflows.filter((workflow) => !workflow.isOffline)) {
    const run = await findActiveRun(remote.github, path, call);
    if (run === undefined) continue;

    throw new UserError(`Nothing was changed: the workflow run ${run.url} is in progress`, {
      code: "lock_held",
      hint: `Wait for it to finish: gh run watch ${run.id} --repo ${clients.repository}`,
    });
  }
}
