/** Changes to the Lease, as merge patches: null removes a field. */

import type { V1LeaseSpec } from "@kubernetes/client-node";
import type { LockHolder } from "../../../operations/ports/cluster-lock.ts";
import { toVersionedJson } from "../../../shared/stored-format.ts";
import { type Lease, leaseAnnotationKeys, leaseSeconds, type SignedJournal } from "./lease.ts";

export interface LeaseChange {
  readonly annotations: Readonly<Record<string, string | null>>;
  readonly spec: { readonly [Field in keyof V1LeaseSpec]?: string | number | null };
}

/**
 * Returns the change that gives the lock to an operation.
 * Keeps the journal, and an abort request for the same holder.
 */
export function acquired(
  lease: Lease | undefined,
  { holder, acquisition, at }: { readonly holder: LockHolder; readonly acquisition: string; readonly at: Date },
): LeaseChange {
  const annotations: Record<string, string | null> = {
    [leaseAnnotationKeys.holder]: toVersionedJson("lock annotation", holder),
    [leaseAnnotationKeys.acquisition]: acquisition,
    [leaseAnnotationKeys.person]: null,
  };
  const isSameHolder = lease?.holder?.identity === holder.identity;
  if (!isSameHolder) annotations[leaseAnnotationKeys.abort] = null;

  return {
    annotations,
    spec: {
      holderIdentity: holder.identity,
      leaseDurationSeconds: leaseSeconds,
      acquireTime: microTime(at),
      renewTime: microTime(at),
      leaseTransitions: transitionsAfter(lease, holder),
    },
  };
}

/** Returns the change for a heartbeat. */
export function renewed(at: Date): LeaseChange {
  return { annotations: {}, spec: { renewTime: microTime(at) } };
}

/** Returns the change for a heartbeat that also replaces or removes the journal. */
export function saved(at: Date, journal: SignedJournal | undefined): LeaseChange {
  const annotations = {
    [leaseAnnotationKeys.record]: journal?.record ?? null,
    [leaseAnnotationKeys.signature]: journal?.signature ?? null,
  };
  return { ...renewed(at), annotations };
}

/** Returns the change for a user's manual lock, which has no heartbeat and doesn't expire. */
export function heldByPerson(
  lease: Lease | undefined,
  { holder, reason, at }: { readonly holder: LockHolder; readonly reason: string | undefined; readonly at: Date },
): LeaseChange {
  return {
    annotations: {
      [leaseAnnotationKeys.holder]: toVersionedJson("lock annotation", holder),
      [leaseAnnotationKeys.acquisition]: null,
      [leaseAnnotationKeys.person]: toVersionedJson("lock annotation", { reason }),
      [leaseAnnotationKeys.abort]: null,
    },
    spec: {
      holderIdentity: holder.identity,
      leaseDurationSeconds: null,
      acquireTime: microTime(at),
      renewTime: null,
      leaseTransitions: transitionsAfter(lease, holder),
    },
  };
}

/**
 * Returns the change that frees the lock. Keeps the journal.
 *
 * @param unlockedAt when a user ran `unlock`. A free Lease has no heartbeat, so `renewTime` stores this time instead.
 */
export function released(unlockedAt?: Date): LeaseChange {
  const annotations: Record<string, string | null> = {
    [leaseAnnotationKeys.holder]: null,
    [leaseAnnotationKeys.acquisition]: null,
    [leaseAnnotationKeys.person]: null,
    [leaseAnnotationKeys.abort]: null,
  };

  const renewTime = unlockedAt ? microTime(unlockedAt) : null;
  return { annotations, spec: { holderIdentity: null, leaseDurationSeconds: null, acquireTime: null, renewTime } };
}

/** Returns the change that asks the holder to stop. */
export function abortRequested(by: string, at: Date): LeaseChange {
  return {
    annotations: { [leaseAnnotationKeys.abort]: toVersionedJson("lock annotation", { by, at: at.toISOString() }) },
    spec: {},
  };
}

/** Formats a time for the Lease. The API server requires exactly six fractional digits. */
const microTime = (date: Date): string => date.toISOString().replace("Z", "000Z");

function transitionsAfter(lease: Lease | undefined, { identity }: LockHolder): number {
  if (lease === undefined) return 0;
  return lease.holder?.identity === identity ? lease.transitions : lease.transitions + 1;
}
