import { writeFile } from "node:fs/promises";
import { join } from "node:path";

/** Writes a talosconfig next to the repository at `root`, and returns the CLI flags that select both. */
export async function saveTalosconfig(root: string, text: string): Promise<string[]> {
  const path = join(root, "..", "talosconfig");
  await writeFile(path, text);
  return ["--root", root, "--talosconfig", path];
}
