import { readFile, realpath, stat } from "node:fs/promises";
import { join, resolve, sep } from "node:path";
import type { SecretLookup, SecretStore } from "../../desired/secrets/secret-store.ts";
import { decodeText, notText } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { findValues, missing } from "./find-values.ts";

export interface FileStoreOptions {
  readonly directory: string;
  /** A folder that must contain the real path of `directory`, which a pull request could replace with a symlink. */
  readonly within?: string;
  /** The scheme of the references (default: `file`). Another scheme lets a folder replace that scheme's store. */
  readonly scheme?: string;
}

const maxBytes = 1024 * 1024;

/**
 * Creates a store that reads secrets from the files in a folder.
 *
 * `file://talos/token` is the file `talos/token`, or the key `token` in the JSON file `talos` or `talos.json`.
 * Paths can't escape the folder, through either `..` or a link.
 */
export function createFileStore({ directory, within, scheme = "file" }: FileStoreOptions): SecretStore {
  return {
    scheme,
    read: async (references, { signal }) => {
      const root = await openFolder(directory, within);
      return findValues(references, async (names) => {
        signal.throwIfAborted();
        const texts = names.map(async (name) => [name, await readName(root, name)] as const);
        return new Map(await Promise.all(texts));
      });
    },
  };
}

async function openFolder(directory: string, within: string | undefined): Promise<string> {
  const root = await realpath(directory).catch(() => undefined);
  if (root === undefined || !(await stat(root)).isDirectory()) throw unusable(directory, "there is no such folder");
  if (within === undefined || isBelow(await realpath(within), root)) return root;
  throw unusable(directory, "it links to a folder outside the repository");
}

function unusable(directory: string, reason: string): UserError {
  return new UserError(`Cannot read secrets from the folder ${directory}: ${reason}`, {
    code: "secret_store_failed",
    hint: "Fix secrets.file.directory in the settings.",
  });
}

function isBelow(folder: string, path: string): boolean {
  return path.startsWith(join(folder, sep));
}

async function readName(root: string, name: string): Promise<SecretLookup> {
  if (name.split("/").some((part) => part === ".." || part === "." || part === "")) {
    return missing("it isn't a path inside the folder");
  }
  return (await readInside(root, name)) ?? (await readInside(root, `${name}.json`)) ?? missing("there is no such file");
}

/**
 * Reads a file below `root`.
 * Returns undefined if it is missing or a folder: `talos/` can exist next to `talos.json`.
 */
async function readInside(root: string, name: string): Promise<SecretLookup | undefined> {
  try {
    const file = await realpath(resolve(root, name));
    if (!isBelow(root, file)) return missing("it links to a file outside the folder");

    const found = await stat(file);
    if (!found.isFile()) return undefined;
    if (found.size > maxBytes) return missing(`its file is larger than ${maxBytes} bytes`);

    const value = decodeText(await readFile(file));
    return value === undefined ? missing(`its file ${notText}`) : { kind: "found", value };
  } catch (error) {
    return explain(error);
  }
}

function explain(error: unknown): SecretLookup | undefined {
  switch (systemErrorCode(error)) {
    case "ENOENT":
    case "ENOTDIR":
      return undefined;
    case "EACCES":
    case "EPERM":
      return missing("permission to read its file is denied");
    default:
      throw error;
  }
}
