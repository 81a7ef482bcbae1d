import { isLikelyFile } from "../../shared/likely-files.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { isRecipeFile, withoutComments } from "../recipes/read-recipes.ts";
import type { Texts } from "../recipes/trace.ts";
import { isCandidate, readTexts } from "./read-texts.ts";

/** In a repository with more candidates, only some are read. */
const fewFiles = 200;

/** Reads the files that may reveal the layout. Of many, it reads the likely ones and those that Talos recipes name. */
export async function readLikelyTexts(context: Pick<RenderContext, "files" | "signal">): Promise<Texts> {
  const all = (await context.files.list("", context)).filter(isCandidate);
  if (all.length <= fewFiles) return readTexts(context, all);

  const likely = await readTexts(context, all.filter(isLikelyFile));
  const named = new Set([...likely].flatMap(([file, text]) => findNamedPaths(file, text)));
  const isNamed = (path: string) => path.split("/").some((_, start, parts) => named.has(parts.slice(start).join("/")));
  return readTexts(
    context,
    all.filter((path) => likely.has(path) || isNamed(path)),
  );
}

/** Lists the paths in a Talos recipe, without any variable at their start. It leaves out manifests and secrets. */
function findNamedPaths(file: string, text: string): readonly string[] {
  if (!isRecipeFile(file) || !/talosctl|talhelper|topf/.test(text)) return [];

  const lines = withoutComments(text).split("\n");
  const words = lines
    .filter((line) => !/\b(helm|helmfile|kubectl|kustomize)\b/.test(line))
    .flatMap((line) => line.split(/[^\w./$-]+/));
  return words
    .map((word) => word.replace(/^(\$\w*|\.*\/)+/, ""))
    .filter((path) => path.includes("/") && !path.includes(".sops."));
}
