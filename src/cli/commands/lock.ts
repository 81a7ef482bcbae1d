/** `lock`, `unlock` and `abort`. */

import { abortOperation, type WatchOptions, watchLock } from "../../operations/engine/watch-lock.ts";
import type { ClusterLock, LockState } from "../../operations/ports/cluster-lock.ts";
import { completeHint } from "../../report/complete-hint.ts";
import { logText } from "../../shared/plain-text.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirm } from "../terminal/confirm.ts";
import { readCommand } from "../terminal/read-command.ts";
import { holderOf, requesterOf, withCluster } from "../terminal/with-cluster.ts";

interface LockResult {
  readonly text: string;
  readonly data: object;
}

/** Locks the cluster in the user's name, until `unlock`. */
export async function runLock(call: CommandCall): Promise<ExitCode> {
  const { command } = readCommand(call, "lock");
  const reason = command.name === "lock" ? command.reason : undefined;
  return withLock(call, "lock", async (lock) => {
    await lock.lockFor(holderOf(call), reason, call);
    const text = completeHint("Locked until you run `unlock`", call.output.subject, call.output.reader);
    return { text, data: { locked: true, by: requesterOf(call) } };
  });
}

/** Releases the cluster lock after a confirmation. It fails while an operation is running. */
export async function runUnlock(call: CommandCall): Promise<ExitCode> {
  return withLock(call, "unlock", async (lock, options) => {
    const state = await watchLock(lock, options);
    if (state.kind === "free") return { text: "The cluster was not locked", data: { locked: false } };

    call.output.say(logText(describeLock(state)));
    // No prompt for a running operation: unlock() refuses it anyway.
    const isRunning = state.kind === "operation" && !state.expired;
    if (!isRunning && !call.options.flag("yes")) await confirm(call, {});

    await lock.unlock(call);
    return { text: "Unlocked", data: { locked: false, was: state.holder.name } };
  });
}

/** Asks the running operation to stop, or aborts an unfinished operation. */
export async function runAbort(call: CommandCall): Promise<ExitCode> {
  const { subject, reader } = call.output;
  return withLock(call, "abort", async (lock, options) => ({
    text: completeHint(await abortOperation(lock, requesterOf(call), options), subject, reader),
    data: { requested: true },
  }));
}

async function withLock(
  call: CommandCall,
  name: "abort" | "lock" | "unlock",
  work: (lock: ClusterLock, options: WatchOptions) => Promise<LockResult>,
): Promise<ExitCode> {
  const { output, signal } = call;
  return withCluster(call, readCommand(call, name), async ({ cluster, ports }) => {
    const options = { clock: ports.clock, signal, say: output.say, suspends: cluster.onMerge === "sync" };
    const { text, data } = await work(ports.write.lock, options);
    if (output.json) output.writeJson({ version: 1, kind: name, cluster: cluster.name, ...data });
    else output.write(`${cluster.name}: ${text}.\n`);
    return 0;
  });
}

function describeLock(state: Exclude<LockState, { readonly kind: "free" }>): string {
  const summary = `Locked by ${state.holder.name} since ${toSeconds(state.since)}`;
  if (state.kind === "operation") return `${summary} (${state.expired ? "expired" : "running"})`;
  return state.reason === undefined ? summary : `${summary}: ${state.reason}`;
}

/** Cuts a timestamp to whole seconds. Kubernetes writes microseconds. */
function toSeconds(time: string): string {
  return time.replace(/\.\d+Z$/, "Z");
}
