/** Follows the plan's batches while an operation runs, to estimate the time left. */

import { type ExpectedBatch, secondsOf } from "../state/estimate-time.ts";
import type { TimeLeft } from "../state/operation.ts";

export interface TimeTracker {
  estimate(now: number): TimeLeft;
  start(name: string, now: number): void;
  /** Records that work on a node has ended. If `hasChanged` is true, the node's next planned batch counts as done. */
  end(name: string, hasChanged: boolean, now: number): void;
}

/** One node's part of a planned batch. In a batch of four, `size` is 0.25. */
interface Share {
  readonly batch: ExpectedBatch;
  readonly size: number;
}

/**
 * Returns the key that groups batches of similar duration.
 * The first node also waits for elections, so it is separate.
 */
const kindOf = ({ work, hasElections }: ExpectedBatch) => (hasElections ? `${work} with elections` : work);

/**
 * Creates a tracker that starts with the plan's estimates, and replaces them with measured durations.
 *
 * Elapsed time is divided among the nodes in progress, so the estimate grows if fewer nodes run in parallel than
 * planned.
 */
export function trackTimeLeft(batches: readonly ExpectedBatch[]): TimeTracker {
  const allShares = batches.flatMap((batch) =>
    batch.nodes.map((name) => ({ name, batch, size: 1 / batch.nodes.length })),
  );
  const pending = Map.groupBy(allShares, ({ name }) => name);
  /** The totals of the finished shares, by `kindOf`. `ms / size` is the average duration of a whole batch. */
  const measured = new Map<string, { readonly ms: number; readonly size: number }>();
  /** Each running node's share of the elapsed time, by node name. */
  const usedMs = new Map<string, number>();
  let distributedUntil = 0;

  const expectedMs = ({ batch, size }: Share) => {
    const measurement = measured.get(kindOf(batch));
    return size * (measurement ? measurement.ms / measurement.size : secondsOf(batch) * 1000);
  };
  const totalMs = (shares: readonly Share[]) => shares.reduce((sum, share) => sum + expectedMs(share), 0);
  const distributeElapsedTime = (now: number) => {
    for (const [name, ms] of usedMs) usedMs.set(name, ms + (now - distributedUntil) / usedMs.size);
    distributedUntil = now;
  };
  let leftMs = totalMs(allShares);

  return {
    estimate(now) {
      const runningMs = totalMs([...usedMs.keys()].flatMap((name) => pending.get(name)?.[0] ?? []));
      const passedMs = [...usedMs.values()].reduce((sum, ms) => sum + ms, 0);
      return { batchEndsAt: Math.round(now + runningMs - passedMs), laterMs: Math.round(leftMs - runningMs) };
    },
    start(name, now) {
      distributeElapsedTime(now);
      usedMs.set(name, 0);
    },
    end(name, hasChanged, now) {
      distributeElapsedTime(now);
      const ms = usedMs.get(name) ?? 0;
      usedMs.delete(name);
      const share = hasChanged ? pending.get(name)?.shift() : undefined;
      if (share === undefined) return;

      const before = measured.get(kindOf(share.batch)) ?? { ms: 0, size: 0 };
      measured.set(kindOf(share.batch), { ms: before.ms + ms, size: before.size + share.size });
      leftMs = totalMs([...pending.values()].flat());
    },
  };
}
