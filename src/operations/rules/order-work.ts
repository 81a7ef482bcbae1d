/** Chooses the next nodes. Used for both planning and execution. */

import type { WorkerLimit } from "../../desired/cluster/cluster.ts";
import { isLeader } from "../../health/etcd-members.ts";
import { countEvictions, type Evictions } from "../../health/gates/gate-budgets.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { isRepair } from "../../health/repair.ts";
import { storageNameOf } from "../../health/storage/read-storage.ts";
import { sharesZone, surveyWorkers, type WorkerSurvey } from "../../health/survey-workers.ts";
import { isFinished, openChangeOf } from "../state/operation-record.ts";
import { isDisruptive, type PlannedTask, takesNodeDown } from "../state/planned-task.ts";
import { findHolds, isHeld } from "./await-storage.ts";
import { evaluateGates } from "./evaluate-gates.ts";
import { kindOfChange } from "./kind-of-change.ts";
import {
  type ClusterAndActions,
  hasTask,
  isFixOf,
  isRevertOf,
  type RolloutNode,
  type RolloutScope,
} from "./rollout-scope.ts";

/**
 * The priorities of nodes, highest first:
 * - `repair`: the node is unhealthy, and its change may be the fix.
 * - `drained`: an earlier run left the node drained.
 * - `fix`: the task replaces a change that failed or wasn't verified on this node.
 * - `rescue`: the task is a revert, and an app is stuck on the node. The app's budget may block other drains.
 * - `revert`: the task reverts a change that failed on another node.
 * - `unverified`: the node already has its change, but wasn't verified.
 * - `interrupted`: the node's change has begun, but isn't complete.
 * - `planned`: the default, which keeps the order of the plan.
 * - `leader`: the node is the etcd leader, so it is defragmented last.
 */
const priorities = [
  "repair",
  "drained",
  "fix",
  "rescue",
  "revert",
  "unverified",
  "interrupted",
  "planned",
  "leader",
] as const;

export type QueuedNode = RolloutNode<PlannedTask>;
type Priority = (typeof priorities)[number];

/** What limits the workers that change at the same time. */
export interface Capacity {
  /** Only one node may change at a time, because of the settings or because zones and budgets can't be read. */
  readonly isOneByOne: boolean;
  readonly survey: WorkerSurvey;
  /** How many workers have been verified, by kind of change. */
  readonly verified: Readonly<Record<string, number>>;
  /** The pods that each node's drain would evict, by disruption budget. Undefined if the cluster has no budgets. */
  readonly evictions: Evictions | undefined;
  /** Checks whether the storage allows the work on all of these nodes at the same time. Default: it does. */
  readonly canSpare?: (nodes: readonly QueuedNode[]) => boolean;
}

/** With disruption budgets, consider this many times `maxUnavailable` nodes, because budgets may rule some out. */
const lookAhead = 3;

/** Checks whether the settings change one node at a time, in the order of the plan. */
export function isOneByOne({ maxUnavailable = 1, topologyKey }: WorkerLimit): boolean {
  return maxUnavailable === 1 && topologyKey === undefined;
}

export interface Queue {
  /** The candidates to start next. The concurrency limits always allow the first node once nothing else is running. */
  readonly next: readonly QueuedNode[];
  readonly running: readonly QueuedNode[];
  readonly capacity: Capacity;
}

/** Lists the nodes that may go next, and those that are changing. */
export function findNext(scope: RolloutScope<ClusterAndActions>): Queue {
  const isRunning = ({ name }: RolloutNode) => scope.state.running.has(name);
  const groups = groupUnfinished(scope);
  const running = groups.flatMap((group) => group.filter(isRunning));
  const mostUrgent = groups.find((group) => !group.every(isRunning)) ?? [];
  const pending = mostUrgent.filter((node) => !isRunning(node));
  const capacity = capacityOf(scope);
  return { next: selectNextNodes(pending, running.length, capacity, scope), running, capacity };
}

/**
 * Groups the nodes whose work isn't finished by priority, the most urgent first.
 * A group keeps the order of the plan, unless the storage holds the node that would be next.
 */
export function groupUnfinished(scope: RolloutScope<ClusterAndActions>): readonly QueuedNode[][] {
  const unfinished = [...scope.nodes.values()].filter(hasTask).filter(({ entry }) => !isFinished(entry));
  const groups = Map.groupBy(unfinished, (node) => priorityOf(node, scope));
  const ordered = priorities.map((priority) => groups.get(priority)).filter((group) => group !== undefined);

  const first = findOvertaking(ordered.flat(), scope);
  if (first.size === 0) return ordered;

  const others = ordered.map((group) => group.filter((node) => !first.has(node)));
  return [[...first], ...others.filter((group) => group.length > 0)];
}

const remedies: readonly Priority[] = ["repair", "fix", "rescue", "revert"];

/**
 * Finds the nodes that go first because the storage holds the next node.
 *
 * For example, a release has broken m02 and m03, and m03 has lost its disk. m02 then has the last copies, and only the
 * repair of m03 can bring others back. Regular work keeps the order of the roles, and the runner's node stays last.
 */
function findOvertaking(queue: readonly QueuedNode[], scope: RolloutScope<ClusterAndActions>): ReadonlySet<QueuedNode> {
  const { plan, journal, state } = scope;
  const [head, ...later] = queue.filter(({ name }) => !state.running.has(name));
  if (head === undefined || head.entry.attempt?.disruption !== undefined || !isHeld(head, scope)) return new Set();

  const priority = priorityOf(head, scope);
  const candidates = later.filter((node) => !node.task.unchanged && !node.takesRunnerDown && !isHeld(node, scope));
  if (!remedies.includes(priority)) {
    // During a recovery, only the recovering node may pass. Another drain could move the volume and restart its rebuild.
    const holds = findHolds([head], scope);
    const waitsInVain = holds.some(({ mayClear }) => !mayClear);
    const recovering = new Set(holds.flatMap(({ unhealthyOn = [] }) => unhealthyOn));
    const isPeer = (node: QueuedNode) =>
      priorityOf(node, scope) === priority &&
      node.task.intent.node.role === head.task.intent.node.role &&
      (waitsInVain || recovering.has(storageNameOf(node.observed, state.cluster)));
    return new Set(candidates.filter(isPeer));
  }

  // The held node may be the one that etcd needs repaired first.
  const passesGates = ({ name, task, entry }: QueuedNode) => {
    const { formerPodHosts } = journal.carryover;
    const inputs = { ...plan, cluster: state.cluster, underWay: [], formerPodHosts, entries: [entry] };
    return evaluateGates(task.intent.node, { ...inputs, isGitRevert: isRevertOf(name, journal) }).kind === "go";
  };
  const remedy = candidates.find((node) => remedies.includes(priorityOf(node, scope)) && passesGates(node));
  return new Set(remedy && [remedy]);
}

/**
 * Returns a node's priority.
 *
 * The plan's order isn't enough for a resumed operation, because that order changes with the etcd leader. A drained
 * node must be back in service before the next drain.
 */
export function priorityOf(node: QueuedNode, scope: RolloutScope<ClusterAndActions>): Priority {
  const { name, entry, task, observed, isDrained, takesRunnerDown } = node;
  if (isRepair(scope.state.cluster, name, scope.plan.intent)) return "repair";
  // Another run has to change the runner's node, so that node keeps its place in the plan.
  if (takesRunnerDown) return "planned";
  if (isDrained) return "drained";
  if (isFixOf(name, scope.journal)) return "fix";
  if (isRevertOf(name, scope.journal)) return holdsMissingApp(observed, scope) ? "rescue" : "revert";
  if (task.intent.pausesEtcd && isLeader(observed)) return "leader";
  if (openChangeOf(entry) === undefined) return "planned";
  // Finish an open change first. If the change broke the node, the gates of all other nodes would wait for it.
  return task.unchanged ? "unverified" : "interrupted";
}

/** Checks whether an evicted app is stuck on the node. If its pod's node is unknown, assumes the original node. */
function holdsMissingApp(
  observed: RolloutNode["observed"],
  { journal, state }: RolloutScope<ClusterAndActions>,
): boolean {
  const kubernetesNode = findKubernetesNode(observed, state.cluster.kubernetes);
  return journal.carryover.evictedApps.some(({ stuckOn, nodes }) =>
    stuckOn === undefined ? nodes.includes(observed.node.name) : stuckOn === kubernetesNode?.name,
  );
}

/** Checks whether the node's work must wait for a maintenance window. A repair is exempt until the node recovers. */
export function needsWindow(node: QueuedNode, scope: RolloutScope<ClusterAndActions>): boolean {
  return isDisruptive(node.task) && priorityOf(node, scope) !== "repair";
}

/** Reads the limits from the observation. */
export function capacityOf(scope: RolloutScope<ClusterAndActions>): Capacity {
  const { plan, journal } = scope;
  const { cluster } = scope.state;
  const { kubernetes } = cluster;
  const verified = journal.verifiedCountByKind;
  if (kubernetes.kind !== "read" || isOneByOne(plan.settings)) {
    return { isOneByOne: true, survey: { allowed: 1, down: [], zones: new Map() }, verified, evictions: undefined };
  }

  const survey = surveyWorkers(cluster, { ...plan.intent, workerLimit: plan.settings });
  const hasBudgets = kubernetes.facts.budgets.length > 0;
  const evictions = hasBudgets ? countEvictions(cluster, plan.intent.consents.drain) : undefined;
  const goesDown = ({ task }: QueuedNode) => takesNodeDown(task);
  const canSpare = (nodes: readonly QueuedNode[]) => findHolds(nodes.filter(goesDown), scope).length === 0;
  return { isOneByOne: false, survey, verified, evictions, canSpare };
}

/**
 * Chooses the nodes that may go next. Only these are read in full, and passed to `canRunConcurrently`.
 *
 * If the first pending node has to go alone, the list has only that node. Otherwise it has workers of one zone. For
 * example, w01 to w06 in zone a are pending, with `maxUnavailable: 3`. As long as no worker is verified with the
 * change, the list has only the canary w01. Afterwards it has w02 to w04, or more if disruption budgets may rule some
 * of them out.
 * @param pending nodes of one priority
 */
export function selectNextNodes(
  pending: readonly QueuedNode[],
  runningCount: number,
  capacity: Capacity,
  scope: RolloutScope<ClusterAndActions>,
): readonly QueuedNode[] {
  const [head] = pending;
  if (head === undefined) return [];
  if (head.goesAlone || capacity.isOneByOne) return [head];

  const peers = pending.filter(({ goesAlone }) => !goesAlone);
  const inZone = firstZone(peers, capacity.survey);
  const canary = inZone.find((node) => isCanary(node, capacity));
  // Finish the nodes that an interrupted run left drained before starting a new canary.
  const hasLeftovers = priorityOf(head, scope) === "drained" && inZone.some(skipsCanaryAndBudgets);
  if (canary !== undefined && !hasLeftovers) return [canary];

  const freeSlots = Math.max(1, capacity.survey.allowed - runningCount);
  const length = capacity.evictions ? lookAhead * capacity.survey.allowed : freeSlots;
  const exempt = inZone.filter(skipsCanaryAndBudgets);
  const others = inZone.filter((node) => !skipsCanaryAndBudgets(node));
  return [...exempt, ...others].slice(0, length);
}

/** Returns the nodes of the alphabetically first zone. The order is stateless, so a resumed run finishes its zone. */
function firstZone(nodes: readonly QueuedNode[], survey: WorkerSurvey): readonly QueuedNode[] {
  const first = nodes.reduce((best, node) => (isInEarlierZone(node, best, survey) ? node : best));
  return nodes.filter(({ name }) => sharesZone(survey, name, first.name));
}

/** Compares the zones of two nodes by name. A node without a zone label (`isOwn`) comes after all named zones. */
function isInEarlierZone(one: QueuedNode, other: QueuedNode, { zones }: WorkerSurvey): boolean {
  const [zone, otherZone] = [zones.get(one.name), zones.get(other.name)];
  if (zone === undefined || zone.isOwn) return false;
  return otherZone === undefined || otherZone.isOwn || zone.name < otherZone.name;
}

function isCanary(node: QueuedNode, { verified }: Capacity): boolean {
  return !skipsCanaryAndBudgets(node) && !verified[changeOf(node)];
}

/** Checks whether a node is exempt from canaries and budgets, because it is unchanged or we already drained it. */
export function skipsCanaryAndBudgets({ task, entry, isDrained }: QueuedNode): boolean {
  return task.unchanged || (isDrained && openChangeOf(entry)?.changeKind !== undefined);
}

/** Returns the kind of change that has begun on the node, or else the kind that its task plans. */
export function changeOf({ task, entry }: QueuedNode): string {
  return openChangeOf(entry)?.changeKind ?? kindOfChange(task);
}
