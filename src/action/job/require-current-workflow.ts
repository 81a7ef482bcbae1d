import { UserError } from "../../shared/errors.ts";
import { workflowVersion } from "../../shared/workflow-version.ts";
import type { CurrentRun } from "./repository.ts";
import { terminalCommand } from "./terminal-command.ts";

/**
 * Refuses a workflow that `setup` wrote for another version of the action. Its jobs could fail halfway through a change.
 *
 * @throws UserError `workflow_outdated`
 */
export function requireCurrentWorkflow({
  workflow = "the workflow",
  workflowVersion: found,
  action,
}: CurrentRun): void {
  if (found === undefined || Number(found) === workflowVersion) return;

  const age = Number(found) > workflowVersion ? "an older" : "a newer";
  const command = terminalCommand({ action }, action ? `setup --action ${action}` : "setup");
  throw new UserError(`Nothing was started: this version of talos-chatops needs ${age} version of ${workflow}`, {
    code: "workflow_outdated",
    hint: `Run \`${command}\` in a clone of this repository, and merge its pull request. It keeps your runners, paths and secrets.`,
  });
}
