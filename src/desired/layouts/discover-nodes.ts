import type { Cluster, ConfigSources, NodeEntry } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { DiscoveredNodes } from "./layout.ts";
import { layoutOf } from "./table.ts";

/** Lists the nodes that are defined in a revision's files. */
export function discoverNodes(
  config: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<DiscoveredNodes> {
  return layoutOf(config).listNodes(config, files, options);
}

/** Returns the cluster with the nodes of another revision. If the settings list the nodes, nothing changes. */
export async function clusterAt(
  cluster: Cluster,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<Cluster> {
  if (!cluster.findsNodes) return cluster;
  const { nodes } = await discoverNodes(cluster.config, files, options);
  return { ...cluster, nodes };
}

/**
 * Returns the nodes that don't exist in the `base` revision.
 *
 * If `base` has no nodes at all, the files are assumed to have moved, and no node counts as new.
 */
export async function keepNewNodes(
  nodes: readonly NodeEntry[],
  config: ConfigSources,
  base: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<readonly NodeEntry[]> {
  if (nodes.length === 0) return [];

  const namesInBase = (await discoverNodes(config, base, options)).nodes.map(fileNameOf);
  return namesInBase.length === 0 ? [] : nodes.filter((node) => !namesInBase.includes(fileNameOf(node)));
}

/** Returns the name that a node has in the repository's files. */
export const fileNameOf = ({ name, fileName = name }: NodeEntry): string => fileName;
