/** Turns a comment or a label into one record, so that later code handles both the same way. */

import { awaitVisible } from "../../adapters/github/await-visible.ts";
import type { RecentComment } from "../../adapters/github/comments.ts";
import { findLabeling, removeLabel } from "../../adapters/github/pull-request.ts";
import type { Thread } from "../../adapters/github/thread.ts";
import { parseCommand } from "../../chatops/parse-command.ts";
import { parseLabel } from "../../chatops/parse-label.ts";
import type { ParsedCommand } from "../../chatops/parsed-command.ts";
import type { Identity } from "../../chatops/permission.ts";
import { commentEdited, headMoved } from "../../chatops/refusals.ts";
import type { RequestOrigin } from "../../chatops/request-record.ts";
import type { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";
import { eventKey } from "../requests/find-requests.ts";
import type { CommentPayload, NewLabel } from "./read-payload.ts";

export interface BotCommandEvent {
  /** See `eventKey`. */
  readonly key: string;
  readonly pullRequest: number;
  readonly requester: Identity;
  /** GitHub's time, ISO 8601 in whole seconds. */
  readonly requestedAt: string;
  readonly lines: readonly EventLine[];
  /** The comment that gets the reactions. */
  readonly commentId?: number;
  /** Compares the event with GitHub's own data. Anyone who knows the webhook secret can forge a payload. */
  verify(pull: Thread, comments: readonly RecentComment[]): "forged" | UserError | undefined;
}

export interface EventLine {
  /** As the requester wrote it. */
  readonly line: string;
  readonly parsed: ParsedCommand;
  readonly origin: RequestOrigin;
}

/** Converts a new comment to an event, with its commands parsed. */
export function fromComment({
  number,
  commentId,
  requester,
  requestedAt,
  body,
  commands,
}: CommentPayload): BotCommandEvent {
  const originAt = (number: number) => ({ kind: "comment", commentId, number }) as const;
  return {
    key: eventKey(originAt(1)),
    pullRequest: number,
    requester,
    requestedAt,
    lines: commands.map(({ text }, index) => ({ line: text, parsed: parseCommand(text), origin: originAt(index + 1) })),
    commentId,
    verify(_pull, comments) {
      const current = comments.find(({ id }) => id === commentId);
      if (current?.author.id !== requester.id || Date.parse(current.createdAt) !== Date.parse(requestedAt)) {
        return "forged";
      }
      return current.edited || current.body !== body ? commentEdited() : undefined;
    },
  };
}

/**
 * Converts a label to an event. Returns undefined if it isn't a command, or GitHub has no record of it.
 *
 * Also removes the label, so that adding it again repeats the command.
 */
export async function fromLabel(repo: BotRepository, added: NewLabel): Promise<BotCommandEvent | undefined> {
  const { requester, headSha, label, number } = added;
  const parsed = parseLabel(label);
  if (parsed === undefined) return undefined;

  const labeling = await awaitLabeling(repo, added);
  if (labeling === undefined) {
    repo.log.warn("GitHub has no record of this label event", { code: "label_unknown" });
    return undefined;
  }

  await removeLabel(repo.github, { number, label }, repo);
  const origin = { kind: "label", label, eventId: labeling.id } as const;
  return {
    key: eventKey(origin),
    pullRequest: number,
    requester,
    requestedAt: labeling.at,
    lines: [{ line: label, parsed, origin }],
    verify: (pull) => (pull.headSha === headSha ? undefined : headMoved(number)),
  };
}

/**
 * Looks up a label's event. The event list proves who added the label and when.
 *
 * The list can lag behind the webhook. It then has no such event, or only one from an earlier use of the label.
 */
function awaitLabeling(repo: BotRepository, { requester, requestedAt, label, number }: NewLabel) {
  const find = () => findLabeling(repo.github, { number, label, by: requester.id, at: requestedAt }, repo);
  // The two times can fall on both sides of a whole second.
  const earliest = Date.parse(requestedAt) - 1_000;
  return awaitVisible(repo.github, find, (found) => found !== undefined && Date.parse(found.at) >= earliest, repo);
}
