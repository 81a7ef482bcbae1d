import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { blobId } from "../../shared/blob-id.ts";
import { withUnixLineEnds } from "../../shared/decode-text.ts";
import { UserError } from "../../shared/errors.ts";
import { gitEntryKind } from "../../shared/git-entry-kind.ts";
import { type GitEntry, isInRepository, readEntry, runGit } from "./git.ts";
import { readBlob } from "./read-blob.ts";

/**
 * Limits a working tree to what Git's index has. Ignored files, local edits and decrypted copies can hold secrets.
 * A folder outside a repository is returned as it is.
 *
 * @param edited collects the paths that were read from the index because the working tree has another text
 * @throws UserError `layout_unknown` if Git lists no file
 */
export async function onlyTracked(
  root: string,
  files: RepositoryFiles,
  edited?: Set<string>,
): Promise<RepositoryFiles> {
  if (!isInRepository(root)) return files;
  const index = await readIndex(root);

  const readContent = async (entry: GitEntry) => {
    // Most files are unchanged, and a partial clone may not have their objects.
    const text = entry.kind === "file" ? await files.read(entry.path) : undefined;
    if (text !== undefined && blobId(text) === entry.id) return text;

    const staged = await readBlob(root, entry);
    if (text !== undefined && withUnixLineEnds(text) !== withUnixLineEnds(staged)) edited?.add(entry.path);
    return staged;
  };

  return {
    revision: files.revision,
    list: async (directory, options) => (await files.list(directory, options)).filter((path) => index.has(path)),
    read: (path) => readEntry(path, index, readContent),
  };
}

/** Lists the files that Git neither tracks nor ignores. A folder outside a repository has none. */
export async function listUntracked(root: string): Promise<readonly string[]> {
  if (!isInRepository(root)) return [];
  const listed = await runGit(root, ["ls-files", "--others", "--exclude-standard", "-z"]);
  return listed?.match(/[^\0]+/g) ?? [];
}

async function readIndex(root: string): Promise<ReadonlyMap<string, GitEntry>> {
  const listed = await runGit(root, ["ls-files", "--stage", "-z"]);
  if (!listed) {
    throw new UserError("Cannot find the nodes: Git tracks no file in this folder", {
      code: "layout_unknown",
      hint: "Add the Talos configs with git add. Untracked files aren't read, because they may hold secrets.",
    });
  }

  // Each entry is `<mode> <blob ID> <stage>\t<path>\0`.
  const entries = [...listed.matchAll(/(\d+) (\w+) \d\t([^\0]+)/g)];
  return new Map(entries.map(([, mode = "", id = "", path = ""]) => [path, { path, id, kind: gitEntryKind(mode) }]));
}
