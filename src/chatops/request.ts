/** A request is a comment or a label event that contains commands. The bot passes its ID to the action. */

import { findAbortLines, scanComment } from "./find-command-lines.ts";
import { parseCommand } from "./parse-command.ts";
import { parseLabel } from "./parse-label.ts";
import type { ParsedCommand } from "./parsed-command.ts";
import type { Identity } from "./permission.ts";
import { misplacedCommand } from "./refusals.ts";

export interface UserRequest {
  /** The ID of a comment (`4711`), or of a label event with a prefix (`label-815`). */
  readonly id: string;
  /** The number of the pull request or issue. */
  readonly number: number;
  readonly author: Identity;
  /** ISO 8601, in whole seconds, by GitHub's clock. */
  readonly createdAt: string;
  readonly source: CommentSource | { readonly kind: "label"; readonly label: string };
}

interface CommentSource {
  readonly kind: "comment";
  readonly commentId: number;
  readonly body: string;
  readonly isEdited: boolean;
}

export interface RequestLine {
  /** The command or label as the user wrote it. */
  readonly text: string;
  readonly parsed: ParsedCommand;
}

/** The bot ignores older requests, because their authors may no longer expect them to run. */
export const maxRequestAgeMs = 15 * 60_000;

/**
 * Reduces an edited comment to its aborts, which count despite the edit. Any other request is returned as it is.
 * A writer who could forge an abort by editing a comment could also cancel the workflow run.
 */
export function acceptEditedAbort(request: UserRequest): UserRequest {
  const { source } = request;
  if (source.kind !== "comment" || !source.isEdited) return request;

  const body = findAbortLines(source.body, source).join("\n");
  return body === "" ? request : { ...request, source: { ...source, body, isEdited: false } };
}

/** Parses the commands in a request. A label has at most one. */
export function parseRequest({ source }: UserRequest): readonly RequestLine[] {
  if (source.kind === "comment") {
    const { lines = [], misplaced } = scanComment(source.body) ?? {};
    const commands = lines.map((text) => ({ text, parsed: parseCommand(text) }));
    if (misplaced === undefined) return commands;
    return [...commands, { text: misplaced, parsed: { kind: "problem", problem: misplacedCommand } }];
  }

  const parsed = parseLabel(source.label);
  return parsed === undefined ? [] : [{ text: source.label, parsed }];
}
