import type { Node } from "../../../desired/cluster/cluster.ts";
import { etcdMembers } from "../../../health/etcd-members.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import type { RunnerPlace } from "./operation-spec.ts";

export interface RunnerNode {
  /** `unknown`: in the cluster, on an unknown node. */
  readonly kind: "outside" | "node" | "unknown";
  readonly name?: string;
}

/** Finds the runner's node by any of its names or addresses. */
export function findRunnerNode(runner: RunnerPlace | undefined, observation: ClusterObservation): RunnerNode {
  if (runner === undefined) return { kind: "outside" };

  const { node: place, inCluster } = runner;
  if (place !== undefined) {
    const found = observation.nodes.find((observed) => namesOf(observed, observation).has(place));
    if (found !== undefined) return { kind: "node", name: found.node.name };
  }
  return { kind: inCluster ? "unknown" : "outside" };
}

function namesOf(observed: ObservedNode, { kubernetes }: ClusterObservation): ReadonlySet<string | undefined> {
  const { node, reading } = observed;
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  const facts = reading.kind === "read" ? [reading.facts.hostname, reading.facts.kubernetesName] : [];
  return new Set([node.name, node.address, ...facts, kubernetesNode?.name, ...(kubernetesNode?.addresses ?? [])]);
}

/**
 * Lower ranks go first. A failed etcd member is first, because no other member may reboot without it. Unhealthy workers
 * follow the unhealthy control plane nodes, because workers need the control plane.
 */
const ranks = {
  failedEtcdMember: 0,
  unhealthyControlPlane: 1,
  unhealthyWorker: 2,
  worker: 3,
  controlPlane: 4,
  etcdLeader: 5,
  runnerNode: 6,
};

/** Sorts nodes into execution order, by `ranks`. Ties keep their order. */
export function orderNodes(
  nodes: readonly Node[],
  observation: ClusterObservation,
  place: RunnerNode,
  unhealthy: readonly string[] = [],
): readonly Node[] {
  const rank = (node: Node) => {
    if (unhealthy.includes(node.name)) return rankUnhealthy(node, observation);
    if (node.name === place.name) return ranks.runnerNode;
    if (node.role === "worker") return ranks.worker;

    const etcd = factsIn(observation, node.name)?.etcd;
    const isLeader = etcd !== undefined && etcd.memberId === etcd.leaderId;
    return isLeader ? ranks.etcdLeader : ranks.controlPlane;
  };
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}

function rankUnhealthy(node: Node, { nodes }: ClusterObservation): number {
  if (node.role === "worker") return ranks.unhealthyWorker;

  const isFailedMember = etcdMembers(nodes).some((member) => member.problem && member.node?.name === node.name);
  return isFailedMember ? ranks.failedEtcdMember : ranks.unhealthyControlPlane;
}
