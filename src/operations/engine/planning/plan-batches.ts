/** Predicts the batches of an operation. */

import type { Node, WorkerLimit } from "../../../cluster/cluster.ts";
import { countEvictions } from "../../../health/gates/gate-budgets.ts";
import { gateTopologyKey } from "../../../health/gates/gate-topology-key.ts";
import { countMaxUnavailable, surveyWorkers, type WorkerSurvey } from "../../../health/survey-workers.ts";
import type { TaskKind } from "../../state/durations.ts";
import type { OperationRecord } from "../../state/operation-record.ts";
import type { PlannedBatch } from "../../state/planned-batches.ts";
import { type Candidate, chooseBatch, interruptedFirst, isOneByOne, toCandidate } from "../rollout/choose-batch.ts";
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

/** Chooses batch after batch, as if each of them went well and no pod moved. */
function predictBatches(passes: readonly Pass[], plan: ExecutablePlan, { cluster, previous }: OperationSpec) {
  const { intent, prepared } = plan;
  const { observation } = prepared;
  let survey = surveyWorkers(observation, { ...intent, workerLimit: cluster.operations });
  const hasKubernetes = observation.kubernetes.kind === "read";
  const evictions = countEvictions(observation, intent.consents.drain);
  const verified = { ...previous?.verifiedKinds };
  const list: PlannedBatch[] = [];
  const canaries = new Set<Node>();

  const finish = ({ task, kind, name }: Candidate) => {
    const { node } = task.intent;
    if (node.role !== "worker") return;
    if (task.revertible && !verified[kind]) canaries.add(node);
    verified[kind] = (verified[kind] ?? 0) + 1;
    survey = { ...survey, down: survey.down.filter((other) => other !== name) };
  };

  for (const pass of passes) {
    const round = (list.at(-1)?.round ?? 0) + 1;
    // A journal's steps belong to its first round.
    let pending = pendingOf(pass, plan, pass === passes[0] ? previous : undefined);
    while (pending.length > 0) {
      const batch = chooseBatch(pending, { hasKubernetes, survey, verified, evictions });
      list.push({ ...describeBatch(batch, pass, survey), round });
      batch.forEach(finish);
      pending = pending.filter((candidate) => !batch.includes(candidate));
    }
  }
  return { list, canaries };
}

function pendingOf({ tasks }: Pass, { intent, runnerNode }: ExecutablePlan, record: OperationRecord | undefined) {
  const entries = new Map(record?.nodes.map((entry) => [entry.name, entry]));
  const entry = (name: string) => entries.get(name);
  const candidates = tasks
    .map((task) => toCandidate(task, intent, runnerNode))
    .filter(({ task, name }) => !task.unchanged && entry(name)?.state !== "done");
  return interruptedFirst(candidates, { previous: entry, entry }, ({ name }) => name === runnerNode);
}

function describeBatch(
  batch: readonly Candidate[],
  { isKubernetes }: Pass,
  { zones }: WorkerSurvey,
): Omit<PlannedBatch, "round"> {
  const nodes = batch.map(({ name }) => name);
  const zone = zones.get(nodes[0] ?? "");
  return {
    nodes,
    role: batch[0]?.task.intent.node.role ?? "worker",
    zone: zone?.isOwn === false ? zone.name : undefined,
    work: isKubernetes ? "kubernetes" : longestWork(batch),
  };
}

/** Names the kind of work that decides how long a batch takes. */
export function longestWork(batch: readonly Pick<Candidate, "task">[]): TaskKind {
  const disruptive = batch.map(({ task }) => task.intent).filter(({ disrupts }) => disrupts);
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
