/** Refusals that the bot and the action share. */
import { UserError } from "../shared/errors.ts";
import { maxCommands } from "./find-command-lines.ts";
import type { CommandProblem } from "./parsed-command.ts";

export const retryHint = "Post the command again in a new comment.";

/** The problem with a command below other text. */
export const misplacedCommand: CommandProblem = {
  code: "command_misplaced",
  message: `Command not run: commands must come before any other text in a comment (at most ${maxCommands}, one per line)`,
  hint: "To run this command, post it as the first line of a new comment.",
  offset: 0,
  length: "/talos".length,
};

const accessHint = "Ask a repository admin. Access is set under `permissions` in the settings.";

/** Builds the error for a command that the permission rules deny. */
export function notAllowed(command: string, cluster: string, reason: string): UserError {
  return new UserError(`You may not run ${command} on ${cluster}. ${reason}`, {
    code: "permission_denied",
    hint: accessHint,
  });
}

/** Builds the error for a user who isn't allowed to run any command. */
export function notAllowedAnything(): UserError {
  return new UserError("You may not run any command here", { code: "permission_denied", hint: accessHint });
}

/** Builds the error for a command that would issue credentials on GitHub. */
export function onlyInTerminal(command: string): UserError {
  return new UserError("Command not run: credentials are never issued on GitHub", {
    code: "operation_unsupported",
    hint: `Run \`talos-chatops ${command}\` in a terminal.`,
  });
}

/** Builds the error for a change that is requested on a fork's pull request. */
export function fromFork(number: number | undefined): UserError {
  return new UserError(`Cannot change a cluster from #${number ?? ""}: it comes from a fork`, {
    code: "fork_refused",
    hint: "Push the change to a branch of this repository. `/talos diff` compares it without touching a node.",
  });
}

/**
 * Builds the error for a command whose branch has a newer commit.
 *
 * @param number the pull request, or undefined for the default branch
 */
export function headMoved(number: number | undefined): UserError {
  const what = number === undefined ? "the branch has a newer commit" : `#${number} has a newer commit`;
  return new UserError(`Command not run: ${what}`, {
    code: "head_moved",
    hint: "Review the new commit, then repeat the command.",
  });
}

/** Builds the error for a command whose `@<commit>` isn't the head. */
export function commitDiffers(number: number | undefined, headSha: string): UserError {
  const head = number === undefined ? "the newest commit" : `the head of #${number}`;
  return new UserError(`Command not run: ${head} is a different commit`, {
    code: "head_moved",
    hint: `Review ${headSha.slice(0, 12)}, then repeat the command.`,
  });
}

/** Builds the error for a command whose comment was edited. */
export function commentEdited(): UserError {
  return new UserError("Command not run: its comment was edited", {
    code: "comment_changed",
    hint: retryHint,
  });
}

/** Builds the error for a command whose comment was deleted. */
export function commentDeleted(): UserError {
  return new UserError("Command not run: its comment was deleted", { code: "comment_changed" });
}

/** Builds the error for a command that one of the unchecked comments in a flood may have stopped. */
export function commentsUnchecked(sought: string): UserError {
  const message = `Command not run: the remaining API rate limit is too low to check later comments for ${sought}`;
  return new UserError(message, { code: "github_failed", hint: retryHint });
}
