/** Tells a Kubernetes API that is down from one that only this runner can't reach. */

import type { Node } from "../desired/cluster/cluster.ts";
import { isFailing } from "./etcd-state.ts";
import type { ClusterObservation, ObservedNode } from "./observation.ts";
import { failedPods } from "./static-pods.ts";

/**
 * Checks that no client can reach the Kubernetes API, so that no other process can renew or acquire the lock.
 *
 * Every control plane node has to confirm the outage through Talos. An unreachable node might still run an API server.
 */
export function isApiDown({ nodes, kubernetes }: ClusterObservation): boolean {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  return kubernetes.kind === "problem" && controlPlanes.length > 0 && controlPlanes.every(lacksApiServer);
}

/**
 * Checks whether the runner has lost its own connection, judging by all nodes and Kubernetes being unreachable.
 *
 * If the only control plane node fails, it looks the same. Such a cluster therefore counts only while the `changed`
 * node is a worker, whose change can't have broken the control plane node.
 */
export function isRunnerCutOff({ nodes, kubernetes }: ClusterObservation, changed?: Node): boolean {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const isAllUnreachable = kubernetes.kind === "problem" && nodes.every(({ reading }) => reading.kind === "problem");
  return isAllUnreachable && (controlPlanes.length > 1 || changed?.role === "worker");
}

/** Checks that the node definitely has no working API server. A pod in an unknown state might still be working. */
export function lacksApiServer({ reading }: ObservedNode): boolean {
  if (reading.kind !== "read") return false;

  const { etcdState, reachesApi } = reading.facts;
  if (reachesApi === false) return true;

  // An API server uses only the etcd member on its own node.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/control_plane.go.
  return isFailing(etcdState) || failedPods(reading.facts).some(({ name }) => name === "kube-apiserver");
}
