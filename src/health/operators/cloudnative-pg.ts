/**
 * CloudNativePG promotes a replica when the primary's node is cordoned. It needs no health check, because its instances
 * are awaited like any other app.
 * See https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/kubernetes_upgrade.md.
 */
import { matchesLabels, workloadOf } from "../kubernetes-objects.ts";
import type { DisruptionBudget, KubernetesFacts, KubernetesPod } from "../observation.ts";
import type { Operator } from "./operator.ts";

const ownerKind = "Cluster";

export const cloudNativePg: Operator = {
  budget: {
    guards: ({ owner, labels }) =>
      owner === ownerKind && (labels["cnpg.io/instanceRole"] ?? labels["role"]) === "primary",
    willLift: canSwitchOver,
    independentOwner: ownerKind,
    // The switchover only starts once no replica shares the node: see v1.30.0, internal/controller/replicas.go.
    waitsForPod: (primary, other) => other.owner === primary.owner && workloadOf(other) === workloadOf(primary),
    advice:
      "Make sure that all instances of the database are ready and that one is on another node, so that CloudNativePG can switch over. If the database is meant to have only one instance, set `enablePDB: false` in its Cluster.",
  },
};

/**
 * Checks whether all replicas of a primary are ready, and one is on another schedulable node.
 * The replicas are found with the budget's selector, changing the role from `primary` to `replica`.
 */
function canSwitchOver(primary: KubernetesPod, { selector }: DisruptionBudget, cluster: KubernetesFacts) {
  const labels = Object.entries(selector.matchLabels).map(([key, value]) => {
    const isRole = key === "cnpg.io/instanceRole" || key === "role";
    return [key, isRole ? "replica" : value];
  });
  const replicaSelector = { ...selector, matchLabels: Object.fromEntries(labels) };
  const replicas = cluster.pods.filter(
    (pod) => pod.namespace === primary.namespace && matchesLabels(replicaSelector, pod.labels),
  );
  const otherNodes = cluster.nodes.filter(({ name, unschedulable }) => name !== primary.node && !unschedulable);

  const areReady = replicas.every(({ ready, deleting }) => ready && !deleting);
  return areReady && replicas.some((pod) => otherNodes.some(({ name }) => name === pod.node));
}
