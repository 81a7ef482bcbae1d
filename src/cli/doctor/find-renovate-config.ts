import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import type { Abortable } from "../../health/probes.ts";

/** Renovate's config files, in lookup order. See https://docs.renovatebot.com/configuration-options/ */
const configPaths = [
  ...["renovate.json", "renovate.jsonc", "renovate.json5"],
  ...[".github/renovate.json", ".github/renovate.jsonc", ".github/renovate.json5"],
  ...[".renovaterc", ".renovaterc.json", ".renovaterc.jsonc", ".renovaterc.json5"],
];

/** Returns the path of the file that configures Renovate, if the repository has one. */
export async function findRenovateConfig(files: RepositoryFiles, options: Abortable): Promise<string | undefined> {
  const paths = await files.list("", options);
  return configPaths.find((path) => paths.includes(path));
}
