/**
 * Finds the commands in a comment's Markdown.
 *
 * Only text that a reader sees as the author's own prose may run. The comment is therefore rendered to HTML, as close
 * to GitHub's rendering as possible, and searched afterwards: `> /talos reboot all` is a quote, not a command.
 */
import MarkdownIt, { type StateCore } from "markdown-it";
import footnote from "markdown-it-footnote";
import { type DefaultTreeAdapterTypes, parseFragment } from "parse5";

/** The most commands that are read from one comment. Further lines are ignored. */
export const maxCommands = 10;

const listMarker = String.raw`(?:[-*+]|\d+[.)])[ \t]+`;
/** Matches a line such as `> text` or `- > text`, and captures its start up to the `>`. */
const quotedLine = new RegExp(String.raw`^([\ufeff \t]*(?:${listMarker})*>)[^\r\n]*`, "gm");

/**
 * Finds the lines of visible prose that start with `/talos`, and normalizes their spaces and dashes to ASCII.
 * Case is ignored, because phones capitalize words.
 */
export function findCommandLines(comment: string): readonly string[] {
  if (!comment.toLowerCase().includes("/talos")) return [];

  // Quoted text can end its own quote with a tag such as `</blockquote>`, and is then rendered as the author's prose.
  // A command must therefore be visible both with and without the quoted text.
  const ownText = comment.replace(quotedLine, "$1 quote");
  const own = findVisibleCommands(ownText);
  const visible = new Set(ownText === comment ? own : findVisibleCommands(comment));
  return own.filter((line) => visible.has(line)).slice(0, maxCommands);
}

function findVisibleCommands(comment: string): readonly string[] {
  return plainSpaces(visibleCommentText(comment))
    .split("\n")
    .map((line) => line.trim().replace(/^\/talos/i, "/talos"))
    .filter((line) => /^\/talos(\s|$)/.test(line))
    .map(plainDashes);
}

/**
 * Replaces Unicode spaces by plain ones, and removes those without width.
 *
 * Phones and word processors write no-break spaces; a byte order mark may come from a paste.
 */
function plainSpaces(line: string): string {
  return line
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g, " ")
    .replace(/\u200b|\u200c|\u200d|\u2060|\ufeff/g, "");
}

/** Replaces typographic dashes by hyphens. `—force` was typed as `--force`. */
function plainDashes(line: string): string {
  return line.replace(/(^|\s)[\u2014\u2013](?=\w)/g, "$1--").replace(/[\u2010\u2011\u2012\u2212]/g, "-");
}

/** The most HTML tags to parse. Anyone can comment, and parsing nested HTML takes quadratic time. */
const maxTags = 1_000;
const proseTags = new Set(["b", "div", "em", "i", "ol", "p", "span", "strong", "ul"]);
const mathBlock = /\$\$[^$]*\$\$/g;

// Emphasis would take the asterisks out of globs. Tables would win over fences and HTML blocks, unlike on GitHub.
const markdown = new MarkdownIt({ html: true }).use(footnote).disable(["emphasis", "footnote_inline", "table"]);
markdown.core.ruler.after("block", "quote_continuations", quoteContinuations);
markdown.core.ruler.before("text_join", "keep_escapes", keepEscapes);
// GitHub removes unsafe links after parsing, so their titles stay hidden too.
markdown.validateLink = () => true;

/**
 * Returns the text that a reader of the comment sees, or "" if the comment has too many HTML tags.
 *
 * Code, quotes, links and collapsed sections are flattened and wrapped in backticks, so they can't start a command.
 * They aren't dropped, because that could silently remove a flag like `--dry-run`.
 */
export function visibleCommentText(comment: string): string {
  const html = markdown.render(comment);
  if (html.split("<").length > maxTags) return "";

  const text = parseFragment(html).childNodes.map(textOf).join("").replace(mathBlock, toInlineCode);
  const lines = text.split("\n");
  const lastVisibleLine = lines.findIndex(hasUnparsedTag);
  return lastVisibleLine === -1 ? text : lines.slice(0, lastVisibleLine + 1).join("\n");
}

/**
 * Marks a paragraph as quoted if no blank line separates it from a quote, footnote or list.
 *
 * On GitHub, a paragraph right below a quote or a footnote can still belong to it.
 */
function quoteContinuations({ src, tokens }: StateCore): void {
  const lines = src.split("\n");
  for (const [index, { type, map }] of tokens.entries()) {
    const followsContainer = /(blockquote|footnote_reference|list)_close/.test(tokens[index - 1]?.type ?? "");
    if (type !== "paragraph_open" || !followsContainer || !map) continue;

    const [firstLineIndex] = map;
    const followsBlankLine = !/[^ \t]/.test(lines[firstLineIndex - 1] ?? "");
    if (followsBlankLine) continue;

    const inline = tokens[index + 1];
    if (inline) inline.content = `<q>${inline.content}</q>`;
  }
}

/** Keeps the backslashes that Markdown would remove. Commands use backslashes in quoted values. */
function keepEscapes({ tokens }: StateCore): void {
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.info === "escape") token.content = token.markup;
  }
}

function textOf(node: DefaultTreeAdapterTypes.ChildNode): string {
  if ("value" in node) return node.value;
  if (!("tagName" in node)) return "";
  if (node.tagName === "br") return "\n";

  const text = node.childNodes.map(textOf).join("");
  // Apart from a list's first number, any attribute might hide the element.
  if (node.attrs.some(({ name }) => name !== "start")) return toInlineCode(text);
  // A list item keeps a marker, so `- /talos reboot all` isn't a command.
  if (node.tagName === "li") return `- ${text.trimStart()}`;
  return proseTags.has(node.tagName) ? text : toInlineCode(text);
}

/**
 * Checks whether a line still has the start of a tag outside backticks.
 *
 * Parsers disagree about malformed HTML. GitHub may hide what follows it.
 */
function hasUnparsedTag(line: string): boolean {
  return /<[!?a-z]/i.test(line.replace(/`[^`]*`/g, ""));
}

function toInlineCode(text: string): string {
  return `\`${text.replaceAll("\n", " ")}\``;
}
