import { UserError } from "../../shared/errors.ts";
import { workflowVersion } from "../../shared/workflow-version.ts";
import type { CurrentRun } from "./repository.ts";
import { terminalCommand } from "./terminal-command.ts";

/**
 * Refuses to change nodes from a workflow that this action wasn't tested with, because its jobs could fail halfway.
 *
 * Backups, read-only commands and `abort` skip this check.
 *
 * @throws UserError `workflow_outdated`
 */
export function requireCurrentWorkflow({
  workflow = "the workflow",
  workflowVersion: found,
  action,
}: CurrentRun): void {
  const isMaintainedByOwner = found === undefined;
  if (isMaintainedByOwner || Number(found) === workflowVersion) return;

  const age = Number(found) > workflowVersion ? "an older" : "a newer";
  throw new UserError(`Nothing was started: this version of talos-chatops needs ${age} version of ${workflow}`, {
    code: "workflow_outdated",
    hint: `Run \`${setupCommand({ action })}\` in a clone of this repository, and merge its pull request. It keeps your runners, paths and secrets.`,
  });
}

/** Returns the command that writes the workflows for this version of the action. */
export function setupCommand({ action }: Pick<CurrentRun, "action">): string {
  return terminalCommand({ action }, action ? `setup --action ${action}` : "setup");
}
