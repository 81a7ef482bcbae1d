import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  commandIn
} from "./chunk-PCH6J7ON.mjs";
import {
  recordedCommand
} from "./chunk-FK3XRUCY.mjs";
import {
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import {
  isStopped
} from "./chunk-JZ3KENT4.mjs";
import {
  clusterAt
} from "./chunk-QNEGJ2MQ.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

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

// src/action/command/lock-state.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function lockDigest(state) {
  const identity = state.kind === "free" ? ["free"] : [state.kind, state.holder.identity, state.since];
  return (0, import_node_crypto.createHash)("sha256").update(JSON.stringify(identity)).digest("hex");
}
function requireResumable(state, { handOver, request }) {
  const record = state.kind === "person" || state.kind === "operation" && !state.expired ? void 0 : state.record;
  if (record === void 0) {
    throw new UserError("Cannot resume: there is no interrupted operation", { code: "nothing_to_continue" });
  }
  if (handOver === void 0) return record;
  const requested = request?.stored.record.command ?? record.command;
  const matchesRequest = requested === record.command || commandIn(requested)?.name === "continue";
  if (record.id === handOver.operation && record.state === "handed-over" && matchesRequest) return record;
  throw new UserError("Cannot resume: the operation wasn't handed over to this run", { code: "permission_denied" });
}
async function authorizeResume(record, current, context) {
  const { filesAt, signal } = context.repository;
  const cluster = await clusterAt(current, filesAt(record.revision), { signal });
  const command = recordedCommand(record);
  if (context.event.handOver === void 0) await requirePermission(command, cluster, context);
  return { command, cluster };
}

export {
  watchLock,
  abortOperation,
  lockDigest,
  requireResumable,
  authorizeResume
};
