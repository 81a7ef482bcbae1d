/**
 * The cluster lock is a Lease. An operation's lock needs a heartbeat, whereas a manual (`person`) lock never expires.
 *
 * The Lease also holds the journal, the signed record of an operation's progress. A journal is only valid if it matches
 * the checkpoint (checkpoint-store.ts), and counts as canceled once its permit is revoked (permit-store.ts).
 */

import { randomUUID } from "node:crypto";
import type { Abortable } from "../../../health/probes.ts";
import type { ClusterLock, HeldLock, LockHolder, LockState } from "../../../operations/ports/cluster-lock.ts";
import type { ClusterSigner } from "../../../operations/ports/cluster-signer.ts";
import type { BadChange } from "../../../operations/state/bad-changes.ts";
import type { MergeState, MergeStateChange } from "../../../operations/state/merge-schema.ts";
import { UserError } from "../../../shared/errors.ts";
import { attempt, refused } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { type CheckpointStore, createCheckpointStore } from "./checkpoint-store.ts";
import { holdLock, momentOf } from "./held-lock.ts";
import { describeHolder, type Lease, readTime } from "./lease.ts";
import { abortRequested, acquired, heldByPerson, released } from "./lease-change.ts";
import { LeaseClock, type Timers } from "./lease-clock.ts";
import { createLeaseStore, type LeaseStore } from "./lease-store.ts";
import { createPermitStore, type PermitStore } from "./permit-store.ts";
import { hasEnded, verifyJournal, withPermit } from "./signed-journal.ts";
import {
  requireKnownRecords,
  signBadChanges,
  signMergeState,
  verifyBadChanges,
  verifyMergeState,
} from "./signed-state.ts";

export interface LockOptions {
  readonly namespace: string;
  readonly signer: ClusterSigner;
  readonly now: () => Date;
  readonly timers: Timers;
}

/** Creates the cluster lock, which is a Kubernetes Lease that also holds the signed journal. */
export function createClusterLock(call: CallApi, options: LockOptions): ClusterLock {
  const lock = new LeaseLock(call, options);
  return {
    read: (abortable) => attempt("read the cluster lock", () => lock.read(abortable)),
    readMerges: (abortable) => attempt("read the record of earlier syncs", () => lock.readMerges(abortable)),
    saveMerges: (change, abortable) => attempt("record the sync", () => lock.saveMerges(change, abortable)),
    saveBadChanges: (changes, abortable) =>
      attempt("record the faulty change", () => lock.saveBadChanges(changes, abortable)),
    acquire: (holder, abortable) => attempt("acquire the cluster lock", () => lock.acquire(holder, abortable)),
    lockFor: (holder, reason, abortable) => attempt("lock the cluster", () => lock.lockFor(holder, reason, abortable)),
    unlock: (abortable) => attempt("unlock the cluster", () => lock.unlock(abortable)),
    requestAbort: (by, abortable) => attempt("ask the operation to stop", () => lock.requestAbort(by, abortable)),
  };
}

const maxTries = 20;

class LeaseLock {
  readonly #store: LeaseStore;
  readonly #checkpoints: CheckpointStore;
  readonly #permits: PermitStore;
  readonly #signer: ClusterSigner;
  readonly #clock: LeaseClock;
  readonly #now: () => Date;
  readonly #timers: Timers;

  constructor(call: CallApi, { namespace, signer, now, timers }: LockOptions) {
    this.#store = createLeaseStore(call, namespace);
    this.#checkpoints = createCheckpointStore(call, namespace);
    this.#permits = createPermitStore(call, namespace);
    this.#signer = signer;
    this.#clock = new LeaseClock(now, timers);
    this.#now = now;
    this.#timers = timers;
  }

  async read(abortable: Abortable): Promise<LockState> {
    const state = await this.#readState(abortable);
    // A holder may have saved its journal between our reads of the Lease and the checkpoint.
    const shouldReadAgain = state.kind !== "person" && state.hasInvalidJournal;
    if (shouldReadAgain) return this.#readState(abortable);
    return state;
  }

  async readMerges(abortable: Abortable): Promise<MergeState> {
    return verifyMergeState(await this.#checkpoints.read(abortable), this.#signer);
  }

  async saveMerges(change: MergeStateChange, abortable: Abortable): Promise<void> {
    await this.#requireKnownFormats(abortable);
    return this.#checkpoints.update(signMergeState(change, this.#now().getTime(), this.#signer), abortable);
  }

  async saveBadChanges(changes: readonly BadChange[], abortable: Abortable): Promise<void> {
    await this.#requireKnownFormats(abortable);
    return this.#checkpoints.update(signBadChanges(changes, this.#now().getTime(), this.#signer), abortable);
  }

  async acquire(holder: LockHolder, abortable: Abortable): Promise<HeldLock> {
    const acquisition = randomUUID();
    return this.#retryOnConflict<HeldLock>(abortable, async (current) => {
      this.#refuseWhenHeld(current, holder, "operation");
      const { previous, permit } = await this.#adoptJournal(current, holder, abortable);
      const acquiredAt = momentOf({ timers: this.#timers, now: this.#now });
      const change = acquired(current, { holder, acquisition, at: this.#clock.stamp() });
      const lease = await this.#store.change(current, change, abortable);
      if (lease === "conflict") return "conflict";

      return holdLock({
        store: this.#store,
        clock: this.#clock,
        timers: this.#timers,
        now: this.#now,
        previous,
        permit,
        permits: this.#permits,
        checkpoints: this.#checkpoints,
        signer: this.#signer,
        lease,
        acquiredAt,
      });
    });
  }

  async lockFor(holder: LockHolder, reason: string | undefined, abortable: Abortable): Promise<void> {
    await this.#retryOnConflict(abortable, async (lease) => {
      this.#refuseWhenHeld(lease, holder, "person");
      await this.#readRecords(lease, abortable); // only for its format check
      return this.#store.change(lease, heldByPerson(lease, { holder, reason, at: this.#clock.stamp() }), abortable);
    });
  }

  async unlock(abortable: Abortable): Promise<void> {
    await this.#retryOnConflict(abortable, async (lease) => {
      if (lease?.holder === undefined) return undefined;
      if (this.#isOperationRunning(lease)) throw this.#heldError(lease, lease.holder);
      return this.#store.change(lease, released(this.#clock.stamp()), abortable);
    });
  }

  /** Records the abort and revokes the permit. Returns whether an operation is running, and so was asked to stop. */
  async requestAbort(by: string, abortable: Abortable): Promise<boolean> {
    // Learn the server's time first. With a slow local clock, the abort would seem older than the merge it targets.
    await this.#readLease(abortable);
    // Write the name before revoking: a holder that finds its permit revoked looks up who aborted.
    await this.#checkpoints.update({ abortedAt: this.#clock.stamp().toISOString(), abortedBy: by }, abortable);
    await this.#permits.revokeAny(abortable);

    // The holder only checks its permit when it saves. It sees a request in the Lease at its next heartbeat.
    return this.#retryOnConflict<boolean>(abortable, async (lease) => {
      if (!this.#isOperationRunning(lease)) return false;
      if (lease?.abortedBy !== undefined) return true;

      const written = await this.#store.change(lease, abortRequested(by, this.#now()), abortable);
      return written === "conflict" ? "conflict" : true;
    });
  }

  /** Reads the Lease and passes it to `update`. Starts over if `update` finds that the Lease has changed since. */
  async #retryOnConflict<Result>(
    abortable: Abortable,
    update: (lease: Lease | undefined) => Promise<Result | "conflict">,
  ): Promise<Result> {
    for (let tries = 0; tries < maxTries; tries++) {
      const result = await update(await this.#readLease(abortable));
      if (result !== "conflict") return result;
    }
    throw refused(`another client changed the lock during all ${maxTries} attempts`, "Check who holds it now.");
  }

  async #readLease(abortable: Abortable): Promise<Lease | undefined> {
    const { lease, date } = await this.#store.read(abortable);
    this.#clock.recordServerTime(date);
    return lease;
  }

  /** Reads the checkpoint, and verifies the journal. Throws `format_newer` if either has a newer format. */
  async #readRecords(lease: Lease | undefined, abortable: Abortable) {
    const checkpoint = await this.#checkpoints.read(abortable);
    requireKnownRecords(checkpoint, this.#signer);
    return { checkpoint, journal: verifyJournal(lease?.journal, checkpoint, this.#signer) };
  }

  /** Throws `format_newer` before a write that needs no lock, in case the caller ignored that error on a read. */
  async #requireKnownFormats(abortable: Abortable): Promise<void> {
    await this.#readRecords(await this.#readLease(abortable), abortable);
  }

  /** Returns the journal and a permit. Unless its holder is returning, a journal under another permit is canceled. */
  async #adoptJournal(lease: Lease | undefined, { identity }: LockHolder, abortable: Abortable) {
    const { journal } = await this.#readRecords(lease, abortable);

    // A holder that returns after an outage keeps its permit to finish its node. It notices an abort at its next save.
    const isReturning = journal !== undefined && !hasEnded(journal.record) && lease?.holder?.identity === identity;
    if (isReturning) return { previous: journal.record, permit: journal.permit };

    const permit = await this.#permits.obtain(abortable);
    return { previous: withPermit(journal, permit), permit };
  }

  async #readState(abortable: Abortable): Promise<LockState> {
    const lease = await this.#readLease(abortable);
    const { checkpoint, journal } = await this.#readRecords(lease, abortable);

    const record = journal && withPermit(journal, await this.#permits.read(abortable));
    // The checkpoint also records a failure, so that deleting the journal can't hide it.
    const expectsJournal = Boolean(lease?.journal || checkpoint.failed);
    const hasInvalidJournal = expectsJournal && record === undefined ? true : undefined;
    const badChanges = verifyBadChanges(checkpoint, this.#signer);
    const abortedAt = readTime(checkpoint.abortedAt)?.getTime();
    const journalState = { record, hasInvalidJournal, badChanges, abortedAt };

    const { holder, person, renewedAt, since = "" } = lease ?? {};
    if (lease === undefined || holder === undefined) return { kind: "free", unlockedAt: renewedAt, ...journalState };
    if (person !== undefined)
      return { kind: "person", holder, since, abortedAt, badChanges, suspended: record, ...person };

    const expiresInMs = this.#clock.msUntilExpiry(lease);
    return { kind: "operation", holder, since, expired: expiresInMs === 0, expiresInMs, renewedAt, ...journalState };
  }

  #isOperationRunning(lease: Lease | undefined): boolean {
    return lease?.holder !== undefined && lease.person === undefined && this.#clock.msUntilExpiry(lease) > 0;
  }

  /**
   * Throws `lock_held` unless the lock is free, expired or already ours.
   * The same identity is the same run or person, so a later step can take over from an earlier one.
   */
  #refuseWhenHeld(lease: Lease | undefined, { identity }: LockHolder, wantedAs: "operation" | "person"): void {
    const holder = lease?.holder;
    if (lease === undefined || holder === undefined) return;

    const heldAs = lease.person === undefined ? "operation" : "person";
    const isExpired = heldAs === "operation" && this.#clock.msUntilExpiry(lease) === 0;
    const isOurs = heldAs === wantedAs && holder.identity === identity;
    if (!isExpired && !isOurs) throw this.#heldError(lease, holder);
  }

  #heldError(lease: Lease, holder: LockHolder): UserError {
    const who = describeHolder(holder);
    const isIsoTime = /^[0-9T:.-]+Z$/.test(lease.since);
    const withoutMilliseconds = lease.since.replace(/\.\d+Z$/, "Z");
    const since = isIsoTime ? ` since ${withoutMilliseconds}` : "";

    if (lease.person !== undefined) {
      return new UserError(`The cluster is locked by ${who}${since}`, {
        code: "lock_held",
        hint: "Ask the lock's holder, or release the lock with `unlock`.",
      });
    }
    return new UserError(`The cluster is locked: ${who} has been running an operation${since}`, {
      code: "lock_held",
      hint: "Wait for it to finish, or stop it with `abort`.",
    });
  }
}
