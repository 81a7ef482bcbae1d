import type { FileChange } from "./compare-file.ts";

/** The share of lines that a renamed file must keep. Git has the same threshold. */
const minSimilarity = 0.5;
/** With more candidate pairs than this, only identical files are detected as renames. */
const maxPairs = 10_000;

/** Detects renames by pairing each added file with the most similar removed file, as Git does. */
export function pairRenames(changes: readonly FileChange[]): readonly FileChange[] {
  const added = changes.filter(({ base }) => base === undefined);
  const removed = changes.filter(({ head }) => head === undefined);
  const candidates = added.length * removed.length > maxPairs ? pairEqual(added, removed) : pairSimilar(added, removed);

  const replacements = new Map<FileChange, readonly FileChange[]>();
  for (const { now, old } of candidates) {
    if (replacements.has(now) || replacements.has(old)) continue;

    // The addition becomes the rename, and the removal is dropped.
    replacements.set(now, [{ ...now, base: old.base }]);
    replacements.set(old, []);
  }
  return changes.flatMap((change) => replacements.get(change) ?? change);
}

function pairEqual(added: readonly FileChange[], removed: readonly FileChange[]) {
  const byText = Map.groupBy(removed, textOf);
  return added.flatMap((now) => (byText.get(textOf(now))?.splice(0, 1) ?? []).map((old) => ({ now, old })));
}

/** Lists the pairs that are similar enough, most similar first. A matching file name breaks ties. */
function pairSimilar(added: readonly FileChange[], removed: readonly FileChange[]) {
  const [addedFiles = [], removedFiles = []] = [added, removed].map((side) => side.map(describe));
  const pairs = addedFiles.flatMap((now) =>
    removedFiles.map((old) => ({
      now: now.change,
      old: old.change,
      score: similarity(now.lines, old.lines),
      hasSameName: Number(now.name === old.name),
    })),
  );
  return pairs
    .filter(({ score }) => score >= minSimilarity)
    .sort((a, b) => b.score - a.score || b.hasSameName - a.hasSameName);
}

function similarity(lines: ReadonlySet<string>, others: ReadonlySet<string>): number {
  return [...lines].filter((line) => others.has(line)).length / Math.max(lines.size, others.size);
}

/** Returns a file's name up to its first dot, and its nonblank lines. An empty file counts as one empty line. */
function describe(change: FileChange) {
  const name = /([^/.]*)[^/]*$/.exec((change.head ?? change.base)?.path ?? "")?.[1];
  return { change, name, lines: new Set(textOf(change).match(/\S.*/g) ?? [""]) };
}

const textOf = ({ head, base }: FileChange) => (head ?? base)?.text ?? "";
