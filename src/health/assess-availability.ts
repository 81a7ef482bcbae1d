/** Determines from one observation whether the cluster is available. A missing response never counts as available. */

import { isApiDown } from "./api-outage.ts";
import { countVotes, etcdMembers } from "./etcd-members.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { whyNoPods } from "./node-conditions.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";

export type Availability =
  | { readonly kind: "unknown" | "api-down" | "no-quorum" }
  /** Kubernetes works, but fewer than half of the nodes for the workloads can take pods. */
  | { readonly kind: "lacks-nodes"; readonly usable: number; readonly total: number }
  /** Kubernetes works, but schedules pods on a node whose change failed. */
  | { readonly kind: "harmed"; readonly node: string }
  /** The nodes work, but apps haven't come back from a drain. */
  | { readonly kind: "lacks-apps"; readonly apps: readonly string[] }
  /** The nodes work, but a storage system can't serve all of its data. See `StorageState.outage`. */
  | { readonly kind: "lacks-storage"; readonly outage: string }
  /** The cluster is available. With `isAtQuorum`, an etcd member is down, and losing another would stop etcd. */
  | { readonly kind: "serves"; readonly working: number; readonly total: number; readonly isAtQuorum: boolean };

export interface AvailabilityContext {
  /** The workers that are optional according to the settings. They are only counted while they work. */
  readonly optional?: readonly string[];
  /** The nodes that still have a change that has failed. */
  readonly harmed?: readonly string[];
  /** The nodes that have a change, and fail a probe for an unknown reason. */
  readonly unverified?: readonly string[];
  /** The redacted names of the apps that haven't recovered from a drain. */
  readonly missingApps?: readonly string[];
  /** The result of `findStorageOutage`. */
  readonly storageOutage?: Availability;
}

/** Assesses the cluster's availability from etcd's quorum, the Kubernetes API and the conditions of its nodes. */
export function assessAvailability(
  observation: ClusterObservation,
  { optional = [], harmed = [], unverified = [], missingApps = [], storageOutage }: AvailabilityContext = {},
): Availability {
  if (isApiDown(observation)) return { kind: "api-down" };

  const { voters, healthy, quorum } = countVotes(etcdMembers(observation.nodes));
  if (voters > 0 && healthy < quorum) return { kind: "no-quorum" };
  if (voters === 0 || observation.kubernetes.kind !== "read") return { kind: "unknown" };

  const faultsOf = (observed: ObservedNode) => whyNoPods(observed, observation.kubernetes);
  // A node that is only cordoned still works, but isn't usable for new pods.
  const works = (observed: ObservedNode) => faultsOf(observed).every(({ type }) => type === "Schedulable");
  const isUsable = (observed: ObservedNode) => faultsOf(observed).length === 0;
  // The scheduler doesn't see all the faults that we do, so a faulty node can still get pods.
  const isSchedulable = (observed: ObservedNode) => {
    const kubernetesNode = findKubernetesNode(observed, observation.kubernetes);
    return kubernetesNode?.ready === true && !kubernetesNode.unschedulable;
  };

  const nodes = observation.nodes.filter((observed) => works(observed) || !optional.includes(observed.node.name));
  const workers = nodes.filter(({ node }) => node.role === "worker");
  const workloadNodes = workers.length > 0 ? workers : nodes;
  const usable = workloadNodes.filter(isUsable).length;
  if (usable * 2 < workloadNodes.length) return { kind: "lacks-nodes", usable, total: workloadNodes.length };

  const faultyNodeInUse = nodes.find((observed) => harmed.includes(observed.node.name) && isSchedulable(observed));
  if (faultyNodeInUse !== undefined) return { kind: "harmed", node: faultyNodeInUse.node.name };
  if (missingApps.length > 0) return { kind: "lacks-apps", apps: missingApps };
  if (storageOutage !== undefined) return storageOutage;

  const isAtQuorum = healthy < voters && healthy === quorum;
  const working = nodes.filter((observed) => works(observed) && !unverified.includes(observed.node.name)).length;
  return { kind: "serves", working, total: nodes.length, isAtQuorum };
}
