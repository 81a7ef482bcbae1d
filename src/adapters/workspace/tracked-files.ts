import { posix } from "node:path";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { blobId } from "../../shared/blob-id.ts";
import { UserError } from "../../shared/errors.ts";
import { isInRepository, runGit } from "./git.ts";

interface IndexEntry {
  readonly isLink: boolean;
  readonly blob: string;
}

/**
 * Limits a working tree to what Git's index has. Ignored files, local edits and decrypted copies can hold secrets.
 * A folder outside a repository is returned as it is.
 *
 * @throws UserError `layout_unknown` if Git lists no file
 */
export async function onlyTracked(root: string, files: RepositoryFiles): Promise<RepositoryFiles> {
  if (!isInRepository(root)) return files;
  const index = await readIndex(root);

  const readEntry = async (path: string) => {
    const entry = index.get(path);
    if (entry === undefined) return undefined;

    // Most files are unchanged, and starting git for each would be slow.
    const text = entry.isLink ? undefined : await files.read(path);
    const isUnchanged = text !== undefined && blobId(text) === entry.blob;
    if (isUnchanged) return text;
    return runGit(root, ["cat-file", "blob", entry.blob]);
  };

  return {
    revision: files.revision,
    list: async (directory, options) => (await files.list(directory, options)).filter((path) => index.has(path)),
    async read(requestedPath) {
      const path = posix.normalize(requestedPath);
      const text = await readEntry(path);
      // A link's content is the path of its target.
      if (text && index.get(path)?.isLink) return readEntry(posix.join(path, "..", text));
      return text;
    },
  };
}

async function readIndex(root: string): Promise<ReadonlyMap<string, IndexEntry>> {
  const listed = await runGit(root, ["ls-files", "--stage", "-z"]);
  if (!listed) {
    throw new UserError("Cannot find the nodes: Git tracks no file in this folder", {
      code: "layout_unknown",
      hint: "Add the Talos configs with git add. Untracked files aren't read, because they may hold secrets.",
    });
  }

  // Each entry is `<mode> <blob ID> <stage>\t<path>\0`.
  const entries = [...listed.matchAll(/(\d+) (\w+) \d\t([^\0]+)/g)];
  return new Map(entries.map(([, mode, blob = "", path = ""]) => [path, { isLink: mode === "120000", blob }]));
}
