import type { SafeChange, SafeDocumentDiff } from "../../diff/redaction/redacted.ts";
import { type ConfigPath, formatPath } from "../../talos/tree/config-node.ts";
import { compareLines } from "./compare-lines.ts";
import { encodeDocument } from "./encode-document.ts";
import type { OutlineLine } from "./outline-yaml.ts";

/** The lines of one changed value, with their context. */
export interface DiffBlock {
  readonly removed: readonly OutlineLine[];
  readonly added: readonly OutlineLine[];
  /** At most `contextLines` unchanged lines. */
  readonly before: readonly OutlineLine[];
  readonly after: readonly OutlineLine[];
  /** The number of unchanged lines since the previous block. */
  readonly gap: number;
  readonly changes: readonly SafeChange[];
}

export const contextLines = 3;

/** Splits a document's diff into blocks of lines. Each change is assigned to the block that shows it. */
export function diffDocument(document: SafeDocumentDiff): readonly DiffBlock[] {
  const { live, desired } = encodeDocument(document);
  const runs = diffLines(live, desired);
  // An added or removed document stays one block.
  const blocks = document.kind === "changed" ? runs.flatMap(splitRun).map((run) => withinSection(run, document)) : runs;
  const changes = assignChanges(document.changes, blocks);
  return blocks.map((block, index) => ({ ...block, changes: changes[index] ?? [] }));
}

/**
 * Checks whether a block belongs only to the other part of a plan that `splitPlan` divided.
 *
 * A block with lines from both parts is shown in both.
 */
export function isShownElsewhere(block: DiffBlock, { changes, elsewhere = [] }: SafeDocumentDiff): boolean {
  const touches = ({ path }: SafeChange) =>
    [...block.removed, ...block.added].some((line) => isAtOrBelow(line.path, path) || isAtOrBelow(path, line.path));
  return block.changes.length === 0 && elsewhere.some(touches) && !changes.some(touches);
}

type LineBlock = Omit<DiffBlock, "changes">;

function diffLines(live: readonly OutlineLine[], desired: readonly OutlineLine[]): readonly LineBlock[] {
  const blocks: LineBlock[] = [];
  let equal: readonly OutlineLine[] = [];
  let current: (Pick<LineBlock, "before" | "gap"> & { removed: OutlineLine[]; added: OutlineLine[] }) | undefined;
  const finish = (after: readonly OutlineLine[]) => {
    if (current !== undefined) blocks.push({ ...current, after: after.slice(0, contextLines) });
    current = undefined;
  };

  for (const part of compareLines(live, desired)) {
    if (part.kind === "equal") {
      finish(part.lines);
      equal = part.lines;
      continue;
    }
    current ??= { removed: [], added: [], before: equal.slice(-contextLines), gap: equal.length };
    current[part.kind] = current[part.kind].concat(part.lines);
  }
  finish([]);
  return blocks;
}

/**
 * Splits adjacent changed lines into one block per value, so that nodes can share a change even if the next line
 * differs. A run with multi-line text isn't split.
 *
 * For example, the run `-a: 1`, `-b: 1`, `+a: 2`, `+b: 2` becomes one block for `a` and one for `b`.
 */
function splitRun(run: LineBlock): readonly LineBlock[] {
  const oldPaths = run.removed.map((line) => formatPath(line.path));
  const newPaths = run.added.map((line) => formatPath(line.path));
  const hasMultiLineText = new Set(oldPaths).size < oldPaths.length || new Set(newPaths).size < newPaths.length;
  if (hasMultiLineText) return [run];

  const positions = new Map(newPaths.map((path, index) => [path, index]));
  const values: { path: ConfigPath; removed: OutlineLine[]; added: OutlineLine[] }[] = [];
  const add = (line: OutlineLine | undefined, side: "removed" | "added") => {
    if (line === undefined) return;
    const last = values.at(-1);
    if (last !== undefined && isAtOrBelow(line.path, last.path)) last[side].push(line);
    else values.push({ path: line.path, removed: [], added: [], [side]: [line] });
  };

  // Interleave the sides, so that each removed line is followed by the added line with its path (-1 if there is none).
  let nextAdded = 0;
  for (const [index, line] of run.removed.entries()) {
    const replacementIndex = positions.get(oldPaths[index] ?? "") ?? -1;
    for (; nextAdded < replacementIndex; nextAdded += 1) add(run.added[nextAdded], "added");
    add(line, "removed");
    if (replacementIndex === nextAdded) {
      add(run.added[nextAdded], "added");
      nextAdded += 1;
    }
  }
  for (; nextAdded < run.added.length; nextAdded += 1) add(run.added[nextAdded], "added");

  return values.map(({ removed, added }, index) => ({
    removed,
    added,
    before: index === 0 ? run.before : [],
    after: index === values.length - 1 ? run.after : [],
    gap: index === 0 ? run.gap : 0,
  }));
}

/** Removes context lines from other sections. They are only adjacent because the root (v1alpha1) document is pruned. */
function withinSection(block: LineBlock, document: SafeDocumentDiff): LineBlock {
  const changed = [...block.removed, ...block.added];
  const isOtherSection = (line: OutlineLine, beside: OutlineLine | undefined) =>
    beside !== undefined && sectionOf(document, line) !== sectionOf(document, beside);
  const lastForeignBefore = block.before.findLastIndex((line) => isOtherSection(line, changed[0]));
  const firstForeignAfter = block.after.findIndex((line) => isOtherSection(line, changed.at(-1)));
  return {
    ...block,
    before: block.before.slice(lastForeignBefore + 1),
    after: block.after.slice(0, firstForeignAfter < 0 ? undefined : firstForeignAfter),
  };
}

/** Names the section of a line, such as `machine.network`. Only the root document, which has no kind, has sections. */
export function sectionOf(document: SafeDocumentDiff, line: OutlineLine): string {
  return document.id.kind === undefined ? formatPath(line.path.slice(0, 2)) : "";
}

function isAtOrBelow(path: ConfigPath, above: ConfigPath): boolean {
  return path.length >= above.length && above.every((step, index) => path[index] === step);
}

function assignChanges(changes: readonly SafeChange[], blocks: readonly LineBlock[]): readonly SafeChange[][] {
  const inAdded = blockByPath(blocks, (block) => block.added);
  const inRemoved = blockByPath(blocks, (block) => block.removed);
  const assigned = blocks.map((): SafeChange[] => []);
  for (const change of changes) {
    const path = formatPath(change.path);
    const [preferredSide, otherSide] = change.kind === "removed" ? [inRemoved, inAdded] : [inAdded, inRemoved];
    // A change that matches no line goes to the first block, so that it is still counted.
    const index = preferredSide.get(path) ?? otherSide.get(path) ?? 0;
    assigned[index]?.push(change);
  }
  return assigned;
}

/** Maps every path at or above a changed line to the index of the first block with such a line. */
function blockByPath(
  blocks: readonly LineBlock[],
  linesOf: (block: LineBlock) => readonly OutlineLine[],
): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (const [index, block] of blocks.entries()) {
    for (const { path } of linesOf(block)) {
      for (const above of pathsAtOrAbove(path)) if (!found.has(above)) found.set(above, index);
    }
  }
  return found;
}

function pathsAtOrAbove(path: ConfigPath): readonly string[] {
  return path.map((_, index) => formatPath(path.slice(0, path.length - index)));
}
