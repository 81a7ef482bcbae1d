/** Looks up the files and values that the settings specify for one node. */

import type { Role } from "../../talos/role.ts";
import type { Cluster, ConfigSources, PatchLayer } from "./cluster.ts";

export type NodeSources = ConfigSources & { readonly fileName: string };

/** Returns the cluster's `config` with one node's overrides applied. */
export function nodeSources({ config, nodes }: Cluster, name: string): NodeSources {
  const entry = nodes.find((node) => node.name === name);
  return {
    ...config,
    schematic: entry?.schematic ?? config.schematic,
    patches: entry?.patches ?? config.patches,
    variables: { ...config.variables, ...entry?.variables },
    fileName: entry?.fileName ?? name,
  };
}

/** Fills in `{node}` and `{role}` in a path. */
export function layerPath(
  path: string,
  node: { readonly name: string; readonly role: Role },
  roleNames: ConfigSources["roleNames"],
): string {
  return path.replaceAll("{node}", () => node.name).replaceAll("{role}", () => roleNames[node.role]);
}

let collator: Intl.Collator | undefined;

/** Sorts `node-2` before `node-10`. */
export function compareNames(a: string, b: string): number {
  // Creating a collator takes several milliseconds.
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}

/** Lists the cluster's patches, followed by the patches of the nodes that override them. */
export function listPatches({ config, nodes }: Pick<Cluster, "config" | "nodes">): readonly PatchLayer[] {
  return [...config.patches, ...nodes.flatMap((node) => node.patches ?? [])];
}
