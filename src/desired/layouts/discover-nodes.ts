import type { Cluster, ConfigSources } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { DiscoveredNodes } from "./layout.ts";
import { layoutOf } from "./table.ts";

/** Lists the nodes that a revision's files name. */
export function discoverNodes(
  config: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<DiscoveredNodes> {
  return layoutOf(config).listNodes(config, files, options);
}

/** Discovers the nodes of another revision. Nodes that the settings list don't change. */
export async function clusterAt(
  cluster: Cluster,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<Cluster> {
  if (!cluster.findsNodes) return cluster;
  const { nodes } = await discoverNodes(cluster.config, files, options);
  return { ...cluster, nodes };
}
