import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { systemErrorCode, UserError } from "../../shared/errors.ts";

/** The folders below $HOME in which SOPS looks for keys, on Linux and on macOS. */
const configFolders = [".config", "Library/Application Support"];

/** Reads the keys that SOPS would use, as the text of one key file. */
export async function readAgeKeys(environment: Readonly<Record<string, string | undefined>>): Promise<string> {
  const { SOPS_AGE_KEY: inlineKey, SOPS_AGE_KEY_FILE: file, XDG_CONFIG_HOME: configHome, HOME: home } = environment;
  const folders = configHome ? [configHome] : configFolders.flatMap((folder) => (home ? join(home, folder) : []));
  const readDefault = (folder: string) => readFile(join(folder, "sops/age/keys.txt"), "utf8").catch(() => "");
  const defaultKeys = await Promise.all(folders.map(readDefault));

  // An unreadable key file is only an error if there is no inline key.
  const fileKeys = file && (await readFile(file, "utf8").catch((error) => (inlineKey ? "" : refuse(error))));
  return [inlineKey, fileKeys, ...defaultKeys].join("\n");
}

/** Throws for an unreadable key file. Doesn't name the path: the variable may hold the key itself by mistake. */
function refuse(error: unknown): never {
  throw new UserError(`Cannot read the age key in $SOPS_AGE_KEY_FILE (${systemErrorCode(error)})`, {
    code: "secret_store_failed",
    hint: "Set it to the path of the key file, or put the key itself in $SOPS_AGE_KEY.",
  });
}
