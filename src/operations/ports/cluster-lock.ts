/** The port to the lock. It is a Lease in the cluster, so that bots, laptops and workflows exclude each other. */

import type { Abortable } from "../../health/probes.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import type { BadChange } from "../state/bad-changes.ts";
import type { holderSchema } from "../state/holder-schema.ts";
import type { MergeState, MergeStateChange } from "../state/merge-schema.ts";
import type { OperationRecord } from "../state/operation-record.ts";

export type LockHolder = Stored<typeof holderSchema>;

interface StoredState {
  /** The latest saved journal, if its signature is valid. */
  readonly record?: OperationRecord;
  /**
   * The Lease has a journal that failed verification, which is ignored, or a failed operation's journal was deleted.
   */
  readonly hasInvalidJournal?: boolean;
  /** When `abort` last ran, in Unix milliseconds. */
  readonly abortedAt?: number;
  /** The failed changes that nodes still had when the record was written. A node may have changed since. */
  readonly badChanges?: readonly BadChange[];
}

export type LockState =
  /** `unlockedAt` is when `unlock` last ran, in Unix milliseconds. It isn't signed, and the next holder clears it. */
  | (StoredState & { readonly kind: "free"; readonly unlockedAt?: number })
  /** `expired`: the operation has stopped renewing the lock. */
  | (StoredState & {
      readonly kind: "operation";
      readonly holder: LockHolder;
      readonly since: string;
      readonly expired: boolean;
      /** The time until the lock expires if no further heartbeat arrives. */
      readonly expiresInMs: number;
      /** Changes with every heartbeat. It comes from another clock, so don't compare it with ours. */
      readonly renewedAt: number | undefined;
    })
  /** A manual lock, set by `/talos lock`. It never expires. */
  | (Pick<StoredState, "abortedAt" | "badChanges"> & {
      readonly kind: "person";
      readonly holder: LockHolder;
      readonly since: string;
      readonly reason?: string;
      /** The journal of an unfinished operation that the manual lock blocks. Only use it for reports. */
      readonly suspended?: OperationRecord;
    });

export interface HeldLock {
  /** Aborts if the lock wasn't renewed in time. Another process may hold it now. */
  readonly lost: AbortSignal;
  /** Aborts at the first heartbeat after `requestAbort`. Its reason is the requester's name. */
  readonly abortRequested: AbortSignal;
  /** The journal of an unfinished operation. */
  readonly previous?: OperationRecord;
  /** Stores the journal. @throws UserError `lock_held`, `kubernetes_unreachable`, `kubernetes_failed` */
  save(record: OperationRecord, abortable: Abortable): Promise<void>;
  /**
   * Checks by the clock that the lock hasn't expired. A suspended process can lose the lock before any timer fires.
   * @throws UserError `lock_held`
   */
  check(): void;
  /** Releases the lock, unless another process holds it now. Pass `keep` to leave a journal for `continue`. */
  release(options: { readonly keep?: OperationRecord }): Promise<void>;
}

/** Except for `unlock` and `requestAbort`, each method throws `format_newer` if it finds a record in a newer format. */
export interface ClusterLock {
  /** @throws UserError `kubernetes_unreachable` */
  read(abortable: Abortable): Promise<LockState>;
  /**
   * Reads the state of automatic sync, omitting parts that aren't authentic.
   * @throws UserError `kubernetes_unreachable`
   */
  readMerges(abortable: Abortable): Promise<MergeState>;
  /** Updates the state of automatic sync. Doesn't require the lock. @throws UserError `kubernetes_unreachable` */
  saveMerges(change: MergeStateChange, abortable: Abortable): Promise<void>;
  /** Replaces the list of bad changes. Doesn't require the lock. @throws UserError `kubernetes_unreachable` */
  saveBadChanges(changes: readonly BadChange[], abortable: Abortable): Promise<void>;
  /**
   * Acquires a lock that is free, expired or held by the same identity. Renews it until it is released.
   * @throws UserError `lock_held`, `kubernetes_unreachable`
   */
  acquire(holder: LockHolder, abortable: Abortable): Promise<HeldLock>;
  /** Sets a manual lock, for `/talos lock`. @throws UserError `lock_held` */
  lockFor(holder: LockHolder, reason: string | undefined, abortable: Abortable): Promise<void>;
  /** Releases a manual or expired lock, for `/talos unlock`. @throws UserError `lock_held` */
  unlock(abortable: Abortable): Promise<void>;
  /**
   * Asks the holder to stop after the current nodes, and cancels a paused operation. Implements `/talos abort`.
   * @returns false if no operation is running
   */
  requestAbort(by: string, abortable: Abortable): Promise<boolean>;
}
