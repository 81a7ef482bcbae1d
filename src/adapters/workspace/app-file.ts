/** The environment files in which `setup` saves the credentials of a repository's GitHub Apps. */

import { readdir, readFile, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { parseEnv } from "node:util";
import { decodeFile } from "../../shared/decode-text.ts";
import { ignoreMissing } from "../../shared/errors.ts";
import { writeFileAtomically } from "./write-file.ts";

type Variables = Readonly<Record<string, string | undefined>>;

/** Returns a file's path, such as `~/.config/talos-chatops/acme/home-ops/bot.env`. */
export function appFileOf(environment: Variables, repository: string, role: "bot" | "runner"): string {
  return join(configFolder(environment), repository.toLowerCase(), `${role}.env`);
}

/** Lists the paths of the `bot.env` files of all repositories. */
export async function listBotFiles(environment: Variables): Promise<readonly string[]> {
  const folder = configFolder(environment);
  const paths = (await readdir(folder, { recursive: true }).catch(ignoreMissing)) ?? [];
  const isBotFile = (path: string) => path.split(/[\\/]/)[2] === "bot.env"; // <owner>/<repository>/bot.env
  return paths.filter(isBotFile).map((path) => join(folder, path));
}

/** Reads the variables in a file, or returns undefined if it doesn't exist. */
export async function readAppFile(path: string): Promise<Variables | undefined> {
  const bytes = await readFile(path).catch(ignoreMissing);
  return bytes && { ...parseEnv(decodeFile(bytes, path)) };
}

/** Creates the file's folder, and hides it from Git, because a home folder can be a repository. */
export async function createAppFolder(path: string): Promise<void> {
  await writeFileAtomically(join(dirname(path), ".gitignore"), "*\n", { replace: true });
}

/** Writes a file that only its owner can read. Returns false and changes nothing if the file exists. */
export function writeAppFile(path: string, variables: Variables): Promise<boolean> {
  const lines = Object.entries(variables).flatMap(([name, value]) => (value ? [`${name}=${value}\n`] : []));
  return writeFileAtomically(path, lines.join(""), { replace: false, mode: 0o600 });
}

/** Deletes a file, and also its folder if only the `.gitignore` remains. */
export async function removeAppFile(path: string): Promise<void> {
  await rm(path, { force: true });

  const folder = dirname(path);
  if ((await readdir(folder)).every((name) => name === ".gitignore")) await rm(folder, { recursive: true });
}

function configFolder({ XDG_CONFIG_HOME, HOME }: Variables): string {
  return join(XDG_CONFIG_HOME || join(HOME || homedir(), ".config"), "talos-chatops");
}
