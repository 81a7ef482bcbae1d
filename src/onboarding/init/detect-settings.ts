/** Settings for a repository that has none. */
import type { Cluster, Settings } from "../../cluster/cluster.ts";
import { defaultSettingsPath, readSettings } from "../../cluster/read-settings.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { openRenderContext } from "../../config/open-render-context.ts";
import { UserError } from "../../shared/errors.ts";
import { isLikelyFile } from "../../shared/likely-files.ts";
import { proposeSettings, withSettings } from "./propose-settings.ts";
import { isCandidate } from "./read-texts.ts";

/** In a repository with more candidates, only the likely ones are read. */
const fewFiles = 200;

/**
 * Derives settings from the repository's files, as `init` does. Fails if anything is left for a person to answer.
 *
 * @throws UserError `layout_unknown`, `settings_missing`
 */
export async function detectSettings(
  files: RepositoryFiles,
  options: { readonly nodesFrom: RepositoryFiles; readonly signal: AbortSignal },
): Promise<Settings> {
  const { signal } = options;
  const all = (await files.list("", { signal })).filter(isCandidate);
  const paths = all.length > fewFiles ? all.filter(isLikelyFile) : all;

  const text = await proposeSettings(await openRenderContext(files, { signal }), paths);
  const settings = await readSettings(withSettings(text, files), options);
  if (settings.clusters.some(isUnfinished)) throw needsSettings("the recipes leave questions open");
  return settings;
}

function isUnfinished({ config: { todo = [], variables, definitions } }: Cluster): boolean {
  return todo.length > 0 || [variables, definitions].flatMap(Object.values).includes(null);
}

function needsSettings(reason: string): UserError {
  return new UserError(`Cannot detect the layout: ${reason}`, {
    code: "settings_missing",
    hint: `Run talos-chatops init in the repository, and merge ${defaultSettingsPath}.`,
  });
}
