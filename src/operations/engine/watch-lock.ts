/** A Lease looks the same whether its holder is alive or was just killed. Only the next heartbeat shows which. */
import { UserError } from "../../shared/errors.ts";
import type { Timing } from "../execution/poll.ts";
import type { ClusterLock, LockState } from "../ports/cluster-lock.ts";
import { isScheduled, isStopped, type OperationRecord } from "../state/operation-record.ts";

export interface WatchOptions extends Timing {
  /** Receives the countdown, one line every 10 seconds. */
  readonly say: (line: string) => void;
}

/** Returns the lock's state as soon as its holder has renewed or released it, or it has expired. */
export async function watchLock(lock: ClusterLock, { clock, signal, say }: WatchOptions): Promise<LockState> {
  const first = await lock.read({ signal });
  if (first.kind !== "operation") return first;

  let state: LockState = first;
  let shownSeconds: number | undefined;
  while (state.kind === "operation" && !state.expired && state.renewedAt === first.renewedAt) {
    const seconds = Math.ceil(state.expiresInMs / 10_000) * 10;
    if (seconds !== shownSeconds) {
      say(`Waiting for a heartbeat from ${state.holder.name}. Without one, the lock expires within ${seconds} s.`);
    }
    shownSeconds = seconds;

    await clock.sleep(Math.min(1000, state.expiresInMs), signal);
    state = await lock.read({ signal });
  }
  return state;
}

interface AbortOptions extends WatchOptions {
  /** Called for an operation that was waiting, because no process will report its end. */
  readonly onCancel?: (record: OperationRecord) => Promise<void>;
}

/**
 * Asks the running operation to stop after the current nodes, and waits for its next heartbeat.
 * That proves receipt: the holder can't write to the Lease again without reading the abort first.
 *
 * @returns what happened, for the requester
 * @throws UserError `nothing_to_continue` if no process received it; `lock_held` if another operation runs now
 */
export async function abortOperation(lock: ClusterLock, requester: string, options: AbortOptions): Promise<string> {
  const { signal } = options;
  const before = await lock.read({ signal });
  // Also if the Lease shows nothing: a journal may have been taken out, to be put back later.
  const isRequested = await lock.requestAbort(requester, { signal });

  const isIdle = before.kind === "free" || (before.kind === "operation" && before.expired);
  const waiting = isIdle ? before.record : undefined;
  if (
    waiting &&
    !isStopped(waiting) &&
    (isScheduled(waiting) || waiting.state === "paused" || waiting.state === "handed-over")
  ) {
    // Another run would resume it, or `continue` without a new approval.
    const held = await lock.acquire({ name: requester, identity: `abort-${waiting.id}` }, { signal });
    await held.release(held.previous ? { keep: { ...held.previous, state: "cancelled" } } : {});
    await options.onCancel?.(waiting);
    return `Operation ${waiting.id} won't be resumed`;
  }

  if (before.kind === "free" && waiting?.state === "cancelled") {
    // With one runner, the operation reads the comment before the abort gets its own job.
    return `Operation ${waiting.id} has already stopped. If a merge was waiting for its sync, that sync won't start now`;
  }
  if (before.kind !== "operation") {
    throw new UserError("No operation is running", {
      code: "nothing_to_continue",
      hint: "If a merge was waiting for its sync, that sync won't start now.",
    });
  }

  const after = await watchLock(lock, options);
  if (after.kind !== "operation") return `The operation of ${before.holder.name} has ended`;

  const { name, identity } = after.holder;
  if (after.expired) {
    throw new UserError(`No process received the abort: ${name} has stopped renewing the lock`, {
      code: "nothing_to_continue",
      hint: "Run `continue` to resume the operation, or `unlock` to release the lock.",
    });
  }
  if (isRequested && identity === before.holder.identity) {
    return `${name} received the abort and stops after the current nodes`;
  }
  throw new UserError(`Abort not confirmed: ${name} has acquired the lock in the meantime`, {
    code: "lock_held",
    hint: "Run `abort` again to stop that operation.",
  });
}
