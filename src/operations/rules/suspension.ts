/**
 * After an abort, nothing syncs by itself, as with a suspended Flux object.
 *
 * For example, Alice aborts the upgrade to Kubernetes 1.34.2, and Renovate then merges 1.34.3. That commit waits too.
 * The cluster follows the default branch again when a person commands a sync of all nodes, or when Git equals the nodes.
 */

import type { LastApplied } from "../state/merge-schema.ts";

/**
 * Returns the time of the abort that suspends the cluster, in Unix milliseconds. Undefined if it isn't suspended.
 *
 * @param abortedAt from the lock, which knows of every `abort` that has reached the cluster
 */
export function suspendedSince(applied: LastApplied | undefined, abortedAt = 0): number | undefined {
  const { cancelledAt = 0, resumedAt = 0 } = applied ?? {};
  const latest = Math.max(abortedAt, cancelledAt);
  return latest > resumedAt ? latest : undefined;
}

/** Notes a stop that the lock may not know of: a cancelled run, or an `abort` while the Kubernetes API was down. */
export function withCancel(applied: LastApplied, at: number): LastApplied {
  return { ...applied, cancelledAt: Math.max(applied.cancelledAt ?? 0, at) };
}

/** Ends the effect of all aborts up to that time. */
export function withResumption(applied: LastApplied, at: number): LastApplied {
  return { ...applied, resumedAt: Math.max(applied.resumedAt ?? 0, at) };
}
