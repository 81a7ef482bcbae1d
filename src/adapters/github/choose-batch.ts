/** Chooses files to prefetch. A template requests its includes one by one, which would otherwise cost a call each. */
import { posix } from "node:path";
import { isLikelyFile } from "../../shared/likely-files.ts";
import type { TreeEntry } from "./list-tree.ts";

interface Candidates {
  /** The files that callers have already requested. */
  readonly waiting: readonly TreeEntry[];
  /** Entries that haven't been read yet. */
  readonly others: readonly TreeEntry[];
  /** How many files a batch can have. */
  readonly size: number;
  /** Whether to fill the rest of the batch with unrelated files. */
  readonly fillsUp: boolean;
}

const maxBatchBytes = 4 * 1024 * 1024;

/** The largest file that GitHub's GraphQL API returns in full. */
const maxTextBytes = 512_000;

const binaryFilePattern = /\.(png|jpe?g|gif|svg|webp|ico|pdf|mp4|woff2?|ttf|zip|t?gz|xz|zst|iso|bin)$/i;

/** Chooses the files for one call: `file`, then other requested files, then those most likely to be needed next. */
export function chooseBatch(file: TreeEntry, candidates: Candidates): readonly TreeEntry[] {
  const { waiting, size } = candidates;
  const batch = new Map<string, TreeEntry>();
  let bytes = 0;

  for (const entry of [file, ...waiting, ...rankAround(file, candidates)]) {
    if (batch.size === size) break;
    if (batch.has(entry.sha) || bytes + entry.bytes > maxBatchBytes) continue;

    batch.set(entry.sha, entry);
    bytes += entry.bytes;
  }
  return [...batch.values()];
}

/**
 * Ranks files for prefetching: siblings of `file`, likely config files, then by closeness to `file` and to the root.
 */
function rankAround(file: TreeEntry, { others, fillsUp }: Candidates): readonly TreeEntry[] {
  const texts = others.filter(
    ({ kind, path, bytes }) => kind === "file" && bytes <= maxTextBytes && !binaryFilePattern.test(path),
  );
  const folder = posix.dirname(file.path);

  const ranked = texts.map((entry) => ({
    entry,
    isSibling: posix.dirname(entry.path) === folder,
    isLikely: isLikelyFile(entry.path),
    sharedFolders: countSharedFolders(entry.path, folder),
    depth: entry.path.split("/").length,
  }));
  return ranked
    .filter(({ isLikely, sharedFolders }) => isLikely || sharedFolders > 0 || fillsUp)
    .sort(
      (a, b) =>
        Number(b.isSibling) - Number(a.isSibling) ||
        Number(b.isLikely) - Number(a.isLikely) ||
        b.sharedFolders - a.sharedFolders ||
        a.depth - b.depth,
    )
    .map(({ entry }) => entry);
}

/** Counts the leading folders that both have in common: 1 for `talos/nodes/a.yaml` and `talos/patches`. */
function countSharedFolders(path: string, folder: string): number {
  const names = folder.split("/");
  return path.split("/").findIndex((name, index) => name !== names[index]);
}
