/**
 * Turns the nodes' diffs into hunks, and shows each edit once for all nodes that share it.
 *
 * An edit is usually one changed value, and a hunk joins neighboring edits. For example, if all nodes get a sysctl and
 * m01 also gets a label, there are two groups: all nodes with the sysctl's hunk, and m01 with the label's hunk.
 */

import type { SafeDocumentDiff, SafeDocumentId, SafePlan, SafeText } from "../../diff/redaction/redacted.ts";
import { once } from "../../shared/memoize.ts";
import { documentKey } from "../../talos/tree/machine-config.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";
import { describeHunk, type Hunk, type SharedBlock } from "./describe-hunk.ts";
import { type DiffBlock, diffDocument } from "./diff-document.ts";
import type { DiffLine } from "./diff-lines.ts";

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

/** Splits the diff of a single document into hunks. */
export function hunksOf(document: SafeDocumentDiff): DocumentHunks {
  const blocks = diffDocument(document).map((block) => ({ ...block, copies: [block] }));
  return describeDocument(document, blocks);
}

/** An edit of one node. */
interface NodeEdit {
  readonly node: SafeText;
  readonly document: SafeDocumentDiff;
  readonly blocks: readonly DiffBlock[];
  readonly changes: number;
}

/** The first node's edit, and all nodes that have the same edit. */
interface SharedEdit extends NodeEdit {
  readonly nodes: readonly SafeText[];
  readonly blocks: readonly SharedBlock[];
}

function findGroups(plan: SafePlan): readonly ChangeGroup[] {
  const edits = plan.nodes.flatMap((node) => {
    // The config of a removed node isn't worth reviewing.
    if (node.kind !== "changed" || node.presence === "removed") return [];
    return withKeys(node.documents.flatMap((document) => listEdits(node.name, document)));
  });

  const sharedEdits = [...Map.groupBy(edits, ({ key }) => key).values()].flatMap(shareEdit);
  const groups = Map.groupBy(sharedEdits, ({ nodes }) => JSON.stringify(nodes));
  return [...groups.values()].map(describeGroup).sort((a, b) => b.nodes.length - a.nodes.length);
}

/** Lists a document's edits. If `splitPlan` has divided the changes, an edit is shown in each part that it touches. */
function listEdits(node: SafeText, document: SafeDocumentDiff): readonly NodeEdit[] {
  const inThisPart = new Set(document.changes);
  return [...Map.groupBy(diffDocument(document), ({ edit }) => edit)].flatMap(([edit, blocks]) => {
    const changes = edit.changes.filter((change) => inThisPart.has(change)).length;
    return changes === 0 ? [] : { node, document, blocks, changes };
  });
}

/**
 * Gives each edit of a node a key, which another node's edit only has if it changes the same lines in the same place.
 * Equal edits are numbered, because two documents with secret names can look the same.
 */
function withKeys(edits: readonly NodeEdit[]): readonly (NodeEdit & { readonly key: string })[] {
  const occurrences = new Map<string, number>();
  return edits.map((edit) => {
    const { document, blocks } = edit;
    const lines = blocks.map((block) => block.lines.map(identifyLine));
    const content = JSON.stringify([documentKey(document.id), document.kind, lines]);

    const occurrence = (occurrences.get(content) ?? 0) + 1;
    occurrences.set(content, occurrence);
    return { ...edit, key: `${occurrence} ${content}` };
  });
}

function identifyLine({ path, position, sign, text }: DiffLine): unknown {
  return [path.map(({ key }) => key), position, sign, text];
}

function shareEdit(edits: readonly NodeEdit[]): readonly SharedEdit[] {
  return edits.slice(0, 1).map((first) => {
    const blocks = first.blocks.map((block, position) => {
      const copies = edits.flatMap((edit) => edit.blocks[position] ?? []);
      const before = commonStart(copies.map((copy) => copy.before.toReversed())).toReversed();
      return { ...block, copies, before, after: commonStart(copies.map((copy) => copy.after)) };
    });
    return { ...first, nodes: edits.map(({ node }) => node), blocks };
  });
}

function commonStart([first = [], ...others]: readonly (readonly DiffLine[])[]): readonly DiffLine[] {
  const firstMismatch = first.findIndex(({ text }, index) => others.some((other) => other[index]?.text !== text));
  return firstMismatch < 0 ? first : first.slice(0, firstMismatch);
}

function describeGroup(edits: readonly SharedEdit[]): ChangeGroup {
  const blocksOf = (some: readonly SharedEdit[]) => some.flatMap(({ blocks }) => blocks);
  const byDocument = Map.groupBy(edits, ({ document }) => document);
  const lines = blocksOf(edits).flatMap((block) => block.lines);
  return {
    nodes: edits[0]?.nodes ?? [],
    documents: [...byDocument].map(([document, ofDocument]) => describeDocument(document, blocksOf(ofDocument))),
    changes: edits.reduce((sum, { changes }) => sum + changes, 0),
    added: lines.filter(({ sign }) => sign === "+").length,
    removed: lines.filter(({ sign }) => sign === "-").length,
  };
}

/** Groups blocks into hunks. Blocks of the same section share a hunk if their context lines touch. */
function describeDocument({ id, kind }: SafeDocumentDiff, blocks: readonly SharedBlock[]): DocumentHunks {
  const touches = (previous: SharedBlock, next: SharedBlock) =>
    next.index === previous.index + 1 &&
    next.section === previous.section &&
    next.gap <= previous.after.length + next.before.length;
  return { id, kind, hunks: groupConsecutive(blocks, touches).map(describeHunk) };
}
