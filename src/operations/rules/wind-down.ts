/** After a failure, no new work starts. What was harmed is reverted, and then the rollout ends. */

import { isFinal, type Reason } from "../state/operation.ts";
import { isUndoing, openChangeOf } from "../state/operation-record.ts";
import { revertHint } from "../state/revert-hint.ts";
import { answers, type Board, idleMembers, type Member } from "./board.ts";
import { describeCarriers, nextToUndo, sumUpCarriers } from "./carriers.ts";
import { describeLate, findBroken, firstBroken } from "./changed-nodes.ts";
import { findBrokenChecks, toWait } from "./judge-checks.ts";
import { canRevert, isExcused } from "./judge-failure.ts";
import type { Action, Decision, Failure } from "./rollout.ts";
import { findOverdue, pause, tooLong, waitForActions } from "./wait-or-pause.ts";

/** Decides if an action has failed, or a revert was interrupted. Undefined otherwise. */
export function windDown(board: Board, now: number): Decision | undefined {
  const { failures, running, isFailing } = board.seen;
  const reverts = idleMembers(board).filter((member) => needsRevert(member, board));
  if (reverts.length > 0) return startReverts(reverts, board);

  const isReverting = [...running].some((name) => board.members.get(name)?.entry.phase.kind === "reverting");
  if (failures.size === 0 && !isFailing && !isReverting) return undefined;
  if (running.size > 0) return waitForActions;

  const serious = new Map([...failures].filter(([name, failure]) => !isExcused(name, failure, board)));
  const [first] = failures.values();
  if (serious.size > 0 || first === undefined) return followUp(serious, board) ?? stop(serious, board, now);
  // What has held up this node may be an earlier node that has failed with the change.
  return watchBroken(board) ?? pause(tooLong(first.message, first.hint), board);
}

/**
 * Checks whether the node's revert has to start now.
 *
 * The nodes that changed together may also go back together. An earlier node has lost its place, so it goes alone.
 */
function needsRevert(member: Member, board: Board): boolean {
  const { failures, running } = board.seen;
  const failure = failures.get(member.name);
  if (failure === undefined) return member.entry.phase.kind === "reverting";
  return canRevert(member, failure, board) && (failure.action !== "watch" || running.size === 0);
}

/** An interrupted revert of the runner's own node needs another runner. Going on would pass the bad change on. */
function startReverts(members: readonly Member[], board: Board): Decision {
  const { seen } = board;
  const toRevert = ({ name, entry }: Member): Action => {
    if (isUndoing(entry)) return { kind: "undo", node: name };
    if (entry.phase.kind === "reverting") return { kind: "revert", node: name, isHarm: entry.phase.cause === "harm" };

    const failure = seen.failures.get(name);
    return { kind: "revert", node: name, isHarm: failure === undefined || !isExcused(name, failure, board) };
  };

  const own = members.find(({ name, takesRunnerDown }) => takesRunnerDown && !seen.failures.has(name));
  if (own === undefined) return { kind: "start", actions: members.map(toRevert) };

  const message = `Cannot finish the revert of ${own.name}: the runner is on that node`;
  const hint = "Run `continue` from another node, or from outside the cluster.";
  return { kind: "blame", nodes: [own.name], failure: { code: "canary_not_reverted", message, hint } };
}

/**
 * Decides what happens to the earlier nodes, once the failed ones have had their revert.
 *
 * The code `canary_failed` means that a node was reverted and is healthy again, whether or not it was the first node.
 * For example, m03 has recovered without the new config. That proves the config bad, so it comes off m02 and then m01.
 * If m03 was reverted for a check, the proof also needs that check to pass again.
 */
function followUp(failures: ReadonlyMap<string, Failure>, board: Board): Decision | undefined {
  const haveHelped = [...failures.values()].every(({ code }) => code === "canary_failed");
  const isProven = haveHelped && (![...failures.values()].some(isForCheck) || findBrokenChecks(board).length === 0);

  const carrier = nextToUndo(failures, board, isProven);
  if (carrier !== undefined) return { kind: "start", actions: [{ kind: "undo", node: carrier }] };

  // A node that needs a reboot goes back only if it is broken itself.
  return haveHelped ? (watchBroken(board) ?? watchLeftDrained(board)) : undefined;
}

function watchBroken(board: Board): Decision | undefined {
  const broken = firstBroken(board);
  return broken === undefined ? undefined : { kind: "start", actions: [{ kind: "watch", node: broken }] };
}

/** Verifies and uncordons a worker of an interrupted batch. After a final failure, no `continue` would get to it. */
function watchLeftDrained(board: Board): Decision | undefined {
  const isLeft = ({ name, isDrained, entry }: Member) =>
    isDrained && openChangeOf(entry)?.before !== undefined && !board.seen.failures.has(name);
  const left = idleMembers(board).filter(answers).find(isLeft);
  return left && { kind: "start", actions: [{ kind: "watch", node: left.name }] };
}

function isForCheck({ code, symptoms }: Failure): boolean {
  return code === "canary_failed" && symptoms?.[0]?.kind === "check";
}

/** Ends the rollout as failed. After a revert for a check, it first waits to tell whether the revert has helped. */
function stop(failures: ReadonlyMap<string, Failure>, board: Board, now: number): Decision {
  const hasCheck = [...failures.values()].some(isForCheck);
  const waits = hasCheck ? findBrokenChecks(board).map(toWait) : [];
  if (waits.length > 0 && findOverdue(waits, board, now) === undefined) return { kind: "wait", waits };

  const main = hasCheck ? afterCheck(sumUp(failures), waits[0]?.message) : sumUp(failures);
  const reason = { ...main, message: [main.message, ...sumUpCarriers(failures, board)].join(". ") };
  return { kind: "stop", reason, failed: listFailed(failures, board), carriers: describeCarriers(failures, board) };
}

/** Gives a reason for each node whose action has failed, or that has broken since it was verified. */
function listFailed(failures: ReadonlyMap<string, Failure>, board: Board): ReadonlyMap<string, Reason> {
  const failed = new Map<string, Reason>();
  for (const [name, { code, message, hint }] of failures) failed.set(name, { code, message, hint });
  for (const [name, { text }] of findBroken(board)) {
    failed.set(name, { code: "node_failed", message: describeLate(name, text) });
  }
  return failed;
}

/** A failure that has left work behind decides, because the journal has to stay for it. */
function sumUp(failures: ReadonlyMap<string, Failure>): Reason {
  const all = [...failures.values()];
  const main = all.find((failure) => !isFinal(failure)) ?? all[0];
  if (main === undefined) throw new Error("the rollout stops without a failure");

  const { code, message, hint, log } = main;
  const others = [...failures.keys()].filter((name) => failures.get(name) !== main);
  return { code, message: others.length === 0 ? message : `${message}. ${others.join(", ")} failed too`, hint, log };
}

function afterCheck(reason: Reason, stillFailing: string | undefined): Reason {
  if (stillFailing === undefined) {
    return {
      ...reason,
      hint: "Fix or revert the change, then run `<command>`. If the check only needed more time, raise its `timeout`.",
    };
  }
  const message = `${reason.message}. The revert hasn't helped: ${stillFailing}`;
  return { ...reason, message, hint: `Find out why the check fails. ${revertHint}` };
}
