/** Lists the names in an observation that a report may quote. */

import { upgradersIn } from "./gates/gate-upgraders.ts";
import type { ClusterObservation } from "./observation.ts";

/** Lists the hostnames that Talos, etcd and Kubernetes report. */
export function listHostnames({ nodes, kubernetes }: ClusterObservation): readonly string[] {
  const machines = nodes.flatMap(({ reading }) => (reading.kind === "read" ? [reading.facts] : []));
  return [
    ...machines.flatMap(({ hostname, kubernetesName = hostname }) => [hostname, kubernetesName]),
    ...machines.flatMap(({ etcd }) => etcd?.members ?? []).map(({ hostname }) => hostname),
    ...(kubernetes.kind === "read" ? kubernetes.facts.nodes.map(({ name }) => name) : []),
  ];
}

/** Lists the names and namespaces of pods, their owners and claims, disruption budgets and upgraders. */
export function listObservedObjects(observation: ClusterObservation): readonly string[] {
  const { pods = [], budgets = [] } = observation.kubernetes.kind === "read" ? observation.kubernetes.facts : {};
  return [
    ...[...pods, ...budgets].flatMap(({ namespace, name }) => [namespace, name]),
    ...pods.flatMap(({ ownerName = [], claims = [] }) => [ownerName, claims].flat()),
    ...upgradersIn(observation).flatMap(({ namespace = [], name, upgradingNodes }) =>
      [namespace, name, upgradingNodes].flat(),
    ),
  ];
}

/** Lists the pods, or none if Kubernetes couldn't be read. */
export function listPods({ kubernetes }: ClusterObservation) {
  return kubernetes.kind === "read" ? kubernetes.facts.pods : [];
}
