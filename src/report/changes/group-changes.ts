/**
 * Turns the nodes' diffs into hunks, and shows each change once for all nodes that share it.
 *
 * A block is one changed value, and a hunk joins neighboring blocks. For example, if all nodes get a sysctl and m01
 * also gets a label, there are two groups: all nodes with the sysctl's hunk, and m01 with the label's hunk.
 */

import type {
  SafeChange,
  SafeDocumentDiff,
  SafeDocumentId,
  SafePlan,
  SafeText,
} from "../../diff/redaction/redacted.ts";
import { once } from "../../shared/memoize.ts";
import { type ConfigPath, formatPath, nodeBelow } from "../../talos/tree/config-node.ts";
import { documentKey } from "../../talos/tree/machine-config.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";
import { contextLines, type DiffBlock, diffDocument, isShownElsewhere, sectionOf } from "./diff-document.ts";
import type { OutlineLine } from "./outline-yaml.ts";

export interface HunkLine {
  readonly sign: " " | "-" | "+";
  readonly text: string;
}

export interface Hunk {
  /** The enclosing keys, such as `machine.sysctls`. Empty at the top level. */
  readonly breadcrumb: string;
  readonly lines: readonly HunkLine[];
  readonly changes: readonly SafeChange[];
}

export interface DocumentHunks {
  readonly id: SafeDocumentId;
  readonly kind: SafeDocumentDiff["kind"];
  readonly hunks: readonly Hunk[];
}

/** The changes that exactly these nodes share. */
export interface ChangeGroup {
  readonly nodes: readonly SafeText[];
  readonly documents: readonly DocumentHunks[];
  readonly changes: number;
  readonly added: number;
  readonly removed: number;
}

/** The cached groups of each plan, which is rendered for the comment, the check run and the job summary. */
const groupCache = new WeakMap<SafePlan, readonly ChangeGroup[]>();

/** Groups changes so that a shared change is shown once. The group with the most nodes comes first. */
export function groupChanges(plan: SafePlan): readonly ChangeGroup[] {
  return once(groupCache, plan, () => findGroups(plan));
}

function findGroups(plan: SafePlan): readonly ChangeGroup[] {
  const groups = Map.groupBy(collectBlocks(plan), (block) => JSON.stringify(block.nodes));
  return [...groups.values()].map(describeGroup).sort((a, b) => b.nodes.length - a.nodes.length);
}

/** Splits the diff of a single document into hunks. */
export function hunksOf(document: SafeDocumentDiff): DocumentHunks {
  const blocks = diffDocument(document).map((block, index): SharedBlock => {
    return { document, nodes: [], index, block, before: block.before, after: block.after };
  });
  return { id: document.id, kind: document.kind, hunks: joinNeighbors(blocks).map(describeHunk) };
}

interface SharedBlock {
  readonly document: SafeDocumentDiff;
  readonly nodes: SafeText[];
  /** The block's position in the first node's document. */
  readonly index: number;
  readonly block: DiffBlock;
  /** The context that all the nodes have in common. Show these lines, because those in `block` are the first node's. */
  before: readonly OutlineLine[];
  after: readonly OutlineLine[];
}

function collectBlocks(plan: SafePlan): readonly SharedBlock[] {
  const shared = new Map<string, SharedBlock>();
  for (const node of plan.nodes) {
    // The config of a removed node isn't worth reviewing.
    if (node.kind !== "changed" || node.presence === "removed") continue;
    for (const document of node.documents) {
      for (const [index, block] of diffDocument(document).entries()) {
        if (isShownElsewhere(block, document)) continue;
        const key = blockKey(document, block);
        const existing = shared.get(key);
        if (existing === undefined) {
          shared.set(key, { document, nodes: [node.name], index, block, before: block.before, after: block.after });
        } else addNode(existing, node.name, block);
      }
    }
  }
  return [...shared.values()];
}

function blockKey(document: SafeDocumentDiff, block: DiffBlock): string {
  const side = (lines: DiffBlock["added"]) => lines.map((line) => [formatPath(line.path), line.text]);
  return JSON.stringify([documentKey(document.id), document.kind, side(block.removed), side(block.added)]);
}

function addNode(shared: SharedBlock, name: SafeText, block: DiffBlock): void {
  shared.nodes.push(name);
  shared.before = commonStart(shared.before.toReversed(), block.before.toReversed()).toReversed();
  shared.after = commonStart(shared.after, block.after);
}

function commonStart(a: readonly OutlineLine[], b: readonly OutlineLine[]): OutlineLine[] {
  const firstMismatch = a.findIndex((line, index) => line.text !== b[index]?.text);
  return a.slice(0, firstMismatch < 0 ? a.length : firstMismatch);
}

function describeGroup(blocks: readonly SharedBlock[]): ChangeGroup {
  const byDocument = Map.groupBy(blocks, (block) => block.document);
  const documents = [...byDocument].map(([document, ofDocument]) => ({
    id: document.id,
    kind: document.kind,
    hunks: joinNeighbors(ofDocument).map(describeHunk),
  }));
  return {
    nodes: blocks[0]?.nodes ?? [],
    documents,
    changes: blocks.flatMap(({ block }) => block.changes).length,
    added: blocks.flatMap(({ block }) => block.added).length,
    removed: blocks.flatMap(({ block }) => block.removed).length,
  };
}

/** Groups blocks into hunks. Blocks of the same section share a hunk if their context lines touch. */
function joinNeighbors(blocks: readonly SharedBlock[]): readonly SharedBlock[][] {
  const touches = (previous: SharedBlock, next: SharedBlock) =>
    next.index === previous.index + 1 &&
    section(next) === section(previous) &&
    next.block.gap <= Math.min(previous.after.length + next.before.length, 2 * contextLines);
  return groupConsecutive(blocks, touches);
}

function section({ document, block }: SharedBlock): string {
  const [line] = [...block.removed, ...block.added];
  return line === undefined ? "" : sectionOf(document, line);
}

function describeHunk(blocks: readonly SharedBlock[]): Hunk {
  const paths = blocks.flatMap(({ block }) => [...block.removed, ...block.added].map((line) => line.path));
  const lines: HunkLine[] = [];
  for (const [position, { block, before, after }] of blocks.entries()) {
    // Don't repeat context that the previous block already showed.
    const contextLength =
      position === 0 ? before.length : Math.max(0, block.gap - (blocks[position - 1]?.after.length ?? 0));
    lines.push(...withSign(" ", before.slice(before.length - contextLength)));
    lines.push(...withSign("-", block.removed), ...withSign("+", block.added), ...withSign(" ", after));
  }
  return {
    breadcrumb: breadcrumbOf(enclosingPath(paths), blocks[0]?.document),
    lines: dedent(trimContext(lines)),
    changes: blocks.flatMap(({ block }) => block.changes),
  };
}

/** Formats a hunk's path. Adds the file's name for an entry of `machine.files`, because the lines don't show it. */
function breadcrumbOf(path: ConfigPath, document: SafeDocumentDiff | undefined): string {
  const breadcrumb = formatPath(path);
  if (!/^machine\.files\[\d+\]$/.test(breadcrumb)) return breadcrumb;
  const [live, desired] = [document?.live, document?.desired].map((root) => {
    const file = nodeBelow(root, [...path, "path"]);
    return file?.kind === "scalar" ? file.text : "";
  });
  return live === desired && /^[\w./-]{1,200}$/.test(live ?? "") ? `${breadcrumb} (${live})` : breadcrumb;
}

function withSign(sign: HunkLine["sign"], lines: readonly OutlineLine[]): HunkLine[] {
  return lines.map(({ text }) => ({ sign, text }));
}

/** Drops context that is indented less than the change: it belongs to other keys or repeats the breadcrumb. */
function trimContext(lines: readonly HunkLine[]): readonly HunkLine[] {
  const column = smallest(lines.filter((line) => line.sign !== " ").map(columnOf));
  const firstChange = lines.findIndex((line) => line.sign !== " ");
  const lastChange = lines.findLastIndex((line) => line.sign !== " ");
  const isOutside = (line: HunkLine) => columnOf(line) < column;

  const firstInside = lines.slice(0, firstChange).findLastIndex(isOutside) + 1;
  // Don't start in the middle of a sibling's branch.
  const from =
    firstInside + lines.slice(firstInside).findIndex((line) => line.sign !== " " || columnOf(line) === column);
  const trailingLength = lines.slice(lastChange + 1).findIndex(isOutside);
  return lines.slice(from, trailingLength < 0 ? undefined : lastChange + 1 + trailingLength);
}

/** Returns the column after a line's indentation and list dashes. */
function columnOf(line: HunkLine): number {
  return /^ *(?:- )*/.exec(line.text)?.[0].length ?? 0;
}

/** Returns the deepest path that contains all changed lines. */
function enclosingPath(paths: readonly ConfigPath[]): ConfigPath {
  const [first = [], ...others] = paths;
  const firstMismatch = first.findIndex((step, index) => others.some((path) => path[index] !== step));
  const common = firstMismatch < 0 ? first : first.slice(0, firstMismatch);
  const isItselfChanged = common.length > 0 && paths.some((path) => path.length === common.length);
  return isItselfChanged ? common.slice(0, -1) : common;
}

function dedent(lines: readonly HunkLine[]): readonly HunkLine[] {
  const indents = lines.filter((line) => line.text.trim() !== "").map((line) => line.text.search(/\S/));
  const indent = smallest(indents);
  return lines.map((line) => ({ sign: line.sign, text: line.text.slice(indent) }));
}

function smallest(numbers: readonly number[]): number {
  return numbers.reduce((least, number) => Math.min(least, number), Number.POSITIVE_INFINITY);
}
