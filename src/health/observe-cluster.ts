import pMap from "p-map";
import type { Node } from "../cluster/cluster.ts";
import { unlessEtcdIsDown } from "./etcd-outage.ts";
import type { NodeTarget } from "./intent.ts";
import type { ClusterObservation, KubernetesReading, NodeFacts, ObservedNode } from "./observation.ts";
import type { Abortable, KubernetesProbe, NodeProbe } from "./probes.ts";

export interface ClusterProbes {
  readonly nodes: NodeProbe;
  readonly kubernetes: KubernetesProbe;
}

/**
 * Reads the nodes and Kubernetes at the same time.
 *
 * Pass all nodes, because the gates for one node depend on the others. Rejects only if the signal aborts.
 */
export async function observeCluster(
  nodes: readonly Node[],
  probes: ClusterProbes,
  { signal, concurrency = 32 }: Abortable & { readonly concurrency?: number },
): Promise<ClusterObservation> {
  const observe = async (node: Node): Promise<ObservedNode> => ({
    node,
    reading: await probes.nodes.observe(node, { signal }),
  });

  const observing = pMap(nodes, observe, { concurrency, signal }).then((observed) => ({ nodes: observed }));
  const kubernetes = await unlessEtcdIsDown(observing, (abortable) => probes.kubernetes.observe(abortable), { signal });
  return { ...(await observing), kubernetes: kubernetes ?? withoutEtcd, access: probes.nodes.access };
}

const withoutEtcd: KubernetesReading = {
  kind: "problem",
  problem: { kind: "unreachable", message: "The Kubernetes API is unavailable while etcd is down" },
};

/** Returns the facts of the named node, or undefined if it couldn't be read. */
export function factsIn({ nodes }: ClusterObservation, name: string): NodeFacts | undefined {
  const reading = nodes.find(({ node }) => node.name === name)?.reading;
  return reading?.kind === "read" ? reading.facts : undefined;
}

/** Lists names and ids that look random but aren't secret, so that redaction leaves them readable. */
export function publicTokens(
  { nodes, kubernetes }: ClusterObservation,
  targets: readonly NodeTarget[] = [],
): readonly string[] {
  const schematics = [
    ...nodes.map(({ reading }) => (reading.kind === "read" ? reading.facts.schematicId : undefined)),
    ...targets.map(({ schematicId }) => schematicId),
  ];
  const names = nodes.map(({ node }) => node.name);
  const isName = (text: string | undefined): text is string => text !== undefined && /^[a-z0-9.-]{1,253}$/.test(text);
  return [...new Set([...schematics, ...names, ...kubernetesNames(kubernetes)].filter(isName))];
}

function kubernetesNames(kubernetes: KubernetesReading): readonly (string | undefined)[] {
  if (kubernetes.kind === "problem") return [];

  const { pods, budgets, nodes } = kubernetes.facts;
  return [
    ...pods.flatMap(({ namespace, name }) => [namespace, name]),
    ...budgets.flatMap(({ namespace, name }) => [namespace, name]),
    ...nodes.flatMap(({ name, cordon }) => [name, cordon?.operation]),
  ];
}
