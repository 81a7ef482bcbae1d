/**
 * Finds the affected nodes, which were verified with a config that has then harmed another node.
 *
 * The other nodes can hide a bad config until the last one has it. For example, a flag makes an API server refuse some
 * client, which then uses another API server. m01 and m02 pass, and the harm shows only with m03. A revert of m03 alone
 * would leave the cluster with one good API server, so the config comes off m02 and m01 too.
 */

import { sha256 } from "../../diff/digest-plan.ts";
import { describeAffectedNode } from "../state/bad-changes.ts";
import type { Reason } from "../state/operation.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import { findBroken } from "./changed-nodes.ts";
import type { Failure } from "./rollout.ts";
import type { RolloutNode, RolloutScope } from "./rollout-scope.ts";

type Failures = ReadonlyMap<string, Failure>;

/** Keeps the journal small. Nodes with the same change have the same first fields. */
const maxFields = 40;

/** Returns `NodeRecord.changedFields` for a task. */
export function hashFields({ effects, changes }: PlannedTask): readonly string[] | undefined {
  return effects && changes?.slice(0, maxFields).map((field) => sha256(field).slice(0, 6));
}

/** Finds the nodes that were verified with a config that has harmed another node, in the order of the plan. */
function findAffectedNodes(failures: Failures, { nodes }: RolloutScope): readonly RolloutNode[] {
  // A revert that an earlier process has begun no longer has its symptoms.
  const isHarm = ({ symptoms, action }: Failure) => symptoms !== undefined || action === "revert";
  const harmed = [...failures].flatMap(([name, failure]) => (isHarm(failure) ? (nodes.get(name) ?? []) : []));
  // A new Talos may fail on one machine only, which says nothing about the config that came with it.
  const badFields = new Set(
    harmed.flatMap(({ entry, task }) => (task?.intent.target || entry.attempt?.image ? [] : entry.changedFields)),
  );

  return [...nodes.values()].filter(
    ({ name, entry }) =>
      entry.verified && !failures.has(name) && entry.changedFields.some((field) => badFields.has(field)),
  );
}

/**
 * Names the next affected node to take the config off: the last one in the plan that needs no reboot for that.
 *
 * If m03 has recovered after its revert, the config is the cause, and comes off every such node. If m03 hasn't
 * recovered, the config comes off only the affected nodes that are unhealthy themselves, because they may be keeping m03
 * down.
 * @param isProven the failed nodes have recovered after their reverts
 */
export function nextToUndo(failures: Failures, scope: RolloutScope, isProven: boolean): string | undefined {
  const { plan } = scope;
  const affectedNodes = plan.settings.autoRevert ? findAffectedNodes(failures, scope) : [];
  const broken = findBroken(scope);
  return affectedNodes.findLast(({ name, entry }) => revertsWithoutReboot(entry) && (isProven || broken.has(name)))
    ?.name;
}

function revertsWithoutReboot({ revertible }: NodeRecord): boolean {
  return revertible !== undefined && !revertible.hasRebooted && !revertible.before.keptUntilReboot;
}

/** Gives a reason for each node that keeps the config. */
export function describeAffectedNodes(failures: Failures, scope: RolloutScope): ReadonlyMap<string, Reason> {
  const [failed] = failures.keys();
  const reasonFor = (name: string): Reason => ({ code: "node_failed", ...describeAffectedNode(name, failed) });
  return new Map(findAffectedNodes(failures, scope).map(({ name }) => [name, reasonFor(name)]));
}

/** Says what has become of the earlier nodes, as sentences without their full stops. */
export function summarizeAffectedNodes(failures: Failures, scope: RolloutScope): readonly string[] {
  const isUndone = ({ entry }: RolloutNode) => entry.phase.kind === "reverted";
  const undone = [...scope.nodes.values()].filter(isUndone).map(({ name }) => name);
  const left = findAffectedNodes(failures, scope).map(({ name }) => name);
  return [
    ...(undone.length > 0 ? [`The change was also rolled back on ${undone.join(", ")}`] : []),
    ...(left.length > 0 ? [`The change is still applied to ${left.join(", ")}`] : []),
  ];
}
