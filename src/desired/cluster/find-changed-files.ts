import { blobId } from "../../shared/blob-id.ts";
import { UserError } from "../../shared/errors.ts";
import type { RepositoryFiles } from "./repository-files.ts";

interface ChangeOptions {
  /** Selects the paths to compare. In a working tree, a selected file may have to be read to compute its blob ID. */
  readonly includes: (path: string) => boolean;
  readonly signal?: AbortSignal;
}

/** Lists the added, removed and changed files between two revisions, sorted. Commits are compared by blob ID alone. */
export async function findChangedFiles(
  base: RepositoryFiles,
  head: RepositoryFiles,
  options: ChangeOptions,
): Promise<readonly string[]> {
  const [before, after] = await Promise.all([idsOf(base, options), idsOf(head, options)]);
  const paths = [...new Set([...before.keys(), ...after.keys()])];
  return paths.filter((path) => before.get(path) !== after.get(path) && options.includes(path)).sort();
}

async function idsOf(files: RepositoryFiles, { includes, signal }: ChangeOptions) {
  if (files.ids) return files.ids({ signal });

  const ids = new Map<string, string | symbol>(files.unmodifiedIds);
  for (const path of (await files.list("", { signal })).filter((listed) => !ids.has(listed) && includes(listed))) {
    try {
      const text = await files.read(path, { signal });
      if (text !== undefined) ids.set(path, blobId(text));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      // A unique symbol makes an unreadable file count as changed.
      ids.set(path, Symbol("unreadable"));
    }
  }
  return ids;
}
