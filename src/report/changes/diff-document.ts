import type { SafeDocumentDiff } from "../../diff/redaction/redacted.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";
import type { Step } from "./align-children.ts";
import type { SignedLine } from "./compare-lines.ts";
import { type DiffLine, diffLines, type Edit, sectionDepthOf } from "./diff-lines.ts";
import { contextLines } from "./fold-text.ts";

/** Consecutive changed lines of one value, with their context. A multi-line text can have several blocks. */
export interface DiffBlock {
  /** The block's position in its document. */
  readonly index: number;
  readonly edit: Edit;
  readonly lines: readonly [DiffLine, ...DiffLine[]];
  /** The number of its section, which is a key such as `machine.network` or an edited text. Context never crosses sections. */
  readonly section: number;
  /** At most `contextLines` unchanged lines. In a text, all lines that `foldText` has kept. */
  readonly before: readonly SignedLine[];
  readonly after: readonly SignedLine[];
  /** The number of unchanged lines since the previous block of the section. Zero in a text, which is never split. */
  readonly gap: number;
}

/** Splits a document's diff into blocks of changed lines. */
export function diffDocument(document: SafeDocumentDiff): readonly DiffBlock[] {
  const depth = sectionDepthOf(document.id);
  const sectionOf = ({ kind, path }: DiffLine) =>
    kind === "text" ? path : formatPath(path.slice(0, depth).map(({ key }) => key));
  const sections = groupConsecutive(diffLines(document), (previous, next) => sectionOf(previous) === sectionOf(next));
  const blocks = sections.flatMap((lines, section) => splitSection(lines).map((block) => ({ ...block, section })));
  return blocks.map((block, index) => ({ ...block, index }));
}

/** Returns the path of the map, list or text that contains a block's lines. */
export function parentOf({ lines: [{ kind, path }] }: DiffBlock): readonly Step[] {
  return kind === "text" ? path : path.slice(0, -1);
}

function splitSection(sectionLines: readonly DiffLine[]): readonly Omit<DiffBlock, "index" | "section">[] {
  const isText = sectionLines[0]?.kind === "text";
  const runs = groupConsecutive(
    sectionLines,
    (previous, next) => previous.edit === next.edit && (next.edit === undefined || previous.path === next.path),
  );
  const contextAt = (index: number) => runs[index]?.filter(({ edit }) => edit === undefined) ?? [];

  return runs.flatMap((lines, index) => {
    const { edit } = lines[0];
    if (edit === undefined) return [];

    const [before, after] = [contextAt(index - 1), contextAt(index + 1)];
    if (isText) return { edit, lines, before, after, gap: 0 };

    const context = { before: before.slice(-contextLines), after: after.slice(0, contextLines), gap: before.length };
    return { edit, lines, ...context };
  });
}
