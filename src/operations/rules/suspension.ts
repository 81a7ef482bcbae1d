/**
 * Suspends automatic sync after an abort, like a suspended Flux object.
 *
 * For example, Alice aborts the upgrade to Kubernetes 1.34.2, and Renovate then merges 1.34.3. That commit isn't synced
 * either. Automatic sync resumes when a user runs `sync` for all nodes, or when the nodes match Git.
 */

import type { LastApplied } from "../state/merge-schema.ts";

/**
 * Returns the time of the abort that suspended automatic sync, in Unix milliseconds, or undefined if not suspended.
 *
 * @param abortedAt the time of the last `abort` that the lock recorded
 */
export function suspendedSince(applied: LastApplied | undefined, abortedAt = 0): number | undefined {
  const { cancelledAt = 0, resumedAt = 0 } = applied ?? {};
  const latest = Math.max(abortedAt, cancelledAt);
  return latest > resumedAt ? latest : undefined;
}

/** Records a stop that the lock may have missed: a canceled run, or an `abort` while the Kubernetes API was down. */
export function withCancel(applied: LastApplied, at: number): LastApplied {
  return { ...applied, cancelledAt: Math.max(applied.cancelledAt ?? 0, at) };
}

/** Resumes automatic sync, by clearing the effect of all aborts up to `at`. */
export function withResumption(applied: LastApplied, at: number): LastApplied {
  return { ...applied, resumedAt: Math.max(applied.resumedAt ?? 0, at) };
}
