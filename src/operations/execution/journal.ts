/**
 * The journal is an operation's write-ahead log: it records each step in the lock's Lease before the step starts.
 *
 * The Lease is in the cluster that is being changed, so the journal has to work in four situations:
 * - The lock is held. Each write is stored first.
 * - The lock has expired, such as while the only control plane node reboots. The next write reacquires the lock, but
 *   only if the Lease still has our record.
 * - A repair runs while the API is down for everyone (`outageSeenAt`). Writes proceed, and nothing is stored.
 * - The operation has no lock (`held` is undefined). The record stays in memory. With `awaitsLock`, each write tries
 *   to acquire the lock.
 */

import { isDeepStrictEqual } from "node:util";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import { isNewerFormat } from "../../shared/stored-format.ts";
import type { Clock } from "../ports/clock.ts";
import type { ClusterLock, HeldLock, LockHolder } from "../ports/cluster-lock.ts";
import { type NodeEvent, transition, type Write } from "../state/node-lifecycle.ts";
import type { WriteStep } from "../state/operation.ts";
import type { Carryover, NodeRecord, OperationRecord } from "../state/operation-record.ts";
import { type StatusEvent, transitionStatus } from "../state/operation-status.ts";
import { retry, retryKubernetes } from "./poll.ts";

export type StepRecord = Omit<Write, "kind" | "at">;

export interface StartedWrite {
  readonly step: WriteStep;
  hasSucceeded: boolean;
}

/** The fields that change during a run, apart from the status and the nodes, which have their own state machines. */
type JournalFields = Partial<Pick<OperationRecord, "rounds" | "verifiedCountByKind" | "firstUnplannedBootAt">> & {
  readonly carryover?: Partial<Carryover>;
};

export interface Journal {
  /** Stores the initial record. */
  open(abortable: Abortable): Promise<void>;
  /**
   * Acquires the lock for an operation that started without a Kubernetes API. Does nothing if the lock is already held.
   * @throws UserError `gate_refused` if the Lease has an unfinished operation and `takesOver` isn't set
   */
  acquire(options: Abortable & { readonly takesOver?: boolean }): Promise<void>;
  /**
   * Allows writes without the lock while the Kubernetes API is down for everyone. Only a repair may call this.
   * Each write still tries the lock first, so locking and journaling resume when the API is back.
   */
  beginRepair(): void;
  /** Releases the lock early, for an operation that shuts down the Kubernetes API. Nothing is stored afterward. */
  release(): Promise<void>;
  /** Returns a node's current entry. */
  entry(node: string): NodeRecord | undefined;
  nodes(): readonly NodeRecord[];
  current(): OperationRecord;
  /** Lists the writes that this run has started on a node, oldest first. */
  writesOn(node: string): readonly StartedWrite[];
  /** Records a step, and waits until it is stored. Start the step only after that. */
  write(node: string, write: StepRecord, abortable: Abortable): Promise<void>;
  /** Applies `transition` to a node's entry, in memory. The next `write` or `close` stores it. */
  note(node: string, event: NodeEvent): void;
  /** Applies an event to every node's entry, like `note`. */
  noteAll(event: NodeEvent): void;
  /** Replaces fields in memory. The next `write` or `close` stores them. */
  update(fields: JournalFields): void;
  /** Acquires the lock again if it was lost. @throws UserError `lock_held` */
  hold(abortable: Abortable): Promise<void>;
  /** Checks that the lock hasn't expired, without calling the API. @throws UserError `lock_held` */
  check(): void;
  abortedBy(): string | undefined;
  /** Ends the operation and releases the lock. With `keepsRecord`, the record stays in the Lease and can be resumed. */
  close(event: StatusEvent, keepsRecord: boolean): Promise<void>;
}

export interface JournalOptions {
  /** Undefined if the operation runs without the lock. */
  readonly held: HeldLock | undefined;
  readonly lock: ClusterLock;
  readonly clock: Clock;
  readonly holder: LockHolder;
  /** The operation is a repair that starts during an API outage, and acquires the lock when the API is back. */
  readonly awaitsLock?: boolean;
  /** Asks the nodes whether the Kubernetes API is down for everyone, so that no other process can hold the lock. */
  readonly isApiDown: (abortable: Abortable) => Promise<boolean>;
  /** Called after a node's entry has changed. */
  readonly onChange?: (record: OperationRecord) => void;
  /** Aborted when the operation has to end at once. `close` then doesn't wait for a lost lock. */
  readonly signal: AbortSignal;
}

/**
 * How long to retry a late lock. A new API server has no namespaces at first, and a restored Lease may not have
 * expired.
 */
const lateLockSeconds = 120;
const isTemporary = (error: UserError): boolean => !isNewerFormat(error);
/** How long writes may proceed without the lock after an API outage was confirmed. */
const outageValidMs = 20_000;

/**
 * Creates an operation's journal, which also holds and releases the lock.
 *
 * It stores nothing until `open` is called. Without the lock, the record stays in memory.
 */
export function openJournal(
  initial: OperationRecord,
  { held: initialLock, lock, holder, clock, awaitsLock = false, isApiDown, onChange, signal }: JournalOptions,
): Journal {
  let record = initial;
  let held = initialLock;
  /** The records that may be in the Lease. There are several if the response to a save was lost. */
  let possiblyStored: readonly (OperationRecord | undefined)[] = [];
  let abortedBy: string | undefined;
  let isRepair = false;
  /** When the nodes last confirmed that the API is down. Undefined once the Lease has answered again. */
  let outageSeenAt: number | undefined;

  const openedAt = clock.now();
  const writes = new Map<string, readonly StartedWrite[]>();
  const writesOn = (node: string) => writes.get(node) ?? [];

  const updateNodes = (change: (entry: NodeRecord) => NodeRecord) => {
    record = { ...record, nodes: record.nodes.map(change) };
    onChange?.(record);
  };
  const note = (node: string, event: NodeEvent) => {
    const finished = event.kind === "written" && writesOn(node).findLast(({ step }) => step === event.step);
    if (finished) finished.hasSucceeded = true;
    updateNodes((entry) => (entry.name === node ? transition(entry, event) : entry));
  };

  /** Adds the time of this run, unless it paused without a write. Each save includes it, in case the run is killed. */
  const withWorkedTime = (): OperationRecord => {
    const hasOnlyWaited = record.status.kind === "paused" && writes.size === 0;
    return { ...record, workedMs: initial.workedMs + (hasOnlyWaited ? 0 : clock.now() - openedAt) };
  };

  /** Retries a call to the Lease. During a repair, returns undefined if the API is down for everyone. */
  const callLease = <T>(call: () => Promise<T>, abortable: Abortable) => {
    const attempt = async () => {
      outageSeenAt = undefined;
      try {
        return await call();
      } catch (error) {
        const maySkipLock =
          isRepair && error instanceof UserError && isTemporary(error) && (await isApiDown(abortable));
        if (!maySkipLock) throw error;
        outageSeenAt = clock.now();
        return undefined;
      }
    };
    return retryKubernetes(attempt, { clock, ...abortable });
  };

  const check = () => {
    const isInOutage = outageSeenAt !== undefined && clock.now() - outageSeenAt <= outageValidMs;
    if (isInOutage) return;
    if (held === undefined && awaitsLock) throw lostLockError();
    held?.check();
  };

  /** Acquires the lock for a repair, waiting for an old Lease to expire. The old operation's journal is replaced. */
  const acquireAfterOutage = async (abortable: Abortable) => {
    const acquire = () => callLease(() => lock.acquire(holder, abortable), abortable);
    held = await retry(acquire, { clock, ...abortable }, lateLockSeconds, isTemporary);
    possiblyStored = [held?.previous];
  };

  /** Reacquires a lost lock. For example, the lock expires while the only control plane node reboots. */
  const reacquire = async (abortable: Abortable) => {
    if (held === undefined && awaitsLock) return acquireAfterOutage(abortable);
    if (held === undefined) return;

    const isStillHeld = !held.lost.aborted && outageSeenAt === undefined;
    if (isStillHeld) return;

    // Remember an abort now, because it is signaled on the old `held`.
    abortedBy ??= whoAborted(held);
    const reacquired = await callLease(() => lock.acquire(holder, abortable), abortable);
    if (reacquired === undefined) return;

    // A different record means that another process has held the lock since.
    const isOurRecord = possiblyStored.some((stored) => isDeepStrictEqual(asJson(stored), reacquired.previous));
    if (!isOurRecord) {
      await releaseUnused(reacquired);
      throw lostLockError();
    }
    held = reacquired;
  };

  let reacquiring: Promise<void> | undefined;
  /**
   * Ensures that the lock is held.
   * Concurrent callers share one attempt, or they would take the lock from each other.
   */
  const hold = async (abortable: Abortable) => {
    reacquiring ??= reacquire(abortable).finally(() => {
      reacquiring = undefined;
    });
    await reacquiring;
    check();
  };

  const store = async (abortable: Abortable) => {
    if (held === undefined || outageSeenAt !== undefined) return;

    // Other nodes can update the record meanwhile, but a retry must send the same version.
    const current = withWorkedTime();
    // Note the record before the call, which may store it and still fail.
    possiblyStored = [...possiblyStored, current];
    await callLease(async () => held?.save(current, abortable), abortable);
    if (outageSeenAt === undefined) possiblyStored = [current];
  };
  const save = coalesceSaves(store);

  /**
   * Releases the lock and stores the final record. A lost lock is reacquired first, or the operation would look
   * interrupted.
   */
  const releaseWith = async (releaseOptions: Parameters<HeldLock["release"]>[0]) => {
    try {
      await reacquire({ signal });
    } catch (error) {
      const isTakenOver = error instanceof UserError && error.code === "lock_held";
      if (!isTakenOver && !signal.aborted) throw error;
      held = undefined;
    }
    if (outageSeenAt !== undefined) return;

    possiblyStored = [...possiblyStored, releaseOptions.keep];
    await held?.release(releaseOptions);
  };

  return {
    entry: (name) => record.nodes.find((node) => node.name === name),
    nodes: () => record.nodes,
    current: () => record,
    writesOn,
    open: async (abortable) => {
      await hold(abortable);
      await save(abortable);
    },
    beginRepair: () => {
      isRepair = true;
    },
    acquire: async ({ takesOver, ...abortable }) => {
      if (held !== undefined) return;

      const late = await retry(
        () => lock.acquire(holder, abortable),
        { clock, ...abortable },
        lateLockSeconds,
        isTemporary,
      );
      if (late.previous?.nodes.length && !takesOver) {
        await releaseUnused(late);
        throw unfinishedOperationError(late.previous);
      }

      held = late;
      await save(abortable);
    },
    release: async () => {
      const releasing = held?.release({});
      held = undefined;
      await releasing;
    },
    note,
    noteAll: (event) => updateNodes((entry) => transition(entry, event)),
    update: (fields) => {
      record = { ...record, ...fields, carryover: { ...record.carryover, ...fields.carryover } };
    },
    hold,
    write: async (node, write, abortable) => {
      await hold(abortable);
      note(node, { ...write, kind: "write", at: clock.now() });
      record = transitionStatus(record, { kind: "write" });
      await save(abortable);
      writes.set(node, [...writesOn(node), { step: write.step, hasSucceeded: false }]);
    },
    check,
    abortedBy: () => abortedBy ?? whoAborted(held),
    close: async (event, keepsRecord) => {
      record = transitionStatus(record, event);
      record = withWorkedTime();
      const releaseOptions = keepsRecord || record.carryover.afterJobsDue ? { keep: record } : {};
      await releaseWith(releaseOptions);
      // A release gives up silently if the lock expires while it waits for the API.
      if (held?.lost.aborted) await releaseWith(releaseOptions);
    },
  };
}

/** Wraps `store` so that saves run one at a time, and all callers that arrive during a save share the next one. */
function coalesceSaves(store: (abortable: Abortable) => Promise<void>): typeof store {
  let storing: Promise<unknown> = Promise.resolve();
  let queued: Promise<void> | undefined;
  return (abortable) => {
    queued ??= storing.then(() => {
      queued = undefined;
      return store(abortable);
    });
    storing = queued.catch(() => undefined);
    return queued;
  };
}

/** Returns the record as it comes back from the Lease: without undefined fields. */
function asJson(record: OperationRecord | undefined): unknown {
  return record && JSON.parse(JSON.stringify(record));
}

/** Releases the lock, and keeps the journal that came with it. */
export async function releaseUnused(held: HeldLock | undefined): Promise<void> {
  await held?.release(held.previous === undefined ? {} : { keep: held.previous });
}

/** Runs a step that precedes the execution. If the step throws, releases the lock like `releaseUnused` and rethrows. */
export async function releaseOnError<T>(held: HeldLock | undefined, run: () => T | Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    await releaseUnused(held);
    throw error;
  }
}

function whoAborted(held: HeldLock | undefined): string | undefined {
  if (held === undefined || !held.abortRequested.aborted) return undefined;
  const by: unknown = held.abortRequested.reason;
  return typeof by === "string" ? by : "A user";
}

function unfinishedOperationError({ id, command }: OperationRecord): UserError {
  return new UserError(`Kubernetes is reachable again, and the operation ${id} (${command}) is unfinished`, {
    code: "gate_refused",
    hint: "Run `continue` to finish it, or run `<command>` to take over.",
  });
}

function lostLockError(): UserError {
  return new UserError("The cluster lock was lost, and another operation may have started since", {
    code: "lock_held",
    hint: "Run `status` to check the cluster.",
  });
}
