/** Markdown blocks and links. Callers escape untrusted text first. */
import { findHelp } from "../help-entries.ts";
import { backticksAround, codeSpan } from "./escape-markdown.ts";
import type { Piece, Wrapper } from "./pack-pieces.ts";

/** The URLs that a report links to. They are trusted, and never come from a pull request's content. */
export interface ReportContext {
  /** `https://github.com/owner/name`, for links to lines and commits. */
  readonly repositoryUrl?: string;
  readonly runUrl?: string;
  /** The URL of the `docs` folder at the action's own version. */
  readonly docsUrl?: string;
}

/** Makes a piece from finished Markdown. `name` is what the reader is told if it has to be omitted. */
export function paragraph(text: string, name: string): Piece {
  return { wrappers: [], text: `${text}\n\n`, name };
}

/** Renders a GitHub alert, such as `> [!WARNING]`. Empty paragraphs are skipped. */
export function alertBlock(
  type: "CAUTION" | "WARNING" | "IMPORTANT" | "NOTE",
  ...paragraphs: (string | undefined)[]
): string {
  const lines = `[!${type}]\n${paragraphs.filter(Boolean).join("\n\n")}`.split("\n");
  return lines.map((line) => `> ${line}`.trimEnd()).join("\n");
}

/** Joins items that are already escaped into a list. */
export function bulletList(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join("\n");
}

/** Writes escaped items as a list in a collapsed section, which can continue in the next comment. */
export function foldedList(title: string, items: readonly string[], name: string): readonly Piece[] {
  const wrappers = [{ open: `<details><summary>${title}</summary>\n\n`, close: "\n</details>\n\n" }];
  return items.map((item) => ({ wrappers, text: `- ${item}\n`, name }));
}

/** Puts text in a fence that the text can't close. */
export function codeBlock(text: string, language = ""): string {
  const { open, close } = codeFence(text, language);
  return `${open}${text}\n${close.trimEnd()}`;
}

/** Creates the fence for a code block that can continue in the next comment. */
export function codeFence(text: string, language: string): Wrapper {
  const ticks = backticksAround(text, 3);
  return { open: `${ticks}${language}\n`, close: `${ticks}\n\n` };
}

type Row = readonly string[];

/** Writes a table from cells that are already escaped. */
export function tableText(header: Row, rows: readonly Row[]): string {
  // An empty title becomes `| |`.
  const titleRow = rowText(header).replaceAll("  ", " ");
  return [titleRow, `|${"---|".repeat(header.length)}`, ...rows.map(rowText)].join("\n");
}

/** Writes a table that can continue in the next comment. */
export function tablePieces(header: Row, rows: readonly Row[]): readonly Piece[] {
  const wrappers = [{ open: `${tableText(header, [])}\n`, close: "\n" }];
  return rows.map((row) => ({ wrappers, text: `${rowText(row)}\n`, name: "table rows" }));
}

/** Renders a table row. Pipes are escaped, because they would end the cell even inside a code span. */
function rowText(cells: Row): string {
  return `| ${cells.map((cell) => cell.replace(/\\?\|/g, "\\|")).join(" | ")} |`;
}

/** Returns a sentence that links to the help for an error code. Undefined without a `docsUrl`. */
export function helpText(code: string, { docsUrl }: Pick<ReportContext, "docsUrl">): string | undefined {
  const { title, path } = findHelp(code);
  return docsUrl === undefined ? undefined : `For more help, see ${link(title, `${docsUrl}/${path}`)}.`;
}

/** Links to the guide for rotating keys, if one of these notes or findings refuses a key. Their hints can't have links. */
export function composeKeyHelp(
  problems: readonly { readonly code: string }[],
  context: ReportContext,
): readonly Piece[] {
  const text = problems.some(({ code }) => code === "key_in_use") ? helpText("key_in_use", context) : undefined;
  return text === undefined ? [] : [paragraph(text, "a link")];
}

/** Joins facts into a line of small print. */
export function footerLine(facts: readonly string[], { runUrl }: ReportContext): string {
  const all = runUrl === undefined ? facts : [...facts, link("workflow run", runUrl)];
  return all.length === 0 ? "" : `<sub>${all.join(" · ")}</sub>\n`;
}

/** Links the label to a trusted URL, if there is one. */
export function link(label: string, url: string | undefined): string {
  return url === undefined ? label : `[${label}](${url})`;
}

/** Shortens a commit's hash, and links to the commit. */
export function linkRevision(revision: string, { repositoryUrl }: ReportContext): string {
  if (!isCommit(revision)) return codeSpan(revision);
  return link(codeSpan(revision.slice(0, 7)), repositoryUrl && `${repositoryUrl}/commit/${revision}`);
}

/** Checks whether the revision is a full SHA-1 or SHA-256 hash. */
export function isCommit(revision: string): boolean {
  return /^[0-9a-f]{40}([0-9a-f]{24})?$/.test(revision);
}

/** Matches `https://host/path#anchor`, without a query or any character that could end a Markdown link. */
const plainUrl = /^https?:\/\/[\w.:-]+(\/[\w.~%+@-]+)*\/?(#[\w-]+)?$/;

/** Links the label to an untrusted URL, but only if that is a plain web address. */
export function safeLink(label: string, url: string | undefined): string {
  return url !== undefined && plainUrl.test(url) ? link(label, url) : label;
}

/** Writes `@alice @bob`. It leaves out bots, because `@renovate[bot]` would notify the user `renovate`. */
export function mention(logins: readonly string[]): string {
  return [...new Set(logins.filter(isPerson))].map((login) => `@${login}`).join(" ");
}

/** Checks whether a login can be mentioned. */
export function isPerson(login: string): boolean {
  return /^[\w-]{1,60}$/.test(login);
}
