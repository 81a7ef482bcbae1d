import { covers, whyRemaining } from "../drained-pods.ts";
import type { GateFinding } from "../gate.ts";
import type { DrainPolicy } from "../intent.ts";
import { findKubernetesNode } from "../kubernetes-objects.ts";
import type { ClusterObservation, DisruptionBudget, KubernetesPod, ObservedNode } from "../observation.ts";

/**
 * Finds PodDisruptionBudgets that would block a drain. If another node can take the pods, this only warns, because an
 * operator may move its primary after the cordon. A pod with two budgets can never be evicted:
 * https://kubernetes.io/docs/tasks/run-application/configure-pdb/
 */
export function gateBudgets(
  { kubernetes }: ClusterObservation,
  observed: ObservedNode,
  exclude: readonly string[] = [],
): readonly GateFinding[] {
  if (kubernetes.kind === "problem") return [];

  const { facts } = kubernetes;
  const name = findKubernetesNode(observed, kubernetes)?.name;
  if (name === undefined) return [];

  const pods = facts.pods.filter((pod) => pod.node === name && isEvicted(pod, exclude));
  const budgetsOf = (pod: KubernetesPod) => facts.budgets.filter((budget) => covers(budget, pod));
  const withSeveralBudgets = pods.filter((pod) => budgetsOf(pod).length > 1);

  const blocking = facts.budgets.flatMap((budget) => {
    const blocked = pods.filter(
      (pod) => !withSeveralBudgets.includes(pod) && covers(budget, pod) && isProtected(budget, pod),
    );
    const isImpossible =
      facts.nodes.length === 1 && blocked.filter(({ ready }) => ready).length > budget.disruptionsAllowed;
    if (isImpossible) return [onOnlyNode(noDisruption(observed.node.name, budget, blocked))];
    if (blocked.length === 0 || budget.disruptionsAllowed > 0) return [];
    return [noDisruption(observed.node.name, budget, blocked)];
  });

  return [...withSeveralBudgets.map((pod) => severalBudgets(observed.node.name, pod, budgetsOf(pod))), ...blocking];
}

/** By node: how many disruptions its drain takes from each budget. */
export type Evictions = ReadonlyMap<string, ReadonlyMap<DisruptionBudget, number>>;

/** Counts the evictions of all nodes whose pods the observation has. */
export function countEvictions({ nodes, kubernetes }: ClusterObservation, drain: DrainPolicy = {}): Evictions {
  if (kubernetes.kind === "problem" || kubernetes.facts.budgets.length === 0 || drain.skip) return new Map();

  const { pods, budgets } = kubernetes.facts;
  const evicted = pods.filter((pod) => isEvicted(pod, drain.exclude ?? []));
  const byNode = Map.groupBy(evicted, ({ node }) => node);
  const countOn = (observed: ObservedNode) => {
    const own = byNode.get(findKubernetesNode(observed, kubernetes)?.name ?? "") ?? [];
    const counts = new Map<DisruptionBudget, number>();
    for (const budget of budgets) {
      const { length } = own.filter((pod) => covers(budget, pod) && isProtected(budget, pod));
      if (length > 0) counts.set(budget, length);
    }
    return counts;
  };
  return new Map(nodes.map((observed) => [observed.node.name, countOn(observed)]));
}

/** Checks whether budgets matter for this pod. Budgets apply only to running pods that a drain evicts. */
function isEvicted(pod: KubernetesPod, exclude: readonly string[]): boolean {
  return whyRemaining(pod, { exclude }) === undefined && !pod.deleting && pod.phase === "Running";
}

/**
 * Checks whether evicting the pod counts against the budget.
 *
 * A pod that isn't ready can be evicted while enough others are healthy.
 */
function isProtected({ currentHealthy, desiredHealthy }: DisruptionBudget, { ready }: KubernetesPod): boolean {
  return ready || desiredHealthy === 0 || currentHealthy < desiredHealthy;
}

function noDisruption(node: string, budget: DisruptionBudget, pods: readonly KubernetesPod[]): GateFinding {
  const { namespace, name, currentHealthy, desiredHealthy, disruptionsAllowed } = budget;
  const names = pods.map((pod) => `${pod.namespace}/${pod.name}`);
  const message =
    `PodDisruptionBudget ${namespace}/${name} blocks the drain of ${node}: ` +
    `${currentHealthy} healthy, ${desiredHealthy} needed`;
  const evidence = [
    `${namespace}/${name}: ${disruptionsAllowed} disruptions allowed, ${currentHealthy} healthy, ${desiredHealthy} needed`,
    ...names.map((pod) => `${pod} on ${node}`),
  ];

  const hint =
    currentHealthy > 0 && currentHealthy <= desiredHealthy
      ? "Add a replica, or allow one disruption in the budget. Some operators move the pod themselves. To stop it with its node, give the operation `--drain-exclude <selector>`."
      : "Wait until its pods are healthy.";
  return { code: "budget_blocks_drain", severity: "warning", message, evidence, hint, node };
}

function onOnlyNode(finding: GateFinding): GateFinding {
  const hint = "Add `--no-drain`, because no other node can take the pods. For merges, set `operations.drain: false`.";
  return { ...finding, severity: "error", hint };
}

function severalBudgets(node: string, pod: KubernetesPod, budgets: readonly DisruptionBudget[]): GateFinding {
  const names = budgets.map(({ name }) => name).join(", ");
  const message = `The pod ${pod.namespace}/${pod.name} on ${node} has ${budgets.length} disruption budgets: it cannot be evicted`;
  const evidence = [`${pod.namespace}/${pod.name}: ${names}`];
  const hint = "Keep one budget for the pod. Kubernetes refuses to evict a pod that has several.";
  return { code: "budget_blocks_drain", severity: "error", message, evidence, hint, node };
}
