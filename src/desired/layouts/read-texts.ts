import pMap from "p-map";
import { withUnixLineEnds } from "../../shared/decode-text.ts";
import { isAboutFiles } from "../../shared/errors.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import type { Texts } from "../recipes/trace.ts";

/** Checks whether a file may be a config, or a recipe: a task or script that builds configs. */
export function isCandidate(path: string): boolean {
  // The last alternative matches files without an extension, such as `justfile`.
  const textFile =
    /\.(ya?ml|tpl|j2|jinja2?|json|toml|env|just|justfile|mk|sh|ps1|py|go|ts|nu|tf|tofu|hcl|nix)$|(^|\/)(go\.mod|requirements\.txt|\.env\.[\w.]+)$|(^|\/)[^./]+$/i;
  // Archives, talhelper's output, and hidden folders other than those for tasks, scripts and configs.
  const ignoredFolder = /(^|\/)([._]?archived?|clusterconfig|\.(?!talos|task|mise|just|config|bin|scripts)[^/]*)\//i;
  // Dashboards and lock files are large enough to cost API calls of their own.
  const bulkyFile = /dashboards?\/|grafana|-lock\.|\bcrds?\b/i;
  return textFile.test(path) && !ignoredFolder.test(path) && !bulkyFile.test(path);
}

/** Reads the files, with Unix line endings. */
export async function readTexts(
  { files, signal }: Pick<RenderContext, "files" | "signal">,
  paths: readonly string[],
): Promise<Texts> {
  // If a layer is too large or not text, rendering reports it.
  const readEntry = async (path: string) => {
    const text = (await readOrEmpty(files, path, signal)) ?? "";
    return [path, withUnixLineEnds(text)] as const;
  };

  return new Map(await pMap(paths, readEntry, { concurrency: 16 }));
}

/** Reads a file. Returns "" if it is too large or not text, and undefined if it is missing. */
export function readOrEmpty(files: RepositoryFiles, path: string, signal: AbortSignal | undefined) {
  return files.read(path, { signal }).catch((error) => (isAboutFiles(error) ? "" : Promise.reject(error)));
}
