import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathOutside } from "../../shared/search-path.ts";

const gitOptions = [
  // The user may be working in this tree.
  "--no-optional-locks",
  // A branch can commit a folder that looks like a repository, with its own HEAD and programs.
  ...["-c", "safe.bareRepository=explicit"],
];

/** Returns the arguments and the environment with which to run git in a folder. */
export function gitCommand(folder: string, args: readonly string[]) {
  // A branch could plant its own `git` in a folder of the PATH that is inside the checkout.
  const env = { ...process.env, PATH: pathOutside(findCheckout(folder), process.env["PATH"]) };
  return { args: [...gitOptions, "-C", folder, ...args], env };
}

/** Finds the top folder of the working tree that the folder is in. */
export function findCheckout(folder: string): string | undefined {
  const path = resolve(folder);
  if (existsSync(join(path, ".git"))) return path;
  return path === dirname(path) ? undefined : findCheckout(dirname(path));
}
