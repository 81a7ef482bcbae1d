import type { Cluster } from "../../desired/cluster/cluster.ts";
import { ownerOf } from "../../desired/cluster/neighbors.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { type DesiredState, hasConfig } from "../../desired/config/desired-node.ts";
import { findPrograms } from "../../desired/layouts/programs/find-programs.ts";
import { findTupprFiles } from "../../desired/layouts/programs/tuppr.ts";
import { findNewVersions } from "../../diff/files/find-version-changes.ts";
import { listVersions } from "../../plan/followed-versions.ts";
import type { Note } from "../../shared/errors.ts";
import { atLeast } from "../../talos/images/talos-version.ts";

/** Warns if tuppr has a newer version than the machine configs. tuppr upgrades nodes without updating those files. */
export async function noteNewerTuppr(
  cluster: Cluster,
  nodes: readonly DesiredState[],
  files: RepositoryFiles,
  signal: AbortSignal,
): Promise<readonly Note[]> {
  const { texts } = await findPrograms(files, signal);
  const versions = findTupprFiles(texts)
    .filter((file) => ownerOf(cluster, file) === "own")
    .flatMap((file) => findNewVersions(file, "", texts.get(file) ?? ""));

  return versions.flatMap(({ product, to, location }): readonly Note[] => {
    const older = listVersions(product, nodes.filter(hasConfig)).find((version) => !atLeast(`v${version}`, `v${to}`));
    if (older === undefined) return [];

    const message = `The machine configs specify ${product} v${older}, but tuppr is already set to v${to}`;
    const hint = `If tuppr has upgraded the nodes, update the ${product} version in the configs to v${to}.`;
    return [{ code: "version_differs", severity: "warning", message, hint, location }];
  });
}
