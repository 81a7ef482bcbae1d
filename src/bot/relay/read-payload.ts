/**
 * Recognizes the payloads that may announce a request. This makes no API calls, because most events aren't commands.
 *
 * Anyone who knows the webhook secret can forge a payload, so the relay reads the request itself from GitHub.
 */

import * as z from "zod/mini";
import { scanComment } from "../../chatops/find-command-lines.ts";
import { parseLabel } from "../../chatops/parse-label.ts";
import type { Identity } from "../../chatops/permission.ts";
import { fieldsOf, textField } from "../../shared/untrusted-json.ts";
import { mayBeFromStranger } from "../deliveries/delivery.ts";

/** What a payload claims to have happened on the pull request or issue with this number. */
export type Announcement = { readonly number: number; readonly sender: Identity } & (
  | { readonly kind: "comment"; readonly id: number; readonly mayBeStranger: boolean }
  /** A webhook doesn't include the ID of the label event, but a poll does. */
  | { readonly kind: "label"; readonly id: number | undefined; readonly label: string }
);

const id = z.int().check(z.positive());
const person = z.object({ id, login: z.string(), type: z.literal("User") });

const commentPayload = z.object({
  issue: z.object({ number: id }),
  comment: z.object({ id, body: z.string(), user: person, performed_via_github_app: z.optional(z.null()) }),
});

const labelPayload = z.object({
  label: z.object({ name: z.string() }),
  pull_request: z.object({ number: id }),
  sender: person,
  // This isn't one of GitHub's fields. poll-repositories.ts adds it.
  issue_event_id: z.optional(id),
});

/** Reads an `issue_comment.created` payload. Returns undefined unless a person has written a command. */
export function readCommentPayload(payload: unknown): Announcement | undefined {
  const { data } = commentPayload.safeParse(payload);
  if (data === undefined) return undefined;

  const { issue, comment } = data;
  if (scanComment(comment.body) === undefined) return undefined;

  const mayBeStranger = mayBeFromStranger(payload);
  return { kind: "comment", id: comment.id, number: issue.number, sender: comment.user, mayBeStranger };
}

/** Reads a `pull_request.labeled` payload. Returns undefined unless a user added a label that resembles a command. */
export function readLabelPayload(payload: unknown): Announcement | undefined {
  const { data } = labelPayload.safeParse(payload);
  if (data === undefined || parseLabel(data.label.name) === undefined) return undefined;

  const { label, pull_request: pull, sender, issue_event_id: id } = data;
  return { kind: "label", id, label: label.name, number: pull.number, sender };
}

/** Explains why a payload with a command announces no request. Returns undefined for other comments and labels. */
export function explainRejectedPayload(payload: unknown): string | undefined {
  const { comment, label, sender } = fieldsOf(payload);
  const isInComment = scanComment(textField(comment, "body") ?? "") !== undefined;
  if (!isInComment && parseLabel(textField(label, "name") ?? "") === undefined) return undefined;

  const { user = sender, performed_via_github_app: app } = fieldsOf(comment);
  if (textField(user, "type") === "Bot") return "the sender is a bot";
  return app ? "the comment was posted through a GitHub App" : "the event has missing or invalid fields";
}
