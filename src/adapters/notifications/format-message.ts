/** Formats a notice for each service, so that text from a cluster can't become a mention or a disguised link. */

import type { NotificationTarget } from "../../desired/cluster/cluster.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { shorten } from "../../shared/plain-text.ts";
import type { UrlRequest } from "./secret-url.ts";

type Format = (notice: Notice) => Pick<UrlRequest, "body" | "text" | "query">;
type MessageService = Exclude<NotificationTarget["type"], "alertmanager">;

const icons: Readonly<Record<Notice["event"], string>> = {
  started: "🚀",
  succeeded: "✅",
  resolved: "✅",
  warning: "⚠️",
  failed: "❌",
  paused: "⏸️",
  blocked: "✋",
  test: "🔔",
};

/** The ntfy priority of each event (default: 3). A phone vibrates longer for 4, and stays silent for 2. */
const priorities: Partial<Record<Notice["event"], string>> = { started: "2", succeeded: "2", failed: "4" };

/**
 * https://docs.ntfy.sh/publish/. Headers can't hold every character, so the options are in the query.
 * The text is plain, because Markdown from a cluster could disguise a link.
 */
const ntfy: Format = (notice) => ({
  text: bodyOf(notice).replaceAll("`", '"') || notice.title,
  query: { title: titleOf(notice), priority: priorities[notice.event] ?? "3", ...linkFor("click", notice) },
});

const suppressEmbeds = 1 << 2;
const maxDiscordLength = 2_000;

/** https://discord.com/developers/docs/resources/webhook#execute-webhook */
const discord: Format = (notice) => {
  // Use `content`, which is the only field that a push notification shows.
  const url = linkOf(notice);
  const title = `**${escapeDiscord(titleOf(notice))}**`;
  const ending = [escapeDiscord(notice.hint ?? ""), url && `<${url}>`];
  const text = shorten(escapeDiscord(notice.text), maxDiscordLength - [title, "…", ...ending].join("\n").length);
  const body = {
    content: [title, text, ...ending].filter(Boolean).join("\n"),
    allowed_mentions: { parse: [] },
    flags: suppressEmbeds,
  };
  // Without `wait`, Discord also reports success for a message that it doesn't save.
  return { body, query: { wait: "true" } };
};

/** https://docs.slack.dev/messaging/sending-messages-using-incoming-webhooks */
const slack: Format = (notice) => {
  const url = linkOf(notice);
  const link = url && `<${url}|Open on GitHub>`;
  const lines = [`*${escapeSlack(titleOf(notice))}*`, escapeSlack(bodyOf(notice)), link];
  return { body: { text: lines.filter(Boolean).join("\n"), unfurl_links: false, unfurl_media: false } };
};

const webhook: Format = ({ isRepeat: _, ...notice }) => ({ body: { version: 1, ...notice } });

const formats: Readonly<Record<MessageService, Format>> = { ntfy, discord, slack, webhook };

/** Builds the request that posts a notice to a service's URL. */
export function formatMessage(service: MessageService, notice: Notice): UrlRequest {
  return { method: "POST", path: "", ...formats[service](notice) };
}

/** Returns the title with the icon of its event. */
export function titleOf({ event, title }: Notice): string {
  return `${icons[event]} ${title}`;
}

/** Joins the text and the hint. */
export function bodyOf({ text, hint }: Notice): string {
  return [text, hint].filter(Boolean).join("\n\n");
}

/** Returns the URL that the notification links to. */
export function linkOf({ threadUrl, url }: Notice): string | undefined {
  return threadUrl ?? url;
}

function linkFor(name: string, notice: Notice): Readonly<Record<string, string>> {
  const url = linkOf(notice);
  return url === undefined ? {} : { [name]: url };
}

/** Breaks `[label](url)` links with a zero-width space. A backslash would be visible inside backticks. */
function escapeDiscord(text: string): string {
  return text.replaceAll("](", "]\u200b(");
}

/** Escapes angle brackets, which Slack uses for mentions and links. */
function escapeSlack(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
