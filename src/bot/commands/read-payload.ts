/** Parses comment and label payloads. Makes no API calls, because most of them aren't commands. */

import * as z from "zod/mini";
import { type CommandLine, findCommandLines } from "../../chatops/find-command-lines.ts";
import type { Identity } from "../../chatops/permission.ts";
import { takesCommands } from "../../shared/own-issue.ts";

export interface CommentPayload {
  readonly kind: "comment";
  readonly number: number;
  readonly commentId: number;
  readonly requester: Identity;
  readonly body: string;
  readonly commands: readonly CommandLine[];
  readonly requestedAt: string;
}

export interface ChangedComment {
  readonly kind: "edited" | "deleted";
  readonly number: number;
  readonly commentId: number;
  readonly createdAt: string;
}

export interface NewLabel {
  readonly kind: "label";
  readonly number: number;
  readonly label: string;
  readonly requester: Identity;
  readonly requestedAt: string;
  /** The pull request's head when the label was added. */
  readonly headSha: string;
}

export interface Ignored {
  readonly kind: "ignored";
  readonly code: "bot_author" | "no_command" | "no_pull_request" | "not_for_us" | "own_text" | "unreadable";
}

const id = z.int().check(z.positive());
const user = z.object({ id, login: z.string(), type: z.optional(z.string()) });
const sha = z.string().check(z.regex(/^[0-9a-f]{40,64}$/));

const commentEvent = z.object({
  action: z.string(),
  issue: z.object({
    number: id,
    body: z.nullish(z.string()),
    user: z.nullish(user),
    author_association: z.optional(z.string()),
    pull_request: z.nullish(z.object({})),
  }),
  comment: z.object({
    id,
    body: z.string(),
    user: z.nullable(user),
    created_at: z.iso.datetime(),
    performed_via_github_app: z.optional(z.nullable(z.object({}))),
  }),
  sender: user,
});

const botCommentMarker = "<!-- talos-chatops ";

/** Classifies an `issue_comment` payload: new commands, an edit or deletion, or something to ignore. */
export function readCommentPayload(payload: unknown): CommentPayload | ChangedComment | Ignored {
  if (!mentionsUs(payload)) return ignored("no_command");

  const result = z.safeParse(commentEvent, payload);
  if (!result.success) return ignored("unreadable");

  const { action, issue, comment, sender } = result.data;
  if (!issue.pull_request && !takesCommands(issue)) return ignored("no_pull_request");

  const place = { number: issue.number, commentId: comment.id };
  if (action === "edited" || action === "deleted") {
    return { kind: action, ...place, createdAt: comment.created_at };
  }
  if (action !== "created") return ignored("not_for_us");
  if (comment.body.startsWith(botCommentMarker)) return ignored("own_text");

  const author = comment.user;
  if (author === null || [author, sender].some(isMachine) || comment.performed_via_github_app) {
    return ignored("bot_author");
  }

  const commands = findCommandLines(comment.body);
  if (commands.length === 0) return ignored("no_command");

  return {
    kind: "comment",
    ...place,
    requester: { id: author.id, login: author.login },
    body: comment.body,
    commands,
    requestedAt: comment.created_at,
  };
}

/** Checks whether a comment contains `/talos`. An edit may remove the command, so the previous text counts too. */
function mentionsUs(payload: unknown): boolean {
  const parts = z.safeParse(bodies, payload);
  if (!parts.success) return false;
  const { comment, changes } = parts.data;
  return [comment.body, changes?.body?.from].some((body) => body?.toLowerCase().includes("/talos"));
}

const bodies = z.object({
  comment: z.object({ body: z.string() }),
  changes: z.optional(z.object({ body: z.optional(z.object({ from: z.string() })) })),
});

const labelEvent = z.object({
  label: z.object({ name: z.string() }),
  pull_request: z.object({
    number: id,
    updated_at: z.iso.datetime(),
    head: z.object({ sha }),
  }),
  sender: user,
});

/** Reads a label that a person added to a pull request. It may not be a command. */
export function readLabelPayload(payload: unknown): NewLabel | Ignored {
  const result = z.safeParse(labelEvent, payload);
  if (!result.success) return ignored("unreadable");

  const { label, pull_request: pull, sender } = result.data;
  if (isMachine(sender)) return ignored("bot_author");

  return {
    kind: "label",
    number: pull.number,
    label: label.name,
    requester: { id: sender.id, login: sender.login },
    requestedAt: pull.updated_at,
    headSha: pull.head.sha,
  };
}

function isMachine({ type }: { readonly type?: string }): boolean {
  return type === "Bot";
}

function ignored(code: Ignored["code"]): Ignored {
  return { kind: "ignored", code };
}
