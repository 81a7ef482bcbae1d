import { UserError } from "../errors.ts";
import type { HeldLock } from "../lifecycle/cluster-lock.ts";
import { poll } from "../lifecycle/poll.ts";
import type { OperateOptions, OperatePorts, OperationSpec } from "./operation-spec.ts";

export type LockResult =
  | { readonly kind: "held"; readonly held: HeldLock }
  /** The command needs no lock, or may start without it while the Kubernetes API is down. */
  | { readonly kind: "without" }
  | { readonly kind: "refused"; readonly error: UserError };

/** Half of the reusable workflow's job timeout. The other half is left for the operation. */
const maxQueueSeconds = 3 * 3600;

/** These commands are for a cluster without a Kubernetes API. They acquire the lock as soon as it has one. */
const worksWithoutApi: ReadonlySet<OperationSpec["command"]["name"]> = new Set([
  "bootstrap",
  "reset-cluster",
  "restore",
]);

/** Queues behind other operations, but not behind a person's lock. @throws UserError `cancelled`, or as `onDequeued` */
export async function acquireLock(
  request: OperationSpec,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<LockResult> {
  // A snapshot changes nothing. It is needed most when etcd, which stores the lock, has no quorum.
  if (request.command.name === "etcd snapshot") return { kind: "without" };
  const lock = await tryLock(ports, options.signal);
  if (lock.kind !== "refused") return lock;
  const { error } = lock;
  if (error.code === "lock_held") return (await queueForLock(request, ports, options)) ?? lock;
  if (error.code !== "kubernetes_unreachable") return lock;
  if (request.command.withoutLock || worksWithoutApi.has(request.command.name)) return { kind: "without" };
  const hint = "The lock needs the Kubernetes API. Add --without-lock if no one else is changing the cluster.";
  return { kind: "refused", error: new UserError(error.message, { code: error.code, hint, cause: error }) };
}

async function tryLock({ write, holder }: OperatePorts, signal: AbortSignal): Promise<LockResult> {
  return write.lock.acquire(holder, { signal }).then((held) => ({ kind: "held", held }), toRefusal);
}

function toRefusal(error: unknown): Extract<LockResult, { kind: "refused" }> {
  if (error instanceof UserError) return { kind: "refused", error };
  throw error;
}

/** @returns undefined if the lock is still held after `maxQueueSeconds` */
async function queueForLock(
  { cluster }: OperationSpec,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<LockResult | undefined> {
  const { write, pace } = ports;
  const signal = AbortSignal.any([options.signal, options.stop]);
  let reportedHolder: string | undefined;
  let graceEndsAt = 0;
  const attempt = async () => {
    const state = await write.lock.read({ signal }).catch(toRefusal);
    if (state.kind === "refused") {
      // A holder that reboots the only control plane node can't renew the lock. It acquires it again afterwards.
      graceEndsAt = pace.now() + cluster.operations.rebootSeconds * 1000;
      return undefined;
    }
    if (state.kind === "operation" && (!state.expired || pace.now() < graceEndsAt)) {
      if (state.holder.name !== reportedHolder) await ports.onQueued?.(state.holder);
      reportedHolder = state.holder.name;
      return undefined;
    }
    await ports.onDequeued?.();
    const lock = await tryLock(ports, options.signal);
    const isOvertaken = lock.kind === "refused" && lock.error.code === "lock_held" && state.kind !== "person";
    return isOvertaken ? undefined : lock;
  };
  return poll(attempt, { pace, signal }, maxQueueSeconds).catch((cause: unknown) => {
    if (!signal.aborted) throw cause;
    throw new UserError("Cancelled while waiting for the cluster lock", { code: "cancelled", cause });
  });
}
