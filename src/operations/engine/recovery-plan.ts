/** The input and the output of the planners for join, replace, restore and reset-cluster. */
import type { Node } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Execution } from "../execution/execution.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import type { InstallSource } from "./installs/plan-installs.ts";

export interface RecoverySource extends InstallSource {
  /** The journal of the operation that `continue` resumes. */
  readonly previous: OperationRecord | undefined;
  /** Unix milliseconds. */
  readonly now: number | undefined;
}

export interface RecoveryPlan {
  readonly tasks: readonly PlannedTask[];
  readonly findings: readonly GateFinding[];
  readonly consequences: readonly string[];
  /** The digest parts for the remaining work, by name. A resumed operation accepts that a part has disappeared. */
  readonly pending: Readonly<Record<string, string>>;
  /** The operation removes an etcd member or etcd's data, so a snapshot is taken first. */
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
