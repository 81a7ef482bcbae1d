/** Tables with a row for each node. In a large cluster, nodes with identical cells share a row. */

import { logText, plural, shortList } from "../../shared/plain-text.ts";
import { codeSpan } from "./escape-markdown.ts";
import { groupConsecutive } from "./group-consecutive.ts";
import { tablePieces } from "./markdown.ts";
import type { Piece, Wrapper } from "./pack-pieces.ts";
import { alignColumns, type Cell, paint, type TerminalOptions, wrapText } from "./terminal.ts";

/** Up to this many nodes, each has its own row. */
const maxSingleRows = 20;

/** Checks whether there are too many nodes to show them one by one. */
export function isLarge(nodes: readonly unknown[]): boolean {
  return nodes.length > maxSingleRows;
}

export interface NamedRow<Value> {
  /** Redacted, but not escaped. */
  readonly name: string;
  /** The columns after the name. */
  readonly cells: readonly Value[];
  /** The node's position in the execution order, which becomes the first column. */
  readonly position?: string;
}

interface RowGroup<Value> {
  readonly names: readonly string[];
  readonly cells: readonly Value[];
  /** The cell of the position column, such as `["3–40"]`. Empty if the table has no such column. */
  readonly positions: readonly string[];
}

function groupRows<Value>(rows: readonly NamedRow<Value>[], isGrouped: boolean): readonly RowGroup<Value>[] {
  const groups = Map.groupBy(rows, ({ cells }, index) => (isGrouped ? JSON.stringify(cells) : index));
  return [...groups.values()].map((group) => {
    const ends = new Set([group.at(0)?.position, group.at(-1)?.position].filter((end) => end !== undefined));
    return {
      names: group.map(({ name }) => name),
      cells: group[0]?.cells ?? [],
      positions: ends.size === 0 ? [] : [[...ends].join("–")],
    };
  });
}

/** The most names or ranges in a cell. Longer lists go into a collapsed section below the table. */
const maxInCell = 3;

/**
 * Writes the table as Markdown, with every node's name in it or folded below it.
 *
 * @param header includes the columns of the position and the name
 */
export function composeNodeTable(
  header: readonly string[],
  rows: readonly NamedRow<string>[],
  { isGrouped = isLarge(rows) } = {},
): readonly Piece[] {
  const groups = groupRows(rows, isGrouped);
  const table = groups.map(({ names, cells, positions }) => [...positions, nameCell(names), ...cells]);
  return [...tablePieces(header, table), ...foldNames(groups.map(({ names }) => names))];
}

function nameCell(names: readonly string[]): string {
  if (names.length === 1) return namesText(names);
  return `**${plural(names.length, "node")}**<br>${namesText(names)}`;
}

/** Names the first few nodes or ranges in Markdown. `foldNames` has the rest. */
export function namesText(names: readonly string[]): string {
  const ranges = nameRanges(names, codeSpan);
  return ranges.length <= maxInCell ? ranges.join(", ") : shortList(sortNames(names).map(codeSpan), maxInCell - 1);
}

/** Lists the groups that `namesText` doesn't name completely, in a collapsed section. */
export function foldNames(groups: readonly (readonly string[])[]): readonly Piece[] {
  const details = { open: "<details><summary>All names</summary>\n\n", close: "</details>\n\n" };
  return groups.flatMap((names) => {
    if (nameRanges(names, codeSpan).length <= maxInCell) return [];
    return namePieces(`**${plural(names.length, "node")}:**`, names, details);
  });
}

const namesPerPiece = 50;

/** Writes a paragraph of names that can continue in the next comment. */
export function namePieces(lead: string, names: readonly string[], around: Wrapper): readonly Piece[] {
  const ranges = nameRanges(names, codeSpan);
  const wrappers = [around, { open: lead, close: "\n\n" }];

  return Array.from({ length: Math.ceil(ranges.length / namesPerPiece) }, (_, index) => {
    const end = (index + 1) * namesPerPiece;
    const text = ` ${ranges.slice(end - namesPerPiece, end).join(", ")}${end < ranges.length ? "," : ""}`;
    return { wrappers, text, name: "the names of the nodes" };
  });
}

/**
 * Lays out the table for a terminal. The names of a group follow its row.
 *
 * @param titles includes the column of the name
 */
export function terminalNodeTable(
  rows: readonly NamedRow<Cell>[],
  options: TerminalOptions,
  titles?: readonly Cell[],
): string {
  const groups = groupRows(rows, isLarge(rows));
  const table = groups.map(({ names, cells, positions }) => {
    const name = names.length === 1 ? logText(names[0] ?? "") : plural(names.length, "node");
    return [...positions.map((text) => ({ text })), { text: name }, ...cells];
  });

  const lines = alignColumns(titles ? [titles, ...table] : table, options).split("\n");
  if (groups.length === rows.length) return lines.join("\n");

  const header = lines.splice(0, titles ? 1 : 0);
  const body = groups.flatMap(({ names }, index) => {
    const list = wrapText(`      ${nameRanges(names, logText).join(", ")}`, options.width, "      ");
    return names.length === 1 ? [lines[index]] : [lines[index], paint(list, "dim", options)];
  });
  return [...header, ...body].join("\n");
}

/** Names all nodes: a few in their order, and many as ranges. */
export function listNames<Name extends string>(names: readonly Name[], write: (name: Name) => string): string {
  return (isLarge(names) ? nameRanges(names, write) : names.map((name) => write(name))).join(", ");
}

const minRangeLength = 4;

/** Sorts the names, and writes those that count up without a gap as a range: `w-01 to w-40`. */
function nameRanges<Name extends string>(names: readonly Name[], write: (name: Name) => string): readonly string[] {
  const runs = groupConsecutive(sortNames(names), (previous, next) => next === nextName(previous));

  return runs.flatMap((run) => {
    const written = run.map((name) => write(name));
    return run.length < minRangeLength ? written : `${written.at(0)} to ${written.at(-1)}`;
  });
}

/** Increments the number at the end of a name: `w-09` becomes `w-10`. Undefined if there is no number. */
function nextName(name: string): string | undefined {
  const digits = /\d{1,9}$/.exec(name)?.[0];
  return digits && name.slice(0, -digits.length) + String(Number(digits) + 1).padStart(digits.length, "0");
}

let collator: Intl.Collator | undefined;

function sortNames<Name extends string>(names: readonly Name[]): readonly Name[] {
  if (names.length < 2) return names;

  // Create the collator lazily, because loading its rules takes several milliseconds.
  collator ??= new Intl.Collator("en", { numeric: true });
  return names.toSorted(collator.compare);
}
