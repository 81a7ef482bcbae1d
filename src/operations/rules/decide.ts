/**
 * Decides what a rollout does next. It is the only place that does, and it neither waits nor writes.
 *
 * A first run, `continue`, a takeover, the next job and a repair differ only in the journal that they start from.
 */

import { isDeepStrictEqual } from "node:util";
import { listMissing } from "../../health/apps/read-app-statuses.ts";
import { isFinished, openChangeOf } from "../state/operation-record.ts";
import { awaitApps, settleApps } from "./await-apps.ts";
import { answers, type Board, idleMembers, type Journaled, type Member, toBoard } from "./board.ts";
import { awaitSilent, blameRestart, findRestarted, findUnwell, firstBroken } from "./changed-nodes.ts";
import { awaitChecks, findBrokenChecks, findSuspects, findWorseChecks, hashFailures, toWait } from "./judge-checks.ts";
import { finishDespiteChecks } from "./judge-end.ts";
import { findNext, priorityOf } from "./order-work.ts";
import { isReverting, reopenDeferred } from "./revert-first.ts";
import type { Decision, Rollout, Situation, Wait } from "./rollout.ts";
import { startNext } from "./start-next.ts";
import { pause, waitForActions, waitOrPause } from "./wait-or-pause.ts";
import { windDown } from "./wind-down.ts";

/**
 * Returns the next thing to do. The first rule that has an answer wins.
 * - `windDown`: after a failure, revert what was harmed, and end.
 * - `settle`: note the nodes that the checks have passed with.
 * - `reopenDeferred`: the harm of a failed change counts again only after its revert.
 * - If a damaged node is next, only a person's stop comes before its repair.
 * - `judgeSuspects`: wait for a check that the last change may have broken.
 * - `cancel`: stop if a person has asked for it.
 * - `watchChanged`: verify a changed node that is in doubt.
 * - `returnToService`: uncordon the nodes that were left drained.
 * - `settleApps`: forget the evicted apps that are back.
 * - Start the next nodes, or finish if none is left.
 * @param now Unix milliseconds
 */
export function decide(plan: Rollout, journal: Journaled, seen: Situation, now: number): Decision {
  const board = toBoard(plan, journal, seen);
  const queue = findNext(board);
  const [head] = queue.next;
  const goOn = () => (head === undefined ? finish(board, now) : startNext(queue, board, now));

  const first = windDown(board, now) ?? settle(board) ?? reopenDeferred(board);
  if (first !== undefined) return first;
  // The repair always has a way in: what is wrong with other nodes may be what it repairs.
  if (head !== undefined && priorityOf(head, board) === "repair") return cancel(head, board) ?? goOn();

  return (
    judgeSuspects(board, now) ??
    cancel(head, board) ??
    watchChanged(board, now) ??
    returnToService(head, board) ??
    settleApps(board) ??
    goOn()
  );
}

/** If the checks are no worse than before, the nodes that have changed since then are done. */
function settle(board: Board): Decision | undefined {
  const { checks } = board.seen;
  if (checks === undefined || findWorseChecks(board).length > 0) return undefined;

  const stable = idleMembers(board).filter(({ entry }) => entry.phase.kind === "stable");
  const nodes = stable.map(({ name }) => name);
  const knownFailures = hashFailures(checks);
  const isNews = nodes.length > 0 || !isDeepStrictEqual(knownFailures, board.journal.knownFailures);
  return isNews ? { kind: "settle", nodes, knownFailures } : undefined;
}

/**
 * Waits for each check with `onFailure: revert` that has passed before the latest change, and fails now.
 *
 * For example, a check of the ingress turns false after m02 has got a new config. If the check is still false after its
 * timeout, m02 is blamed and reverted. A check that can't be read proves nothing, and only pauses the operation.
 */
function judgeSuspects(board: Board, now: number): Decision | undefined {
  if (findSuspects(board).length === 0 || isReverting(board)) return undefined;

  const waits = findBrokenChecks(board)
    .map(toWait)
    .map((wait): Wait => (wait.obstacle === "check_false" ? { ...wait, obstacle: "check_broken" } : wait));
  return waits.length === 0 ? undefined : waitOrPause(waits, board, now);
}

/** A person's stop takes effect when the current nodes are finished. Work that is done can't be cancelled. */
function cancel(head: Member | undefined, board: Board): Decision | undefined {
  const { stop, running } = board.seen;
  if (stop === undefined) return undefined;
  if (running.size > 0) return waitForActions;

  const problems = [...findUnwell(board), ...findWorseChecks(board), ...listMissing(board.seen.apps)];
  const isOver = head === undefined && problems.length === 0;
  return isOver ? undefined : { kind: "cancel", reason: stop };
}

/** Every changed node has to be healthy before the next one changes, because a change can fail late. */
function watchChanged(board: Board, now: number): Decision | undefined {
  const node = firstBroken(board) ?? firstRestarted(board) ?? firstUnverified(board);
  if (node === undefined) {
    const waits = awaitSilent(board);
    return waits.length === 0 ? undefined : waitOrPause(waits, board, now);
  }

  if (board.seen.running.size > 0) return waitForActions;
  return blameRestart(board, now) ?? { kind: "start", actions: [{ kind: "watch", node }] };
}

function firstRestarted(board: Board): string | undefined {
  return findRestarted(board)[0]?.name;
}

/** Names a node whose change was interrupted, and that no action of this process would verify. */
function firstUnverified(board: Board): string | undefined {
  const isUnverified = ({ entry }: Member) => openChangeOf(entry)?.before !== undefined && !entry.deferred;
  return idleMembers(board).find((member) => isParked(member) && isUnverified(member))?.name;
}

/** Checks that no action of this process will change the node: it has no task here, or the runner is on it. */
function isParked({ task, takesRunnerDown }: Member): boolean {
  return task === undefined || takesRunnerDown;
}

/** Uncordons the drained nodes that aren't next. They would count against every limit, and keep the checks from running. */
function returnToService(head: Member | undefined, board: Board): Decision | undefined {
  const isLeftDrained = (member: Member) => member.hasCordon && (isParked(member) || isFinished(member.entry));
  // A harmed node keeps its cordon during a revert, unless the next drain needs it.
  const mayTakePods = ({ entry }: Member) => !entry.deferred || head?.task?.intent.disrupts;
  const actions = idleMembers(board)
    .filter((member) => isLeftDrained(member) && mayTakePods(member) && member.name !== head?.name && answers(member))
    .map(({ name }) => ({ kind: "uncordon" as const, node: name }));
  return actions.length === 0 ? undefined : { kind: "start", actions };
}

/** The rollout is over when the apps are back, and the checks are no worse with its changes than they were. */
function finish(board: Board, now: number): Decision {
  if (board.seen.running.size > 0) return waitForActions;
  if (isReverting(board)) return { kind: "finish" };

  const hasChanged = [...board.members.values()].some(({ entry }) => entry.verified);
  const forApps = awaitApps(board.seen.apps);
  const forChecks = hasChanged ? awaitChecks(board, { isDisruptive: false }) : [];
  if (forApps.length === 0 && forChecks.length === 0) return { kind: "finish" };
  if (board.seen.hold) return pause(board.seen.hold, board);
  if (forApps.length > 0) return waitOrPause(forApps, board, now);
  return finishDespiteChecks(board, now) ?? waitOrPause(forChecks, board, now);
}
