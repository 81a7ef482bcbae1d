/** Reads a comment or label from GitHub as the same event that a comment produces without the bot. */

import { readRequest } from "../../adapters/github/read-request.ts";
import { scanComment } from "../../chatops/find-command-lines.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { commentEdited } from "../../chatops/refusals.ts";
import { parseRequest, type UserRequest } from "../../chatops/request.ts";
import type { JobRepository } from "../job/repository.ts";
import type { CommandEvent } from "./command-event.ts";
import { commentChanged } from "./verify-command.ts";

/**
 * Reads the request with this ID.
 *
 * @throws UserError `comment_changed` if it was deleted, or isn't a user's command
 */
export async function requireRequest(id: string, repository: JobRepository): Promise<UserRequest> {
  const request = await readRequest(repository.github, id, repository);
  if (request !== undefined && parseRequest(request).length > 0) return request;
  throw commentChanged(`request ${id} was deleted, or isn't a command from a user`);
}

/**
 * Converts a request to a command event.
 *
 * @throws UserError `comment_changed` if the comment was edited, because any writer can edit another user's comment
 */
export function eventOfRequest(request: UserRequest): CommandEvent {
  const { id, author, number: pullRequest, createdAt: requestedAt, source } = request;
  if (source.kind === "label") {
    const commands = parseRequest(request);
    const lines = commands.flatMap(({ parsed }) => (parsed.kind === "command" ? formatCommand(parsed.command) : []));
    return { id, author, pullRequest, lines, requestedAt };
  }

  const { body, commentId, isEdited } = source;
  if (isEdited) throw commentEdited();
  return { id, author, pullRequest, lines: [], ...scanComment(body), commentId, requestedAt };
}
