import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { decodeFile } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";

/** The folders below $HOME in which SOPS looks for keys, on Linux and on macOS. */
const configFolders = [".config", "Library/Application Support"];

/** Reads the keys that SOPS would use, as the text of one key file. */
export async function readAgeKeys(environment: Readonly<Record<string, string | undefined>>): Promise<string> {
  const { SOPS_AGE_KEY: inlineKey, SOPS_AGE_KEY_FILE: file, XDG_CONFIG_HOME: configHome, HOME: home } = environment;
  const folders = configHome ? [configHome] : configFolders.flatMap((folder) => (home ? join(home, folder) : []));

  // A file that can't be used is only an error if no variable before it has a key.
  const fileKeys = file && (await readKeyFile(file).catch((error) => (inlineKey ? "" : refuse(error))));
  const readDefault = (folder: string) =>
    readKeyFile(join(folder, "sops/age/keys.txt")).catch((error) =>
      error instanceof UserError && !inlineKey && !file ? refuse(error) : "",
    );
  return [inlineKey, fileKeys, ...(await Promise.all(folders.map(readDefault)))].join("\n");
}

async function readKeyFile(path: string): Promise<string> {
  return decodeFile(await readFile(path), path, "secret_store_failed");
}

/** Throws for an unreadable key file. Doesn't name a path that failed: the variable may hold the key itself by mistake. */
function refuse(error: unknown): never {
  if (error instanceof UserError) throw error;
  throw new UserError(`Cannot read the age key in $SOPS_AGE_KEY_FILE (${systemErrorCode(error)})`, {
    code: "secret_store_failed",
    hint: "Set it to the path of the key file, or put the key itself in $SOPS_AGE_KEY.",
  });
}
