import pMap from "p-map";
import type { Node } from "../desired/cluster/cluster.ts";
import { unlessEtcdIsDown } from "./etcd-outage.ts";
import type { NodeTarget } from "./intent.ts";
import type { ClusterObservation, KubernetesReading, NodeFacts, ObservedNode } from "./observation.ts";
import type { Abortable, KubernetesProbe, KubernetesScope, NodeProbe } from "./probes.ts";

export interface ClusterProbes {
  readonly nodes: NodeProbe;
  readonly kubernetes: KubernetesProbe;
}

interface ObserveOptions extends Abortable, Pick<KubernetesScope, "podsOn"> {
  readonly concurrency?: number;
}

/**
 * Reads the nodes and Kubernetes at the same time.
 *
 * Pass all nodes, because the gates for one node depend on the others. Rejects only if the signal aborts.
 */
export async function observeCluster(
  nodes: readonly Node[],
  probes: ClusterProbes,
  { signal, podsOn, concurrency = 32 }: ObserveOptions,
): Promise<ClusterObservation> {
  const observe = async (node: Node): Promise<ObservedNode> => ({
    node,
    reading: await probes.nodes.observe(node, { signal }),
  });

  const observing = pMap(nodes, observe, { concurrency, signal }).then((observed) => ({ nodes: observed }));
  const readKubernetes = (abortable: Abortable) => probes.kubernetes.observe({ ...abortable, podsOn });
  const kubernetes = await unlessEtcdIsDown(observing, readKubernetes, { signal });
  return { ...(await observing), kubernetes: kubernetes ?? withoutEtcd, access: probes.nodes.access };
}

const withoutEtcd: KubernetesReading = {
  kind: "problem",
  problem: { kind: "unreachable", message: "The Kubernetes API is unavailable while etcd is down" },
};

/** Reads only what Kubernetes says about one node: its Node and, on the control plane, its pods in kube-system. */
export function observeInKubernetes(
  { node, reading }: ObservedNode,
  { kubernetes }: Pick<ClusterProbes, "kubernetes">,
  { signal }: Abortable,
): Promise<KubernetesReading> {
  const name = reading.kind === "read" ? reading.facts.kubernetesName : undefined;
  if (node.role === "worker") return kubernetes.observe({ signal, node: name, podsOn: [] });

  const podsOn = name === undefined ? undefined : [name];
  return kubernetes.observe({ signal, node: name, podsOn, namespace: "kube-system" });
}

/** Checks with one API call that a node's stage and readiness are unchanged, or that it is still unreachable. */
export async function hasSameStatus(
  { node, reading }: ObservedNode,
  { nodes }: Pick<ClusterProbes, "nodes">,
  { signal }: Abortable,
): Promise<boolean> {
  const status = await nodes.machineStatus(node, { signal });
  if (reading.kind !== "read") return status === undefined;
  return status?.stage === reading.facts.stage && status.ready === reading.facts.ready;
}

/** Reads Kubernetes, and retries once if the first read fails. */
export async function observeWithRetry(
  kubernetes: Pick<KubernetesProbe, "observe">,
  options: Abortable & KubernetesScope,
): Promise<KubernetesReading> {
  const first = await kubernetes.observe(options);
  return first.kind === "read" ? first : kubernetes.observe(options);
}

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
    ...pods.flatMap(({ namespace, name, ownerName }) => [namespace, name, ownerName]),
    ...budgets.flatMap(({ namespace, name }) => [namespace, name]),
    ...nodes.flatMap(({ name, cordon }) => [name, cordon?.operation]),
  ];
}
