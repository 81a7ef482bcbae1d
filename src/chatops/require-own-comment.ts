import { UserError } from "../shared/errors.ts";
import type { Command } from "./command.ts";
import { isApprovable, riskOf } from "./command-table.ts";
import { parseCommand } from "./parse-command.ts";

/**
 * Refuses an operation unless it is the only change in its comment. `lock` and `abort` are never refused.
 *
 * A GitHub review approves a whole workflow run, so a second operation could start even after the first has failed.
 * @param lines all commands of the comment
 * @throws UserError `several_operations`
 */
export function requireOwnComment(command: Command, lines: readonly string[]): void {
  const startsOperation = isApprovable(command) || command.name === "approve";
  if (!startsOperation || lines.filter(mayChange).length <= 1) return;

  throw new UserError("Command not run: its comment has another command that changes the cluster or is invalid", {
    code: "several_operations",
    hint: "Post each operation in its own comment, after the previous one has finished.",
  });
}

/**
 * Checks whether a line may change the cluster.
 *
 * Invalid lines count, because they may be misspelled operations that were meant to run first.
 */
function mayChange(line: string): boolean {
  const parsed = parseCommand(line);
  return parsed.kind !== "command" || ["change", "destroy", "approval"].includes(riskOf(parsed.command));
}
