import { blobId } from "../../shared/blob-id.ts";
import { UserError } from "../../shared/errors.ts";
import type { RepositoryFiles } from "./repository-files.ts";

interface ChangeOptions {
  /** Limits the answer to these paths. A folder on disk has no ids, so each of them is read there. */
  readonly includes: (path: string) => boolean;
  readonly signal?: AbortSignal;
}

/** Lists the files that were added, removed or changed between two revisions, sorted. It reads no file of a commit. */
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

  const ids = new Map<string, string | symbol>();
  for (const path of (await files.list("", { signal })).filter(includes)) {
    try {
      const text = await files.read(path, { signal });
      if (text !== undefined) ids.set(path, blobId(text));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      // Nothing shows that it is unchanged.
      ids.set(path, Symbol("unreadable"));
    }
  }
  return ids;
}
