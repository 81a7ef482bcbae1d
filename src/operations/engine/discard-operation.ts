/**
 * Discards an operation that no process is running, so that it no longer blocks other commands.
 *
 * Discarding requires no approval, so it must not change nodes or delete state. Cordons stay, because a broken node
 * must not receive pods when it returns. The journal stays too, so that the next operation inherits the unverified
 * changes and pending Jobs.
 */

import type { Abortable } from "../../health/probes.ts";
import { shortList } from "../../shared/plain-text.ts";
import { releaseUnused } from "../execution/journal-lease.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import { mayBeCordoned } from "../state/node-attempt.ts";
import { awaitsPreviousNetwork, isFinished, type OperationRecord, openChangeOf } from "../state/operation-record.ts";
import { transitionStatus } from "../state/operation-status.ts";

/**
 * Marks the operation's journal as discarded.
 *
 * @returns false if the Lease no longer holds this operation's journal
 * @throws UserError `lock_held`, `kubernetes_unreachable`
 */
export async function discardOperation(
  lock: ClusterLock,
  id: string,
  by: string,
  abortable: Abortable,
): Promise<boolean> {
  const held = await lock.acquire({ name: by, identity: `abort-${id}` }, abortable);
  if (held.previous?.id !== id) {
    await releaseUnused(held);
    return false;
  }

  await held.release({ keep: transitionStatus(held.previous, { kind: "discard", by }) });
  return true;
}

/** Describes a discarded operation and what it leaves behind. The last sentence has no period. */
export function describeDiscardedOperation(
  { id, nodes, carryover, rounds = [] }: OperationRecord,
  now: number,
): string {
  // A node's entry only describes the current round, which is the first of `rounds`.
  const hasLaterRounds = rounds.length > 1;
  const unfinished = nodes.filter((node) => !isFinished(node) || hasLaterRounds).map(({ name }) => name);
  const undoing = nodes.filter(awaitsPreviousNetwork).map(({ name }) => name);
  const cordoned = nodes.filter(mayBeCordoned).map(({ name }) => name);
  const inTryMode = nodes.filter((node) => (openChangeOf(node)?.revertsAt ?? 0) > now).map(({ name }) => name);

  const sentences = [`Operation ${id} was aborted and no longer blocks other commands`];
  if (unfinished.length > 0) sentences.push(`It didn't finish on ${shortList(unfinished, 4)}`);
  if (undoing.length > 0)
    sentences.push(`A network change that took a node offline may stay on ${shortList(undoing, 4)}`);
  if (cordoned.length > 0) {
    sentences.push(
      `${shortList(cordoned, 4)} will stay cordoned. Run \`sync\` to uncordon each node once it is healthy`,
    );
  }
  if (inTryMode.length > 0)
    sentences.push(`Talos will automatically restore the previous config of ${shortList(inTryMode, 4)}`);
  if (carryover.afterJobsDue) {
    sentences.push(
      "The `after` hooks haven't run, so whatever the `before` hooks have set stays until the next operation ends",
    );
  }
  return sentences.join(". ");
}
