/** What the rules need to know about the task of one node. */

import { sha256 } from "../../diff/digest-plan.ts";
import type { NodeIntent, OperationIntent } from "../../health/intent.ts";
import type { PlannedTask } from "../state/planned-task.ts";

export interface Work {
  readonly name: string;
  readonly intent: NodeIntent;
  /** The same for all nodes of one role that get the same kind of change. */
  readonly change: string;
  readonly unchanged: boolean;
  readonly revertible: boolean;
  /** Every check has to pass before it. Other work only needs the checks to be no worse than they were. */
  readonly isDisruptive: boolean;
  readonly goesAlone: boolean;
  /** Another run has to do it. */
  readonly takesRunnerDown: boolean;
}

/** Describes a task for the rules. */
export function toWork(task: PlannedTask, { repairs = [] }: OperationIntent, runnerNode: string | undefined): Work {
  const { intent, unchanged, revertible = false, restartsKubernetes = false } = task;
  const { node, disrupts, staysAway = false, target } = intent;
  const { name, role } = node;
  const change = JSON.stringify([role, task.summary, target?.image, target?.schematicId, task.changes]);
  const isDisruptive = !unchanged && (disrupts || restartsKubernetes);

  return {
    name,
    intent,
    change: sha256(change).slice(0, 12),
    unchanged,
    revertible,
    isDisruptive,
    goesAlone: role !== "worker" || staysAway || name === runnerNode || repairs.includes(name),
    takesRunnerDown: name === runnerNode && disrupts && !unchanged,
  };
}
