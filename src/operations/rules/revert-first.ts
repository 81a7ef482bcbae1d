/**
 * Taking a failed change back comes first. The previous values go to one node after the other, and only then is the
 * harm of that change looked at again. The rules for etcd's quorum and the disruption budgets still apply.
 */

import { isFinished } from "../state/operation-record.ts";
import { awaitApps } from "./await-apps.ts";
import { type Board, type Glance, idleMembers, isRevertOf } from "./board.ts";
import { awaitChecks, hashFailures, isTolerated, toWait } from "./judge-checks.ts";
import { obstacleOf } from "./obstacles.ts";
import type { Decision, Wait } from "./rollout.ts";
import { findOverdue } from "./wait-or-pause.ts";

/** Checks whether a failed change has yet to come off a node. A sync always has an ordinary round after its reverts. */
export function isReverting({ journal: { rounds, reverts = [] }, members }: Board<Glance>): boolean {
  if (rounds !== undefined) return rounds[0]?.reverts === true;
  return reverts.some((name) => members.get(name)?.work !== undefined && !isFinished(members.get(name)?.entry));
}

/** Notes what a failed change has left wrong with the checks, and forgets each failure as soon as it has ended. */
export function tolerateFailures({
  journal: { toleratedFailures = [] },
  seen: { checks },
}: Board): Decision | undefined {
  if (!checks?.every(({ finding }) => obstacleOf(finding) === "check_false")) return undefined;

  const current = hashFailures(checks);
  if (toleratedFailures === "unread") return { kind: "tolerate", failures: current };

  const failures = toleratedFailures.filter((hash) => current.includes(hash));
  return failures.length < toleratedFailures.length ? { kind: "tolerate", failures } : undefined;
}

/** After the last revert, the nodes that the failed change had harmed have to pass their verification. */
export function reopenDeferred(board: Board): Decision | undefined {
  const nodes = idleMembers(board).flatMap(({ name, entry }) => (entry.deferred ? name : []));
  return nodes.length === 0 || isReverting(board) ? undefined : { kind: "reopen", nodes };
}

/**
 * Lists what a revert waits for before it takes a node down. The harm of the failed change can delay it, but not stop it.
 *
 * For example, a Talos release breaks the storage on m02 and m03, and m03 has just gone back. The storage check gets
 * its timeout, in case the storage is recovering. If the check is still as it was before the revert, m02 goes back
 * too. But a check that has passed since, or has got worse, pauses the operation.
 */
export function awaitBeforeRevert(board: Board, now: number): readonly Wait[] {
  const { checks, apps = [] } = board.seen;
  if (checks === undefined) return awaitChecks(board, { isDisruptive: true });

  const blocking = checks.filter((failed) => !isTolerated(failed, board));
  if (blocking.length > 0) return blocking.map(toWait);

  const mayRecover = apps.filter(({ app, pod }) => !app.isOverdue && !awaitsRevert(pod?.node, board));
  const waits = [...awaitApps(mayRecover), ...checks.map(toWait)];
  const isOver = waits.every((wait) => findOverdue([wait], board, now) !== undefined);
  return isOver ? [] : waits.map((wait) => ({ ...wait, seconds: Number.POSITIVE_INFINITY }));
}

function awaitsRevert(kubernetesName: string | undefined, { members, journal }: Board): boolean {
  return [...members.values()].some(({ name, entry, observed: { reading } }) => {
    const isHost = reading.kind === "read" && (reading.facts.kubernetesName ?? name) === kubernetesName;
    return isHost && isRevertOf(name, journal) && !isFinished(entry);
  });
}
