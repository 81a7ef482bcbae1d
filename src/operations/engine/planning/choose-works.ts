/** The choices that all planners make in the same way: the reboot mode, the drain, and what the digest covers. */

import type { OperationCommand } from "../../../chatops/command.ts";
import type { Cluster, Node, RebootMode } from "../../../cluster/cluster.ts";
import type { DrainPolicy, OperationIntent } from "../../../health/intent.ts";
import { UserError } from "../../../shared/errors.ts";
import type { NodeWork } from "../../execution/node-work.ts";
import type { OperationSpec } from "./operation-spec.ts";

export interface ChosenWork extends NodeWork {
  /** Why nothing can be planned for the node. */
  readonly blocked?: UserError;
}

export function unread({ name }: Node): UserError {
  return new UserError(`Cannot plan for ${name}: the node cannot be read`, { code: "unreachable" });
}

/** The command's flag wins over the node's setting, and that wins over the cluster's. */
export function chooseRebootMode(command: OperationCommand, node: Node, { nodes, operations }: Cluster): RebootMode {
  if ("mode" in command && (command.mode === "default" || command.mode === "powercycle")) return command.mode;
  return nodes.find(({ name }) => name === node.name)?.rebootMode ?? operations.rebootMode;
}

/** Combines the command's flags with the settings. Undefined for a full drain. */
export function chooseDrain(
  { noDrain, drainExclude }: OperationCommand,
  { operations }: Cluster,
): DrainPolicy | undefined {
  if (noDrain || operations.drain === false) return { skip: true };

  const exclude = [operations.drainExclude ?? [], drainExclude ?? []].flat();
  return exclude.length === 0 ? undefined : { exclude };
}

/** Stands in for a node that can't be planned. Its finding refuses the operation. */
export function blockedNode(node: Node, error: UserError): ChosenWork {
  const fail = async () => {
    throw new UserError(error.message, { code: "gate_refused" });
  };
  const intent = { node, disrupts: false, drains: false, leavesEtcd: false };
  return { intent, summary: error.message, unchanged: false, status: fail, run: fail, blocked: error };
}

/** What the approver sees, but neither the command nor the diff contains. Sorted, because the etcd leader can move. */
export function extraParts(
  { command, cluster }: OperationSpec,
  { nodes, repairs = [] }: OperationIntent,
  saving: readonly { readonly node: Node }[],
) {
  const drain = chooseDrain(command, cluster);
  const cycled = nodes.filter(({ node }) => chooseRebootMode(command, node, cluster) === "powercycle");
  return [
    ...cycled.map(({ node }) => [`reboot/${node.name}`, "powercycle"] as const),
    ...repairs.map((name) => [`repair/${name}`, "damaged"] as const),
    ...nodes.flatMap(({ node, wipes }) => (wipes ? [[`wipe/${node.name}`, wipes.partitions.join()] as const] : [])),
    ...(drain ? [["drain", JSON.stringify(drain)] as const] : []),
    ...saving.map(({ node }) => [`disk/${node.name}`, "replaced"] as const),
  ].sort();
}
