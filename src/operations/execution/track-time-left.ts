/** Follows the plan's batches while an operation runs, to estimate the time left. */

import { type ExpectedBatch, type ExpectedWork, secondsOf, type TaskKind } from "../state/durations.ts";
import type { TimeLeft } from "../state/operation.ts";

export interface TimeTracker {
  /** Estimates the time left from now, when these nodes start their work. */
  estimate(starting: readonly string[], now: number): TimeLeft;
  /** Takes the next work of these nodes as done, in a batch that took this long. */
  finish(changed: readonly string[], tookMs: number): void;
}

/** One node's part of a planned batch. In a batch of four, `size` is 0.25. */
interface Share {
  readonly batch: ExpectedBatch;
  readonly size: number;
}

/**
 * Starts with the plan's times, and replaces them by those that this operation measures.
 *
 * It counts in shares of batches, so real batches that are smaller than planned make the estimate longer.
 */
export function trackTimeLeft({ batches, durations }: ExpectedWork): TimeTracker {
  const all = batches.flatMap((batch) => batch.nodes.map((name) => ({ name, batch, size: 1 / batch.nodes.length })));
  const pending = Map.groupBy(all, ({ name }) => name);
  const measured = new Map<TaskKind, { readonly ms: number; readonly size: number }>();

  const expectedMs = ({ batch, size }: Share) => {
    const own = measured.get(batch.work);
    return size * (own ? own.ms / own.size : secondsOf(batch, durations) * 1000);
  };
  const totalMs = (shares: readonly Share[]) => shares.reduce((sum, share) => sum + expectedMs(share), 0);
  let leftMs = totalMs(all);

  return {
    estimate(starting, now) {
      const batchMs = totalMs(starting.flatMap((name) => pending.get(name)?.[0] ?? []));
      return { batchEndsAt: Math.round(now + batchMs), laterMs: Math.round(leftMs - batchMs) };
    },
    finish(changed, tookMs) {
      const shares = changed.flatMap((name) => pending.get(name)?.shift() ?? []);
      if (shares.length === 0) return;

      for (const { batch, size } of shares) {
        const before = measured.get(batch.work) ?? { ms: 0, size: 0 };
        measured.set(batch.work, { ms: before.ms + tookMs / shares.length, size: before.size + size });
      }
      leftMs = totalMs([...pending.values()].flat());
    },
  };
}
