import { isDeepStrictEqual } from "node:util";
import type { Revisions } from "../cluster/repository-files.ts";
import { entriesAt, readData } from "./read-data.ts";
import { isRecipeFile } from "./read-recipes.ts";

/** Checks whether a changed file has Talos recipes or variables. Changing only mise's tool versions doesn't count. */
export async function changesTalosRecipe(
  file: string,
  { base, head }: Revisions,
  signal: AbortSignal,
): Promise<boolean> {
  if (!isRecipeFile(file)) return false;

  const [before = "", after = ""] = await Promise.all([base.read(file, { signal }), head.read(file, { signal })]);
  const namesTalos = [file, before, after].some((text) => /talos|talhelper|topf/i.test(text));
  if (!namesTalos || !file.endsWith(".toml")) return namesTalos;

  const withoutTools = (text: string) =>
    entriesAt(readData(new Map([[file, text]]), file)).filter(([key]) => key !== "tools");
  return !isDeepStrictEqual(withoutTools(before), withoutTools(after));
}
