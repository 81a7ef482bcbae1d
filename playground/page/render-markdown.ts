/** Renders the Markdown of comments like GitHub does. */
import MarkdownIt from "markdown-it";
import { escapeHtml } from "./escape-html.ts";

export interface MarkdownLinks {
  /** URL of the repository on the simulated GitHub, which serves no web pages. */
  readonly repositoryUrl: string;
}

const markdown = new MarkdownIt({ html: true, linkify: true });
const { rules } = markdown.renderer;

rules["html_block"] = rules["html_inline"] = (tokens, index) => keepKnownTags(tokens[index]?.content ?? "");

rules["fence"] = (tokens, index) => {
  const { content = "", info = "" } = tokens[index] ?? {};
  return `<pre tabindex="0"><code>${info.trim() === "diff" ? colourDiff(content) : escapeHtml(content)}</code></pre>\n`;
};

/** Wide content scrolls, so the keyboard must reach it. */
rules["table_open"] = () => '<table tabindex="0">\n';

/** The content security policy forbids style attributes. */
markdown.core.ruler.push("alignment", ({ tokens }) => {
  for (const token of tokens) {
    const align = /^text-align:(left|center|right)$/.exec(String(token.attrGet("style") ?? ""))?.[1];
    if (align === undefined) continue;
    token.attrs = (token.attrs ?? []).filter(([name]) => name !== "style");
    token.attrSet("class", align);
  }
});

/** Rewrites links that start with `repositoryUrl`. */
markdown.core.ruler.push("links", ({ tokens, env }) => {
  const repositoryUrl = String(env["repositoryUrl"]);
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.type !== "link_open") continue;
    const here = hrefHere(String(token.attrGet("href") ?? ""), repositoryUrl);
    token.attrs = here === undefined ? [["class", "nowhere"]] : Object.entries(here);
  }
});

export function renderMarkdown(text: string, links: MarkdownLinks): string {
  return markdown.render(text, { ...links }).replace(alert, (_, kind: string) => {
    const name = kind.toLowerCase();
    return `<blockquote class="alert ${name}">\n<p><b class="kind">${name}</b><br>`;
  });
}

const alert = /<blockquote>\n<p>\[!(NOTE|TIP|IMPORTANT|WARNING|CAUTION)\]\n/g;

const knownTag =
  /&lt;(\/?(?:b|br|code|details|em|i|kbd|li|ol|p|pre|strong|sub|summary|sup|table|tbody|td|th|thead|tr|ul)(?: open)?\s?\/?)&gt;/g;

/** Shows unknown tags as text and drops the markers in HTML comments. */
function keepKnownTags(html: string): string {
  return escapeHtml(html.replace(/<!--[\s\S]*?-->/g, "")).replace(knownTag, "<$1>");
}

function colourDiff(text: string): string {
  return text.replace(/^.*$/gm, (line) => {
    const kind = { "+": "added", "-": "removed", "@": "place" }[line.charAt(0)];
    return kind === undefined ? escapeHtml(line) : `<span class="${kind}">${escapeHtml(line)}</span>`;
  });
}

/** Runs and comments have anchors on the page. Commits and files don't. */
function hrefHere(href: string, repositoryUrl: string): Readonly<Record<string, string>> | undefined {
  if (!href.startsWith(`${repositoryUrl}/`)) return { href, target: "_blank", rel: "noreferrer" };
  const comment = /#(issuecomment-\d+)$/.exec(href)?.[1];
  if (comment !== undefined) return { href: `#${comment}` };
  const run = /\/actions\/runs\/(\d+)/.exec(href)?.[1];
  return run === undefined ? undefined : { href: `/runs/${run}`, target: "_blank" };
}
