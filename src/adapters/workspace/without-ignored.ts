import { realpath } from "node:fs/promises";
import { join, posix, relative, sep } from "node:path";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { gitEntryKind } from "../../shared/git-entry-kind.ts";
import { once } from "../../shared/memoize.ts";
import { cannotList, runGit } from "./git.ts";

/**
 * Hides the files that Git ignores from a working tree, because ignored files can hold decrypted secrets.
 * Like a commit, the result doesn't change: each file and each folder is only read once.
 */
export async function withoutIgnored(folder: string, files: RepositoryFiles): Promise<RepositoryFiles> {
  const { paths, unmodifiedIds } = await listWorkingTree(folder);
  // Git lists a link or a submodule, but not the files below it.
  const isListedOrBelowListed = (path: string): boolean =>
    paths.has(path) || (path.lastIndexOf("/") > 0 && isListedOrBelowListed(posix.dirname(path)));
  const root = await realpath(folder);

  const readListed = async (path: string) => {
    const text = isListedOrBelowListed(posix.normalize(path)) ? await files.read(path) : undefined;
    if (text === undefined) return undefined;

    // A tracked link can point to an ignored file, or to its folder.
    const target = relative(root, await realpath(join(folder, path)));
    return isListedOrBelowListed(target.split(sep).join("/")) ? text : undefined;
  };
  const listListed = async (directory: string, links: boolean) =>
    (await files.list(directory, { links })).filter((path) => isListedOrBelowListed(path.replace(/\/$/, "")));

  // Callers share the results, so one caller's signal must not cancel them.
  const texts = new Map<string, Promise<string | undefined>>();
  const listings = new Map<string, Promise<readonly string[]>>();
  return {
    revision: files.revision,
    unmodifiedIds,
    async read(path, { signal } = {}) {
      signal?.throwIfAborted();
      return once(texts, path, () => readListed(path));
    },
    async list(directory, { signal, links = false } = {}) {
      signal?.throwIfAborted();
      return once(listings, `${links}:${directory}`, () => listListed(directory, links));
    },
  };
}

/** Captures the path in `? <path>\0`, which is untracked, or the tag, mode, ID and path in `H 100644 <id> 0\t<path>\0`. */
const entryPattern = /(?:\? |(\S) (\d+) (\w+) \d\t)([^\0]+)/g;

/** Lists the paths that Git doesn't ignore, and the IDs of the files that still have their staged content. */
async function listWorkingTree(folder: string) {
  const args = ["ls-files", "-z", "-v", "--stage", "--modified", "--others", "--exclude-standard"];
  const listed = await runGit(folder, args);
  if (listed === undefined) throw cannotList("the files of the working tree");

  const paths = new Set<string>();
  const unmodifiedIds = new Map<string, string>();
  for (const [, tag, mode = "", id = "", path = ""] of listed.matchAll(entryPattern)) {
    paths.add(path);
    // A modified file is listed again, with `C`. Other tags mark files that Git doesn't check, such as `skip-worktree`.
    if (tag === "H" && gitEntryKind(mode) === "file") unmodifiedIds.set(path, id);
    else unmodifiedIds.delete(path);
  }
  return { paths, unmodifiedIds };
}
