import type { Dirent } from "node:fs";
import { readdir, readFile, realpath, stat } from "node:fs/promises";
import { isAbsolute, join, relative, resolve, sep } from "node:path";
import type { ListOptions, RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { decodeFile } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { isInside } from "../../shared/search-path.ts";

/** The size limit for one file. */
const maxBytes = 4 * 1024 * 1024;
const maxListed = 100_000;
const skippedFolders = new Set([".git", "node_modules"]);

/** Reads the text files in a folder. Paths can't escape it, through either `..` or a link. */
export async function openWorkspace(folder: string): Promise<RepositoryFiles> {
  const root = await realFolder(folder);
  return {
    revision: "working-tree",
    read: (path, { signal } = {}) => readText(root, path, signal),
    list: (directory, listing = {}) => listFiles(root, directory, listing),
  };
}

async function realFolder(folder: string): Promise<string> {
  const root = await realpath(resolve(folder)).catch(ignoreMissing);
  if (root !== undefined && (await stat(root)).isDirectory()) return root;
  throw new UserError(`Cannot open ${folder}: there is no such folder`, {
    code: "input_invalid",
    hint: "Set --root to the repository root.",
  });
}

async function readText(root: string, path: string, signal: AbortSignal | undefined): Promise<string | undefined> {
  signal?.throwIfAborted();
  const file = await realpath(resolveInside(root, path)).catch(ignoreMissing);
  if (file === undefined) return undefined;

  if (!isInside(root, file)) throw refused(path, "it links to a file outside the folder");
  // A checkout's .git/config may hold the job's token.
  if (relative(root, file).split(sep).includes(".git")) throw refused(path, "it is inside .git");

  const stats = await stat(file);
  if (!stats.isFile()) return undefined;
  if (stats.size > maxBytes) throw refused(path, `it is larger than ${maxBytes} bytes`);
  const content = await readFile(file, { signal }).catch((error: unknown) => {
    throw systemErrorCode(error) === "EACCES" ? refused(path, "permission denied") : error;
  });
  return decodeFile(content, path);
}

async function listFiles(root: string, directory: string, { signal, links }: ListOptions): Promise<readonly string[]> {
  const start = resolveInside(root, directory);
  const real = await realpath(start).catch(ignoreMissing);
  if (real === undefined || !isInside(root, real)) return [];

  // Listing doesn't follow links to folders, which could form a loop or leave the root.
  const found: string[] = [];
  const folders = [relative(root, start).replaceAll(sep, "/")];

  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    signal?.throwIfAborted();
    for (const entry of await readFolder(join(root, folder))) {
      const name = below(folder, entry.name);
      if (entry.isDirectory() && !skippedFolders.has(entry.name)) folders.push(name);

      const isFile = entry.isFile() || (entry.isSymbolicLink() && (await isFileInside(root, join(root, name))));
      if (isFile) found.push(name);
      else if (links && entry.isSymbolicLink()) found.push(`${name}/`);
    }
    if (found.length > maxListed) throw refused(directory, `it contains more than ${maxListed} files`);
  }

  return found.sort();
}

/** Joins two normalized parts. `posix.join` would normalize them again, for each file of a large repository. */
const below = (folder: string, name: string) => (folder === "" ? name : `${folder}/${name}`);

async function readFolder(folder: string): Promise<readonly Dirent[]> {
  return (await readdir(folder, { withFileTypes: true }).catch(ignoreMissing)) ?? [];
}

async function isFileInside(root: string, path: string): Promise<boolean> {
  const file = await realpath(path).catch(ignoreMissing);
  return file !== undefined && isInside(root, file) && (await stat(file)).isFile();
}

function resolveInside(root: string, path: string): string {
  const file = resolve(root, path);
  if (isAbsolute(path) || !isInside(root, file)) throw refused(path, "it is outside the folder");
  return file;
}

function refused(path: string, reason: string): UserError {
  return new UserError(`Cannot read ${path}: ${reason}`, { code: "input_invalid", location: { file: path } });
}

function ignoreMissing(error: unknown): undefined {
  const code = systemErrorCode(error);
  if (code === "ENOENT" || code === "ENOTDIR" || code === "ELOOP") return undefined;
  throw error;
}
