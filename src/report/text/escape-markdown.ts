/** Makes untrusted text harmless in Markdown. */
import { cutText, singleLine, visibleText } from "../../shared/plain-text.ts";

/** URLs and secret references are shown as code, so that an attacker can't place a link. */
const address = /[a-z][a-z0-9+.-]{1,20}:\/\/[^\s<>"'`|]+|\bwww\.[^\s<>"'`|]+/gi;
/** Matches the `).` of `(see https://a.example).` The lookbehind keeps the search linear. */
const trailingPunctuation = /(?<![.,;:!?)\]])[.,;:!?)\]]+$/;
const inlineMarkup = /[\\`*_{}[\]|~$]/g;
/** Matches the start of a list or heading, such as `-`, `#` or `1.`, but not of a version like `1.13`. */
const blockMarker = /^(\s*)([-+#=]|[0-9]+[.)](?![0-9]))/;
/** GitHub links `GH-12` like `#12`. */
const issuePrefix = /GH-(?=[0-9])/gi;

/** Turns text into one line of prose without markup, HTML, mentions, issue references or links. */
export function escapeMarkdown(text: string): string {
  const line = visibleLine(text, 2_000);
  let result = "";
  let from = 0;
  for (const match of line.matchAll(address)) {
    const found = match[0].replace(trailingPunctuation, "");
    result += escapeProse(line.slice(from, match.index)) + codeSpan(found);
    from = match.index + found.length;
  }
  return result + escapeProse(line.slice(from));
}

function escapeProse(text: string): string {
  return escapeHtml(text)
    .replace(inlineMarkup, "\\$&")
    .replace(blockMarker, (_, space: string, sign: string) => `${space}${escapeLast(sign)}`)
    .replace(issuePrefix, "$&\u2060");
}

function escapeLast(sign: string): string {
  return `${sign.slice(0, -1)}\\${sign.slice(-1)}`;
}

/**
 * Escapes HTML, and breaks mentions and issue references with a word joiner (U+2060). A backslash wouldn't work,
 * because GitHub detects them after rendering.
 */
function escapeHtml(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replace(/@(?=[\w-])|#(?=[0-9])/g, "$&\u2060");
}

function visibleLine(text: string, maxLength = 500): string {
  return singleLine(visibleText(cutText(text, maxLength)));
}

/** Escapes text for `<summary>` and `<code>`, where Markdown escapes don't work. */
export function htmlText(text: string): string {
  return escapeHtml(visibleLine(text)).replaceAll('"', "&quot;");
}

/** Escapes the text and makes it bold. */
export function bold(text: string): string {
  return `**${escapeMarkdown(text)}**`;
}

/** Shows untrusted text as inline code, on one line. */
export function codeSpan(text: string): string {
  const line = visibleLine(text);
  if (line === "") return "";
  const ticks = backticksAround(line, 1);
  const space = ticks.length > 1 ? " " : "";
  return `${ticks}${space}${line}${space}${ticks}`;
}

/** Returns enough backticks that nothing in the text can close them. */
export function backticksAround(text: string, minimum: number): string {
  const runs: readonly string[] = text.match(/`+/g) ?? [];
  return "`".repeat(runs.reduce((count, run) => Math.max(count, run.length + 1), minimum));
}

/** Longer hints aren't our own, and are escaped entirely. */
const maxHintLength = 1_000;

/** Escapes a hint like `escapeMarkdown`, but text in backticks stays code. */
export function hintText(hint: string): string {
  if (hint.length > maxHintLength) return escapeMarkdown(hint);
  // `split` puts the captured code at the odd indexes.
  return hint
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 1 ? codeSpan(part) || " " : escapeBetween(part)))
    .join("")
    .trim();
}

/** Escapes the text between two code spans, keeping a leading and a trailing space. */
function escapeBetween(text: string): string {
  const [before, after] = [/^\s/, /\s$/].map((space) => (space.test(text) ? " " : ""));
  return text.trim() === "" ? (before ?? "") : `${before}${escapeMarkdown(text)}${after}`;
}
