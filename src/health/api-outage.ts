/** Tells a Kubernetes API that is down from one that only this runner can't reach. */

import type { Node } from "../desired/cluster/cluster.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";
import { failedPods } from "./static-pods.ts";

/**
 * Checks that no client can reach the Kubernetes API, so that no other process can renew or acquire the lock.
 *
 * Each control plane node has to confirm it through Talos. A silent node may run an API server.
 */
export function isApiDown({ nodes, kubernetes }: ClusterObservation): boolean {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  return kubernetes.kind === "problem" && controlPlanes.length > 0 && controlPlanes.every(lacksApiServer);
}

/**
 * Checks whether the runner has lost its own connection, because nothing answers.
 *
 * That can't be known with a single control plane node. If that node is dead, nothing answers either.
 * @param changed the node that is being changed. A worker's change can't silence the control plane node.
 */
export function isRunnerCutOff({ nodes, kubernetes }: ClusterObservation, changed?: Node): boolean {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const isAllSilent = kubernetes.kind === "problem" && nodes.every(({ reading }) => reading.kind === "problem");
  return isAllSilent && (controlPlanes.length > 1 || changed?.role === "worker");
}

/** Checks that the node is known to have no working API server. A pod whose state is unknown may be one. */
export function lacksApiServer({ reading }: ObservedNode): boolean {
  if (reading.kind !== "read") return false;

  const { services, reachesApi } = reading.facts;
  if (reachesApi === false) return true;

  // An API server uses only the etcd member on its own node.
  const lacksEtcd = services.some(({ id, healthy }) => id === "etcd" && !healthy);
  return lacksEtcd || failedPods(reading.facts).some(({ name }) => name === "kube-apiserver");
}
