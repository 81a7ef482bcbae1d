/**
 * Renews an acquired cluster lock, saves its journal and releases it.
 *
 * Three Kubernetes objects are involved. No write covers two of them, so the order of the writes matters:
 * - The Lease is the lock. It also holds the journal, which is the signed record of an operation's progress.
 * - The checkpoint, on the Namespace, holds the ID of the journal's latest write. Older journals are rejected.
 * - The permit is the uid of a ConfigMap, and is part of the journal. `abort` revokes the permit by deleting the
 *   ConfigMap, which cancels the operation.
 */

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
import {
  heartbeatMs,
  heartbeatRetryMs,
  heartbeatTimeoutMs,
  type LeaseClock,
  loseAfterMs,
  type Timers,
} from "./lease-clock.ts";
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
  /** The journal that an earlier holder left in the Lease. */
  readonly previous: OperationRecord | undefined;
  /** The holder must stop if this permit is revoked. See permit-store.ts. */
  readonly permit: string;
}

/** A time on the monotonic clock (`elapsedMs`) and on the wall clock. */
export interface Moment {
  readonly elapsedMs: number;
  readonly wallMs: number;
}

const maxWriteConflicts = 10;
const releaseTimeoutMs = 20_000;

type BuildChange = (renewTime: Date) => LeaseChange;

/**
 * Keeps an acquired lock alive with heartbeats, until it is released or lost.
 *
 * @throws UserError `lock_held` if acquiring took so long that the lock may have expired
 */
export function holdLock(options: HeldLockOptions): HeldLock {
  const held = new LockSession(options);
  held.start();
  return {
    lost: held.lost,
    abortRequested: held.abortRequested,
    previous: options.previous,
    save: (record, { signal }) => held.save(record, signal),
    check: () => held.requireHeld(),
    release: ({ keep }) => held.release(keep),
  };
}

class LockSession {
  readonly #options: HeldLockOptions;
  readonly #lost = new AbortController();
  readonly #abortRequested = new AbortController();
  readonly lost = this.#lost.signal;
  readonly abortRequested = this.#abortRequested.signal;
  #lease: Lease;
  /** When the last successful write was sent. We can't be sure that we held the lock any later. */
  #confirmedAt: Moment;
  #cancelHeartbeat: () => void = () => undefined;
  #cancelLossTimer: () => void = () => undefined;
  #writeQueue: Promise<unknown> = Promise.resolve();
  #lastRenewTimeMs: number;
  #permit: string;
  /** The operation that `#permit` belongs to. Saving another operation's journal replaces the permit. */
  #permittedOperationId: string | undefined;
  /** Stays set if `#replacePermit` fails, so that the next save doesn't mistake our own revocation for an abort. */
  #isReplacingPermit = false;
  #isReleasedOrLost = false;

  constructor(options: HeldLockOptions) {
    this.#options = options;
    this.#lease = options.lease;
    this.#confirmedAt = options.acquiredAt;
    this.#lastRenewTimeMs = options.lease.renewedAt ?? 0;
    this.#permit = options.permit;
    this.#permittedOperationId = options.previous?.id;
  }

  start(): void {
    this.requireHeld();
    this.#adopt(this.#lease);
    this.#restartLossTimer();
    this.#scheduleHeartbeat(heartbeatMs);
  }

  save(record: OperationRecord, signal: AbortSignal): Promise<void> {
    return attempt("save the operation's progress", () => this.#enqueue(() => this.#saveJournal(record, { signal })));
  }

  /** Saves the final journal, or removes it if there is none to keep, and then frees the Lease. */
  async release(recordToKeep: OperationRecord | undefined): Promise<void> {
    if (this.#isReleasedOrLost) return;
    this.#cancelHeartbeat();

    const options = { signal: this.lost, withinMs: releaseTimeoutMs };
    const saveAndRelease = async () => {
      await this.#saveJournal(recordToKeep, options);
      // Revoke while we hold the lock. The next holder would take over this permit, and see its revocation as an abort.
      if (hasEnded(recordToKeep)) await this.#options.permits.revoke(this.#permit, options);
      await this.#writeLease(() => released(), { ...options, isRelease: true });
    };

    try {
      await attempt("release the lock", () => this.#enqueue(saveAndRelease));
    } catch (error) {
      // A lost lock is no longer ours to release.
      if (!this.lost.aborted) throw error;
    } finally {
      this.#close();
    }
  }

  #scheduleHeartbeat(delayMs: number): void {
    if (!this.#isReleasedOrLost)
      this.#cancelHeartbeat = this.#options.timers.after(delayMs, () => void this.#sendHeartbeat());
  }

  async #sendHeartbeat(): Promise<void> {
    try {
      const neverAborted = new AbortController().signal;
      await this.#enqueue(() => this.#writeLease(renewed, { signal: neverAborted, withinMs: heartbeatTimeoutMs }));
      this.#scheduleHeartbeat(heartbeatMs);
    } catch {
      // If no retry succeeds in time, the loss timer fires.
      this.#scheduleHeartbeat(heartbeatRetryMs);
    }
  }

  /** Marks the lock as lost unless it is renewed in time. */
  #restartLossTimer(): void {
    const { timers } = this.#options;
    this.#cancelLossTimer();
    const remainingMs = Math.max(0, loseAfterMs - (timers.elapsedMs() - this.#confirmedAt.elapsedMs));
    this.#cancelLossTimer = timers.after(remainingMs, () => this.#markLost(notRenewedError()));
  }

  /** Runs `write` after all earlier writes. Every write must be queued: it builds on the result of the one before. */
  #enqueue(write: () => Promise<void>): Promise<void> {
    const writing = this.#writeQueue.then(write);
    this.#writeQueue = writing.catch(() => undefined);
    return writing;
  }

  /**
   * Replaces the journal, or removes it if `record` is undefined.
   *
   * The process can die between any two writes, and the stored journal must stay valid. `verifyJournal` accepts a
   * journal if the checkpoint has its `writeId` or its `previousWriteId`. So, with the checkpoint at A:
   * 1. Write the journal `{ previousWriteId: A, writeId: B }` to the Lease. It is valid through A.
   * 2. Set the checkpoint to B. The journal is now valid through B, and all earlier journals are invalid.
   *
   * In the opposite order, a crash would leave the checkpoint at B, and a journal that doesn't mention B.
   */
  async #saveJournal(record: OperationRecord | undefined, callOptions: CallOptions): Promise<void> {
    const { checkpoints, permits, signer } = this.#options;
    const options = { ...callOptions, signal: AbortSignal.any([callOptions.signal, this.lost]) };
    this.requireHeld();

    // Read the permit first. `abort` writes `abortedBy` before it revokes the permit, so the name is then up to date.
    const isRevoked = !this.#isReplacingPermit && (await permits.read(options)) !== this.#permit;
    const checkpoint = await checkpoints.read(options);

    // After an abort, the progress is still saved, but with the revoked permit. A new permit would undo the abort.
    if (isRevoked) this.#abortRequested.abort(describeHolder({ name: checkpoint.abortedBy ?? "" }));
    else if (record && record.id !== this.#permittedOperationId) await this.#replacePermit(record.id, options);

    const previousWriteId = checkpoint.writeId ?? randomUUID();
    // Before the cluster's first journal, the checkpoint has no ID that step 1 could refer to.
    if (checkpoint.writeId === undefined) await checkpoints.update({ writeId: previousWriteId }, options);

    const position = { writeId: randomUUID(), previousWriteId, permit: this.#permit };
    await this.#writeLease((at) => saved(at, record && signJournal(record, position, signer)), options);

    // Checkpoint writes have no conflict check. After losing the lock, we would invalidate the new holder's journal.
    this.requireHeld();
    const failedOperationId = record && stateOf(record) === "failed" ? record.id : null; // null clears the field
    await checkpoints.update({ writeId: position.writeId, failed: failedOperationId }, options);
  }

  /** Gives a new operation its own permit, so that a restored copy of the previous journal can't be resumed. */
  async #replacePermit(operationId: string, options: CallOptions): Promise<void> {
    const { permits } = this.#options;
    this.#isReplacingPermit = true;
    // Revoke first, because `obtain` returns the current permit if there is one.
    await permits.revoke(this.#permit, options);
    this.#permit = await permits.obtain(options);
    this.#isReplacingPermit = false;
    this.#permittedOperationId = operationId;
  }

  /** Writes a change to the Lease. After a conflict, it tries again only if the lock is still ours. */
  async #writeLease(
    buildChange: BuildChange,
    { signal, isRelease = false, ...options }: CallOptions & { readonly isRelease?: boolean },
  ): Promise<void> {
    const { store, clock } = this.#options;
    const callOptions = { ...options, signal: AbortSignal.any([signal, this.lost]) };

    for (let tries = 0; tries < maxWriteConflicts; tries++) {
      this.requireHeld();
      const sentAt = momentOf(this.#options);
      const renewTime = this.#nextRenewTime();
      const written = await store.change(this.#lease, buildChange(renewTime), callOptions);
      if (written !== "conflict") return this.#recordRenewal(written, sentAt);

      // Either someone else changed the Lease, or our write succeeded, lost its response and was sent again.
      const { lease, date } = await store.read(callOptions);
      clock.recordServerTime(date);

      // Check this before the ownership, because a released Lease is no longer ours.
      const isAlreadyReleased = isRelease && lease?.holder === undefined;
      if (isAlreadyReleased) return;

      if (lease === undefined || !this.#isOurs(lease)) throw this.#markLost(takenOverError(lease));

      this.#adopt(lease);
      const isOurOwnWrite = lease.renewedAt === renewTime.getTime();
      if (isOurOwnWrite) return this.#recordRenewal(lease, sentAt);
    }

    throw this.#markLost(notRenewedError());
  }

  /** Returns a strictly increasing time, so that `#writeLease` recognizes its own write after a lost response. */
  #nextRenewTime(): Date {
    this.#lastRenewTimeMs = Math.max(this.#lastRenewTimeMs + 1, this.#options.clock.stamp().getTime());
    return new Date(this.#lastRenewTimeMs);
  }

  #recordRenewal(lease: Lease, sentAt: Moment): void {
    this.#confirmedAt = sentAt;
    this.#adopt(lease);
    if (!this.#isReleasedOrLost) this.#restartLossTimer();
  }

  /** Compares the identity too, because another program would take the Lease without changing the acquisition ID. */
  #isOurs({ acquisition, holder }: Lease): boolean {
    return acquisition === this.#lease.acquisition && holder?.identity === this.#lease.holder?.identity;
  }

  /** Makes this version of the Lease the base of the next write, and passes on an abort request that it carries. */
  #adopt(lease: Lease): void {
    this.#lease = lease;
    if (lease.abortedBy !== undefined && !this.#abortRequested.signal.aborted)
      this.#abortRequested.abort(lease.abortedBy);
  }

  /**
   * Throws if the lock is lost, released, or wasn't renewed in time.
   * Also checks the wall clock, because the monotonic clock stops while the machine sleeps.
   */
  requireHeld(): void {
    this.lost.throwIfAborted();
    if (this.#isReleasedOrLost) throw releasedError();

    const { elapsedMs, wallMs } = momentOf(this.#options);
    const sinceMs = Math.max(elapsedMs - this.#confirmedAt.elapsedMs, wallMs - this.#confirmedAt.wallMs);
    if (sinceMs >= loseAfterMs) throw this.#markLost(notRenewedError());
  }

  #markLost(error: UserError): UserError {
    this.#close();
    this.#lost.abort(error);
    return error;
  }

  #close(): void {
    this.#isReleasedOrLost = true;
    this.#cancelHeartbeat();
    this.#cancelLossTimer();
  }
}

/** Reads the monotonic clock and the wall clock. */
export function momentOf({ timers, now }: Pick<HeldLockOptions, "timers" | "now">): Moment {
  return { elapsedMs: timers.elapsedMs(), wallMs: now().getTime() };
}

const notRenewedError = (): UserError =>
  new UserError(`Lost the cluster lock: it could not be renewed for ${loseAfterMs / 1000} s`, {
    code: "lock_held",
    hint: "Check the cluster with `status`, then resume with `continue`.",
  });

function takenOverError(lease: Lease | undefined): UserError {
  const reason = lease?.holder === undefined ? "it was removed" : `${describeHolder(lease.holder)} acquired it`;
  const hint = "Find out who else is working on the cluster before you resume.";
  return new UserError(`Lost the cluster lock: ${reason}`, { code: "lock_held", hint });
}

const releasedError = (): UserError =>
  new UserError("Cannot save the operation's progress: the lock was released", { code: "lock_held" });
