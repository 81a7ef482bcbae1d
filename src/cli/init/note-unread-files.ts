import type { Cluster } from "../../desired/cluster/cluster.ts";
import { configPaths } from "../../desired/cluster/neighbors.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import type { RenderContext } from "../../desired/config/open-render-context.ts";
import { talosFileKind } from "../../desired/config/talos-files.ts";
import { pathPattern } from "../../desired/layouts/find-node-files.ts";
import { isCandidate, readTexts } from "../../desired/layouts/read-texts.ts";
import { watchedPaths } from "../../desired/layouts/watched-paths.ts";
import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";

/**
 * Warns about patches and schematics in the clusters' folders that no node uses.
 *
 * @param used the files that were read to render all nodes
 */
export async function noteUnreadFiles(
  clusters: readonly Cluster[],
  used: ReadonlyMap<string, unknown>,
  context: RenderContext,
  settingsPath: string,
): Promise<readonly Note[]> {
  const { files } = context;
  const watched = await Promise.all(clusters.filter(hasConfigs).map((one) => watchedPaths(one, files, settingsPath)));
  const unread = (await files.list("", context))
    .filter((file) => watched.flat().some((folder) => folder === "." || file.startsWith(`${folder}/`)))
    .filter((file) => isCandidate(file) && !used.has(file) && !clusters.some((cluster) => isNamed(file, cluster)));

  const unused = [...(await readTexts(context, unread))].flatMap(([file, text]) => {
    const kind = talosFileKind(file, text);
    return kind === "config" || kind === "schematic" ? file : [];
  });
  const message = `No node uses ${shortList(unused, 10)}`;
  const hint = "If the nodes need such a file, add it to their patches, or make it their schematic.";
  return unused.length === 0 ? [] : [{ code: "file_unused", severity: "warning", message, hint }];
}

/** Checks whether the settings mention a file: in a TODO, or as the file of a role that may have no nodes yet. */
function isNamed(file: string, cluster: Cluster): boolean {
  const { config } = cluster;
  const isAsked = (config.todo ?? []).some((question) => question.includes(file));
  const forRoles = configPaths(cluster).filter((path) => !path.includes("{node}"));
  return isAsked || forRoles.some((path) => pathPattern(path, config).test(file));
}
