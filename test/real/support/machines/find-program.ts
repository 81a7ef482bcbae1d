import { existsSync, realpathSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Returns the file that the PATH gives for a program. */
export function findProgram(name: string): string {
  const folders = process.env["PATH"]?.split(delimiter) ?? [];
  const found = folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`Cannot find ${name}. Run \`npm run test:real\` to install it.`);
  return realpathSync(found);
}
