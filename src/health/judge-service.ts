/** Decides from one observation whether the cluster still serves. A missing answer never counts as serving. */

import { isApiDown } from "./api-outage.ts";
import { countVotes, etcdMembers } from "./etcd-members.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";

export type Service =
  | { readonly kind: "unknown" | "api-down" | "no-quorum" }
  /** Kubernetes works, but fewer than half of the nodes for the workloads can take pods. */
  | { readonly kind: "lacks-nodes"; readonly usable: number; readonly total: number }
  /** Kubernetes works, but gives pods to a node whose change has failed. */
  | { readonly kind: "harmed"; readonly node: string }
  /** `isAtQuorum`: an etcd member is down, and the loss of another one would stop etcd. */
  | { readonly kind: "serves"; readonly ready: number; readonly total: number; readonly isAtQuorum: boolean };

export interface KnownNodes {
  /** The workers that the settings let the cluster do without. */
  readonly optional?: readonly string[];
  /** The nodes that still have a change that has failed. */
  readonly harmed?: readonly string[];
}

/** Judges the cluster by etcd's quorum, the Kubernetes API and its Nodes. Of a worker, it only uses the name. */
export function judgeService(
  observation: ClusterObservation,
  { optional = [], harmed = [] }: KnownNodes = {},
): Service {
  if (isApiDown(observation)) return { kind: "api-down" };

  const { voters, healthy, quorum } = countVotes(etcdMembers(observation.nodes));
  if (voters > 0 && healthy < quorum) return { kind: "no-quorum" };
  if (voters === 0 || observation.kubernetes.kind !== "read") return { kind: "unknown" };

  const nodeOf = (observed: ObservedNode) => findKubernetesNode(observed, observation.kubernetes);
  const isReady = (observed: ObservedNode) => nodeOf(observed)?.ready === true;
  const takesPods = (observed: ObservedNode) => isReady(observed) && !nodeOf(observed)?.unschedulable;

  const nodes = observation.nodes.filter((observed) => isReady(observed) || !optional.includes(observed.node.name));
  const workers = nodes.filter(({ node }) => node.role === "worker");
  const hosts = workers.length > 0 ? workers : nodes;
  const usable = hosts.filter(takesPods).length;
  if (usable * 2 < hosts.length) return { kind: "lacks-nodes", usable, total: hosts.length };

  const inUse = nodes.find((observed) => harmed.includes(observed.node.name) && takesPods(observed));
  if (inUse !== undefined) return { kind: "harmed", node: inUse.node.name };

  const isAtQuorum = healthy < voters && healthy === quorum;
  return { kind: "serves", ready: nodes.filter(isReady).length, total: nodes.length, isAtQuorum };
}
