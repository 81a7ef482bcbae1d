import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isStopped
} from "./chunk-JZ3KENT4.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/operate/watch-lock.ts
async function watchLock(lock, { pace, signal, say }) {
  const first = await lock.read({ signal });
  if (first.kind !== "operation") return first;
  let state = first;
  let shownSeconds;
  while (state.kind === "operation" && !state.expired && state.renewedAt === first.renewedAt) {
    const seconds = Math.ceil(state.expiresInMs / 1e4) * 10;
    if (seconds !== shownSeconds) {
      say(`Waiting for a heartbeat from ${state.holder.name}. Without one, the lock expires within ${seconds} s.`);
    }
    shownSeconds = seconds;
    await pace.sleep(Math.min(1e3, state.expiresInMs), signal);
    state = await lock.read({ signal });
  }
  return state;
}
async function abortOperation(lock, requester, options) {
  const { signal } = options;
  const before = await lock.read({ signal });
  const waiting = before.kind === "free" || before.kind === "operation" && before.expired ? before.record : void 0;
  if (waiting?.approval && !isStopped(waiting)) {
    const held = await lock.acquire({ name: requester, identity: `abort-${waiting.id}` }, { signal });
    await held.release(held.previous ? { keep: { ...held.previous, state: "cancelled" } } : {});
    await options.onCancel?.(waiting);
    return `Operation ${waiting.id} won't be resumed`;
  }
  if (before.kind !== "operation") throw new UserError("No operation is running", { code: "nothing_to_continue" });
  const isRequested = await lock.requestAbort(requester, { signal });
  const after = await watchLock(lock, options);
  if (after.kind !== "operation") return `The operation of ${before.holder.name} has ended`;
  const { name, identity } = after.holder;
  if (after.expired) {
    throw new UserError(`No process received the abort: ${name} has stopped renewing the lock`, {
      code: "nothing_to_continue",
      hint: "Run `continue` to resume the operation, or `unlock` to release the lock."
    });
  }
  if (isRequested && identity === before.holder.identity) {
    return `${name} received the abort and stops after the current node`;
  }
  throw new UserError(`Abort not confirmed: ${name} has acquired the lock in the meantime`, {
    code: "lock_held",
    hint: "Run `abort` again to stop that operation."
  });
}

export {
  watchLock,
  abortOperation
};
