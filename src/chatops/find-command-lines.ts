/**
 * Finds the commands at the start of a comment. Later text may be quoted, hidden or copied from an email, so it never
 * runs. Anyone can comment, so every step here must take linear time.
 */

import { readFormattedAbort, withoutFormatting } from "./read-formatted-abort.ts";

export interface CommentCommands {
  /** The commands that come before any other text, with ASCII spaces and dashes. */
  readonly lines: readonly string[];
  /** The first command further down that isn't quoted or fenced. It doesn't run, and its author is told why. */
  readonly misplaced?: string;
}

/** The most commands that are read from one comment. */
export const maxCommands = 10;
/** The most lines that are searched. Consecutive blank lines count as one. */
const maxLines = 2_000;

/** Case is ignored, because phones capitalize words. With a deeper indent, the line is a Markdown code block. */
const commandStart = /^ {0,3}\/talos(\s|$)/i;
/** Stopping is safe, so an abort may have any case and a reason. */
const abortStart = /^\/talos\s+\W?(abort|cancel)\b(?!\s+--(help|dry-run)$)/i;

/** Returns the commands that a comment asks to run. */
export function findCommandLines(comment: string): readonly string[] {
  return takeCommands(splitLines(comment)).commands;
}

/** Returns the commands that need a run or a reply, or undefined if the comment has none. */
export function scanComment(comment: string): CommentCommands | undefined {
  const { commands: lines, rest } = takeCommands(splitLines(comment));
  const misplaced = findMisplaced(rest);
  return lines.length > 0 || misplaced !== undefined ? { lines, misplaced } : undefined;
}

/** Lists a comment's aborts. An edit gets no reply, so a misplaced abort in an edited comment counts too. */
export function findAbortLines(comment: string, { isEdited }: { readonly isEdited: boolean }): readonly string[] {
  const { lines = [], misplaced = "" } = scanComment(comment) ?? {};
  return [...lines, isEdited ? misplaced : ""].filter((line) => /^\/talos abort( --cluster [\w.-]+)?$/.test(line));
}

/** Splits a comment into normalized lines. The `admit` job in the command workflow skips the same comments. */
function splitLines(comment: string): readonly string[] {
  // If the action uses a personal token, its own comments appear to come from a person.
  const isOwnComment = comment.startsWith("<!-- talos-chatops ");
  if (isOwnComment || !/\/talos/i.test(comment)) return [];

  const text = plainSpaces(comment).replace(/\r\n?/g, "\n");
  const lines = text.replace(/\n\s*\n/g, "\n\n").split("\n", maxLines);
  const commandInHtml = /^ {0,3}(<div>|<p>)?\/talos/i;
  return lines.flatMap((line) => (commandInHtml.test(line) ? splitAtHtml(line) : line)).slice(0, maxLines);
}

/** Removes the HTML that editors add to a line. Other tags stay, so that `sync <node>` doesn't sync every node. */
function splitAtHtml(line: string): readonly string[] {
  const text = line.replace(/<!--[^<>]*-->|<\/?(b|em|i|span|strong)>/gi, "");
  return text.split(/<\/?(?:br|div|p) ?\/?>/i).filter((part) => part.trim() !== "");
}

interface LeadingCommands {
  readonly commands: readonly string[];
  readonly rest: readonly string[];
}

/** Reads commands up to the first other text, and returns them with the remaining lines. */
function takeCommands(lines: readonly string[]): LeadingCommands {
  const abort = takeFormattedAbort(lines);
  if (abort !== undefined) return abort;

  const commands: string[] = [];
  for (const [index, line] of lines.entries()) {
    if (line.trim() === "") continue;
    // An open tag in a command may hide the next line.
    const mayBeHidden = /<[!a-z]/i.test(lines.slice(0, index).join());
    if (!commandStart.test(line) || mayBeHidden || commands.length === maxCommands)
      return { commands, rest: lines.slice(index) };

    commands.push(toCommand(line, lines.slice(index + 1)));
  }
  return { commands, rest: [] };
}

/** Reads a formatted abort that comes before any other text. No command runs after it, as it may be in open markup. */
function takeFormattedAbort(lines: readonly string[]): LeadingCommands | undefined {
  const isFence = (line = "") => /^ {0,3}(`{3,}|~{3,})\w*\s*$/.test(line);
  const index = lines.findIndex((line) => !isFence(line) && withoutFormatting(line) !== "");
  const [line = "", ...below] = lines.slice(index);

  const isInBlock = lines.slice(0, index).some(isFence);
  const isPlain = index === lines.findIndex((text) => text.trim() !== "") && abortStart.test(line.trim());
  if (isPlain || (isInBlock && !isFence(below[0]))) return undefined;

  const abort = toFormattedAbort(line, below);
  return abort === undefined ? undefined : { commands: [abort], rest: isInBlock ? below.slice(1) : below };
}

function toFormattedAbort(line: string, below: readonly string[] = []): string | undefined {
  const text = readFormattedAbort(line)?.replace(/ +/g, " ").trim();
  return text !== undefined && abortStart.test(text) ? toCommand(text, below) : undefined;
}

/**
 * Normalizes a command. Stray text is appended after a line break, so that `parseCommand` refuses the command.
 * `abort` and `reject` are exempt, and only take a `--cluster` flag that fills the next line.
 */
function toCommand(line: string, below: readonly string[] = []): string {
  const command = plainDashes(line.trim().replace(/^\/talos/i, "/talos"));
  const isAbort = abortStart.test(command);
  if (!isAbort && !/^\/talos\s+reject\b/.test(command)) return [command, ...findStrayText(below)].join("\n");

  // A reason can mention a cluster too, so the flag doesn't count after other words.
  const nextLine = plainDashes(below.find((text) => text.trim() !== "")?.slice(0, 300) ?? "");
  const [, cluster] =
    /^\S+\s+[`"*]?\w+[`"*]?\s+(?:--force\s+)?(?:`(?=[^ =]+[ =][^ ]+$))?--cluster[ =]+\W?([\w.-]*\w)/.exec(
      command.replaceAll("**", ""),
    ) ??
    /^[^\w>]*--cluster[ =]+\W?([\w.-]*\w)\W*$/.exec(withoutMarkup(nextLine)) ??
    [];
  const stop = isAbort ? "/talos abort" : command;
  return cluster === undefined || stop.includes("--cluster") ? stop : `${stop} --cluster ${cluster}`;
}

/** Returns at most one line: text in the command's own paragraph, or else a flag in the next paragraph. */
function findStrayText(below: readonly string[]): readonly string[] {
  const [own = "", ...others] = ["", ...below].join("\n").split("\n\n");
  const next = others.find((paragraph) => /\p{L}|@\d{7}/u.test(withoutMarkup(paragraph))) ?? "";
  const ownText = own.split("\n").filter((line) => line.trim() !== "" && !commandStart.test(line));
  return [...ownText, ...next.split("\n").filter(isFlagLine)].slice(0, 1);
}

const withoutMarkup = (text: string) => text.replace(/<[^<>]*>|\[x\]/gi, "");

/** Checks whether a line starts with a flag or `@<commit>`, or is only "Dry run". `—Alice` is a signature. */
function isFlagLine(line: string): boolean {
  const flagStart = /^\P{L}*((?<!\d|--)([\p{Pd}\u2212][a-z]|--[A-Z])|@(plan-)?[\da-f]{7,}\b)/u;
  return [flagStart, /^[^\p{L}#]*dry.?run[^\p{L}:]*$/iu].some((pattern) => pattern.test(withoutMarkup(line)));
}

/** Matches the start of a code fence, an HTML comment, or HTML that shows code or a quote. */
const blockStart = /^[\s\d.)*+-]*(?:(?<fence>`{3,}(?=[^`]*$)|~{3,})|<!--|<(?<tag>blockquote|code|pre)\b)/;
/** Matches the point from which the rest of a line may be quoted, code or hidden. */
const quoteOrCodeStart = /^( {0,3}>| {4}|\t)|`|~~~|<!--|<(blockquote|code|pre)\b/;
/** Matches the line below which a mail program such as Outlook appends the original message, without any `>`. */
const originalMessageStart = /^(_{20}|-{5,} ?\p{L}|From: )/u;

/** Finds a command that its author probably meant to run. This only decides on a reply, so it needn't be exact. */
function findMisplaced(lines: readonly string[]): string | undefined {
  let blockEnd: string | undefined;
  for (const line of lines) {
    if (blockEnd !== undefined) {
      if (line.includes(blockEnd)) blockEnd = undefined;
      continue;
    }

    if (originalMessageStart.test(line)) return undefined;

    const [ownText = ""] = line.replace(/`[^`]+`/g, "code").split(quoteOrCodeStart, 1);
    const command = [line, ...splitAtHtml(ownText)].find((part) => commandStart.test(part));
    const misplaced = command === undefined ? toFormattedAbort(line) : toCommand(command);
    if (misplaced !== undefined) return misplaced;
    blockEnd = endOfOpenBlock(line);
  }
  return undefined;
}

/** Searching a line for a fence takes time proportional to both lengths, so only this much of a fence is compared. */
const maxFenceLength = 32;

/** Returns the text that will close the block that a line leaves open, if there is such a block. */
function endOfOpenBlock(line: string): string | undefined {
  const groups = blockStart.exec(line)?.groups;
  if (groups === undefined) return undefined;

  const { fence, tag } = groups;
  const end = tag === undefined ? "-->" : `</${tag}>`;
  return fence?.slice(0, maxFenceLength) ?? (line.includes(end) ? undefined : end);
}

/** Replaces the Unicode spaces that phones and pasted text contain, and removes those without width. */
function plainSpaces(line: string): string {
  return line
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]|&nbsp;/g, " ")
    .replace(/[\u200b-\u200f\u2060\ufeff]/g, "");
}

/** Replaces typographic dashes by hyphens. `—force` was typed as `--force`. */
function plainDashes(line: string): string {
  return line.replace(/(^|\s)[\u2014\u2013](?=\w)/g, "$1--").replace(/[\u2010\u2011\u2012\u2212]/g, "-");
}
