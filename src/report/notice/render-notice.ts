/** The comment or issue that notifies users. It is short, because GitHub sends it as an email or push notification. */

import type { Notice } from "../../operations/ports/notifier.ts";
import { escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { helpText, link, mention, type ReportContext } from "../text/markdown.ts";

export interface NoticeContext extends Pick<ReportContext, "docsUrl"> {
  /** The logins to mention. */
  readonly people: readonly string[];
  /** The comment with the operation's progress. */
  readonly detailsUrl?: string;
}

const icons: Partial<Record<Notice["event"], string>> = { warning: "⚠️", failed: "❌", paused: "⏸️", blocked: "✋" };

/** Renders a notice as Markdown that mentions the people. */
export function renderNotice({ event, code, title, text, hint, url }: Notice, context: NoticeContext): string {
  const { people, detailsUrl } = context;
  const headline = [icons[event], mention(people), `**${escapeMarkdown(title)}.**`].filter(Boolean).join(" ");
  const links = [detailsUrl && link("Steps and logs", detailsUrl), url && link("Workflow run", url)];
  const help = code && helpText(code, context);
  const nextSteps = hint && `**Next steps:** ${hintText(hint)}`;
  const paragraphs = [
    headline,
    ...text.split("\n\n").map(hintText),
    nextSteps,
    links.filter(Boolean).join(" · "),
    help,
  ];
  return `${paragraphs.filter(Boolean).join("\n\n")}\n`;
}
