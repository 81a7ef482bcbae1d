/**
 * Finds the *carriers*: the nodes that were verified with a config that has then harmed another node.
 *
 * The other nodes can hide a bad config until the last one has it. For example, a flag makes an API server refuse some
 * client, which then uses another API server. m01 and m02 pass, and the harm shows only with m03. A revert of m03 alone
 * would leave the cluster with one good API server, so the config comes off m02 and m01 too.
 */

import { sha256 } from "../../diff/digest-plan.ts";
import { describeCarrier } from "../state/bad-changes.ts";
import type { Reason } from "../state/operation.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import type { Board, Member } from "./board.ts";
import { findBroken } from "./changed-nodes.ts";
import type { Failure } from "./rollout.ts";

type Failures = ReadonlyMap<string, Failure>;

/** Keeps the journal small. Nodes with the same change have the same first fields. */
const maxFields = 40;

/** Returns `NodeRecord.fields` for a task. */
export function hashFields({ effects, changes }: PlannedTask): readonly string[] | undefined {
  return effects && changes?.slice(0, maxFields).map((field) => sha256(field).slice(0, 6));
}

/** Finds the nodes that were verified with a config that has harmed another node, in the order of the plan. */
function findCarriers(failures: Failures, { members }: Board): readonly Member[] {
  // A revert that an earlier process has begun no longer has its symptoms.
  const isHarm = ({ symptoms, action }: Failure) => symptoms !== undefined || action === "revert";
  const harmed = [...failures].flatMap(([name, failure]) => (isHarm(failure) ? (members.get(name) ?? []) : []));
  // A new Talos may fail on one machine only, which says nothing about the config that came with it.
  const badFields = new Set(harmed.flatMap(({ entry, task }) => (task?.intent.target ? [] : entry.fields)));

  return [...members.values()].filter(
    ({ name, entry }) => entry.verified && !failures.has(name) && entry.fields.some((field) => badFields.has(field)),
  );
}

/**
 * Names the next carrier to take the config off: the last one in the plan that needs no reboot for that.
 *
 * If m03 has recovered after its revert, the config is the cause, and comes off every such carrier. If m03 hasn't
 * recovered, the config comes off only the carriers that are unhealthy themselves, because they may be keeping m03
 * down.
 * @param isProven the failed nodes have recovered after their reverts
 */
export function nextToUndo(failures: Failures, board: Board, isProven: boolean): string | undefined {
  const { plan } = board;
  const carriers = plan.settings.autoRevert ? findCarriers(failures, board) : [];
  const broken = findBroken(board);
  return carriers.findLast(({ name, entry }) => revertsWithoutReboot(entry) && (isProven || broken.has(name)))?.name;
}

function revertsWithoutReboot({ revertible }: NodeRecord): boolean {
  return revertible !== undefined && !revertible.hasRebooted && !revertible.before.keptUntilReboot;
}

/** Gives a reason for each node that keeps the config. */
export function describeCarriers(failures: Failures, board: Board): ReadonlyMap<string, Reason> {
  const [failed] = failures.keys();
  const reasonFor = (name: string): Reason => ({ code: "node_failed", ...describeCarrier(name, failed) });
  return new Map(findCarriers(failures, board).map(({ name }) => [name, reasonFor(name)]));
}

/** Says what has become of the earlier nodes, as sentences without their full stops. */
export function sumUpCarriers(failures: Failures, board: Board): readonly string[] {
  const isUndone = ({ entry }: Member) => entry.phase.kind === "reverted";
  const undone = [...board.members.values()].filter(isUndone).map(({ name }) => name);
  const left = findCarriers(failures, board).map(({ name }) => name);
  return [
    ...(undone.length > 0 ? [`The change was also taken off ${undone.join(", ")}`] : []),
    ...(left.length > 0 ? [`The change is still on ${left.join(", ")}`] : []),
  ];
}
