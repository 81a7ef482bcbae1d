/**
 * Finds the commands at the start of a comment. Later text may be quoted, hidden or copied from an email, so it never
 * runs. Anyone can comment, so every step here must take linear time.
 */

export interface CommentCommands {
  /** The commands that come before any other text, with ASCII spaces and dashes. */
  readonly lines: readonly string[];
  /** The first command further down that isn't quoted or fenced. It doesn't run, and its author is told why. */
  readonly misplaced?: string;
}

/** The most commands that are read from one comment. */
export const maxCommands = 10;

/** Case is ignored, because phones capitalize words. With a deeper indent, the line is a Markdown code block. */
const commandStart = /^ {0,3}\/talos(\s|$)/i;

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

/** Checks whether a command line is `abort` or its alias, without the cost of parsing the line. */
export function isAbortLine(line: string): boolean {
  return /^\/talos\s+(abort|cancel)\b/.test(line);
}

/** Splits a comment into normalized lines. The `admit` job in the command workflow skips the same comments. */
function splitLines(comment: string): readonly string[] {
  // If the action uses a personal token, its own comments appear to come from a person.
  const isOwnComment = comment.startsWith("<!-- talos-chatops ");
  if (isOwnComment || !/\/talos/i.test(comment)) return [];

  const text = plainSpaces(comment).replace(/^ {0,3}\/talos.*/gim, withoutHtml);
  return plainDashes(text).split(/\r\n?|\n/);
}

/** Removes the HTML that editors add to a line. Other tags stay, so that `sync <node>` doesn't sync every node. */
function withoutHtml(line: string): string {
  return line.replace(/<!--[^<>]*-->|<\/?(b|em|i|span|strong)>/gi, "").replace(/<\/?(br|div|p) ?\/?>/gi, "\n");
}

/** Reads commands up to the first other text, and returns them with the remaining lines. */
function takeCommands(lines: readonly string[]) {
  const commands: string[] = [];
  for (const [index, line] of lines.entries()) {
    if (line.trim() === "") continue;

    const isCommand = commandStart.test(line);
    const isContinuation = !isCommand && commands.length > 0 && continuesCommand(line, lines[index - 1] ?? "");
    if (isContinuation) commands.push(`${commands.pop()} ${line.trim()}`);
    else if (isCommand && commands.length < maxCommands) commands.push(toCommand(line));
    else return { commands, rest: lines.slice(index) };
  }
  return { commands, rest: [] };
}

function toCommand(line: string): string {
  return line.trim().replace(/^\/talos/i, "/talos");
}

/** Matches a line that starts with a flag, `@<commit>` or `@plan-<id>`, even in backticks or as a list item. */
const leadingFlag = /^\s*([-+*] )?[`*_"'(\\]*(--?[a-z]|@(plan-)?[\da-f]{7,}\b)/i;
/** Matches a line that has a flag further on, and isn't a quote or an HTML comment. */
const laterFlag = /^(?!\s*(>|<!--)).*[^\w-]--[a-z]/i;

/**
 * Checks whether a line has flags that slipped off the command above it, such as `--dry-run` or `talos-m02 --dry-run`.
 * If the line turns out to be prose, the command is refused, which is safer than running it without a flag.
 */
function continuesCommand(line: string, lineAbove: string): boolean {
  if (leadingFlag.test(line)) return true;
  // `abort` takes no arguments, and "I forgot --dry-run" is a likely reason for it.
  return lineAbove.trim() !== "" && !isAbortLine(toCommand(lineAbove)) && laterFlag.test(line);
}

/** Matches the start of a code fence, an HTML comment, or HTML that shows code or a quote. */
const blockStart = /^[\s\d.)*+-]*(?:(?<fence>`{3,}(?=[^`]*$)|~{3,})|<!--|<(?<tag>blockquote|code|pre)\b)/;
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

    if (commandStart.test(line)) return toCommand(line);
    if (originalMessageStart.test(line)) return undefined;
    blockEnd = endOfOpenBlock(line);
  }
  return undefined;
}

/** Returns the text that will close the block that a line leaves open, if there is such a block. */
function endOfOpenBlock(line: string): string | undefined {
  const groups = blockStart.exec(line)?.groups;
  if (groups === undefined) return undefined;

  const { fence, tag } = groups;
  const end = tag === undefined ? "-->" : `</${tag}>`;
  return fence ?? (line.includes(end) ? undefined : end);
}

/**
 * Replaces Unicode spaces by plain ones, and removes those without width.
 *
 * Phones and word processors write no-break spaces; a byte order mark may come from a paste.
 */
function plainSpaces(line: string): string {
  return line
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]|&nbsp;/g, " ")
    .replace(/\u200b|\u200c|\u200d|\u2060|\ufeff/g, "");
}

/** Replaces typographic dashes by hyphens. `—force` was typed as `--force`. */
function plainDashes(line: string): string {
  return line.replace(/(^|\s)[\u2014\u2013](?=\w)/g, "$1--").replace(/[\u2010\u2011\u2012\u2212]/g, "-");
}
