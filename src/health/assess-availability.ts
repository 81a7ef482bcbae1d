/** Decides from one observation whether the cluster still serves. A missing answer never counts as serving. */

import { isApiDown } from "./api-outage.ts";
import { countVotes, etcdMembers } from "./etcd-members.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { whyNoPods } from "./node-conditions.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";

export type Availability =
  | { readonly kind: "unknown" | "api-down" | "no-quorum" }
  /** Kubernetes works, but fewer than half of the nodes for the workloads can take pods. */
  | { readonly kind: "lacks-nodes"; readonly usable: number; readonly total: number }
  /** Kubernetes works, but gives pods to a node whose change has failed. */
  | { readonly kind: "harmed"; readonly node: string }
  /** The nodes work, but apps haven't come back from a drain. */
  | { readonly kind: "lacks-apps"; readonly count: number }
  /** `isAtQuorum`: an etcd member is down, and the loss of another one would stop etcd. */
  | { readonly kind: "serves"; readonly working: number; readonly total: number; readonly isAtQuorum: boolean };

export interface KnownNodes {
  /** The workers that the settings let the cluster do without. */
  readonly optional?: readonly string[];
  /** The nodes that still have a change that has failed. */
  readonly harmed?: readonly string[];
  /** The nodes that have a change, and fail a probe for an unknown reason. */
  readonly unverified?: readonly string[];
  /** How many of the apps that were drained from them aren't ready again. */
  readonly missingApps?: number;
}

/** Assesses the cluster's availability from etcd's quorum, the Kubernetes API and the conditions of its nodes. */
export function assessAvailability(
  observation: ClusterObservation,
  { optional = [], harmed = [], unverified = [], missingApps = 0 }: KnownNodes = {},
): Availability {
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
  if (missingApps > 0) return { kind: "lacks-apps", count: missingApps };

  const isAtQuorum = healthy < voters && healthy === quorum;
  const working = nodes.filter((observed) => works(observed) && !unverified.includes(observed.node.name)).length;
  return { kind: "serves", working, total: nodes.length, isAtQuorum };
}
