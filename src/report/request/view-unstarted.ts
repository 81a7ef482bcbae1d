/** The check run of a request that the bot ends without a workflow run. */
import { retryHint } from "../../chatops/refusals.ts";
import type { RequestRecord } from "../../chatops/request-record.ts";
import type { UserError } from "../../shared/errors.ts";
import { escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { lead } from "./compose-summary.ts";
import type { RequestView } from "./view-request.ts";

/** Stable reason codes. */
export type UnstartedReason = "comment_changed" | "duplicate" | "not_dispatched" | "request_expired";

interface Words {
  readonly conclusion: NonNullable<RequestView["conclusion"]>;
  readonly title: string;
  readonly text: string;
  readonly next?: string;
}

const words: Readonly<Record<UnstartedReason, Words>> = {
  comment_changed: {
    conclusion: "cancelled",
    title: "The comment was changed",
    text: "The comment was edited or deleted before the command started.",
    next: retryHint,
  },
  duplicate: {
    conclusion: "skipped",
    title: "Duplicate request",
    text: "GitHub delivered this comment or label twice. Only the other request runs.",
  },
  not_dispatched: {
    conclusion: "failure",
    title: "The workflow could not be started",
    text: "Nothing was changed.",
  },
  request_expired: {
    conclusion: "cancelled",
    title: "Expired",
    text: "The request didn't start within the configured time.",
    next: retryHint,
  },
};

/**
 * Decides what is shown for a request that got no run.
 *
 * @param cause why the workflow could not be started
 */
export function viewUnstarted(record: RequestRecord, reason: UnstartedReason, cause?: UserError): RequestView {
  const { conclusion, title, text, next } = words[reason];
  const what = cause === undefined ? text : `${escapeMarkdown(`${cause.message}.`)} ${text}`;
  const step = cause?.hint ?? next;
  return {
    status: "completed",
    conclusion,
    title,
    summary: [
      lead(record),
      `${what} <sub>\`${reason}\`</sub>`,
      ...(step === undefined ? [] : [`**Next:** ${hintText(step)}`]),
    ].join("\n\n"),
    // The original request sets the final reaction.
    reaction: reason === "duplicate" ? "eyes" : "-1",
  };
}
