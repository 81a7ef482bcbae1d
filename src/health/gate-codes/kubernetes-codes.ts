import type { GateRow } from "./gate-row.ts";

/** The gate codes about Kubernetes and the drain. */
export const kubernetesCodes = {
  kubernetes_unreadable: {
    areas: ["Kubernetes"],
    severity: "error",
    when: "the API is unreachable",
    fix: "Restore the API, or [revert the change](../internals/operations.md#repair-a-bad-change) that broke it.",
  },
  leader_election: {
    areas: [],
    severity: "info",
    when: "a changed controller manager or scheduler [has to lead once](verification.md#a-controller-manager-or-scheduler-has-to-lead)",
    fix: "Expect a few pauses of 15 seconds in their work.",
  },
  kubernetes_api_restart: {
    areas: ["Kubernetes"],
    severity: "info",
    when: "a config or a Kubernetes upgrade restarts the only API server. A change of the scheduler does that too",
    fix: "Expect the API to be unavailable for a few minutes.",
  },
  budget_blocks_drain: {
    isAdvice: true,
    areas: ["Kubernetes"],
    severity: "warning",
    when: "a PodDisruptionBudget allows no eviction, and no known operator will lift it",
    fix: "Add a replica, or allow one disruption. If the budget guards no replicated data, you can [delete the pod](../internals/operations.md#get-past-a-budget) with `--drain-delete`.",
    otherCases: [
      {
        severity: "error",
        when: "a pod has several budgets, so it can never be evicted",
        fix: "Make sure that only one budget selects the pod.",
      },
      {
        severity: "error",
        when: "a budget blocks the drain of the only node",
        fix: "Disable the budget, or [bypass it](../internals/operations.md#get-past-a-budget).",
      },
    ],
  },
  kubernetes_version: {
    areas: ["Kubernetes"],
    severity: "error",
    when: "Talos doesn't support the version, or `upgrade-k8s` would skip or downgrade a minor version",
    fix: "Upgrade in steps that both support.",
  },
  drain_deletes_pods: {
    areas: [],
    severity: "info",
    when: "pods match `--drain-delete` or `operations.drainDelete`, or serve copies that `--allow last-copy` accepts",
    fix: "Check that these pods may be down until they start again.",
  },
  drain_loses_data: {
    areas: [],
    severity: "warning; info for an `emptyDir`",
    when: "the drain evicts pods that have no controller, or an `emptyDir`",
    fix: "Back up any data that you need first.",
  },
  drain_without_target: {
    areas: [],
    severity: "error; an operation [waits](verification.md)",
    when: "the other nodes that would take the node's pods are unhealthy or cordoned, or this operation has tainted them",
    fix: "Fix those nodes. If no budget guards data, you can add `--no-drain`.",
  },
  drain_skipped: {
    areas: [],
    severity: "info",
    when: "pods go down with their node, because of a flag or a setting",
    fix: "See [The drain](../internals/operations.md#the-drain).",
  },
  manifest_kept: {
    areas: [],
    severity: "error or warning",
    when: "an object differs from the bootstrap manifests, but isn't written; an error if kube-proxy would keep its old version",
    fix: "See [Bootstrap manifests](../internals/operations.md#bootstrap-manifests).",
  },
  kubernetes_change: {
    areas: ["Kubernetes"],
    severity: "error or warning",
    when: "`apply` would change a Kubernetes version, or `sync` on some nodes leaves it unchanged",
    fix: "See [Kubernetes versions](../internals/operations.md#kubernetes-versions).",
  },
  kubernetes_skew: {
    areas: ["nodes", "Kubernetes"],
    severity: "error",
    when: "in a report, a component breaks the [version skew policy](https://kubernetes.io/releases/version-skew-policy/); in a plan, a skipped worker would",
    fix: "Run `upgrade-k8s`, or sync that worker first.",
  },
  kubernetes_nodes_differ: {
    areas: ["Kubernetes"],
    severity: "error; warning for workers",
    when: "`upgrade-k8s` finds different nodes in Kubernetes and in the settings",
    fix: "Update the settings, or remove the node.",
  },
  kubernetes_removed_feature: {
    areas: ["Kubernetes"],
    severity: "error",
    when: "the new version removes or locks a flag, feature gate, admission plugin or API that you use",
    fix: "Remove or migrate it.",
  },
  repository_behind: {
    areas: [],
    severity: "warning",
    when: "`upgrade-k8s` finds the old version in the repository",
    fix: "Commit the lines that the result shows.",
  },
} satisfies Record<string, GateRow>;
