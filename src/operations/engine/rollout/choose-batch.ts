/** Chooses the nodes that change next. The plan and the operation use the same rules. */

import type { WorkerLimit } from "../../../cluster/cluster.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import type { Evictions } from "../../../health/gates/gate-budgets.ts";
import type { OperationIntent } from "../../../health/intent.ts";
import { sharesZone, type WorkerSurvey } from "../../../health/survey-workers.ts";
import type { Journal } from "../../execution/journal.ts";
import type { PlannedTask } from "../../execution/node-task.ts";
import { isInterrupted } from "../../state/operation-record.ts";

export interface Candidate<Task extends PlannedTask = PlannedTask> {
  readonly task: Task;
  readonly name: string;
  /** The same for all workers that get the same kind of change. */
  readonly kind: string;
  readonly goesAlone: boolean;
  /**
   * Set if its work was interrupted.
   * - `resumed`: it was in a batch already, and is only finished.
   * - `inherited`: it was left unverified or returned to service, and its change has yet to start.
   */
  readonly interrupted?: "resumed" | "inherited";
}

export interface Situation {
  /** Without it, neither zones nor budgets are known. */
  readonly hasKubernetes: boolean;
  readonly survey: WorkerSurvey;
  /** How many workers have been verified, by kind of change. */
  readonly verified: Readonly<Record<string, number>>;
  readonly evictions: Evictions;
}

/** If budgets keep nodes apart, a batch looks this many times its size ahead for others. */
const lookAhead = 3;

/** Checks whether the settings leave the nodes to go one by one, in the order of the plan. */
export function isOneByOne({ maxUnavailable = 1, topologyKey }: WorkerLimit): boolean {
  return maxUnavailable === 1 && topologyKey === undefined;
}

/** Describes a task for `chooseBatch`. */
export function toCandidate<Task extends PlannedTask>(
  task: Task,
  { repairs = [] }: OperationIntent,
  runnerNode: string | undefined,
): Candidate<Task> {
  const { node, staysAway = false, target } = task.intent;
  const { name, role } = node;
  const change = JSON.stringify([task.summary, target?.image, target?.schematicId, task.changes]);
  const goesAlone = role !== "worker" || staysAway || name === runnerNode || repairs.includes(name);
  return { task, name, kind: sha256(Buffer.from(change)).slice(0, 12), goesAlone };
}

/**
 * Marks the nodes with unfinished work, and moves them to the front.
 *
 * The order follows the etcd leader, which may have moved. A drained node must be back before the next drain.
 * @param staysLast picks the node that takes the runner down
 */
export function interruptedFirst<Task extends PlannedTask>(
  candidates: readonly Candidate<Task>[],
  journal: Pick<Journal, "previous" | "entry">,
  staysLast: (candidate: Candidate<Task>) => boolean,
): readonly Candidate<Task>[] {
  const mark = (candidate: Candidate<Task>): Candidate<Task> => {
    const { name, task } = candidate;
    if (staysLast(candidate)) return candidate;

    const previous = journal.previous(name);
    const isBackUnchanged = previous?.step === "uncordon" && previous.disruptedAt === undefined && !task.unchanged;
    if (isBackUnchanged) return { ...candidate, interrupted: "inherited" };
    if (isInterrupted(previous))
      return { ...candidate, kind: previous?.kind ?? candidate.kind, interrupted: "resumed" };
    if (journal.entry(name)?.before === undefined) return candidate;
    return { ...candidate, interrupted: task.unchanged ? "resumed" : "inherited" };
  };

  const order = ["resumed", "inherited", undefined];
  // One that was uncordoned may still have its reboot ahead, so it waits for those that are drained.
  const isBack = ({ name, interrupted }: Candidate) =>
    interrupted === "resumed" && journal.previous(name)?.step === "uncordon";
  const rank = (candidate: Candidate) => 2 * order.indexOf(candidate.interrupted) + Number(isBack(candidate));
  return candidates.map(mark).sort((a, b) => rank(a) - rank(b));
}

/** Checks whether the order alone decides that this node is the next batch. */
export function isOwnBatch({ goesAlone, task, interrupted }: Candidate): boolean {
  return goesAlone || (task.unchanged && interrupted === undefined);
}

/**
 * Chooses the next batch. It has at least one node, whose gates decide whether there is room even for that.
 *
 * A change goes to at most one worker more than it has been verified on: 1, 2, 4, 8 and so on.
 * @param pending in execution order, starting with the interrupted nodes
 */
export function chooseBatch<Chosen extends Candidate>(pending: readonly Chosen[], situation: Situation): Chosen[] {
  const [first, ...others] = shortlist(pending, situation);
  if (first === undefined) return [];

  const batch = [first];
  for (const candidate of others) {
    const wider = [...batch, candidate];
    const fits = () => hasRoom(wider, situation) && fitsBudgets(wider, situation) && !canDeadlock(wider, situation);
    const isAllowed = candidate.interrupted === "resumed" || fits();
    if (isAllowed && wider.length <= situation.survey.allowed) batch.push(candidate);
  }
  return batch;
}

/** Lists the nodes that the next batch is chosen from. Only their pods matter to `chooseBatch`. */
export function shortlist<Chosen extends Candidate>(pending: readonly Chosen[], situation: Situation): Chosen[] {
  const { survey, verified, hasKubernetes } = situation;
  const [head] = pending;
  if (head === undefined) return [];
  if (isOwnBatch(head) || !hasKubernetes) return [head];

  const peers = pending.filter((candidate) => !isOwnBatch(candidate) && candidate.interrupted === head.interrupted);
  const inZone = firstZone(peers, survey);
  const isOtherZoneDown = survey.down.some((name) => !sharesZone(survey, name, inZone[0]?.name ?? ""));
  if (head.interrupted === "resumed") return inZone;
  if (survey.allowed === 1 || isOtherZoneDown) return inZone.slice(0, 1);

  const canary = inZone.find(({ kind }) => !verified[kind]);
  return canary ? [canary] : inZone.slice(0, lookAhead * survey.allowed);
}

/** Keeps the nodes of the first zone by name. That order needs no memory, so a resumed operation finishes its zone. */
function firstZone<Chosen extends Candidate>(candidates: readonly Chosen[], survey: WorkerSurvey): Chosen[] {
  const orderOf = ({ name }: Candidate) => {
    const zone = survey.zones.get(name);
    return zone?.isOwn === false ? `0 ${zone.name}` : "1";
  };
  const first = candidates.reduce((best, candidate) => (orderOf(candidate) < orderOf(best) ? candidate : best));
  return candidates.filter(({ name }) => sharesZone(survey, name, first.name));
}

/** Checks the limit, which the workers that are down count against, and how far each change is trusted. */
function hasRoom(batch: readonly Candidate[], { survey, verified }: Situation): boolean {
  const unavailable = new Set([...survey.down, ...batch.map(({ name }) => name)]);
  if (unavailable.size > survey.allowed) return false;

  const byKind = Map.groupBy(batch, ({ kind }) => kind);
  return [...byKind].every(([kind, members]) => members.length <= (verified[kind] ?? 0) + 1);
}

/** Checks the last node's budgets. A node that has a budget to itself may exceed it: its drain waits, as it would alone. */
function fitsBudgets(batch: readonly Candidate[], { evictions }: Situation): boolean {
  const counts = batch.map(({ name, task }) => (task.intent.drains ? evictions.get(name) : undefined));
  return [...(counts.at(-1) ?? [])].every(([budget, own]) => {
    const total = counts.reduce((sum, count) => sum + (count?.get(budget) ?? 0), 0);
    return total === own || total <= budget.disruptionsAllowed;
  });
}

/**
 * Checks whether two nodes each have pods that can leave only when an evicted one runs elsewhere.
 *
 * That place may be the other node, which stays cordoned until its own drain ends.
 */
function canDeadlock(batch: readonly Candidate[], { evictions }: Situation): boolean {
  const needsRoom = ({ name, task }: Candidate) =>
    task.intent.drains &&
    [...(evictions.get(name) ?? [])].some(([budget, own]) => own > Math.max(budget.disruptionsAllowed, 1));
  return batch.filter(needsRoom).length > 1;
}
