import {
  adviseOnBlocked,
  type DrainedNode,
  findHoldingExclusions,
  offerDeletion,
  onlyNodeHint,
} from "../advise-on-blocked.ts";
import { covers, matchesAny, podTitle, whyRemaining } from "../drained-pods.ts";
import type { GateFinding } from "../gate.ts";
import { hasGuardedData } from "../has-guarded-data.ts";
import type { DrainPolicy } from "../intent.ts";
import { findKubernetesNode, podsOn } from "../kubernetes-objects.ts";
import type {
  ClusterObservation,
  DisruptionBudget,
  KubernetesFacts,
  KubernetesPod,
  ObservedNode,
} from "../observation.ts";
import { findBudgetOperator } from "../operators/table.ts";

/** A node that is about to be drained. */
interface Drain extends DrainedNode {
  /** The node's name in the settings. */
  readonly node: string;
  readonly cluster: KubernetesFacts;
}

/**
 * Finds PodDisruptionBudgets that would block a drain.
 *
 * A budget doesn't block if its operator lifts it, or if the policy allows deleting its pods. If another node can take
 * the pods, this only warns, because the budget can change. A pod with two budgets can never be evicted:
 * https://kubernetes.io/docs/tasks/run-application/configure-pdb/
 */
export function gateBudgets(
  { kubernetes }: ClusterObservation,
  observed: ObservedNode,
  { skip, exclude = [], delete: deletable = [] }: DrainPolicy = {},
): readonly GateFinding[] {
  const name = findKubernetesNode(observed, kubernetes)?.name;
  if (skip || kubernetes.kind === "problem" || name === undefined) return [];

  const { facts: cluster } = kubernetes;
  const { budgets } = cluster;
  const pods = podsOn(name, kubernetes);
  const drain = { node: observed.node.name, cluster, pods, budgets, exclude };

  const evicted = pods.filter((pod) => isSubjectToBudgets(pod, exclude) && !matchesAny(deletable, pod));
  const withSeveralBudgets = evicted.filter((pod) => budgets.filter((budget) => covers(budget, pod)).length > 1);
  const others = evicted.filter((pod) => !withSeveralBudgets.includes(pod));
  return [
    ...withSeveralBudgets.map((pod) => severalBudgetsError(pod, drain)),
    ...budgets.flatMap((budget) => gateBudget(budget, others, drain)),
  ];
}

function gateBudget(budget: DisruptionBudget, pods: readonly KubernetesPod[], drain: Drain): readonly GateFinding[] {
  const protectedPods = pods.filter(
    (pod) => covers(budget, pod) && isProtected(budget, pod) && !willOperatorAllowEviction(budget, pod, drain),
  );
  if (protectedPods.length === 0) return [];

  // Evicted pods can't start anywhere else in a single-node cluster, so the budget must allow all evictions at once.
  const isOnlyNode = drain.cluster.nodes.length === 1;
  if (isOnlyNode && protectedPods.filter(({ ready }) => ready).length > budget.disruptionsAllowed) {
    const hint = adviseOnOnlyNode(protectedPods, drain);
    return [{ ...blockedDrainWarning(budget, protectedPods, drain), severity: "error", hint }];
  }
  return budget.disruptionsAllowed > 0 ? [] : [blockedDrainWarning(budget, protectedPods, drain)];
}

function adviseOnOnlyNode(blocked: readonly KubernetesPod[], { budgets }: Drain): string {
  const canLoseData = blocked.some((pod) => hasGuardedData(pod, budgets));
  return canLoseData ? onlyNodeHint : `${onlyNodeHint} ${offerDeletion(blocked, budgets)}`;
}

function willOperatorAllowEviction(budget: DisruptionBudget, pod: KubernetesPod, drain: Drain): boolean {
  const willLift = findBudgetOperator(pod)?.willLift(pod, budget, drain.cluster) ?? false;
  return willLift && findHoldingExclusions(pod, drain).length === 0;
}

/** How many disruptions a node's drain takes from each budget. */
export type NodeEvictions = ReadonlyMap<DisruptionBudget, number>;

/** The evictions of each node, by node name. */
export type Evictions = ReadonlyMap<string, NodeEvictions>;

/** Counts how many evictions each node's drain would charge to each budget. Only observed pods are counted. */
export function countEvictions({ nodes, kubernetes }: ClusterObservation, drain: DrainPolicy = {}): Evictions {
  if (kubernetes.kind === "problem" || kubernetes.facts.budgets.length === 0 || drain.skip) return new Map();

  const { pods, budgets } = kubernetes.facts;
  const evicted = pods.filter((pod) => isSubjectToBudgets(pod, drain.exclude ?? []));
  const byNode = Map.groupBy(evicted, ({ node }) => node);
  const countOn = (observed: ObservedNode) => {
    const podsOnNode = byNode.get(findKubernetesNode(observed, kubernetes)?.name ?? "") ?? [];
    const counts = new Map<DisruptionBudget, number>();
    for (const budget of budgets) {
      const { length } = podsOnNode.filter((pod) => covers(budget, pod) && isProtected(budget, pod));
      if (length > 0) counts.set(budget, length);
    }
    return counts;
  };
  return new Map(nodes.map((observed) => [observed.node.name, countOn(observed)]));
}

/** Checks whether budgets matter for this pod. Budgets apply only to running pods that a drain evicts. */
function isSubjectToBudgets(pod: KubernetesPod, exclude: readonly string[]): boolean {
  return whyRemaining(pod, { exclude }) === undefined && !pod.deleting && pod.phase === "Running";
}

/**
 * Checks whether evicting the pod counts against the budget.
 *
 * A pod that isn't ready is exempt if the budget requires at least one healthy pod, and has enough of them. This is
 * Kubernetes' default policy, `IfHealthyBudget`. `AlwaysAllow` isn't read, which at worst causes a needless warning or
 * a smaller batch. The API server decides each eviction.
 */
function isProtected({ currentHealthy, desiredHealthy }: DisruptionBudget, { ready }: KubernetesPod): boolean {
  const isBudgetHealthy = desiredHealthy !== 0 && currentHealthy >= desiredHealthy;
  return ready || !isBudgetHealthy;
}

function blockedDrainWarning(budget: DisruptionBudget, pods: readonly KubernetesPod[], drain: Drain): GateFinding {
  const { node } = drain;
  const { namespace, name, currentHealthy, desiredHealthy, disruptionsAllowed } = budget;
  const health = `${currentHealthy} healthy, ${desiredHealthy} needed`;
  const message = `PodDisruptionBudget ${namespace}/${name} blocks the drain of ${node}: ${health}`;
  const evidence = [
    `${namespace}/${name}: ${disruptionsAllowed} disruptions allowed, ${health}`,
    ...pods.map((pod) => `${podTitle(pod)} on ${node}`),
  ];

  const hint = adviseOnBlocked(pods, drain);
  return { code: "budget_blocks_drain", severity: "warning", message, evidence, hint, node };
}

function severalBudgetsError(pod: KubernetesPod, drain: Drain): GateFinding {
  const { node } = drain;
  const budgets = drain.budgets.filter((budget) => covers(budget, pod));
  const names = budgets.map(({ name }) => name).join(", ");
  const message = `The pod ${podTitle(pod)} on ${node} has ${budgets.length} disruption budgets: it cannot be evicted`;
  const evidence = [`${podTitle(pod)}: ${names}`];
  const hint = adviseOnBlocked([pod], drain);
  return { code: "budget_blocks_drain", severity: "error", message, evidence, hint, node };
}
