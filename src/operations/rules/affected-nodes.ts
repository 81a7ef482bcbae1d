/**
 * Finds the *affected nodes*: nodes that passed verification with a config that later failed on another node.
 *
 * A faulty config can go unnoticed until the last node has it. For example, a flag makes an API server reject some
 * client, which then uses another API server. m01 and m02 pass, and the failure only shows with m03. Reverting only m03
 * would leave the cluster with one working API server, so m02 and m01 are reverted too.
 */

import { sha256 } from "../../diff/digest-plan.ts";
import { describeAffectedNode } from "../state/bad-changes.ts";
import type { Reason } from "../state/operation.ts";
import { revertsWithoutReboot } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import { findBroken } from "./changed-nodes.ts";
import type { Failure } from "./rollout.ts";
import type { RolloutNode, RolloutScope } from "./rollout-scope.ts";

type Failures = ReadonlyMap<string, Failure>;

/** The most fields to store per node, to keep the journal small. The same change always has the same first fields. */
const maxFields = 40;

/** Hashes the changed config fields for `NodeRecord.changedFields`. Undefined if the task activates no config. */
export function hashFields({ effects, changes }: PlannedTask): readonly string[] | undefined {
  const activatesConfig = effects !== undefined;
  return activatesConfig ? changes?.slice(0, maxFields).map((field) => sha256(field).slice(0, 6)) : undefined;
}

/** Lists the affected nodes in the order of the plan. */
function findAffectedNodes(failures: Failures, { nodes }: RolloutScope): readonly RolloutNode[] {
  // A revert that was resumed from an earlier run has no symptoms, but still counts.
  const isHarm = ({ symptoms, action }: Failure) => symptoms !== undefined || action === "revert";
  const harmed = [...failures].flatMap(([name, failure]) => (isHarm(failure) ? (nodes.get(name) ?? []) : []));
  // Ignore upgrades. A new Talos may fail on one machine only, which says nothing about the config applied with it.
  const isUpgrade = ({ entry, task }: RolloutNode) => task?.intent.target || entry.attempt?.image;
  const badFields = new Set(harmed.filter((node) => !isUpgrade(node)).flatMap(({ entry }) => entry.changedFields));

  return [...nodes.values()].filter(
    ({ name, entry }) =>
      entry.verified && !failures.has(name) && entry.changedFields.some((field) => badFields.has(field)),
  );
}

/**
 * Returns the name of the next affected node to revert: the last node in the plan whose revert needs no reboot.
 *
 * If the failed node recovered after its revert, the config is the cause, and is reverted on every such node.
 * Otherwise, only the unhealthy affected nodes are reverted, because they may be keeping the failed node down.
 * @param isProven the failed nodes recovered after their reverts
 */
export function nextToUndo(failures: Failures, scope: RolloutScope, isProven: boolean): string | undefined {
  const { plan } = scope;
  const affectedNodes = plan.settings.autoRevert ? findAffectedNodes(failures, scope) : [];
  const broken = findBroken(scope);
  return affectedNodes.findLast(({ name, entry }) => revertsWithoutReboot(entry) && (isProven || broken.has(name)))
    ?.name;
}

/** Returns a reason for each node that still has the failed config, by node name. */
export function describeAffectedNodes(failures: Failures, scope: RolloutScope): ReadonlyMap<string, Reason> {
  const [failed] = failures.keys();
  const reasonFor = (name: string): Reason => ({ code: "node_failed", ...describeAffectedNode(name, failed) });
  return new Map(findAffectedNodes(failures, scope).map(({ name }) => [name, reasonFor(name)]));
}

/** Describes which affected nodes were reverted and which weren't, as sentences without periods. */
export function summarizeAffectedNodes(failures: Failures, scope: RolloutScope): readonly string[] {
  const undone = [...scope.nodes.values()].filter(isUndone).map(({ name }) => name);
  const remaining = findAffectedNodes(failures, scope).map(({ name }) => name);
  return [
    ...(undone.length > 0 ? [`The change was also rolled back on ${undone.join(", ")}`] : []),
    ...(remaining.length > 0 ? [`The change is still applied to ${remaining.join(", ")}`] : []),
  ];
}

/** Checks whether the node's change was reverted because of another node. */
export function isUndone(node: RolloutNode | undefined): boolean {
  return node?.entry.phase.kind === "reverted";
}
