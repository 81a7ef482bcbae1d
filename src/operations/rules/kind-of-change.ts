import { sha256 } from "../../diff/digest-plan.ts";
import { once } from "../../shared/memoize.ts";
import type { PlannedTask } from "../state/planned-task.ts";

/** Caches the hashes, because tasks are immutable and every decision may look at every task. */
const hashes = new WeakMap<PlannedTask, string>();

/** Returns a hash that is the same for all nodes of one role that get the same kind of change. */
export function kindOfChange(task: PlannedTask): string {
  return once(hashes, task, () => {
    const { node, target } = task.intent;
    const change = JSON.stringify([node.role, task.summary, target?.image, target?.schematicId, task.changes]);
    return sha256(change).slice(0, 12);
  });
}
