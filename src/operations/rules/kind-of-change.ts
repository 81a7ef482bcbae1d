import { sha256 } from "../../diff/digest-plan.ts";
import type { PlannedTask } from "../state/planned-task.ts";

/** Caches the hashes, because tasks are immutable and every decision may look at every task. */
const hashes = new WeakMap<PlannedTask, string>();

/** Returns a hash that is the same for all nodes of one role that get the same kind of change. */
export function kindOfChange(task: PlannedTask): string {
  const cached = hashes.get(task);
  if (cached !== undefined) return cached;

  const { node, target } = task.intent;
  const change = JSON.stringify([node.role, task.summary, target?.image, target?.schematicId, task.changes]);
  const hash = sha256(change).slice(0, 12);
  hashes.set(task, hash);
  return hash;
}
