/** Turns neighboring blocks into a hunk: its lines with their context, and a breadcrumb that says where they are. */
import type { SafeChange } from "../../diff/redaction/redacted.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import type { Step } from "./align-children.ts";
import type { SignedLine } from "./compare-lines.ts";
import type { DiffBlock } from "./diff-document.ts";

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

/** Describes blocks whose context lines touch as one hunk. */
export function describeHunk(blocks: readonly SharedBlock[]): Hunk {
  const lines = blocks.flatMap(({ lines, before, after, gap }, position) => {
    // Don't repeat context that the previous block already showed.
    const contextLength = position === 0 ? before.length : Math.max(0, gap - (blocks[position - 1]?.after.length ?? 0));
    return [...before.slice(before.length - contextLength), ...lines, ...after];
  });
  const edits = new Set(blocks.flatMap(({ copies }) => copies.map(({ edit }) => edit)));
  return {
    breadcrumb: breadcrumbOf(blocks),
    lines: dedent(trimContext(lines)),
    changes: [...edits].flatMap(({ changes }) => changes),
  };
}

/** Formats the path that encloses the changed lines, and names each list item that has one name on all nodes. */
function breadcrumbOf(blocks: readonly SharedBlock[]): string {
  const path = enclosingPath(blocks.flatMap(({ lines }) => lines.map((line) => line.path)));
  const copies = blocks.flatMap((block) => block.copies);
  const names = path.flatMap(({ name }, depth) =>
    name !== undefined && copies.every(({ lines }) => lines[0]?.path[depth]?.name === name) ? name : [],
  );

  const breadcrumb = formatPath(path.map(({ key }) => key));
  return names.length === 0 ? breadcrumb : `${breadcrumb} (${names.join(", ")})`;
}

/** Returns the path of the deepest map or list that contains all the values. */
function enclosingPath(paths: readonly (readonly Step[])[]): readonly Step[] {
  const parents = paths.map((path) => path.slice(0, -1));
  const [first = []] = parents;
  const firstMismatch = first.findIndex((step, depth) => parents.some((parent) => parent[depth] !== step));
  return firstMismatch < 0 ? first : first.slice(0, firstMismatch);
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

/** Returns the column after a line's indentation and list dashes. */
function columnOf(line: SignedLine): number {
  return /^ *(?:- )*/.exec(line.text)?.[0].length ?? 0;
}

function dedent(lines: readonly SignedLine[]): readonly SignedLine[] {
  const indents = lines.filter((line) => line.text.trim() !== "").map((line) => line.text.search(/\S/));
  const indent = smallest(indents);
  return lines.map((line) => ({ sign: line.sign, text: line.text.slice(indent) }));
}

function smallest(numbers: readonly number[]): number {
  return numbers.reduce((least, number) => Math.min(least, number), Number.POSITIVE_INFINITY);
}
