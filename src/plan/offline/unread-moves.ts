/** Detects patches moved from a folder that only an older tool or older settings read, so they don't look new. */

import { posix } from "node:path";
import { belongsToNeighbor } from "../../desired/cluster/neighbors.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { mayBeTalosFile, talosFileKind } from "../../desired/config/talos-files.ts";
import { readTexts } from "../../desired/layouts/read-texts.ts";
import { readFileChanges } from "../../diff/files/read-file-changes.ts";
import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { selectsAll } from "../open-revision.ts";
import type { PlanRequest } from "../plan-request.ts";

interface Move {
  readonly from: string;
  readonly to: string;
  /** The file's contents in the base revision. */
  readonly text: string;
}

/**
 * Finds the files that no node read on the base, and that move with their whole folder to where the nodes read them.
 *
 * For example, topf renamed `patches/` to `all/`. But a move from `disabled/` into an `all/` that already has
 * patches doesn't count, because it turns a patch on.
 * @param readPaths the files that were read to build the nodes, in either revision
 */
export async function findUnreadMoves(
  { cluster, files, committed: head = files, base, selectors }: PlanRequest,
  readPaths: ReadonlySet<string>,
  { signal }: { readonly signal: AbortSignal },
): Promise<readonly Move[]> {
  // The nodes that aren't selected read other files.
  if (base === undefined || !selectsAll(cluster, selectors)) return [];

  const [basePaths, headPaths] = [new Set(await base.list("", { signal })), new Set(await head.list("", { signal }))];
  const added = [...readPaths].filter((path) => headPaths.has(path) && !basePaths.has(path));
  if (added.length === 0) return [];

  const unread = [...basePaths].filter((path) => !readPaths.has(path) && mayBeTalosFile(path));
  const keptFolders = new Set(unread.filter((path) => headPaths.has(path)).map(posix.dirname));
  const removed = unread.filter((path) => !keptFolders.has(posix.dirname(path)) && !belongsToNeighbor(cluster, path));
  if (removed.length === 0) return [];

  const { changes } = await readFileChanges([...added, ...removed], { head, base }, { used: readPaths }, { signal });
  const moves = changes.flatMap(({ head, base }) =>
    head && base ? { from: base.path, to: head.path, text: base.text } : [],
  );

  const baseTextsInUse = await readTexts(
    { files: base, signal },
    [...readPaths].filter((path) => basePaths.has(path)),
  );
  const patchesInUse = [...baseTextsInUse].flatMap(([path, text]) =>
    talosFileKind(path, text) === "config" ? path : [],
  );
  return moves.filter((move) => !patchesInUse.some((path) => isBelow(targetOf(move), path)));
}

/** Finds the folder that a file moves into, such as `all` for `disabled/gpu/a.yaml` → `all/gpu/a.yaml`. */
function targetOf({ from, to }: Move): string {
  let [source, target] = [posix.dirname(from), posix.dirname(to)];
  while (source !== target && posix.basename(source) === posix.basename(target)) {
    [source, target] = [posix.dirname(source), posix.dirname(target)];
  }
  return target;
}

const isBelow = (folder: string, path: string) => !posix.relative(`/${folder}`, `/${path}`).startsWith("../");

/** Returns a view of the base that also has the moved files at their new paths. */
export function withMoves(base: RepositoryFiles, moves: readonly Move[]): RepositoryFiles {
  const texts = new Map(moves.map(({ to, text }) => [to, text]));
  return {
    ...base,
    read: async (path, options) => texts.get(path) ?? base.read(path, options),
    async list(folder, options) {
      const moved = [...texts.keys()].filter((path) => isBelow(folder, path));
      return [...(await base.list(folder, options)), ...moved].sort();
    },
  };
}

/** Notes the assumption that the moved files were in use. Git doesn't show which folders the user's tool read. */
export function noteMoves(moves: readonly Move[]): Note {
  const folders = shortList([...new Set(moves.map(({ from }) => `${posix.dirname(from)}/`))], 3);
  return {
    code: "patches_moved",
    severity: "info",
    message: `This diff assumes that the files in ${folders} were already in use before their move`,
    hint: "If your tool didn't read that folder, all of their settings are new to the nodes.",
  };
}
