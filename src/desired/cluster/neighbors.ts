/**
 * A cluster's neighbors are the other clusters in the same repository. A file that no node uses is attributed to the
 * cluster whose config paths are nearest to the file.
 */

import { type Cluster, clustersAfter } from "./cluster.ts";
import { listPatches } from "./node-sources.ts";

/** Sets `neighborPaths` and `isAwaited` on each cluster, based on the other clusters in the list. */
export function withNeighbors(clusters: readonly Cluster[]): readonly Cluster[] {
  return clusters.map(({ neighborPaths: _, isAwaited: __, ...cluster }, index) => {
    const others = clusters.toSpliced(index, 1);
    if (others.length === 0) return cluster;

    const isAwaited = clustersAfter(cluster, others).length > 0 || undefined;
    return { ...cluster, neighborPaths: others.flatMap(configPaths), isAwaited };
  });
}

/** Checks whether the settings have other clusters too. */
export function hasNeighbors({ neighborPaths }: Cluster): boolean {
  return neighborPaths !== undefined;
}

/** Checks whether another cluster's files are nearer to a path than this cluster's. */
export function belongsToNeighbor(cluster: Cluster, path: string): boolean {
  return ownerOf(cluster, path) === "neighbor";
}

/** Determines whose config paths are nearest to a path. Returns `shared` for a tie with a neighbor. */
export function ownerOf(cluster: Cluster, path: string): "own" | "shared" | "neighbor" {
  // An empty list scores below any path, so a cluster without neighbors owns every file.
  const bestScore = (paths: readonly string[]) =>
    paths.reduce((best, other) => Math.max(best, nearness(path, other)), -1);
  const own = bestScore(configPaths(cluster));
  const others = bestScore(cluster.neighborPaths ?? []);
  if (own === others) return "shared";
  return own > others ? "own" : "neighbor";
}

/** Lists the files and patterns that a cluster's settings name. */
export function configPaths({ config, nodes }: Cluster): readonly string[] {
  const patches = listPatches({ config, nodes });
  const patterns = [config.base, config.schematic ?? [], ...patches.map(({ path }) => path)].flat();
  const paths = patterns.flatMap((pattern) =>
    nodes.map(({ name, fileName = name }) => pattern.replaceAll("{node}", fileName)),
  );
  return [...new Set([...patterns, ...paths])];
}

/**
 * Scores how near two paths are: 2 points for each shared leading segment, plus 1 if a later folder name matches.
 *
 * For example, `apps/prod/a.yaml` scores 1 with `talos/prod/b.yaml`, and 0 with `talos/test/b.yaml`.
 */
function nearness(path: string, other: string): number {
  const segments = path.split("/");
  const otherSegments = other.split("/");
  const firstDifference = segments.findIndex((segment, index) => segment !== otherSegments[index]);
  if (firstDifference === -1) return 2 * segments.length;

  const otherFolders = otherSegments.slice(firstDifference, -1);
  const sharesFolder = segments.slice(firstDifference, -1).some((folder) => otherFolders.includes(folder));
  return 2 * firstDifference + (sharesFolder ? 1 : 0);
}
