/** What we know about operators whose disruption budgets change during a drain. */
import { matchesLabels, workloadOf } from "./kubernetes-objects.ts";
import type { DisruptionBudget, KubernetesFacts, KubernetesPod } from "./observation.ts";

export interface BudgetOperator {
  /** Checks whether this operator manages the pod's budget. */
  readonly guards: (pod: KubernetesPod) => boolean;
  /** Checks whether the operator will allow the eviction, although the budget allows no disruption now. */
  readonly willLift: (pod: KubernetesPod, budget: DisruptionBudget, cluster: KubernetesFacts) => boolean;
  /** The operator keeps the budget until the node's other pods have released their volumes. */
  readonly waitsForVolumes?: boolean;
  /** Checks whether the operator keeps the pod's budget until another pod has left the same node. */
  readonly waitsForPod?: (pod: KubernetesPod, other: KubernetesPod) => boolean;
  /** The hint to show if the eviction stays blocked. */
  readonly advice: string;
}

const operators: readonly BudgetOperator[] = [
  // CloudNativePG promotes a replica when the primary's node is cordoned.
  // https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/kubernetes_upgrade.md
  {
    guards: ({ owner, labels }) =>
      owner === "Cluster" && (labels["cnpg.io/instanceRole"] ?? labels["role"]) === "primary",
    willLift: canSwitchOver,
    // The switchover only starts once no replica shares the node: see v1.30.0, internal/controller/replicas.go.
    waitsForPod: (primary, other) => other.owner === primary.owner && workloadOf(other) === workloadOf(primary),
    advice:
      "Make sure that all instances of the database are ready and that one is on another node, so that CloudNativePG can switch over. If the database is meant to have only one instance, set `enablePDB: false` in its Cluster.",
  },
  // Longhorn removes the budget of a cordoned node once its volumes are detached, unless it has a last replica.
  // https://longhorn.io/docs/latest/maintenance/maintenance/
  {
    guards: ({ owner }) => owner === "InstanceManager",
    willLift: (_pod, _budget, { nodes }) => nodes.length > 1,
    waitsForVolumes: true,
    advice: "Check in Longhorn that no volume is attached to the node, or has its last healthy replica there.",
  },
  // After an OSD was down, Rook blocks the other failure domains until Ceph has recovered.
  // https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md
  {
    guards: isOsd,
    willLift: (_pod, _budget, { nodes, pods }) => nodes.length > 1 && pods.filter(isOsd).every(({ ready }) => ready),
    advice: "Wait until all OSDs are up and Ceph has recovered, because stopping more can make data unavailable.",
  },
];

/** Finds the operator that manages the pod's budget. Undefined for an ordinary budget. */
export function findBudgetOperator(pod: KubernetesPod): BudgetOperator | undefined {
  return operators.find(({ guards }) => guards(pod));
}

/**
 * Checks whether all replicas of a CloudNativePG primary are ready, and one is on another schedulable node.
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

function isOsd({ labels }: KubernetesPod): boolean {
  return labels["app"] === "rook-ceph-osd";
}
