/** Turns neighboring blocks into a hunk: its lines with their context, and a breadcrumb that says where they are. */
import type { SafeChange } from "../../diff/redaction/redacted.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import type { SignedLine } from "./compare-lines.ts";
import { type DiffBlock, parentOf } from "./diff-document.ts";
import { ellipsis } from "./fold-text.ts";

export interface Hunk {
  /** The enclosing keys and the names of their items: `machine.network.interfaces[1] (eth1)`. Empty at the top level. */
  readonly breadcrumb: string;
  readonly lines: readonly SignedLine[];
  /** The changes of all nodes that share the hunk, each with its own source line. */
  readonly changes: readonly SafeChange[];
}

/** The first node's block, with only the context that all of its nodes have in common. */
export interface SharedBlock extends DiffBlock {
  /** The block of each node. */
  readonly copies: readonly DiffBlock[];
}

/** The blocks of a hunk, which are all within the parent of the first one. */
type HunkBlocks = readonly [SharedBlock, ...SharedBlock[]];

/** Describes neighboring blocks as one hunk. Their context must not overlap. */
export function describeHunk(blocks: HunkBlocks): Hunk {
  const lines = blocks.flatMap(({ before, lines, after }) => [...before, ...lines, ...after]);
  const isText = blocks[0].lines[0].kind === "text";
  const edits = new Set(blocks.flatMap(({ copies }) => copies.map(({ edit }) => edit)));
  return {
    breadcrumb: breadcrumbOf(blocks),
    lines: dedent(isText ? lines : trimContext(lines)),
    changes: [...edits].flatMap(({ changes }) => changes),
  };
}

/** Formats the path that encloses the changed lines, and names each list item that has one name on all nodes. */
function breadcrumbOf(blocks: HunkBlocks): string {
  const [line] = blocks[0].lines;
  // The lines of a single item are its entries, so the item itself encloses them.
  const path = blocks.length === 1 && line.kind === "item" ? line.path : parentOf(blocks[0]);
  const copies = blocks.flatMap((block) => block.copies);
  const names = path.flatMap(({ name }, depth) =>
    name !== undefined && copies.every(({ lines }) => lines[0].path[depth]?.name === name) ? name : [],
  );

  const breadcrumb = formatPath(path.map(({ key }) => key));
  return names.length === 0 ? breadcrumb : `${breadcrumb} (${names.join(", ")})`;
}

/** Drops context that is indented less than the change: it belongs to other keys or repeats the breadcrumb. */
function trimContext(lines: readonly SignedLine[]): readonly SignedLine[] {
  const column = smallest(lines.filter((line) => line.sign !== " ").map(columnOf));
  const firstChange = lines.findIndex((line) => line.sign !== " ");
  const lastChange = lines.findLastIndex((line) => line.sign !== " ");
  const isOutside = (line: SignedLine) => columnOf(line) < column;

  const firstInside = lines.slice(0, firstChange).findLastIndex(isOutside) + 1;
  // Don't start in the middle of a sibling's branch.
  const from =
    firstInside + lines.slice(firstInside).findIndex((line) => line.sign !== " " || columnOf(line) === column);
  const trailingLength = lines.slice(lastChange + 1).findIndex(isOutside);
  return lines.slice(from, trailingLength < 0 ? undefined : lastChange + 1 + trailingLength);
}

/** Returns the column after a line's indentation and list dashes. The limit keeps the expression from overflowing. */
function columnOf(line: SignedLine): number {
  return /^ *(?:- ){0,100}/.exec(line.text)?.[0].length ?? 0;
}

function dedent(lines: readonly SignedLine[]): readonly SignedLine[] {
  const isIndented = ({ text }: SignedLine) => text !== ellipsis && text.trim() !== "";
  const indent = smallest(lines.filter(isIndented).map(({ text }) => text.search(/\S/)));
  return lines.map(({ sign, text }) => ({ sign, text: text === ellipsis ? text : text.slice(indent) }));
}

function smallest(numbers: readonly number[]): number {
  return numbers.reduce((least, number) => Math.min(least, number), Number.POSITIVE_INFINITY);
}
