/** Reads the files of one commit through the API. There is no checkout, so a pull request's code never runs. */
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { UserError } from "../../shared/errors.ts";
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { openTree, type TreeEntry } from "./list-tree.ts";
import { readBlob } from "./read-blobs.ts";

export interface FileLimits {
  /** The size limit for one file. */
  readonly maxBytes: number;
  /** The most files to read from one commit. */
  readonly maxFiles: number;
}

const defaultLimits: FileLimits = { maxBytes: 1024 * 1024, maxFiles: 10_000 };

/** The size limit for all files read from one commit, as a multiple of `maxBytes`. */
const maxLargeFiles = 256;

/**
 * Opens the files of a commit through GitHub's API, without a checkout. They are fetched in bulk.
 * Reading refuses symbolic links, submodules, large files and anything that isn't text.
 */
export function openRepositoryFiles(
  github: GitHub,
  revision: string,
  limits: FileLimits = defaultLimits,
): RepositoryFiles {
  const tree = openTree(github, revision);
  const requested = new Set<string>();
  let requestedBytes = 0;

  return {
    revision,
    async read(path, { signal } = {}) {
      const entry = await tree.find(path, { signal });
      if (entry === undefined || entry.kind === "directory") return undefined;

      requireSmallRegularFile(path, entry, limits);
      if (!requested.has(entry.sha)) requestedBytes += entry.bytes;
      requested.add(entry.sha);
      requireWithinTotals(requested.size, requestedBytes, limits);

      return readBlob(github, entry, tree, { signal });
    },
    async list(directory, { signal, links } = {}) {
      const files = await tree.below(directory, { signal });
      // With `links`, symbolic links and submodules are listed too, each with a final `/`.
      return files
        .filter(({ kind }) => kind === "file" || (links && kind !== "directory"))
        .map(({ kind, path }) => (kind === "file" ? path : `${path}/`));
    },
    async ids({ signal } = {}) {
      const all = await tree.below("", { signal });
      return new Map(all.filter(({ kind }) => kind !== "directory").map(({ path, sha }) => [path, sha]));
    },
  };
}

/** Maps each file under `paths` (files or folders) to its blob ID. `.` is the whole repository. */
export async function listFileIds(
  github: GitHub,
  revision: string,
  paths: readonly string[],
  options: GitHubCallOptions,
) {
  const tree = openTree(github, revision);
  const ids = new Map<string, string>();
  for (const path of paths) {
    const entry = await tree.find(path, options);
    const isFile = entry !== undefined && entry.kind !== "directory";
    const entries = isFile ? [entry] : await tree.below(path === "." ? "" : path, options);
    for (const file of entries) if (file.kind !== "directory") ids.set(file.path, file.sha);
  }
  return ids;
}

function requireSmallRegularFile(path: string, entry: TreeEntry, { maxBytes }: FileLimits): void {
  if (entry.kind === "symlink" || entry.kind === "submodule") {
    throw new UserError(`Cannot read ${path}: it is a ${entry.kind === "symlink" ? "symbolic link" : "submodule"}`, {
      code: "file_missing",
      location: { file: path },
      hint: "Replace it with a regular file.",
    });
  }
  if (entry.bytes > maxBytes) {
    throw new UserError(`Cannot read ${path}: it has ${entry.bytes} bytes, more than ${maxBytes}`, {
      code: "file_too_large",
      location: { file: path },
      hint: "Split it into smaller files.",
    });
  }
}

function requireWithinTotals(files: number, bytes: number, { maxFiles, maxBytes }: FileLimits): void {
  const maxTotal = maxBytes * maxLargeFiles;
  if (files <= maxFiles && bytes <= maxTotal) return;

  const limit = files > maxFiles ? `${maxFiles} files` : `${maxTotal} bytes`;
  throw new UserError(`Cannot read the repository: the settings use more than ${limit}`, {
    code: "config_invalid",
    hint: "Narrow the patterns in the settings.",
  });
}
