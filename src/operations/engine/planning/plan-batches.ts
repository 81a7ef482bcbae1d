/**
 * Predicts the *batches* of an operation: the groups of nodes that change at the same time.
 *
 * The prediction simulates the rollout with the same rules that the real rollout uses. The real rollout doesn't follow
 * the prediction, and decides again from each observation.
 */

import type { Node, WorkerLimit } from "../../../desired/cluster/cluster.ts";
import { gateTopologyKey } from "../../../health/gates/gate-topology-key.ts";
import { countMaxUnavailable, type WorkerSurvey } from "../../../health/survey-workers.ts";
import { canRunConcurrently } from "../../rules/can-run-concurrently.ts";
import {
  type Capacity,
  capacityOf,
  changeOf,
  groupUnfinished,
  isOneByOne,
  type QueuedNode,
  selectNextNodes,
} from "../../rules/order-work.ts";
import { ownedBy, toScope } from "../../rules/rollout-scope.ts";
import type { TaskKind } from "../../state/estimate-time.ts";
import { newEntry } from "../../state/node-lifecycle.ts";
import { emptyCarryover, workOf } from "../../state/operation-record.ts";
import type { PlannedBatch } from "../../state/planned-batches.ts";
import type { PlannedTask } from "../../state/planned-task.ts";
import { type ExecutablePlan, type PlannedRollout, replaceFindings } from "./executable-plan.ts";
import type { OperationPlan, OperationSpec } from "./operation-spec.ts";

/** Returns the digest part for the settings that control how workers are batched. */
export function batchParts(limit: WorkerLimit): readonly (readonly [name: string, text: string])[] {
  if (isOneByOne(limit)) return [];
  return [["batches", JSON.stringify([limit.maxUnavailable ?? 1, limit.topologyKey])]];
}

/** Lists the nodes of a revert in the order in which it runs, which starts with the node that failed. */
export function withRevertOrder(plan: ExecutablePlan, spec: OperationSpec): ExecutablePlan {
  const { prepared, rollouts, nodesToRevert = [], replacedNodes = [] } = plan;
  if (rollouts === undefined || nodesToRevert.length + replacedNodes.length === 0) return plan;

  const nodes = inOrderOf(predictBatches(rollouts, plan, spec).list, prepared.nodes);
  const firstOfRole = ({ role }: Node) => nodes.find(({ node }) => node.role === role)?.node ?? [];
  return { ...plan, prepared: { ...prepared, nodes, canaries: prepared.canaries?.flatMap(firstOfRole) } };
}

/** Adds the batches to a plan that changes several workers, if the settings have `maxUnavailable` or `topologyKey`. */
export function withBatches(plan: ExecutablePlan, spec: OperationSpec): ExecutablePlan {
  const { prepared, rollouts } = plan;
  const { operations } = spec.cluster;
  const workers = prepared.nodes.filter(({ node, unchanged }) => node.role === "worker" && !unchanged);
  if (rollouts === undefined || workers.length < 2 || isOneByOne(operations)) return plan;

  const { list, canaries } = predictBatches(rollouts, plan, spec);
  const batches = {
    maxUnavailable: countMaxUnavailable(operations, plan.nodes),
    topologyKey: operations.topologyKey,
    list,
  };
  const controlPlaneCanaries = prepared.canaries?.filter(({ role }) => role !== "worker") ?? [];
  const nodes = inOrderOf(list, prepared.nodes);
  const batched = {
    ...plan,
    prepared: { ...prepared, batches, nodes, canaries: [...canaries, ...controlPlaneCanaries] },
  };
  return replaceFindings(batched, [...prepared.findings, ...gateTopologyKey(prepared.observation, operations)]);
}

/** Predicts the batches and canaries, assuming that all nodes succeed in equal time and that no pod moves. */
function predictBatches(rollouts: readonly PlannedRollout[], plan: ExecutablePlan, spec: OperationSpec) {
  const verifiedCountByKind = { ...spec.previous?.verifiedCountByKind };
  const finishedWorkers = new Set<string>();
  const list: PlannedBatch[] = [];
  const canaries = new Set<Node>();

  const simulateSuccess = (rolloutNode: QueuedNode) => {
    const { node } = rolloutNode.task.intent;
    if (node.role !== "worker") return;

    const changeKind = changeOf(rolloutNode);
    if (rolloutNode.task.revertible && !verifiedCountByKind[changeKind]) canaries.add(node);
    verifiedCountByKind[changeKind] = (verifiedCountByKind[changeKind] ?? 0) + 1;
    finishedWorkers.add(node.name);
  };

  for (const rollout of rollouts) {
    const round = (list.at(-1)?.round ?? 0) + 1;
    const scope = plannedScope(rollout, plan, spec);
    const { survey, ...limits } = capacityOf(scope);
    for (let pending of groupUnfinished(scope)) {
      while (pending.length > 0) {
        const down = survey.down.filter((name) => !finishedWorkers.has(name));
        const capacity = { ...limits, survey: { ...survey, down }, verified: verifiedCountByKind };
        const batch = chooseBatch(selectNextNodes(pending, 0, capacity, scope), capacity);
        list.push({ ...describeBatch(batch, rollout, survey), round });
        batch.forEach(simulateSuccess);
        pending = pending.filter((node) => !batch.includes(node));
      }
    }
  }
  return { list, canaries };
}

/** Lists the changes of all rounds in the order in which they run. */
export function listOrderedWork(plan: ExecutablePlan, spec: OperationSpec): readonly QueuedNode[] {
  return (plan.rollouts ?? []).flatMap((rollout) => groupUnfinished(plannedScope(rollout, plan, spec)).flat());
}

/** Builds the rules' input for a rollout that is about to start, with a synthetic journal. */
function plannedScope(rollout: PlannedRollout, plan: ExecutablePlan, { cluster, previous }: OperationSpec) {
  // The journal's node entries only describe the first remaining round.
  const record = rollout === plan.rollouts?.[0] ? previous : undefined;
  const { intent, runnerNode, prepared, nodesToRevert = [], replacedNodes = [], carryover = emptyCarryover } = plan;
  const remainingRounds = plan.rounds?.slice(plan.rollouts?.indexOf(rollout));
  const tasks = rollout.tasks.filter(({ unchanged }) => !unchanged);
  const planned = tasks.map((task) => task.intent.node);
  const nodes = record?.nodes ?? planned.map(({ name }) => newEntry(name, workOf(remainingRounds)));
  const state = { cluster: prepared.observation, storage: prepared.storage, running: new Set<string>() };
  const { acceptedHolds } = plan;
  return toScope(
    { tasks, runnerNode, intent, settings: cluster.operations, owned: ownedBy(intent) },
    { nodes, rounds: remainingRounds, acceptedHolds, nodesToRevert, replacedNodes, carryover, verifiedCountByKind: {} },
    state,
  );
}

function chooseBatch(next: readonly QueuedNode[], capacity: Capacity): readonly QueuedNode[] {
  const batch: QueuedNode[] = [];
  for (const node of next) if (canRunConcurrently(node, batch, capacity)) batch.push(node);
  return batch;
}

function describeBatch(
  batch: readonly QueuedNode[],
  { isKubernetes }: PlannedRollout,
  { zones }: WorkerSurvey,
): Omit<PlannedBatch, "round"> {
  const nodes = batch.map(({ name }) => name);
  const zone = zones.get(nodes[0] ?? "");
  return {
    nodes,
    role: batch[0]?.task.intent.node.role ?? "worker",
    zone: zone?.isOwn === false ? zone.name : undefined,
    work: isKubernetes ? "kubernetes" : longestWork(batch.map(({ task }) => task)),
  };
}

/** Names the kind of work that decides how long a batch takes. */
export function longestWork(batch: readonly PlannedTask[]): TaskKind {
  const disruptive = batch.map(({ intent }) => intent).filter(({ disrupts }) => disrupts);
  if (disruptive.length === 0) return "config";
  return disruptive.some(({ target }) => target?.image) ? "upgrade" : "reboot";
}

/** Sorts the nodes by their first batch. Those without one come last. */
function inOrderOf(list: readonly PlannedBatch[], nodes: OperationPlan["nodes"]): OperationPlan["nodes"] {
  const names = new Set(list.flatMap((batch) => batch.nodes));
  const positions = new Map([...names].map((name, position) => [name, position]));
  const positionOf = ({ name }: Node) => positions.get(name) ?? names.size;
  return nodes.toSorted((a, b) => positionOf(a.node) - positionOf(b.node));
}
