/** The choices that all planners make in the same way: the reboot mode, and what the digest covers. */

import type { OperationCommand } from "../../../chatops/command.ts";
import type { Cluster, Node, RebootMode } from "../../../desired/cluster/cluster.ts";
import type { NodeDiff } from "../../../diff/node-diff.ts";
import { toDrainPolicy } from "../../../health/drained-pods.ts";
import type { OperationIntent } from "../../../health/intent.ts";
import { UserError } from "../../../shared/errors.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import type { OperationSpec } from "./operation-spec.ts";

export interface ChosenTask extends NodeTask {
  /** Why nothing can be planned for the node. */
  readonly blocked?: UserError;
}

/** Creates the error for a node that can't be read for the plan. `diff` tells whether the node is unreachable. */
export function cannotPlanUnreadableError({ name }: Node, diff?: NodeDiff): UserError {
  const problem = diff?.kind === "unreachable" ? diff.problem : undefined;
  if (problem?.kind === "unreachable" || problem?.kind === "timeout") {
    return new UserError(`Cannot plan for ${name}: the node is unreachable`, {
      code: "unreachable",
      hint: problem.hint,
    });
  }
  return new UserError(`Cannot plan for ${name}: the node cannot be read`, { code: "unreachable" });
}

/** Chooses how a node reboots. The command's flag wins over the node's setting, and that wins over the cluster's. */
export function chooseRebootMode(command: OperationCommand, node: Node, { nodes, operations }: Cluster): RebootMode {
  if ("mode" in command && (command.mode === "default" || command.mode === "powercycle")) return command.mode;
  return nodes.find(({ name }) => name === node.name)?.rebootMode ?? operations.rebootMode;
}

/** Creates a placeholder task for a node that can't be planned. The error becomes a finding that blocks the plan. */
export function blockedNode(node: Node, error: UserError): ChosenTask {
  const fail = async () => {
    throw new UserError(error.message, { code: "gate_refused" });
  };
  const intent = { node, disrupts: false, drains: false, leavesEtcd: false };
  return { intent, summary: "can't be planned", unchanged: false, status: fail, run: fail, blocked: error };
}

/**
 * Lists the digest parts for what the approver sees, but neither the command nor the diff contains.
 *
 * They are sorted, because the order of the nodes follows the etcd leader, which can move.
 * @param saving the nodes that only save a config that is already active
 */
export function extraParts(
  { command, cluster }: OperationSpec,
  { nodes, repairs = [] }: OperationIntent,
  saving: readonly { readonly node: Node }[],
) {
  const drain = toDrainPolicy(cluster.operations, command);
  const powerCycled = nodes.filter(({ node }) => chooseRebootMode(command, node, cluster) === "powercycle");

  const parts: (readonly [name: string, text: string])[] = [];
  for (const { node } of powerCycled) parts.push([`reboot/${node.name}`, "powercycle"]);
  for (const name of repairs) parts.push([`repair/${name}`, "damaged"]);
  for (const { node, wipes } of nodes) {
    if (wipes) parts.push([`wipe/${node.name}`, wipes.partitions.join()]);
  }
  if (drain) parts.push(["drain", JSON.stringify(drain)]);
  for (const { node } of saving) parts.push([`disk/${node.name}`, "replaced"]);
  return parts.sort();
}
