/** Renews an acquired lock, saves its journal and releases it. */

import { randomUUID } from "node:crypto";
import type { HeldLock } from "../../../operations/ports/cluster-lock.ts";
import type { ClusterSigner } from "../../../operations/ports/cluster-signer.ts";
import type { OperationRecord } from "../../../operations/state/operation-record.ts";
import { stateOf } from "../../../operations/state/operation-status.ts";
import { UserError } from "../../../shared/errors.ts";
import { attempt } from "../connection/api-failure.ts";
import type { CallOptions } from "../connection/call-api.ts";
import type { CheckpointStore } from "./checkpoint-store.ts";
import type { Lease } from "./lease.ts";
import { describeHolder } from "./lease.ts";
import { type LeaseChange, released, renewed, saved } from "./lease-change.ts";
import { heartbeatMs, heartbeatTimeoutMs, type LeaseClock, loseAfterMs, retryMs, type Timers } from "./lease-clock.ts";
import type { LeaseStore } from "./lease-store.ts";
import type { PermitStore } from "./permit-store.ts";
import { hasEnded, signJournal } from "./signed-journal.ts";

export interface HeldLockOptions {
  readonly store: LeaseStore;
  readonly checkpoints: CheckpointStore;
  readonly permits: PermitStore;
  readonly signer: ClusterSigner;
  readonly clock: LeaseClock;
  readonly timers: Timers;
  readonly now: () => Date;
  /** The result of the write that acquired the lock. */
  readonly lease: Lease;
  /** When the write that acquired the lock was sent. */
  readonly acquiredAt: Moment;
  readonly previous: OperationRecord | undefined;
  /** The holder must stop if this permit is revoked. See permit-store.ts. */
  readonly permit: string;
}

export interface Moment {
  readonly elapsedMs: number;
  readonly wallMs: number;
}

const maxTries = 10;

/**
 * Keeps an acquired lock alive with heartbeats, until it is released or lost.
 *
 * @throws UserError `lock_held` if acquiring took so long that the lock may have expired
 */
export function holdLock(options: HeldLockOptions): HeldLock {
  const held = new Heartbeat(options);
  held.start();
  return {
    lost: held.lost,
    abortRequested: held.abortRequested,
    previous: options.previous,
    save: (page, { signal }) => held.save(page, signal),
    check: () => held.check(),
    release: ({ keep }) => held.release(keep),
  };
}

class Heartbeat {
  readonly #options: HeldLockOptions;
  readonly #lost = new AbortController();
  readonly #abort = new AbortController();
  #lease: Lease;
  /** When the last successful write was sent. We can't be sure that we held the lock any later. */
  #confirmedAt: Moment;
  #cancelHeartbeat: () => void = () => undefined;
  #cancelLossTimer: () => void = () => undefined;
  /** Serializes writes. */
  #queue: Promise<unknown> = Promise.resolve();
  #stampMs: number;
  #permit: string;
  /** The id of the operation that the permit is for. */
  #permitted: string | undefined;
  /** We are replacing our permit. Stays set after a failure, so that a retry doesn't mistake that for an abort. */
  #isReplacing = false;
  #isOver = false;

  constructor(options: HeldLockOptions) {
    this.#options = options;
    this.#lease = options.lease;
    this.#confirmedAt = options.acquiredAt;
    this.#stampMs = options.lease.renewedAt ?? 0;
    this.#permit = options.permit;
    this.#permitted = options.previous?.id;
  }

  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  get abortRequested(): AbortSignal {
    return this.#abort.signal;
  }

  start(): void {
    this.#requireHeld();
    this.#adopt(this.#lease);
    this.#watch();
    this.#schedule(heartbeatMs);
  }

  save(record: OperationRecord, signal: AbortSignal): Promise<void> {
    return attempt("save the operation's progress", () => this.#inOrder(() => this.#save(record, { signal })));
  }

  check(): void {
    this.#requireHeld();
  }

  async release(keep: OperationRecord | undefined): Promise<void> {
    if (this.#isOver) return;
    this.#cancelHeartbeat();

    const options = { signal: this.lost, withinMs: releaseTimeoutMs };
    const saveAndRelease = async () => {
      await this.#save(keep, options);
      if (hasEnded(keep)) await this.#options.permits.revoke(this.#permit, options);
      await this.#write(() => released(), options, true);
    };

    try {
      await attempt("release the lock", () => this.#inOrder(saveAndRelease));
    } catch (error) {
      if (!this.lost.aborted) throw error;
    } finally {
      this.#end();
    }
  }

  #schedule(delayMs: number): void {
    if (!this.#isOver) this.#cancelHeartbeat = this.#options.timers.after(delayMs, () => void this.#beat());
  }

  async #beat(): Promise<void> {
    try {
      const signal = new AbortController().signal;
      await this.#inOrder(() => this.#write(renewed, { signal, withinMs: heartbeatTimeoutMs }));
      this.#schedule(heartbeatMs);
    } catch {
      // If no retry succeeds in time, the timer in #watch marks the lock as lost.
      this.#schedule(retryMs);
    }
  }

  /** Marks the lock as lost unless it is renewed in time. */
  #watch(): void {
    const { timers } = this.#options;
    this.#cancelLossTimer();
    const remainingMs = Math.max(0, loseAfterMs - (timers.elapsedMs() - this.#confirmedAt.elapsedMs));
    this.#cancelLossTimer = timers.after(remainingMs, () => this.#lose(notRenewed()));
  }

  #inOrder(write: () => Promise<void>): Promise<void> {
    const writing = this.#queue.then(write);
    this.#queue = writing.catch(() => undefined);
    return writing;
  }

  /** Replaces or removes the journal. Then advances the checkpoint, which invalidates all earlier journals. */
  async #save(record: OperationRecord | undefined, given: CallOptions): Promise<void> {
    const { checkpoints, permits, signer } = this.#options;
    const options = { ...given, signal: AbortSignal.any([given.signal, this.lost]) };
    this.#requireHeld();

    const isRevoked = !this.#isReplacing && (await permits.read(options)) !== this.#permit;
    const checkpoint = await checkpoints.read(options);
    if (isRevoked) this.#abort.abort(describeHolder({ name: checkpoint.abortedBy ?? "" }));
    else if (record && record.id !== this.#permitted) await this.#replacePermit(record.id, options);

    const position = {
      writeId: randomUUID(),
      previousWriteId: checkpoint.writeId ?? randomUUID(),
      permit: this.#permit,
    };
    if (checkpoint.writeId === undefined) await checkpoints.update({ writeId: position.previousWriteId }, options);
    await this.#write((at) => saved(at, record && signJournal(record, position, signer)), options);

    this.#requireHeld();
    const failed = record && stateOf(record) === "failed" ? record.id : null;
    await checkpoints.update({ writeId: position.writeId, failed }, options);
  }

  /** Gives a new operation its own permit, so that a restored copy of the previous journal can't be resumed. */
  async #replacePermit(operation: string, options: CallOptions): Promise<void> {
    const { permits } = this.#options;
    this.#isReplacing = true;
    await permits.revoke(this.#permit, options);
    this.#permit = await permits.obtain(options);
    this.#isReplacing = false;
    this.#permitted = operation;
  }

  /** Writes a change to the Lease. After a conflict, it tries again only if the lock is still ours. */
  async #write(change: Change, { signal, ...options }: CallOptions, isRelease = false): Promise<void> {
    const { store, clock } = this.#options;
    const callOptions = { ...options, signal: AbortSignal.any([signal, this.lost]) };

    for (let tries = 0; tries < maxTries; tries++) {
      this.#requireHeld();
      const sentAt = momentOf(this.#options);
      const stamp = this.#nextStamp();
      const written = await store.change(this.#lease, change(stamp), callOptions);
      if (written !== "conflict") return this.#renewed(written, sentAt);

      const { lease, date } = await store.read(callOptions);
      clock.learn(date);
      // The conflict may come from our own first attempt, if only its response was lost.
      if (isRelease && lease?.holder === undefined) return;
      this.#expectOurs(lease);
      if (lease?.renewedAt === stamp.getTime()) return this.#renewed(this.#lease, sentAt);
    }

    throw this.#lose(notRenewed());
  }

  /**
   * Returns the next heartbeat time.
   * Timestamps are unique, so that we recognize our own write after a lost response.
   */
  #nextStamp(): Date {
    this.#stampMs = Math.max(this.#stampMs + 1, this.#options.clock.stamp().getTime());
    return new Date(this.#stampMs);
  }

  #renewed(lease: Lease, sentAt: Moment): void {
    this.#confirmedAt = sentAt;
    this.#adopt(lease);
    if (!this.#isOver) this.#watch();
  }

  /**
   * Adopts the Lease if we still hold it. Otherwise marks the lock as lost, and throws.
   * The identity is compared too, because another program would take the Lease without changing the acquisition ID.
   */
  #expectOurs(lease: Lease | undefined): void {
    const isOurs =
      lease?.acquisition === this.#lease.acquisition && lease?.holder?.identity === this.#lease.holder?.identity;
    if (lease === undefined || !isOurs) throw this.#lose(takenOver(lease));
    this.#adopt(lease);
  }

  #adopt(lease: Lease): void {
    this.#lease = lease;
    if (lease.abortedBy !== undefined && !this.#abort.signal.aborted) this.#abort.abort(lease.abortedBy);
  }

  /**
   * Throws if the lock is lost, released, or wasn't renewed in time.
   * Also checks the wall clock, because the monotonic clock stops while the machine sleeps.
   */
  #requireHeld(): void {
    this.lost.throwIfAborted();
    if (this.#isOver) throw notHeld();

    const { elapsedMs, wallMs } = momentOf(this.#options);
    const sinceMs = Math.max(elapsedMs - this.#confirmedAt.elapsedMs, wallMs - this.#confirmedAt.wallMs);
    if (sinceMs >= loseAfterMs) throw this.#lose(notRenewed());
  }

  #lose(error: UserError): UserError {
    this.#end();
    this.#lost.abort(error);
    return error;
  }

  #end(): void {
    this.#isOver = true;
    this.#cancelHeartbeat();
    this.#cancelLossTimer();
  }
}

type Change = (at: Date) => LeaseChange;
const releaseTimeoutMs = 20_000;

/** Reads the monotonic clock and the wall clock. */
export function momentOf({ timers, now }: Pick<HeldLockOptions, "timers" | "now">): Moment {
  return { elapsedMs: timers.elapsedMs(), wallMs: now().getTime() };
}

const notRenewed = (): UserError =>
  new UserError(`Lost the cluster lock: it could not be renewed for ${loseAfterMs / 1000} s`, {
    code: "lock_held",
    hint: "Check the cluster with `status`, then resume with `continue`.",
  });

function takenOver(lease: Lease | undefined): UserError {
  const reason = lease?.holder === undefined ? "it was removed" : `${describeHolder(lease.holder)} acquired it`;
  const hint = "Find out who else is working on the cluster before you resume.";
  return new UserError(`Lost the cluster lock: ${reason}`, { code: "lock_held", hint });
}

const notHeld = (): UserError =>
  new UserError("Cannot save the operation's progress: the lock was released", { code: "lock_held" });
