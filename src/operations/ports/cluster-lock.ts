/** The port to the lock. It is a Lease in the cluster, so that bots, laptops and workflows exclude each other. */

import type { Abortable } from "../../health/probes.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import type { BadChange } from "../state/bad-changes.ts";
import type { holderSchema } from "../state/holder-schema.ts";
import type { MergeState, MergeStateChange } from "../state/merge-schema.ts";
import type { OperationRecord } from "../state/operation-record.ts";

export type LockHolder = Stored<typeof holderSchema>;

interface StoredState {
  /** The journal. It is authentic, and the latest one that was saved. */
  readonly record?: OperationRecord;
  /** The Lease has a journal that failed verification, which is ignored, or a failed operation's journal was deleted. */
  readonly hasInvalidJournal?: boolean;
  /** When `abort` last ran, in Unix milliseconds. */
  readonly abortedAt?: number;
  /** As they were stored. A node may have changed since. */
  readonly badChanges?: readonly BadChange[];
}

export type LockState =
  /** `unlockedAt`: when `unlock` has freed it, in Unix milliseconds. It isn't signed, and the next holder clears it. */
  | (StoredState & { readonly kind: "free"; readonly unlockedAt?: number })
  /** `expired`: the operation has stopped renewing the lock. */
  | (StoredState & {
      readonly kind: "operation";
      readonly holder: LockHolder;
      readonly since: string;
      readonly expired: boolean;
      /** If no further heartbeat arrives. */
      readonly expiresInMs: number;
      /** Changes with every heartbeat. It comes from another clock, so don't compare it with ours. */
      readonly renewedAt: number | undefined;
    })
  /** Set by `/talos lock`. It never expires. */
  | (Pick<StoredState, "abortedAt" | "badChanges"> & {
      readonly kind: "person";
      readonly holder: LockHolder;
      readonly since: string;
      readonly reason?: string;
      /** The journal that waits behind the lock. It is only for reports. */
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
  /** Checks the clock: a suspended process can lose the lock before any timer fires. @throws UserError `lock_held` */
  check(): void;
  /** Pass `keep` to leave a journal for `continue`. Does nothing if another process holds the lock now. */
  release(options: { readonly keep?: OperationRecord }): Promise<void>;
}

/** Except for `unlock` and `requestAbort`, each method throws `format_newer` if it finds a record in a newer format. */
export interface ClusterLock {
  /** @throws UserError `kubernetes_unreachable` */
  read(abortable: Abortable): Promise<LockState>;
  /** It is authentic, or else empty. @throws UserError `kubernetes_unreachable` */
  readMerges(abortable: Abortable): Promise<MergeState>;
  /** It needs no lock. @throws UserError `kubernetes_unreachable` */
  saveMerges(change: MergeStateChange, abortable: Abortable): Promise<void>;
  /** Replaces all of them. It needs no lock. @throws UserError `kubernetes_unreachable` */
  saveBadChanges(changes: readonly BadChange[], abortable: Abortable): Promise<void>;
  /**
   * Acquires a lock that is free, expired or held by the same identity. Renews it until it is released.
   * @throws UserError `lock_held`, `kubernetes_unreachable`
   */
  acquire(holder: LockHolder, abortable: Abortable): Promise<HeldLock>;
  /** `/talos lock`. @throws UserError `lock_held` */
  lockFor(holder: LockHolder, reason: string | undefined, abortable: Abortable): Promise<void>;
  /** `/talos unlock`: releases a person's lock or an expired one. @throws UserError `lock_held` */
  unlock(abortable: Abortable): Promise<void>;
  /**
   * `/talos abort`: asks the holder to stop after the current nodes, and cancels a journal that waits.
   * @returns false if no operation is running
   */
  requestAbort(by: string, abortable: Abortable): Promise<boolean>;
}
