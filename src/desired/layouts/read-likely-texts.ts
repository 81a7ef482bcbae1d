import { isLikelyFile } from "../../shared/likely-files.ts";
import { once } from "../../shared/memoize.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { isRecipeFile, withoutComments } from "../recipes/read-recipes.ts";
import type { Texts } from "../recipes/trace.ts";
import { isCandidate, readTexts } from "./read-texts.ts";

/** Up to this number of candidate files, all of them are read. */
const fewFiles = 200;

/** Caches the result by revision, because both the layouts and the other programs are found in these files. */
const cache = new WeakMap<RepositoryFiles, Promise<Texts>>();

/**
 * Reads the files that may reveal the layout.
 *
 * In a large repository, reads only the files with likely paths and the files that Talos recipes refer to.
 */
export function readLikelyTexts(context: Pick<RenderContext, "files" | "signal">): Promise<Texts> {
  return once(cache, context.files, () => readUncached(context));
}

async function readUncached(context: Pick<RenderContext, "files" | "signal">): Promise<Texts> {
  const all = (await context.files.list("", context)).filter(isCandidate);
  if (all.length <= fewFiles) return readTexts(context, all);

  const likely = await readTexts(context, all.filter(isLikelyFile));
  const referencedPaths = new Set([...likely].flatMap(([file, text]) => findReferencedPaths(file, text)));
  const endsWithReferencedPath = (path: string): boolean =>
    referencedPaths.has(path) || (path.includes("/") && endsWithReferencedPath(path.slice(path.indexOf("/") + 1)));
  return readTexts(
    context,
    all.filter((path) => likely.has(path) || endsWithReferencedPath(path)),
  );
}

/** Lists the paths in a Talos recipe: `$ROOT/vars/a.yaml` gives `vars/a.yaml`. Skips manifests and SOPS files. */
function findReferencedPaths(file: string, text: string): readonly string[] {
  if (!isRecipeFile(file) || !/talosctl|talhelper|topf/.test(text)) return [];

  const lines = withoutComments(text).split("\n");
  const words = lines
    .filter((line) => !/\b(helm|helmfile|kubectl|kustomize)\b/.test(line))
    .flatMap((line) => line.split(/[^\w./$-]+/));
  return words
    .map((word) => word.replace(/^(\$\w*|\.*\/){1,100}/, ""))
    .filter((path) => path.includes("/") && !path.includes(".sops."));
}
