/** Predicts the batches of an operation. */

import type { Node, OperationSettings, WorkerLimit } from "../../../desired/cluster/cluster.ts";
import { gateTopologyKey } from "../../../health/gates/gate-topology-key.ts";
import { countMaxUnavailable, type WorkerSurvey } from "../../../health/survey-workers.ts";
import { type Member, ownedBy, toBoard } from "../../rules/board.ts";
import {
  type Capacity,
  capacityOf,
  changeOf,
  fitsBeside,
  groupUnfinished,
  isOneByOne,
  shortlist,
} from "../../rules/order-work.ts";
import type { TaskKind } from "../../state/estimate-time.ts";
import { newEntry } from "../../state/node-lifecycle.ts";
import { type OperationRecord, workOf } from "../../state/operation-record.ts";
import type { PlannedBatch } from "../../state/planned-batches.ts";
import type { PlannedTask } from "../../state/planned-task.ts";
import { type ExecutablePlan, type Pass, replaceFindings } from "./executable-plan.ts";
import type { OperationPlan, OperationSpec } from "./operation-spec.ts";

/** Binds an approval to the settings that decide which workers go together. */
export function batchParts(limit: WorkerLimit): readonly (readonly [name: string, text: string])[] {
  if (isOneByOne(limit)) return [];
  return [["batches", JSON.stringify([limit.maxUnavailable ?? 1, limit.topologyKey])]];
}

/** Adds the batches to a plan that changes several workers, if the settings have `maxUnavailable` or `topologyKey`. */
export function withBatches(plan: ExecutablePlan, spec: OperationSpec): ExecutablePlan {
  const { prepared, passes } = plan;
  const { operations } = spec.cluster;
  const workers = prepared.nodes.filter(({ node, unchanged }) => node.role === "worker" && !unchanged);
  if (passes === undefined || workers.length < 2 || isOneByOne(operations)) return plan;

  const { list, canaries } = predictBatches(passes, plan, spec);
  const batches = {
    maxUnavailable: countMaxUnavailable(operations, plan.nodes),
    topologyKey: operations.topologyKey,
    list,
  };
  const others = prepared.canaries?.filter(({ role }) => role !== "worker") ?? [];
  const nodes = inOrderOf(list, prepared.nodes);
  const batched = { ...plan, prepared: { ...prepared, batches, nodes, canaries: [...canaries, ...others] } };
  return replaceFindings(batched, [...prepared.findings, ...gateTopologyKey(prepared.observation, operations)]);
}

/** Predicts which nodes go together, as if all took the same time, each went well, and no pod moved. */
function predictBatches(passes: readonly Pass[], plan: ExecutablePlan, { cluster, previous }: OperationSpec) {
  const verified = { ...previous?.verifiedKinds };
  const back = new Set<string>();
  const list: PlannedBatch[] = [];
  const canaries = new Set<Node>();

  const finish = (member: Member<PlannedTask>) => {
    const { node } = member.task.intent;
    if (node.role !== "worker") return;

    const change = changeOf(member);
    if (member.task.revertible && !verified[change]) canaries.add(node);
    verified[change] = (verified[change] ?? 0) + 1;
    back.add(node.name);
  };

  for (const pass of passes) {
    const round = (list.at(-1)?.round ?? 0) + 1;
    // A journal's steps belong to its first round.
    const board = boardOf(pass, plan, cluster.operations, pass === passes[0] ? previous : undefined);
    const { survey, ...limits } = capacityOf(board);
    for (let pending of groupUnfinished(board)) {
      while (pending.length > 0) {
        const down = survey.down.filter((name) => !back.has(name));
        const capacity = { ...limits, survey: { ...survey, down }, verified };
        const batch = chooseBatch(shortlist(pending, 0, capacity, board), capacity);
        list.push({ ...describeBatch(batch, pass, survey), round });
        batch.forEach(finish);
        pending = pending.filter((member) => !batch.includes(member));
      }
    }
  }
  return { list, canaries };
}

function boardOf(pass: Pass, plan: ExecutablePlan, settings: OperationSettings, record: OperationRecord | undefined) {
  const { intent, runnerNode, prepared, reverts, fixes, evictedApps } = plan;
  const rounds = plan.rounds?.slice(plan.passes?.indexOf(pass));
  const tasks = pass.tasks.filter(({ unchanged }) => !unchanged);
  const planned = tasks.map((task) => task.intent.node);
  const nodes = record?.nodes ?? planned.map(({ name }) => newEntry(name, workOf(rounds)));
  const seen = { cluster: prepared.observation, running: new Set<string>() };
  return toBoard(
    { tasks, runnerNode, intent, settings, owned: ownedBy(intent) },
    { nodes, rounds, reverts, fixes, evictedApps },
    seen,
  );
}

function chooseBatch(next: readonly Member<PlannedTask>[], capacity: Capacity): readonly Member<PlannedTask>[] {
  const batch: Member<PlannedTask>[] = [];
  for (const member of next) if (fitsBeside(member, batch, capacity)) batch.push(member);
  return batch;
}

function describeBatch(
  batch: readonly Member<PlannedTask>[],
  { isKubernetes }: Pass,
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
