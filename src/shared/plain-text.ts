/** Escapes control and format characters (ANSI, bidi, zero-width) as `\u{202e}`. Keeps line feeds and tabs. */
export function visibleText(text: string): string {
  return text
    .replaceAll("\r\n", "\n")
    .toWellFormed()
    .replace(invisibleCharacters, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}

// Cc (without \n and \t), Cf, line and paragraph separators, fillers that render as nothing.
const invisibleCharacters = /[\p{Cf}\u2028\u2029\u115f\u1160\u3164\uffa0]|(?![\n\t])\p{Cc}/gu;

/**
 * Escapes text for a GitHub Actions log, so that it can't inject workflow commands.
 *
 * The runner reads `##[name]` anywhere, and `::name::value` at the start of a line, where wrapping can put any word.
 * @see https://docs.github.com/actions/reference/workflow-commands-for-github-actions
 */
export function logText(text: string): string {
  return visibleText(text)
    .replace(/(^|\s):(?=:[^\n]*?::)/g, "$1\\u{3a}")
    .replace(/##(?=\[)/g, "#\\u{23}");
}

/** Collapses all white space, including line breaks, into single spaces. */
export function singleLine(text: string): string {
  return text.replace(/\s+/g, " ").trim();
}

/** Truncates the text and says how much is missing. */
export function cutText(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  return `${text.slice(0, maxLength).toWellFormed()} … (${text.length - maxLength} more characters)`;
}

/** Writes a count with its noun: `1 node`, `2 nodes`. */
export function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Returns the first `max` items, or all items if only one would be omitted, because "and 1 more" saves no space. */
export function firstFew<Item>(items: readonly Item[], max: number): readonly Item[] {
  return items.length > max + 1 ? items.slice(0, max) : items;
}

/** Keeps the first lines, and replaces the rest with a line such as `and 3 more`. */
export function shortLines(lines: readonly string[], max: number): readonly string[] {
  const shown = firstFew(lines, max);
  return shown.length < lines.length ? [...shown, `and ${lines.length - shown.length} more`] : lines;
}

/** Joins the first items and counts the rest: `a, b and 3 more` */
export function shortList(items: readonly string[], max: number, separator = ", "): string {
  const shown = firstFew(items, max);
  return shown.join(separator) + (shown.length < items.length ? ` and ${items.length - shown.length} more` : "");
}

/** Formats a node's role for display. */
export function roleText(role = ""): string {
  return role === "controlplane" ? "control plane" : role;
}

/**
 * Formats a duration in the two largest units: `42 s`, `3 min 5 s`, `1 h 2 min`. Less than a second is shown as `1 s`.
 */
export function durationText(ms: number): string {
  const seconds = Math.max(ms > 0 ? 1 : 0, Math.round(ms / 1000));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return inTwoUnits(minutes, "min", seconds % 60, "s");
  return inTwoUnits(Math.floor(minutes / 60), "h", minutes % 60, "min");
}

function inTwoUnits(greater: number, unit: string, rest: number, restUnit: string): string {
  return rest === 0 ? `${greater} ${unit}` : `${greater} ${unit} ${rest} ${restUnit}`;
}

/** Spells out a configured duration in one unit, for a sentence: `90 seconds`, `10 minutes`, `2 hours`. */
export function durationInWords(seconds: number): string {
  if (seconds < 120 && seconds !== 60) return plural(seconds, "second");

  const minutes = Math.round(seconds / 60);
  return minutes % 60 === 0 ? plural(minutes / 60, "hour") : plural(minutes, "minute");
}

/** How many characters `underlineWord` shows before the word and in total, so that the line fits on a phone. */
const excerptLength = { before: 40, total: 100 };

/** Returns the line, with `^^^^` below one word. Needs a monospace font. */
export function underlineWord(line: string, { offset, length }: { offset: number; length: number }): string {
  const start = offset > excerptLength.total - excerptLength.before ? offset - excerptLength.before : 0;
  const excerpt = line.slice(start, start + excerptLength.total);
  const before = `${start > 0 ? "…" : ""}${visibleOnOneLine(line.slice(start, offset))}`;
  const word = visibleOnOneLine(line.slice(offset, Math.min(offset + length, start + excerptLength.total)));
  const after = visibleOnOneLine(excerpt.slice(offset + length - start));
  const ellipsis = start + excerptLength.total < line.length ? "…" : "";

  const mark = " ".repeat([...before].length) + "^".repeat(Math.max(1, [...word].length));
  return [`${before}${word}${after}${ellipsis}`.trimEnd(), mark].join("\n");
}

function visibleOnOneLine(text: string): string {
  return visibleText(text).replace(/[\n\t]/g, " ");
}

/** Formats a size in the largest unit that fits. */
export function bytesText(bytes: number): string {
  const units = ["B", "KiB", "MiB", "GiB"] as const;
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const amount = bytes / 1024 ** power;
  return `${power === 0 ? amount : amount.toFixed(1)} ${units[power]}`;
}

/** Formats a size in decimal units, as on a disk's label. */
export function diskSizeText(bytes: number): string {
  return bytes < 1e9 ? `${Math.round(bytes / 1e6)} MB` : `${Math.round(bytes / 1e9)} GB`;
}

/** Escapes invisible characters, joins the lines, and truncates the result to `maxLength` characters. */
export function shorten(text: string, maxLength: number): string {
  const line = singleLine(visibleText(text));
  return line.length <= maxLength ? line : `${line.slice(0, maxLength - 1).toWellFormed()}…`;
}

/** Shortens an id of 64 digits, such as a schematic's. */
export function shortId(id: string): string {
  return `${id.slice(0, 8)}…`;
}
