import type { NodeEvictions } from "../../health/gates/gate-budgets.ts";
import { sharesZone } from "../../health/survey-workers.ts";
import { openChangeOf } from "../state/operation-record.ts";
import { type Capacity, changeOf, type QueuedNode, skipsCanaryAndBudgets } from "./order-work.ts";

/** Checks whether a node may start while `others` are changing. The node's gates are evaluated separately. */
export function canRunConcurrently(node: QueuedNode, others: readonly QueuedNode[], capacity: Capacity): boolean {
  if (others.length === 0) return true;

  const together = [...others, node];
  if (capacity.isOneByOne || together.some(({ goesAlone }) => goesAlone) || !hasRoom(together, capacity)) return false;
  if (capacity.canSpare?.(together) === false) return false;
  if (skipsCanaryAndBudgets(node)) return true;
  return (
    isVerifiedEnough(changeOf(node), others, capacity) &&
    fitsBudgets(node, others, capacity) &&
    !canDeadlock(together, capacity)
  );
}

/** Checks that the nodes, plus the workers that are already down, fit in `maxUnavailable` and share one zone. */
function hasRoom(together: readonly QueuedNode[], { survey }: Capacity): boolean {
  const unavailable = [...new Set([...survey.down, ...together.map(({ name }) => name)])];
  const [first = ""] = unavailable;
  return unavailable.length <= survey.allowed && unavailable.every((name) => sharesZone(survey, first, name));
}

/**
 * Checks whether a change has been verified often enough to start on one more worker at the same time.
 *
 * A change that is verified on n workers may be under way on n + 1. So batches grow as 1, 2, 4, 8. The first worker
 * with a change is its canary, and no other change runs beside it.
 */
function isVerifiedEnough(change: string, others: readonly QueuedNode[], { verified }: Capacity): boolean {
  const changing = others.filter(({ task, entry }) => !task.unchanged || openChangeOf(entry) !== undefined);
  if (changing.length === 0) return true;

  const timesVerified = verified[change] ?? 0;
  const hasCanary = timesVerified === 0 || changing.some((other) => !verified[changeOf(other)]);
  const alike = changing.filter((other) => changeOf(other) === change);
  return !hasCanary && alike.length <= timesVerified;
}

/**
 * Checks that the disruption budgets allow a node's drain beside the drains of the others.
 *
 * For example, a budget allows one disruption. If w01 and w02 each have one of its pods, they don't go together. If w02
 * has two of its pods and w01 has none, they do: w02 evicts one pod after the other, as it would alone. That exception
 * ends while the budget lacks pods, because w01 may have none only since its drain has evicted them.
 */
function fitsBudgets(node: QueuedNode, others: readonly QueuedNode[], capacity: Capacity): boolean {
  return [...evictionsOf(node, capacity)].every(([budget, own]) => {
    const byOthers = others.reduce((sum, other) => sum + (evictionsOf(other, capacity).get(budget) ?? 0), 0);
    const hasItToItself = byOthers === 0 && !budget.lacksPods;
    return hasItToItself || own + byOthers <= budget.disruptionsAllowed;
  });
}

/**
 * Checks whether two drains could wait for each other.
 *
 * For example, w01 has two pods of one app and w02 has two of another, and each budget allows one disruption. The
 * second pod can leave only when the first one runs elsewhere. If the only free place is the other node, which is
 * cordoned, neither drain ends.
 */
function canDeadlock(together: readonly QueuedNode[], capacity: Capacity): boolean {
  const waitsForReplacementPod = (node: QueuedNode) =>
    [...evictionsOf(node, capacity)].some(([budget, own]) => own > Math.max(budget.disruptionsAllowed, 1));
  return together.filter(waitsForReplacementPod).length > 1;
}

/** Counts the pods of each budget that the node's drain evicts. */
function evictionsOf({ name, task }: QueuedNode, { evictions }: Capacity): NodeEvictions {
  const counts = task.intent.drains ? evictions?.get(name) : undefined;
  return counts ?? new Map();
}
