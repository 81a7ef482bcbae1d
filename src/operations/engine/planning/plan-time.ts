/** Predicts how long an operation takes, and how many runs it needs. */

import { listAwaitedRefreshes } from "../../rules/awaited-refreshes.ts";
import { findLeaders } from "../../rules/leader-election.ts";
import { type ExpectedBatch, estimateTime, secondsOf, type TaskKind } from "../../state/estimate-time.ts";
import { isDone } from "../../state/operation-record.ts";
import type { PlannedTask } from "../../state/planned-task.ts";
import { reserveSeconds } from "../time-limit.ts";
import type { ExecutablePlan } from "./executable-plan.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";
import { longestWork } from "./plan-batches.ts";

interface TimeOptions extends Pick<PreparePorts, "timeLimitSeconds"> {
  /** Whether the plan shows an estimate. */
  readonly isTimed?: boolean;
}

/** Adds the estimated time to a plan, and the number of runs if it is expected to need more than one. */
export function withTime(plan: ExecutablePlan, spec: OperationSpec, options: TimeOptions): ExecutablePlan {
  const { prepared } = plan;
  const batches = markElections(prepared.batches?.list ?? listWork(plan, spec), plan, spec);
  const expected = addRefreshWaits(batches, plan);
  if (expected.length === 0) return plan;

  const runCount = countRuns(expected, spec, options);
  if (!options.isTimed) return { ...plan, prepared: { ...prepared, runCount } };
  return { ...plan, expected, prepared: { ...prepared, runCount, estimate: estimateTime(expected) } };
}

/** Lists the remaining work as batches of one node each. */
function listWork({ rollouts = [] }: ExecutablePlan, { previous }: OperationSpec): readonly ExpectedBatch[] {
  const done = new Set(previous?.nodes.filter(isDone).map(({ name }) => name));

  return rollouts.flatMap(({ tasks, isKubernetes }, index) => {
    // The journal's node entries only describe the first remaining round.
    const left = tasks.filter(({ intent, unchanged }) => !unchanged && (index > 0 || !done.has(intent.node.name)));
    return left.map((task) => ({
      nodes: [task.intent.node.name],
      role: task.intent.node.role,
      work: workOf(task, isKubernetes),
    }));
  });
}

/** Marks the first control plane node of each round that changes a controller manager or scheduler. */
function markElections(
  batches: readonly ExpectedBatch[],
  { rollouts = [], nodes, intent }: ExecutablePlan,
  { cluster }: OperationSpec,
): readonly ExpectedBatch[] {
  const needsElections = (task: PlannedTask) =>
    !task.unchanged && findLeaders(task.restarts, nodes, cluster.operations, intent.consents).length > 0;

  const marked = [...batches];
  for (const { tasks, isKubernetes } of rollouts) {
    const first = tasks.find(needsElections);
    if (first === undefined) continue;

    const work = workOf(first, isKubernetes);
    const { name } = first.intent.node;
    const index = marked.findIndex((batch) => batch.work === work && batch.nodes.includes(name) && !batch.hasElections);
    const batch = marked[index];
    if (batch) marked[index] = { ...batch, hasElections: true };
  }
  return marked;
}

/** Adds the wait for a new storage status to each batch whose work needs one. */
function addRefreshWaits(
  batches: readonly ExpectedBatch[],
  { rollouts = [], prepared: { storage = [] } }: ExecutablePlan,
): readonly ExpectedBatch[] {
  const secondsByWork = new Map<string, number>();
  for (const { tasks, isKubernetes } of rollouts) {
    for (const task of tasks.filter(({ unchanged }) => !unchanged)) {
      const awaited = listAwaitedRefreshes(task, storage);
      const seconds = awaited.reduce((sum, { refresh }) => sum + (refresh?.typicalSeconds ?? 0), 0);
      secondsByWork.set(`${task.intent.node.name} ${workOf(task, isKubernetes)}`, seconds);
    }
  }

  return batches.map((batch) => {
    const waits = batch.nodes.map((name) => secondsByWork.get(`${name} ${batch.work}`) ?? 0);
    return { ...batch, refreshSeconds: Math.max(0, ...waits) };
  });
}

function workOf(task: PlannedTask, isKubernetes = false): TaskKind {
  return isKubernetes ? "kubernetes" : longestWork([task]);
}

/** Counts the runs. Undefined if one is enough. */
function countRuns(batches: readonly ExpectedBatch[], { cluster }: OperationSpec, { timeLimitSeconds }: TimeOptions) {
  if (timeLimitSeconds === undefined) return undefined;

  let runs = 1;
  let usedSeconds = 0;
  for (const batch of batches) {
    const isFull = usedSeconds > 0 && usedSeconds + reserveSeconds(cluster, batch.work !== "config") > timeLimitSeconds;
    if (isFull) {
      runs += 1;
      usedSeconds = 0;
    }
    usedSeconds += secondsOf(batch);
  }
  return runs === 1 ? undefined : runs;
}
