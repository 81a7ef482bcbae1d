/** The other nodes can hide a bad config until the last one has it. So it comes off every node that got it. */

import type { Reason } from "../state/operation.ts";
import { hasRebootedFor, hasStarted } from "../state/operation-record.ts";
import type { Board, Member } from "./board.ts";
import type { Failure } from "./rollout.ts";

type Failures = ReadonlyMap<string, Failure>;

/** Finds the nodes that were verified with a config that has harmed another node, in the order of the plan. */
function findCarriers(failures: Failures, { members }: Board): readonly Member[] {
  const harmed = [...failures].flatMap(([name, { symptoms }]) => (symptoms && members.get(name)) ?? []);
  const badFields = new Set(harmed.flatMap(({ work }) => work?.fields ?? []));
  if (badFields.size === 0) return [];

  // After an interruption, a node that is done has no work that could tell which fields it got.
  const hasBadField = ({ work }: Member) =>
    work === undefined || work.unchanged || work.fields.some((field) => badFields.has(field));
  return [...members.values()].filter(
    (member) =>
      member.entry.verified && hasStarted(member.entry, "apply") && !failures.has(member.name) && hasBadField(member),
  );
}

/** Names the next node to take the config off: the latest one that needs no reboot for it. */
export function nextToUndo(failures: Failures, board: Board): string | undefined {
  const { plan, seen } = board;
  const canUndo = ({ name, entry }: Member) => seen.reversible.has(name) && !hasRebootedFor(entry);
  return plan.settings.autoRevert ? findCarriers(failures, board).findLast(canUndo)?.name : undefined;
}

/** Gives a reason for each node that keeps the config. */
export function describeCarriers(failures: Failures, board: Board): ReadonlyMap<string, Reason> {
  const [failed] = failures.keys();
  const reasonFor = (name: string): Reason => ({
    code: "node_failed",
    message: `${name} still has the change that has failed on ${failed}`,
    hint: "Revert the commit, then run `sync`.",
  });
  return new Map(findCarriers(failures, board).map(({ name }) => [name, reasonFor(name)]));
}

/** Says what has become of the earlier nodes, as sentences without their full stops. */
export function sumUpCarriers(failures: Failures, board: Board): readonly string[] {
  const isUndone = ({ name, entry }: Member) => hasStarted(entry, "revert") && !entry.verified && !failures.has(name);
  const undone = [...board.members.values()].filter(isUndone).map(({ name }) => name);
  const left = findCarriers(failures, board).map(({ name }) => name);
  return [
    ...(undone.length > 0 ? [`The change was also taken off ${undone.join(", ")}`] : []),
    ...(left.length > 0 ? [`The change is still on ${left.join(", ")}`] : []),
  ];
}
