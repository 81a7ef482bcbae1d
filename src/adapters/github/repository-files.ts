/** Reads the files of one commit through the API. There is no checkout, so a pull request's code never runs. */
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { UserError } from "../../shared/errors.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

export interface FileLimits {
  /** Per file. */
  readonly maxBytes: number;
  /** Per commit. */
  readonly maxFiles: number;
}

const defaultLimits: FileLimits = { maxBytes: 1024 * 1024, maxFiles: 2000 };

/** Contents by object id: two commits of one repository share most of them. */
const blobs = new WeakMap<GitHub, Map<string, Promise<string>>>();

/**
 * Opens the files of a commit through GitHub's API, without a checkout.
 * Reading refuses symbolic links, submodules, large files and anything that isn't UTF-8.
 */
export function openRepositoryFiles(
  github: GitHub,
  revision: string,
  limits: FileLimits = defaultLimits,
): RepositoryFiles {
  const texts = blobs.get(github) ?? new Map<string, Promise<string>>();
  blobs.set(github, texts);
  const requested = new Set<string>();

  let tree: ReturnType<typeof listTree> | undefined;
  const entries = (signal: AbortSignal | undefined) => {
    tree ??= listTree(github, revision, signal);
    // Don't cache a failure.
    tree.catch(() => (tree = undefined));
    return tree;
  };

  return {
    revision,
    async read(path, { signal } = {}) {
      const entry = await (await entries(signal)).find(path);
      if (entry === undefined || entry.kind === "directory") return undefined;

      refuseOddFile(path, entry, limits);
      requested.add(entry.sha);
      if (requested.size > limits.maxFiles) throw tooMany(limits);

      const text = texts.get(entry.sha) ?? readBlob(github, path, entry.sha, signal);
      texts.set(entry.sha, text);
      text.catch(() => texts.delete(entry.sha));
      return text;
    },
    async list(directory, { signal, links } = {}) {
      const files = await (await entries(signal)).below(directory);
      return files
        .filter(({ kind }) => kind === "file" || (links && kind !== "directory"))
        .map(({ kind, path }) => (kind === "file" ? path : `${path}/`));
    },
    async ids({ signal } = {}) {
      const all = await (await entries(signal)).below("");
      return new Map(all.filter(({ kind }) => kind !== "directory").map(({ path, sha }) => [path, sha]));
    },
  };
}

/** Maps each file in these files or folders to the id of its content. `.` is the whole repository. */
export async function listFileIds(
  github: GitHub,
  revision: string,
  paths: readonly string[],
  { signal }: GitHubCallOptions,
) {
  const tree = await listTree(github, revision, signal);
  const ids = new Map<string, string>();
  for (const path of paths) {
    const entry = await tree.find(path);
    const isFile = entry !== undefined && entry.kind !== "directory";
    const entries = isFile ? [entry] : await tree.below(path === "." ? "" : path);
    for (const file of entries) if (file.kind !== "directory") ids.set(file.path, file.sha);
  }
  return ids;
}

function refuseOddFile(path: string, entry: TreeEntry, { maxBytes }: FileLimits): void {
  if (entry.kind === "symlink" || entry.kind === "submodule") {
    throw new UserError(`Cannot read ${path}: it is a ${entry.kind === "symlink" ? "symbolic link" : "submodule"}`, {
      code: "file_missing",
      location: { file: path },
      hint: "Replace it with a regular file.",
    });
  }
  if (entry.bytes > maxBytes) {
    throw new UserError(`Cannot read ${path}: it has ${entry.bytes} bytes, more than ${maxBytes}`, {
      code: "config_invalid",
      location: { file: path },
      hint: "Split it into smaller files.",
    });
  }
}

function tooMany({ maxFiles }: FileLimits): UserError {
  return new UserError(`Cannot read the repository: the settings use more than ${maxFiles} files`, {
    code: "config_invalid",
    hint: "Narrow the patterns in the settings.",
  });
}

async function readBlob(github: GitHub, path: string, sha: string, signal: AbortSignal | undefined): Promise<string> {
  const { rest, repo } = await openApi(github, { signal });
  const { data } = await awaitApi(rest.git.getBlob({ ...repo, file_sha: sha }), `read ${path}`, "contents: read");
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(Buffer.from(data.content, "base64"));
  } catch (cause) {
    throw new UserError(`Cannot read ${path}: it is not UTF-8 text`, {
      code: "config_invalid",
      location: { file: path },
      cause,
    });
  }
}

// Each folder costs one API call.
const maxFolders = 500;

interface TreeEntry {
  readonly path: string;
  readonly kind: "file" | "directory" | "symlink" | "submodule";
  readonly sha: string;
  readonly bytes: number;
}

interface TreeListing {
  find(path: string): Promise<TreeEntry | undefined>;
  /** All entries below a directory, at any depth, sorted by path; `""` is the root. */
  below(directory: string): Promise<readonly TreeEntry[]>;
}

/** Lists a commit's tree: in one call if possible, otherwise folder by folder. */
async function listTree(github: GitHub, revision: string, signal: AbortSignal | undefined): Promise<TreeListing> {
  const whole = await readTree(github, revision, { recursive: true, signal });
  return whole.truncated ? walkFolders(github, revision, signal) : indexEntries(whole.entries);
}

async function readTree(github: GitHub, sha: string, options: GitHubCallOptions & { readonly recursive: boolean }) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.git.getTree({ ...repo, tree_sha: sha, recursive: options.recursive ? "1" : undefined });
  const { data } = await awaitApi(call, `list the files of ${sha.slice(0, 12)}`, "contents: read");
  const entries = data.tree.map(({ path, mode, sha, size = 0 }) => ({ path, kind: entryKind(mode), sha, bytes: size }));
  return { entries, truncated: data.truncated };
}

function entryKind(mode: string): TreeEntry["kind"] {
  if (mode === "040000") return "directory";
  if (mode === "120000") return "symlink";
  return mode === "160000" ? "submodule" : "file";
}

function indexEntries(entries: readonly TreeEntry[]): TreeListing {
  const byPath = new Map(entries.map((entry) => [entry.path, entry]));
  const sorted = entries.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  return {
    find: async (path) => byPath.get(path),
    below: async (directory) => sorted.filter(({ path }) => directory === "" || path.startsWith(`${directory}/`)),
  };
}

/** Lists a tree folder by folder, on demand. GitHub truncates a recursive listing at 100,000 entries. */
function walkFolders(github: GitHub, revision: string, signal: AbortSignal | undefined): TreeListing {
  const folders = new Map<string, Promise<readonly TreeEntry[]>>();
  const listFolder = (sha: string, prefix: string): Promise<readonly TreeEntry[]> => {
    const listed = folders.get(prefix) ?? readFolder(github, sha, prefix, signal);
    if (folders.size >= maxFolders) throw tooManyFolders(prefix);
    folders.set(prefix, listed);
    return listed;
  };

  const find = async (path: string): Promise<TreeEntry | undefined> => {
    const slash = path.lastIndexOf("/");
    if (slash < 0) return (await listFolder(revision, "")).find((entry) => entry.path === path);

    const parentPath = path.slice(0, slash);
    const parent = await find(parentPath);
    if (parent?.kind !== "directory") return undefined;

    const siblings = await listFolder(parent.sha, parentPath);
    return siblings.find((entry) => entry.path === path);
  };

  const below = async (directory: string): Promise<readonly TreeEntry[]> => {
    const folder = directory === "" ? undefined : await find(directory);
    if (directory !== "" && folder?.kind !== "directory") return [];

    const entries = await listFolder(folder?.sha ?? revision, directory);
    const deeper = entries.filter(({ kind }) => kind === "directory").map(({ path }) => below(path));
    return [...entries, ...(await Promise.all(deeper)).flat()].toSorted((a, b) => (a.path < b.path ? -1 : 1));
  };

  return { find, below };
}

async function readFolder(
  github: GitHub,
  sha: string,
  prefix: string,
  signal: AbortSignal | undefined,
): Promise<readonly TreeEntry[]> {
  const { entries } = await readTree(github, sha, { recursive: false, signal });
  return entries.map((entry) => ({ ...entry, path: prefix === "" ? entry.path : `${prefix}/${entry.path}` }));
}

function tooManyFolders(folder: string): UserError {
  return new UserError(`Cannot list the files below ${folder}: the repository has too many folders`, {
    code: "config_invalid",
    hint: "Narrow the paths in the settings to the folders with the cluster's config.",
  });
}
