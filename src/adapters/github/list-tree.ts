/** Lists the files of a commit. That takes one call, unless the commit has more than 100,000 files and folders. */

import { UserError } from "../../shared/errors.ts";
import { type GitEntryKind, gitEntryKind } from "../../shared/git-entry-kind.ts";
import { once } from "../../shared/memoize.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { limitSingleRead } from "./rate-limit.ts";

export interface TreeEntry {
  readonly path: string;
  readonly kind: GitEntryKind;
  readonly sha: string;
  readonly bytes: number;
}

export interface Tree {
  find(path: string, options: GitHubCallOptions): Promise<TreeEntry | undefined>;
  /** All entries below a directory, at any depth, sorted by path; `""` is the root. */
  below(directory: string, options: GitHubCallOptions): Promise<readonly TreeEntry[]>;
  /** The entries that have been listed so far. */
  known(): readonly TreeEntry[];
}

interface Listing {
  /** The entries, with paths relative to the listed folder. */
  readonly entries: readonly TreeEntry[];
  /** False if the listing only has direct children, because GitHub truncated the recursive listing. */
  readonly isDeep: boolean;
}

/** Listings by the id of a commit or folder. Two commits share the folders that didn't change. */
const listings = new WeakMap<GitHub, Map<string, Promise<Listing>>>();

// The most folders to list separately, at one API call each.
const maxFolders = 500;

/** Opens the tree of a commit. If it is too large for one call, its folders are listed when they are needed. */
export function openTree(github: GitHub, revision: string): Tree {
  const entriesByPath = new Map<string, TreeEntry>();
  // Maps each folder that still has to be listed to its SHA. Paths end with a slash, and "" is the root.
  const pendingFolders = new Map([["", revision]]);
  let listedFolders = 0;

  const listFolder = async (folder: string, sha: string, options: GitHubCallOptions) => {
    const read = () => listOnce(github, sha, options);
    const { entries, isDeep } = await (folder === "" ? read() : limitSingleRead(github, read, options));
    // A concurrent call may have added this folder's entries in the meantime.
    if (!pendingFolders.delete(folder)) return;

    listedFolders += 1;
    for (const entry of entries) {
      const path = `${folder}${entry.path}`;
      entriesByPath.set(path, { ...entry, path });
      if (!isDeep && entry.kind === "directory") pendingFolders.set(`${path}/`, entry.sha);
    }
  };

  const listAll = async (isNeeded: (folder: string) => boolean, options: GitHubCallOptions): Promise<void> => {
    const needed = [...pendingFolders].filter(([folder]) => isNeeded(folder));
    if (needed.length === 0) return;
    if (listedFolders + needed.length > maxFolders) throw tooManyFolders();

    await Promise.all(needed.map(([folder, sha]) => listFolder(folder, sha, options)));
    await listAll(isNeeded, options);
  };

  return {
    async find(path, options) {
      await listAll((folder) => path.startsWith(folder), options);
      return entriesByPath.get(path);
    },
    async below(directory, options) {
      const prefix = directory === "" ? "" : `${directory}/`;
      await listAll((folder) => prefix.startsWith(folder) || folder.startsWith(prefix), options);
      return [...entriesByPath.values()]
        .filter(({ path }) => path.startsWith(prefix))
        .sort((a, b) => (a.path < b.path ? -1 : 1));
    },
    known: () => [...entriesByPath.values()],
  };
}

function listOnce(github: GitHub, sha: string, options: GitHubCallOptions): Promise<Listing> {
  const cache = once(listings, github, () => new Map<string, Promise<Listing>>());
  const listing = once(cache, sha, () => list(github, sha, options));
  // Don't cache a failure.
  listing.catch(() => cache.delete(sha));
  return listing;
}

async function list(github: GitHub, sha: string, options: GitHubCallOptions): Promise<Listing> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const read = async (recursive: "1" | undefined) => {
    const call = onceFound(() => rest.git.getTree({ ...repo, tree_sha: sha, recursive }));
    return (await awaitApi(call, `list the files of ${sha.slice(0, 12)}`, "contents: read")).data;
  };

  const deep = await read("1");
  const { tree } = deep.truncated ? await read(undefined) : deep;
  const entries = tree.map(({ path, mode, sha, size = 0 }) => ({ path, kind: gitEntryKind(mode), sha, bytes: size }));
  return { entries, isDeep: !deep.truncated };
}

function tooManyFolders(): UserError {
  return new UserError("Cannot list the files: the repository has too many folders", {
    code: "config_invalid",
    hint: "Narrow the paths in the settings to the folders with the cluster's config.",
  });
}
