import type { SafeDocumentDiff } from "../../diff/redaction/redacted.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";
import { type DiffLine, diffLines, type Edit, sectionDepthOf } from "./diff-lines.ts";

/** Consecutive changed lines of one edit, with their context. An edit of a multi-line text can have several blocks. */
export interface DiffBlock {
  /** The block's position in its document. */
  readonly index: number;
  readonly edit: Edit;
  readonly lines: readonly DiffLine[];
  /** Such as `machine.network`, or empty outside the root document. Context never crosses sections. */
  readonly section: string;
  /** At most `contextLines` unchanged lines. */
  readonly before: readonly DiffLine[];
  readonly after: readonly DiffLine[];
  /** The number of unchanged lines since the previous block of the section. */
  readonly gap: number;
}

const contextLines = 3;

/** Splits a document's diff into blocks of changed lines. */
export function diffDocument(document: SafeDocumentDiff): readonly DiffBlock[] {
  const depth = sectionDepthOf(document.id);
  const sectionOf = ({ path }: DiffLine) => formatPath(path.slice(0, depth).map(({ key }) => key));
  const sections = groupConsecutive(diffLines(document), (previous, next) => sectionOf(previous) === sectionOf(next));
  const blocks = sections.flatMap((lines) => splitSection(lines, sectionOf(lines[0])));
  return blocks.map((block, index) => ({ ...block, index }));
}

function splitSection(sectionLines: readonly DiffLine[], section: string): readonly Omit<DiffBlock, "index">[] {
  const runs = groupConsecutive(sectionLines, (previous, next) => previous.edit === next.edit);
  const contextAt = (index: number) => runs[index]?.filter(({ edit }) => edit === undefined) ?? [];

  return runs.flatMap((lines, index) => {
    const { edit } = lines[0];
    if (edit === undefined) return [];

    const [before, after] = [contextAt(index - 1), contextAt(index + 1)];
    const context = { before: before.slice(-contextLines), after: after.slice(0, contextLines), gap: before.length };
    return { edit, lines, section, ...context };
  });
}
