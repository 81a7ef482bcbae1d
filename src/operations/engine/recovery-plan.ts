/** The input and the output of the planners for join, replace, restore and reset-cluster. */
import type { Node } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Execution } from "../execution/execution.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import type { InstallSource } from "./installs/plan-installs.ts";

export interface RecoverySource extends InstallSource {
  /** Set for `continue`. */
  readonly previous: OperationRecord | undefined;
  /** Unix milliseconds. */
  readonly now: number | undefined;
}

export interface RecoveryPlan {
  readonly tasks: readonly PlannedTask[];
  readonly findings: readonly GateFinding[];
  readonly consequences: readonly string[];
  /** The work that the live state calls for, by name. An approval covers it, but resuming accepts that it is gone. */
  readonly pending: Readonly<Record<string, string>>;
  /** It removes a member or etcd's data, so a snapshot comes first. */
  readonly risksEtcd?: boolean;
  run(execution: Execution): Promise<void>;
}

/**
 * Describes a recovery's work on one node, for the plan and the gates.
 *
 * @param actions those that are false or undefined are left out of the summary
 */
export function plannedTask(
  node: Node,
  actions: readonly (string | false | undefined)[],
  { wipes = false, unchanged = false } = {},
): PlannedTask {
  const intent = { node, disrupts: wipes, drains: false, leavesEtcd: false };
  return { intent, summary: actions.filter(Boolean).join(", "), unchanged };
}
