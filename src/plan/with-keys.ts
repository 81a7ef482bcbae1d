/** Attaches the cluster's keys from all configs to each node, so that the node's diff can recognize them. */

import type { Cluster, Node } from "../desired/cluster/cluster.ts";
import type { RenderContext } from "../desired/config/open-render-context.ts";
import { builtOf, configsOf, type DesiredResult, desireStates } from "../desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../desired/layouts/identify-nodes.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import { collectKeys } from "../diff/dangers/secret-rules.ts";
import type { LiveReading } from "../diff/live-nodes.ts";
import { ignoreUserError } from "../shared/errors.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";

interface KeySources {
  /** More configs from Git. For a pull request, those of the default branch. */
  readonly others: readonly DesiredResult[];
  /** The live config of one control plane node. Empty if none is reachable. */
  readonly live: readonly MachineConfig[];
  /** The nodes come from a pull request, so only the configs in `others` are trusted. */
  readonly isProposed: boolean;
}

/** Adds the cluster's keys to each node, and for a pull request the node's config on the default branch. */
export function withKeys(
  nodes: readonly DesiredResult[],
  { others, live, isProposed }: KeySources,
): readonly DesiredResult[] {
  const configsInGit = configsOf([...nodes, ...others]);
  const keys = collectKeys(configsInGit, live);
  const otherConfigs = new Map(others.flatMap(builtOf).map(({ node, config }) => [node.name, config]));

  return nodes.map((result) => {
    if (result.kind === "failed") return result;
    const trusted = isProposed ? (otherConfigs.get(result.name) ?? { documents: [] }) : undefined;
    return { ...result, desired: { ...result.desired, keys, trusted } };
  });
}

/** Renders a control plane node if `built` has none, because only control plane configs contain all keys. */
export async function renderControlPlane(built: readonly DesiredResult[], context: RenderContext, cluster: Cluster) {
  if (built.flatMap(builtOf).some(({ node }) => node.role === "controlplane")) return [];

  const nodes = await identifyNodes(cluster, context);
  const first = nodes.filter((node) => "role" in node && node.role === "controlplane").slice(0, 1);
  return desireStates(cluster, first, context, { concurrency: 1 });
}

/**
 * Returns the live config of the first readable control plane node, which contains all keys, or an empty list.
 *
 * @param read returns the plan's existing reading of a node, or reads the node
 */
export async function readKeyHolder(nodes: readonly DesiredResult[], read: (node: Node) => Promise<LiveReading>) {
  for (const { node } of nodes.flatMap(builtOf).filter(({ node }) => node.role === "controlplane")) {
    const reading = await read(node);
    try {
      if (reading.kind === "read") return [parseLiveConfig(node, reading.live).config];
    } catch (error) {
      ignoreUserError(error);
    }
  }
  return [];
}
