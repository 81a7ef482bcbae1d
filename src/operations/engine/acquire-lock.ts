import type { OperationTraits } from "../../health/intent.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { isNewerFormat } from "../../shared/stored-format.ts";
import { releaseUnused } from "../execution/journal-lease.ts";
import type { Deadline, NoteState } from "../execution/poll.ts";
import { poll } from "../execution/poll.ts";
import type { HeldLock } from "../ports/cluster-lock.ts";
import { awaitsNextRun } from "../state/operation-record.ts";
import { unavailableHint } from "./gates/gate-lock.ts";
import type { OperateOptions, OperatePorts, OperationSpec } from "./planning/operation-spec.ts";

export type LockResult =
  | { readonly kind: "held"; readonly held: HeldLock; readonly hasQueued?: boolean }
  /** The command needs no lock, or may start without it while the Kubernetes API is down. */
  | { readonly kind: "without" }
  /** The Kubernetes API is unreachable. Only an operation that repairs the API may start. */
  | { readonly kind: "unreachable"; readonly error: UserError }
  | { readonly kind: "refused"; readonly error: UserError };

/** The longest wait for the lock. A run also never waits for more than half of its time limit. */
const maxQueueSeconds = 3 * 3600;

/** The shortest wait in an outage: enough for a holder that can't renew to stop, and for an API server to restart. */
const outageSeconds = 60;

/** The time that a holder gets to reacquire the lock, which it couldn't renew during an outage. */
const reacquireMs = 60_000;

/**
 * Acquires the cluster lock, if the command needs it.
 *
 * Waits for other operations to finish, but doesn't wait for a manual lock.
 * @throws UserError `cancelled`, `format_newer`, or any error from `onDequeued`
 */
export async function acquireLock(
  spec: OperationSpec,
  traits: OperationTraits,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<LockResult> {
  if (traits.lock === "none") return { kind: "without" };

  const lock = await tryLock(ports, options.signal);
  // A long operation releases the lock between its workflow runs. Don't replace its journal in that gap.
  if (lock.kind === "held" && ports.timeLimit && awaitsNextRun(lock.held.previous, ports.clock.now())) {
    await releaseUnused(lock.held);
    return queueForLock(spec, ports, options, betweenRunsError());
  }
  if (lock.kind !== "refused") return lock;

  const { error } = lock;
  if (error.code === "lock_held") return queueForLock(spec, ports, options, error);
  if (error.code !== "kubernetes_unreachable") return lock;
  if (spec.command.withoutLock || traits.lock === "late") return { kind: "without" };

  const hint = unavailableHint(traits);
  return { kind: "unreachable", error: new UserError(error.message, { code: error.code, hint, cause: error }) };
}

/**
 * Waits until the lock can be read, or until it is clear that the Kubernetes API won't recover without a repair.
 *
 * A repair of the API starts without the lock, so it first has to rule out that another operation is running. For
 * example, an upgrade may be waiting for the only control plane node to reboot. The wait therefore times out only after
 * at least a minute, and once `rebootTimeout` has passed since the latest boot of a control plane node.
 */
export async function awaitLock(
  { cluster }: OperationSpec,
  { nodes }: ClusterObservation,
  ports: OperatePorts,
  { signal }: OperateOptions,
): Promise<void> {
  const { write, clock } = ports;
  const uptimes = nodes.flatMap(({ node, reading }) =>
    node.role === "controlplane" && reading.kind === "read" ? [clock.now() / 1000 - reading.facts.bootTime] : [],
  );
  // Infinity if no control plane node is reachable, which leaves only `outageSeconds` to wait.
  const shortestUptime = Math.max(0, Math.min(...uptimes));
  const bootSecondsLeft = cluster.operations.rebootSeconds - shortestUptime;

  const attempt = async () => {
    const state = await write.lock.read({ signal }).catch(toRefusal);
    return state.kind === "refused" ? undefined : state;
  };
  const state = await poll(attempt, { clock, signal }, Math.max(outageSeconds, bootSecondsLeft));
  if (state?.kind === "operation") await clock.sleep(reacquireMs, signal);
}

function betweenRunsError(): UserError {
  return new UserError("The cluster is locked: an operation is running over several jobs", {
    code: "lock_held",
    hint: "Wait for it to finish, or stop it with `abort`.",
  });
}

async function tryLock({ write, holder }: OperatePorts, signal: AbortSignal): Promise<LockResult> {
  return write.lock.acquire(holder, { signal }).then((held) => ({ kind: "held", held }), toRefusal);
}

function toRefusal(error: unknown): Extract<LockResult, { kind: "refused" }> {
  if (error instanceof UserError && !isNewerFormat(error)) return { kind: "refused", error };
  throw error;
}

/** Waits for the operations that hold the lock, then tries to acquire it. */
async function queueForLock(
  { cluster }: OperationSpec,
  ports: OperatePorts,
  options: OperateOptions,
  timeoutError: UserError,
): Promise<LockResult> {
  const { write, clock } = ports;
  const signal = AbortSignal.any([options.signal, options.stop]);
  let hasReportedWait = false;
  let reportedHolder: string | undefined;
  // Until this time, an expired lock still counts as held.
  let graceEndsAt = 0;

  // Returns undefined to keep waiting.
  const attempt = async (_: NoteState, deadline: Deadline) => {
    const state = await write.lock.read({ signal }).catch(toRefusal);
    if (state.kind === "refused") {
      // A holder that reboots the only control plane node can't renew the lock, and reacquires it afterward.
      graceEndsAt = clock.now() + cluster.operations.rebootSeconds * 1000;
      return undefined;
    }

    if (state.kind === "operation" && (!state.expired || clock.now() < graceEndsAt)) {
      if (state.holder.name !== reportedHolder) await ports.onQueued?.(state.holder, deadline());
      reportedHolder = state.holder.name;
      hasReportedWait = true;
      return undefined;
    }

    if (state.kind === "free" && awaitsNextRun(state.record, clock.now())) {
      if (!hasReportedWait) await ports.onQueued?.({ name: "an earlier run", identity: "" }, deadline());
      hasReportedWait = true;
      return undefined;
    }

    await ports.onDequeued?.();
    const lock = await tryLock(ports, options.signal);
    const isManualLock = state.kind === "person";
    const hasLostRace = lock.kind === "refused" && lock.error.code === "lock_held" && !isManualLock;
    if (hasLostRace) return undefined;
    return lock.kind === "held" ? { ...lock, hasQueued: true } : lock;
  };

  const seconds = Math.min(maxQueueSeconds, (ports.timeLimitSeconds ?? Infinity) / 2);
  const lock = await poll(attempt, { clock, signal }, seconds).catch((cause: unknown) => {
    if (!signal.aborted) throw cause;
    throw new UserError("Canceled while waiting for the cluster lock", { code: "cancelled", cause });
  });
  return lock ?? { kind: "refused", error: timeoutError };
}
