import { createReadStream, type Dirent } from "node:fs";
import { readdir, rm, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import type { Destination, StoredFile } from "../../operations/ports/snapshot-store.ts";
import { StoreFullError, systemErrorCode, UnreadableFileError, UserError } from "../../shared/errors.ts";

/** Opens a local folder as a destination for snapshots. A missing folder counts as empty. */
export function openFolder(directory: string): Destination {
  return {
    location: directory,
    async list() {
      const entries = (await readdir(directory, { withFileTypes: true }).catch(throwUnlessMissing(directory))) ?? [];
      const files = await Promise.all(entries.map((entry) => findEntry(directory, entry)));
      return files.filter((file) => file !== undefined);
    },
  };
}

/** Returns a folder entry's file. Skips broken, circular and inaccessible symlinks, which any writer could add. */
function findEntry(directory: string, entry: Dirent): Promise<StoredFile | undefined> {
  const finding = findFile(join(directory, entry.name));
  return entry.isSymbolicLink() ? finding.catch(() => undefined) : finding;
}

/** Returns the file at this path, or undefined if there is no regular file. */
export async function findFile(path: string): Promise<StoredFile | undefined> {
  const status = await stat(path).catch(throwUnlessMissing(path));
  if (!status?.isFile()) return undefined;

  return {
    name: basename(path),
    location: path,
    bytes: status.size,
    async *read({ signal }) {
      try {
        yield* createReadStream(path, { signal });
      } catch (error) {
        signal.throwIfAborted();
        throw readError(path, error);
      }
    },
    remove: () => rm(path, { force: true }).catch((error) => Promise.reject(diskError(`delete ${path}`, error))),
  };
}

function readError(path: string, cause: unknown): unknown {
  const error = diskError(`read ${path}`, cause);
  const isAboutFile = ["EACCES", "EPERM", "ENOENT"].includes(systemErrorCode(cause));
  return isAboutFile && error instanceof UserError ? new UnreadableFileError(error) : error;
}

const throwUnlessMissing =
  (path: string) =>
  (error: unknown): undefined => {
    if (systemErrorCode(error) !== "ENOENT") throw diskError(`read ${path}`, error);
  };

const diskProblems: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EDQUOT: "the quota is used up",
  EEXIST: "it isn't a folder",
  EIO: "the disk reports an error",
  ENOENT: "it doesn't exist",
  ENOSPC: "no space is left",
  ENOTDIR: "it isn't a folder",
  EPERM: "permission denied",
  EROFS: "the file system is read-only",
};

/** Turns a known file system error into a UserError. Returns other errors unchanged. */
export function diskError(action: string, cause: unknown): unknown {
  const problem = diskProblems[systemErrorCode(cause)];
  if (problem === undefined) return cause;
  if (["EDQUOT", "ENOSPC"].includes(systemErrorCode(cause))) return new StoreFullError(`Cannot ${action}: ${problem}`);

  const hint = "Check the path, and snapshots.directory in the settings.";
  return new UserError(`Cannot ${action}: ${problem}`, { code: "snapshot_store_failed", hint, cause });
}
