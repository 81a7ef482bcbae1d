import { once } from "../shared/memoize.ts";
import { type Component, staticPods, versionOf } from "../talos/images/kubernetes-images.ts";
import type {
  KubernetesFacts,
  KubernetesNode,
  KubernetesPod,
  KubernetesReading,
  LabelSelector,
  ObservedNode,
} from "./observation.ts";

/**
 * Finds a node's Node object in Kubernetes.
 *
 * Matches the name that the kubelet registered. Without one, it tries the address, then the name in the settings.
 */
export function findKubernetesNode(
  { node, reading }: ObservedNode,
  kubernetes: KubernetesReading,
): KubernetesNode | undefined {
  if (kubernetes.kind === "problem") return undefined;

  const { byName, byAddress } = indexOf(kubernetes.facts.nodes);
  const registered = reading.kind === "read" ? reading.facts.kubernetesName : undefined;
  if (registered !== undefined) return byName.get(registered);
  return byAddress.get(normalizeAddress(node.address)) ?? byName.get(node.name);
}

type NodeIndex = Readonly<Record<"byName" | "byAddress", ReadonlyMap<string, KubernetesNode>>>;

/** Caches an index for each list of Nodes, because gates look up every node. */
const indexes = new WeakMap<readonly KubernetesNode[], NodeIndex>();

function indexOf(nodes: readonly KubernetesNode[]): NodeIndex {
  return once(indexes, nodes, () => ({
    byName: new Map(nodes.map((node) => [node.name, node])),
    // If two Nodes have the same address, the first one counts.
    byAddress: new Map(
      nodes.toReversed().flatMap((node) => node.addresses.map((address) => [normalizeAddress(address), node])),
    ),
  }));
}

const podIndexes = new WeakMap<readonly KubernetesPod[], ReadonlyMap<string, readonly KubernetesPod[]>>();

/** The Node name that selects unscheduled pods. */
export const noNode = "";

/** Lists the pods on a Node. The list is incomplete if the reading had a narrower scope. */
export function podsOn(nodeName: string, kubernetes: KubernetesReading): readonly KubernetesPod[] {
  if (kubernetes.kind === "problem") return [];

  const { pods } = kubernetes.facts;
  const index = once(podIndexes, pods, () => Map.groupBy(pods, ({ node = noNode }) => node));
  return index.get(nodeName) ?? [];
}

/** Names a pod's owner, or the pod itself if it has none: `media/plex-6d4b7c`. */
export function workloadOf({ namespace, name, ownerName = name }: KubernetesPod): string {
  return `${namespace}/${ownerName}`;
}

/** Checks whether the Node has this address, in any of the spellings of IPv6. */
export function hasAddress({ addresses }: Pick<KubernetesNode, "addresses">, address: string): boolean {
  return addresses.map(normalizeAddress).includes(normalizeAddress(address));
}

function normalizeAddress(text: string): string {
  if (!text.includes(":")) return text;
  return URL.parse(`https://[${text}]`)?.hostname ?? text;
}

/**
 * Checks labels against a selector.
 *
 * As in Kubernetes: all requirements must match, and NotIn also matches a missing label.
 */
export function matchesLabels(selector: LabelSelector, labels: Readonly<Record<string, string>>): boolean {
  const labelOf = (key: string) => (Object.hasOwn(labels, key) ? labels[key] : undefined);
  return (
    Object.entries(selector.matchLabels).every(([key, value]) => labelOf(key) === value) &&
    selector.matchExpressions.every(({ key, operator, values }) => {
      const value = labelOf(key);
      if (operator === "Exists") return value !== undefined;
      if (operator === "DoesNotExist") return value === undefined;
      const isIn = value !== undefined && values.includes(value);
      return operator === "In" ? isIn : !isIn;
    })
  );
}

export interface RunningComponent {
  readonly name: Component;
  /** Name of the Kubernetes Node. */
  readonly node: string;
  readonly version: string;
}

/** Lists the kubelets, and the Kubernetes pods that Talos manages, with their versions. */
export function runningComponents({
  nodes,
  pods,
}: Pick<KubernetesFacts, "nodes" | "pods">): readonly RunningComponent[] {
  return [
    ...nodes.map(({ name, kubeletVersion }) => ({ name: "kubelet" as const, node: name, version: kubeletVersion })),
    ...pods.flatMap((pod) => {
      const name = componentOf(pod);
      const version = name && versionOf(pod.images[name]);
      return name && version && pod.node ? [{ name, node: pod.node, version }] : [];
    }),
  ];
}

/**
 * Names the Kubernetes component that a pod runs, if Talos manages it.
 *
 * Other projects run their own schedulers and API servers, with the same images, labels and container names.
 */
export function componentOf({ namespace, name, node, mirror, owner, labels }: KubernetesPod): Component | undefined {
  if (namespace !== "kube-system") return undefined;
  if (owner === "DaemonSet" && labels["k8s-app"] === "kube-proxy") return "kube-proxy";
  return staticPods.find((component) => mirror && name === `${component}-${node}`);
}
