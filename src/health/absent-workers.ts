/** An *absent* worker is skipped by an operation: the worker isn't changed, and its health doesn't block anything. */

import { isApiDown } from "./api-outage.ts";
import type { GateFinding } from "./gate.ts";
import { componentOf, findKubernetesNode } from "./kubernetes-objects.ts";
import type { ClusterObservation, KubernetesNode, KubernetesReading, ObservedNode } from "./observation.ts";

/** The reasons to skip a worker. `new` means that the worker is in maintenance mode, waiting for its first config. */
export const absenceReasons = ["excluded", "off", "new"] as const;

export interface Absence {
  readonly name: string;
  readonly reason: (typeof absenceReasons)[number];
}

/**
 * Checks whether a node is powered off: unreachable, not Ready in Kubernetes, and not cordoned by an operation.
 *
 * For example, if w03 is unreachable but its Node is Ready, only the runner's route is broken, and w03 isn't off. While
 * the Kubernetes API is down for everyone, being unreachable is enough. Otherwise a powered-off worker would block the
 * repair.
 */
export function isOff(observed: ObservedNode, observation: ClusterObservation): boolean {
  const { reading } = observed;
  const isUnreachable = reading.kind === "problem" && ["unreachable", "timeout"].includes(reading.problem.kind);
  if (!isUnreachable) return false;
  if (observation.kubernetes.kind === "problem") return isApiDown(observation);

  const kubernetesNode = findKubernetesNode(observed, observation.kubernetes);
  return kubernetesNode === undefined || !(kubernetesNode.ready || hasOurCordon(kubernetesNode));
}

/** Checks that an operation has cordoned the Node. `kubectl uncordon` leaves only the annotation behind. */
export const hasOurCordon = ({ cordon, unschedulable }: KubernetesNode) => cordon !== undefined && unschedulable;

/**
 * Checks for a worker in maintenance mode that has no Node. A worker with a Node isn't new, but has lost its config.
 */
export function isNewWorker(observed: ObservedNode, { kubernetes }: ClusterObservation): boolean {
  const isUnconfiguredWorker = observed.node.role === "worker" && observed.reading.kind === "maintenance";
  return isUnconfiguredWorker && kubernetes.kind === "read" && findKubernetesNode(observed, kubernetes) === undefined;
}

/** Drops the absent workers from a list of observed nodes. */
export function presentIn(nodes: readonly ObservedNode[], absent: readonly string[] = []): readonly ObservedNode[] {
  return absent.length === 0 ? nodes : nodes.filter(({ node }) => !absent.includes(node.name));
}

/** Lists the Node objects of the absent workers. */
export function findAbsentNodes({ nodes, kubernetes }: ClusterObservation, absent: readonly string[] = []) {
  return nodes.flatMap((observed) =>
    absent.includes(observed.node.name) ? (findKubernetesNode(observed, kubernetes) ?? []) : [],
  );
}

/** Returns the cluster without the absent workers, so that their old versions don't count as work to do. */
export function withoutAbsent(observation: ClusterObservation, absent: readonly string[] = []): ClusterObservation {
  if (absent.length === 0) return observation;

  const kubernetes = withoutNodes(observation.kubernetes, findAbsentNodes(observation, absent));
  return { ...observation, nodes: presentIn(observation.nodes, absent), kubernetes };
}

/**
 * Removes the given Nodes and their pods from a reading.
 *
 * If a removed Node isn't Ready, all kube-proxy pods are removed too. Kubernetes doesn't update them while a node is
 * down, so their old version would keep an upgrade from ever completing.
 */
export function withoutNodes(kubernetes: KubernetesReading, dropped: readonly KubernetesNode[]): KubernetesReading {
  if (kubernetes.kind === "problem") return kubernetes;

  const names = new Set(dropped.map(({ name }) => name));
  const blocksProxyRollout = dropped.some(({ ready }) => !ready);
  const nodes = kubernetes.facts.nodes.filter(({ name }) => !names.has(name));
  const pods = kubernetes.facts.pods.filter(
    (pod) => !names.has(pod.node ?? "") && !(blocksProxyRollout && componentOf(pod) === "kube-proxy"),
  );
  return { kind: "read", facts: { ...kubernetes.facts, nodes, pods } };
}

/** Returns the warning for a skipped worker, with the reason and how to update the worker later. */
export function describeAbsence({ name, reason }: Absence): GateFinding {
  const texts = {
    excluded: {
      why: "it is excluded",
      hint: "Its health is ignored. The next sync that includes this worker updates it.",
    },
    off: { why: "it is off or unreachable", hint: "When the worker is back online, the next sync updates it." },
    new: {
      why: "it is in maintenance mode, and hasn't joined Kubernetes yet",
      hint: `Run \`join ${name}\` to add it.`,
    },
  };
  const { why, hint } = texts[reason];
  const code = reason === "off" ? "node_off" : "node_left_out";
  return { code, severity: "warning", message: `${name} is skipped: ${why}`, evidence: [], hint, node: name };
}

/** Checks whether `describeAbsence` made the finding. */
export const isAbsence = ({ code }: Pick<GateFinding, "code">): boolean =>
  code === "node_off" || code === "node_left_out";
