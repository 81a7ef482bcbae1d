/** Tells each node what the other configs say about the cluster's secrets, so that its diff can find them. */
import type { Cluster } from "../cluster/cluster.ts";
import { type Desired, desireNodes } from "../config/desire-nodes.ts";
import { identifyNodes } from "../config/identify-nodes.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import { collectKeys } from "../diff/dangers/secret-rules.ts";
import type { LiveReading } from "../diff/live-nodes.ts";
import { ignoreUserError } from "../shared/errors.ts";

interface KeySources {
  /** More configs from Git. For a pull request, those of the default branch. */
  readonly others: readonly Desired[];
  /** In the order of the nodes. */
  readonly readings: readonly (LiveReading | undefined)[];
  readonly isProposed: boolean;
}

/** Adds the cluster's keys to each node, and for a pull request the node's config on the default branch. */
export function withKeys(nodes: readonly Desired[], { others, readings, isProposed }: KeySources): readonly Desired[] {
  const written = [...nodes, ...others].flatMap(builtOf).map(({ config }) => config);
  const keys = collectKeys(written, readKeyHolder(nodes, readings));
  const configs = new Map(others.flatMap(builtOf).map(({ node, config }) => [node.name, config]));

  return nodes.map((result) => {
    if (result.kind === "failed") return result;
    const trusted = isProposed ? (configs.get(result.name) ?? { documents: [] }) : undefined;
    return { ...result, desired: { ...result.desired, keys, trusted } };
  });
}

/** Renders a control plane node if `built` has none, because only those have all keys. */
export async function renderControlPlane(built: readonly Desired[], context: RenderContext, cluster: Cluster) {
  if (built.flatMap(builtOf).some(({ node }) => node.role === "controlplane")) return [];

  const nodes = await identifyNodes(cluster, context);
  const first = nodes.filter((node) => "role" in node && node.role === "controlplane").slice(0, 1);
  return desireNodes(cluster, first, context, { concurrency: 1 });
}

/** Parses the live config of one node, if possible of a control plane node. */
function readKeyHolder(nodes: readonly Desired[], readings: KeySources["readings"]) {
  const read = nodes.flatMap((result, index) => {
    const reading = readings[index];
    return result.kind === "built" && reading?.kind === "read" ? { node: result.desired.node, live: reading.live } : [];
  });
  const holder = read.find(({ node }) => node.role === "controlplane") ?? read[0];

  try {
    return holder ? [parseLiveConfig(holder.node, holder.live).config] : [];
  } catch (error) {
    return ignoreUserError(error) ?? [];
  }
}

function builtOf(result: Desired) {
  return result.kind === "built" ? [result.desired] : [];
}
