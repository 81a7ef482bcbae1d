import type { NodeEntry } from "../../../desired/cluster/cluster.ts";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import type { FindFiles } from "./follow-moves.ts";

type RawNodes = NonNullable<RawCluster["nodes"]>;
type RawNode = RawNodes[string];

/**
 * Adds the detected settings of individual nodes, such as a node's own schematic, to the user's node list.
 *
 * @param own the user's cluster, with its updated `config`
 * @returns undefined if the settings don't need a node list
 */
export function updateNodes(own: RawCluster, detected: RawNodes, find: FindFiles): RawNodes | undefined {
  // Keeps the node's schematic while its file exists, and its patches while the cluster has a `base` to apply them to.
  const update = (node: RawNode, detectedNode: RawNode | undefined): RawNode => {
    const { schematic: ownSchematic, patches, ...rest } = node ?? {};
    const schematic = ownSchematic && find(ownSchematic).length > 0 ? ownSchematic : detectedNode?.schematic;
    const newVariables = Object.entries(detectedNode?.variables ?? {}).filter(([name]) => !hasVariable(own, name));
    const updated = {
      ...rest,
      ...(schematic && { schematic }),
      ...(patches && own.config?.base && { patches }),
      ...(newVariables.length > 0 && { variables: { ...rest.variables, ...Object.fromEntries(newVariables) } }),
    };
    // `null` is a YAML entry without settings (`talos-m01:`). Keep that form if nothing was added.
    return Object.keys(updated).length === 0 && node === null ? null : updated;
  };

  if (own.nodes === undefined) {
    // Without a list, nodes are discovered from their files. Add one only if a node has a role or gains a setting.
    const gainsSettings = (node: RawNode) => update(null, node) !== null;
    const needsList = Object.values(detected).some((node) => node?.role || gainsSettings(node));
    return needsList ? detected : undefined;
  }
  return Object.fromEntries(
    Object.entries(own.nodes).map(([name, node]) => [name, update(node, detected[node?.fileName ?? name])]),
  );
}

/** Checks whether the settings define a variable for the cluster or for any node. */
export function hasVariable({ config, nodes = {} }: RawCluster, name: string): boolean {
  return [config, ...Object.values(nodes)].some((settings) => settings?.variables?.[name] !== undefined);
}

/** Returns the entries for the nodes that have a file, and that none of the clusters lists. */
export function listNewNodes(
  discovered: readonly NodeEntry[],
  detected: RawNodes,
  clusters: readonly RawCluster[],
): RawNodes {
  const listed = clusters.flatMap(({ nodes = {} }) =>
    Object.entries(nodes).map(([name, node]) => node?.fileName ?? name),
  );
  const entries = discovered
    .filter(({ name, fileName = name }) => !listed.includes(fileName))
    .map(({ name, fileName = name }) => [name, detected[name] ?? (fileName === name ? {} : { fileName })]);
  return Object.fromEntries(entries);
}
