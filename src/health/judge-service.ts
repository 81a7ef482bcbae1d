/** Decides from one observation whether the cluster still serves. A missing answer never counts as serving. */

import { isApiDown } from "./api-outage.ts";
import { countVotes, etcdMembers } from "./etcd-members.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { whyNoPods } from "./node-conditions.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";

export type Service =
  | { readonly kind: "unknown" | "api-down" | "no-quorum" }
  /** Kubernetes works, but fewer than half of the nodes for the workloads can take pods. */
  | { readonly kind: "lacks-nodes"; readonly usable: number; readonly total: number }
  /** Kubernetes works, but gives pods to a node whose change has failed. */
  | { readonly kind: "harmed"; readonly node: string }
  /** `isAtQuorum`: an etcd member is down, and the loss of another one would stop etcd. */
  | { readonly kind: "serves"; readonly working: number; readonly total: number; readonly isAtQuorum: boolean };

export interface KnownNodes {
  /** The workers that the settings let the cluster do without. */
  readonly optional?: readonly string[];
  /** The nodes that still have a change that has failed. */
  readonly harmed?: readonly string[];
}

/** Judges the cluster by etcd's quorum, the Kubernetes API and the conditions of its nodes. */
export function judgeService(
  observation: ClusterObservation,
  { optional = [], harmed = [] }: KnownNodes = {},
): Service {
  if (isApiDown(observation)) return { kind: "api-down" };

  const { voters, healthy, quorum } = countVotes(etcdMembers(observation.nodes));
  if (voters > 0 && healthy < quorum) return { kind: "no-quorum" };
  if (voters === 0 || observation.kubernetes.kind !== "read") return { kind: "unknown" };

  const faultsOf = (observed: ObservedNode) => whyNoPods(observed, observation.kubernetes);
  const works = (observed: ObservedNode) => faultsOf(observed).every(({ type }) => type === "Schedulable");
  const takesPods = (observed: ObservedNode) => faultsOf(observed).length === 0;
  // The scheduler knows less than we do.
  const getsPods = (observed: ObservedNode) => {
    const known = findKubernetesNode(observed, observation.kubernetes);
    return known?.ready === true && !known.unschedulable;
  };

  const nodes = observation.nodes.filter((observed) => works(observed) || !optional.includes(observed.node.name));
  const workers = nodes.filter(({ node }) => node.role === "worker");
  const hosts = workers.length > 0 ? workers : nodes;
  const usable = hosts.filter(takesPods).length;
  if (usable * 2 < hosts.length) return { kind: "lacks-nodes", usable, total: hosts.length };

  const inUse = nodes.find((observed) => harmed.includes(observed.node.name) && getsPods(observed));
  if (inUse !== undefined) return { kind: "harmed", node: inUse.node.name };

  const isAtQuorum = healthy < voters && healthy === quorum;
  return { kind: "serves", working: nodes.filter(works).length, total: nodes.length, isAtQuorum };
}
