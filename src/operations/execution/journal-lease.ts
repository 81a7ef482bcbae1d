import { isDeepStrictEqual } from "node:util";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import { isNewerFormat } from "../../shared/stored-format.ts";
import type { Clock } from "../ports/clock.ts";
import type { ClusterLock, HeldLock, LockHolder } from "../ports/cluster-lock.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import { retry, retryKubernetes } from "./poll.ts";

export interface LeaseOptions {
  /** Undefined if the operation runs without the lock. */
  readonly held: HeldLock | undefined;
  readonly lock: ClusterLock;
  readonly clock: Clock;
  readonly holder: LockHolder;
  /** The operation is a repair that starts during an API outage, and acquires the lock when the API is back. */
  readonly awaitsLock?: boolean;
  /** Asks the nodes whether the Kubernetes API is down for everyone, so that no other process can hold the lock. */
  readonly isApiDown: (abortable: Abortable) => Promise<boolean>;
  /** Aborted when the operation has to end at once. `close` then doesn't wait for a lost lock. */
  readonly signal: AbortSignal;
}

/** How long to retry a lock after an outage. A new API server lacks namespaces, and an old Lease has to expire. */
const lateLockSeconds = 120;
/** Checks whether an error from the Lease may go away. Only a record from a newer release is certain to stay. */
const isTemporary = (error: UserError): boolean => !isNewerFormat(error);
/** How long writes may proceed without the lock after an API outage was confirmed. */
const outageValidMs = 20_000;

type ReleaseOptions = Parameters<HeldLock["release"]>[0];

/**
 * Holds the lock and stores the record. The Lease is in the cluster that is being changed, so there are five states:
 *
 * | State    | Example                                  | What `hold` does                                        |
 * |----------|------------------------------------------|---------------------------------------------------------|
 * | held     | The normal case                          | Checks that the lock hasn't expired                     |
 * | lost     | The only control plane node has rebooted | Reacquires the lock, if the Lease still has our record  |
 * | outage   | A revert while every API server is down  | Like lost, but passes without the lock during an outage |
 * | awaited  | A repair that started during an outage   | Like outage, but accepts any record in the Lease        |
 * | lockless | `bootstrap`, before Kubernetes runs      | Nothing                                                 |
 *
 * Nothing is stored in the last three states.
 */
export class JournalLease {
  readonly #options: LeaseOptions;
  /** The most recently acquired lock, which may have been lost since. */
  #held: HeldLock | undefined;
  /** The records that may be in the Lease: several if the response to a save was lost. Undefined means no record. */
  #possiblyStored: readonly (OperationRecord | undefined)[] = [];
  /** Who requested an abort from an earlier `#held`. A reacquired lock has a new signal. */
  #earlierAbortBy: string | undefined;
  #isRepair = false;
  /** When the nodes confirmed that the API is down. `#callUnlessOutage` sets it, and clears it before each attempt. */
  #outageSeenAt: number | undefined;
  #acquiring: Promise<void> | undefined;

  constructor(options: LeaseOptions) {
    this.#options = options;
    this.#held = options.held;
  }

  #state(): "held" | "lost" | "outage" | "awaited" | "lockless" {
    if (this.#held === undefined) return this.#options.awaitsLock ? "awaited" : "lockless";
    if (this.#isInOutage()) return "outage";
    return this.#held.lost.aborted ? "lost" : "held";
  }

  #isInOutage(): boolean {
    return this.#outageSeenAt !== undefined;
  }

  beginRepair(): void {
    this.#isRepair = true;
  }

  abortedBy(): string | undefined {
    return this.#earlierAbortBy ?? whoAborted(this.#held);
  }

  /** Throws unless the lock is valid, isn't needed, or an outage has just been confirmed. */
  check(): void {
    if (this.#outageSeenAt !== undefined && this.#options.clock.now() - this.#outageSeenAt <= outageValidMs) return;
    if (this.#state() === "awaited") throw lostLockError();
    this.#held?.check();
  }

  /** Ensures that a write may start. Concurrent callers share one attempt, or they would take each other's lock. */
  async hold(abortable: Abortable): Promise<void> {
    this.#acquiring ??= this.#ensureLock(abortable).finally(() => {
      this.#acquiring = undefined;
    });
    await this.#acquiring;
    this.check();
  }

  /** Implements `Journal.acquire`. Returns false if the operation already has a lock. */
  async acquireIfMissing(takesOver: boolean, abortable: Abortable): Promise<boolean> {
    if (this.#held !== undefined) return false;

    const acquired = await this.#retryLateLock(() => this.#acquire(abortable), abortable);
    if (acquired.previous?.nodes.length && !takesOver) {
      await releaseUnused(acquired);
      throw unfinishedOperationError(acquired.previous);
    }
    this.#held = acquired;
    return true;
  }

  /** Stores the record, unless there is no lock or no API. Calls must not overlap. */
  async store(readRecord: () => OperationRecord, abortable: Abortable): Promise<void> {
    if (this.#state() !== "held" && this.#state() !== "lost") return;

    // Other nodes can update the record meanwhile, but a retry must send the same version.
    const record = readRecord();
    // Note the record before the call, which may store it and still fail.
    this.#possiblyStored = [...this.#possiblyStored, record];
    await this.#callUnlessOutage(async () => this.#held?.save(record, abortable), abortable);
    if (!this.#isInOutage()) this.#possiblyStored = [record];
  }

  /** Releases the lock without a record. The lock is forgotten at once, even if the release hangs or fails. */
  async releaseEarly(): Promise<void> {
    const releasing = this.#held?.release({});
    this.#held = undefined;
    await releasing;
  }

  async close(options: ReleaseOptions): Promise<void> {
    await this.#reacquireAndRelease(options);
    // A release gives up silently if the lock expires while it waits for the API.
    if (this.#held?.lost.aborted) await this.#reacquireAndRelease(options);
  }

  /** Releases the lock. A lost lock is reacquired first, or the operation would look interrupted. */
  async #reacquireAndRelease(options: ReleaseOptions): Promise<void> {
    const { signal } = this.#options;
    try {
      await this.#ensureLock({ signal });
    } catch (error) {
      const isTakenOver = error instanceof UserError && error.code === "lock_held";
      if (!isTakenOver && !signal.aborted) throw error;
      this.#held = undefined;
    }
    if (this.#isInOutage()) return;

    this.#possiblyStored = [...this.#possiblyStored, options.keep];
    await this.#held?.release(options);
  }

  /** Acquires the lock if the state requires it, as in the table above. */
  async #ensureLock(abortable: Abortable): Promise<void> {
    const state = this.#state();
    if (state === "held" || state === "lockless") return;

    const acquireUnlessOutage = () => this.#callUnlessOutage(() => this.#acquire(abortable), abortable);
    if (state === "awaited") {
      this.#held = await this.#retryLateLock(acquireUnlessOutage, abortable);
      // The repair replaces whichever journal it finds.
      this.#possiblyStored = [this.#held?.previous];
      return;
    }

    this.#earlierAbortBy = this.abortedBy();
    const reacquired = await acquireUnlessOutage();
    if (reacquired === undefined) return;

    // A different record means that another process has held the lock since.
    const isOurRecord = this.#possiblyStored.some((stored) => isDeepStrictEqual(asJson(stored), reacquired.previous));
    if (!isOurRecord) {
      await releaseUnused(reacquired);
      throw lostLockError();
    }
    this.#held = reacquired;
  }

  #acquire(abortable: Abortable): Promise<HeldLock> {
    return this.#options.lock.acquire(this.#options.holder, abortable);
  }

  #retryLateLock<T>(acquire: () => Promise<T>, abortable: Abortable): Promise<T> {
    return retry(acquire, { clock: this.#options.clock, ...abortable }, lateLockSeconds, isTemporary);
  }

  /** Retries a call to the Lease. If a repair finds the API down for everyone, notes that and returns undefined. */
  #callUnlessOutage<T>(call: () => Promise<T>, abortable: Abortable): Promise<T | undefined> {
    const { clock, isApiDown } = this.#options;
    const attempt = async () => {
      this.#outageSeenAt = undefined;
      try {
        return await call();
      } catch (error) {
        const mayBeOutage = error instanceof UserError && isTemporary(error);
        const maySkipLock = this.#isRepair && mayBeOutage && (await isApiDown(abortable));
        if (!maySkipLock) throw error;
        this.#outageSeenAt = clock.now();
        return undefined;
      }
    };
    return retryKubernetes(attempt, { clock, ...abortable });
  }
}

/** Returns the record as it comes back from the Lease: without undefined fields. */
function asJson(record: OperationRecord | undefined): unknown {
  return record && JSON.parse(JSON.stringify(record));
}

/** Releases the lock, and keeps the journal that came with it. */
export async function releaseUnused(held: HeldLock | undefined): Promise<void> {
  await held?.release({ keep: held.previous });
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
