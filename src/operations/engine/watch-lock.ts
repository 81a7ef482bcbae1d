/** Watches the lock and aborts operations. Only the next heartbeat shows whether a lock holder is still alive. */

import { UserError } from "../../shared/errors.ts";
import { ignoreNewerFormat } from "../../shared/stored-format.ts";
import type { Timing } from "../execution/poll.ts";
import type { ClusterLock, LockState } from "../ports/cluster-lock.ts";
import { suspensionText } from "../state/approval.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import { isStopped } from "../state/operation-status.ts";
import { describeDiscardedOperation, discardOperation } from "./discard-operation.ts";

export interface WatchOptions extends Timing {
  /** Receives the countdown, one line every 10 seconds. */
  readonly say: (line: string) => void;
}

/** Waits until the lock is renewed, released or expired, and returns its state. */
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
  /** The abort also suspends automatic sync, because the cluster has `onMerge: sync`. */
  readonly suspends?: boolean;
  /** Called when a waiting operation is discarded, because no other process will report that it has ended. */
  readonly onCancel?: (record: OperationRecord) => Promise<void>;
}

/**
 * Asks the running operation to stop after the current nodes, or discards an operation that no process is running.
 *
 * Waits for the holder's next heartbeat as an acknowledgment: the holder can't write to the Lease again without reading
 * the abort first.
 *
 * @returns a description of the outcome for the requester
 * @throws UserError `nothing_to_continue` if there is no operation; `lock_held` if another operation runs now
 */
export async function abortOperation(lock: ClusterLock, requester: string, options: AbortOptions): Promise<string> {
  const result = await stopOperation(lock, requester, options);
  return options.suspends ? `${result}. ${suspensionText}` : result;
}

async function stopOperation(lock: ClusterLock, requester: string, options: AbortOptions): Promise<string> {
  const { signal } = options;
  const before = await lock.read({ signal }).catch(ignoreNewerFormat);
  // Request the abort even if the Lease is empty, because someone may have removed a journal to replay it later.
  const isRequested = await lock.requestAbort(requester, { signal });
  if (before === undefined)
    return "The abort was requested. Upgrade talos-chatops to see the result, because a newer release wrote the cluster's records";
  if (before.kind !== "operation" || before.expired) return abortIdle(before, lock, requester, options);

  const after = await watchLock(lock, options);
  if (after.kind !== "operation") return `The operation of ${before.holder.name} has ended`;
  if (after.expired) return abortIdle(after, lock, requester, options);

  const { name, identity } = after.holder;
  if (isRequested && identity === before.holder.identity) {
    return `Aborting. The operation started by ${name} will stop when the nodes in progress are finished`;
  }
  throw notConfirmed(`${name} acquired the lock`);
}

/** Discards the journal in a lock that no running operation holds. */
async function abortIdle(state: LockState, lock: ClusterLock, requester: string, options: AbortOptions) {
  const record = state.kind === "person" ? undefined : state.record;
  if (record === undefined) throw nothingToAbort(state, options);

  const { signal, clock, onCancel } = options;
  if (!(await discardOperation(lock, record.id, requester, { signal }))) throw notConfirmed("another operation ran");
  if (!isStopped(record)) await onCancel?.(record);
  return describeDiscardedOperation(record, clock.now());
}

function nothingToAbort(state: LockState, { suspends }: AbortOptions): UserError {
  const code = "nothing_to_continue";
  if (state.kind === "operation") {
    const hint = "Run `unlock` to release the lock.";
    return new UserError(`No process received the abort: ${state.holder.name} stopped renewing the lock`, {
      code,
      hint,
    });
  }

  const hint = suspends ? `${suspensionText}.` : "If a merge was waiting for its sync, that sync won't start now.";
  return new UserError("No operation is running", { code, hint });
}

function notConfirmed(what: string): UserError {
  return new UserError(`Abort not confirmed: ${what} in the meantime`, {
    code: "lock_held",
    hint: "Run `abort` again to stop that operation.",
  });
}
