/** Builds the *scope* that the rules work on: the plan, the journal and the observation, joined by node. */

import type { OperationIntent } from "../../health/intent.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { isSettled } from "../../health/node-state.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import type { NodeRecord, OperationRecord } from "../state/operation-record.ts";
import { baselineOf, isRevertRound, unverifiedBaseline } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import type { ObservedState, Rollout } from "./rollout.ts";

export type RolloutJournal = Pick<
  OperationRecord,
  | "nodes"
  | "rounds"
  | "networkChangedNodes"
  | "acceptedHolds"
  | "verifiedCountByKind"
  | "carryover"
  | "nodesToRevert"
  | "replacedNodes"
  | "firstUnplannedBootAt"
> &
  // The forecast of a plan has no start.
  Partial<Pick<OperationRecord, "startedAt">>;

/** One node of the journal. A `RolloutNode<PlannedTask>` is known to have a task. */
export interface RolloutNode<Task = PlannedTask | undefined> {
  readonly name: string;
  readonly entry: NodeRecord;
  readonly observed: ObservedNode;
  /** Undefined if this rollout has no task for the node. */
  readonly task: Task;
  /** No other node may change at the same time. */
  readonly goesAlone: boolean;
  /** The task would take down the runner's own node, so another run has to execute the task. */
  readonly takesRunnerDown: boolean;
  /** The node has a talos-chatops cordon that this operation has to remove. */
  readonly hasCordon: boolean;
  /** The node was cordoned for a drain, finished or not. False for the cordon that a handover sets. */
  readonly isDrained: boolean;
}

export interface RolloutScope<State = ObservedState> {
  readonly plan: Rollout;
  readonly journal: RolloutJournal;
  readonly state: State;
  /** The nodes by name. Nodes with a task come first, in the order of the plan. */
  readonly nodes: ReadonlyMap<string, RolloutNode>;
}

/** The part of the observed state that is enough to tell which nodes are next. */
export type ClusterAndActions = Pick<ObservedState, "cluster" | "running" | "storage">;

/** Builds the scope. Skips the journal's nodes that are no longer in the settings. */
export function toScope<State extends ClusterAndActions>(
  plan: Rollout,
  journal: RolloutJournal,
  state: State,
): RolloutScope<State> {
  const entries = new Map(journal.nodes.map((entry) => [entry.name, entry]));
  const readings = new Map(state.cluster.nodes.map((observed) => [observed.node.name, observed]));
  const nodes = new Map<string, RolloutNode>();

  const add = (name: string, task?: PlannedTask) => {
    const [entry, observed] = [entries.get(name), readings.get(name)];
    if (entry === undefined || observed === undefined || nodes.has(name)) return;
    const hasCordon = plan.owned.has(name) && hasOurCordon(observed, state.cluster);
    const isOnlyHandedOver = entry.phase.kind === "handed-over" && entry.attempt?.cordon !== "drain-started";
    const isDrained = hasCordon && !isOnlyHandedOver;
    const goesAlone = task !== undefined && mustGoAlone(task, plan, journal);
    const takesRunnerDown = name === plan.runnerNode && task?.intent.disrupts === true && !task.unchanged;
    nodes.set(name, { name, entry, observed, task, goesAlone, takesRunnerDown, hasCordon, isDrained });
  };
  for (const task of plan.tasks) add(task.intent.node.name, task);
  for (const { name } of journal.nodes) add(name);
  return { plan, journal, state, nodes };
}

function mustGoAlone({ intent }: PlannedTask, plan: Rollout, journal: RolloutJournal): boolean {
  const { name, role } = intent.node;
  if (role !== "worker" || intent.staysAway || name === plan.runnerNode) return true;
  return plan.intent.repairs?.includes(name) === true || isRevertOf(name, journal);
}

/** Checks whether this rollout has a task for the node. */
export function hasTask(node: RolloutNode): node is RolloutNode<PlannedTask> {
  return node.task !== undefined;
}

/** Lists the nodes on which no action is running. */
export function idleNodes({ nodes, state }: RolloutScope<ClusterAndActions>): readonly RolloutNode[] {
  return [...nodes.values()].filter(({ name }) => !state.running.has(name));
}

/** Checks whether the node's work in the current round reverts a failed change. */
export function isRevertOf(name: string, journal: Pick<RolloutJournal, "nodesToRevert" | "rounds">): boolean {
  return isRevertRound(journal) && journal.nodesToRevert.includes(name);
}

/** Checks whether the node's current work replaces its unverified change. Rounds after its revert don't count. */
export function isFixOf(
  name: string,
  journal: Pick<RolloutJournal, "replacedNodes" | "nodesToRevert" | "rounds">,
): boolean {
  const isPastItsRevert = journal.nodesToRevert.includes(name) && !isRevertRound(journal);
  return journal.replacedNodes.includes(name) && !isPastItsRevert;
}

/** Checks whether the node's Talos API responded. */
export function isReachable({ observed }: RolloutNode): boolean {
  return observed.reading.kind === "read";
}

/**
 * Checks for a talos-chatops cordon.
 * The annotation alone isn't enough, because `kubectl uncordon` leaves it behind.
 */
export function hasOurCordon(observed: ObservedNode, { kubernetes }: ClusterObservation): boolean {
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  return kubernetesNode?.cordon !== undefined && kubernetesNode.unschedulable;
}

/**
 * Checks whether an unverified change took the node down, and the node has been cordoned ever since.
 *
 * The journal alone isn't enough, because it records a reboot in advance, and the node may have been in service again.
 * The boot time alone isn't enough either, because a power cut can interrupt a drain.
 */
export function isCordonedSinceReboot(
  entry: NodeRecord | undefined,
  observed: ObservedNode,
  cluster: ClusterObservation,
): boolean {
  // Once a revert has begun on the node, the cordon may be the revert's own, so the deferred baseline no longer counts.
  const before = entry?.attempt ? baselineOf(entry) : unverifiedBaseline(entry);
  const wasTakenDown = entry?.attempt?.disruption !== undefined || before?.probeTargets?.hasRebooted;
  if (!wasTakenDown || !hasOurCordon(observed, cluster)) return false;

  const { reading } = observed;
  if (reading.kind !== "read" || !isSettled(reading)) return true;

  const cordonedAt = Date.parse(findKubernetesNode(observed, cluster.kubernetes)?.cordon?.at ?? "");
  return reading.facts.bootTime * 1000 >= cordonedAt;
}

/** Names the nodes that an operation may uncordon. */
export function ownedBy({ traits, nodes }: OperationIntent): ReadonlySet<string> {
  return new Set(traits.keepsCordons ? [] : nodes.map(({ node }) => node.name));
}
