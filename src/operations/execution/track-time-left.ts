/** Follows the plan's batches while an operation runs, to estimate the time left. */

import { type ExpectedBatch, secondsOf } from "../state/estimate-time.ts";
import type { TimeLeft } from "../state/operation.ts";

export interface TimeTracker {
  estimate(now: number): TimeLeft;
  start(name: string, now: number): void;
  /** @param hasChanged whether this was the node's next work in the plan */
  end(name: string, hasChanged: boolean, now: number): void;
}

/** One node's part of a planned batch. In a batch of four, `size` is 0.25. */
interface Share {
  readonly batch: ExpectedBatch;
  readonly size: number;
}

/** Only the first node waits for elections, so its time says little about the others. */
const kindOf = ({ work, hasElections }: ExpectedBatch) => (hasElections ? `${work} with elections` : work);

/**
 * Starts with the plan's times, and replaces them by those that this operation measures.
 *
 * Nodes that run at the same time share that time. So if fewer of them run than planned, the estimate gets longer.
 */
export function trackTimeLeft(batches: readonly ExpectedBatch[]): TimeTracker {
  const all = batches.flatMap((batch) => batch.nodes.map((name) => ({ name, batch, size: 1 / batch.nodes.length })));
  const pending = Map.groupBy(all, ({ name }) => name);
  const measured = new Map<string, { readonly ms: number; readonly size: number }>();
  /** By running node: its part of the time so far. */
  const usedMs = new Map<string, number>();
  let sharedUntil = 0;

  const expectedMs = ({ batch, size }: Share) => {
    const own = measured.get(kindOf(batch));
    return size * (own ? own.ms / own.size : secondsOf(batch) * 1000);
  };
  const totalMs = (shares: readonly Share[]) => shares.reduce((sum, share) => sum + expectedMs(share), 0);
  const shareTime = (now: number) => {
    for (const [name, ms] of usedMs) usedMs.set(name, ms + (now - sharedUntil) / usedMs.size);
    sharedUntil = now;
  };
  let leftMs = totalMs(all);

  return {
    estimate(now) {
      const runningMs = totalMs([...usedMs.keys()].flatMap((name) => pending.get(name)?.[0] ?? []));
      const passedMs = [...usedMs.values()].reduce((sum, ms) => sum + ms, 0);
      return { batchEndsAt: Math.round(now + runningMs - passedMs), laterMs: Math.round(leftMs - runningMs) };
    },
    start(name, now) {
      shareTime(now);
      usedMs.set(name, 0);
    },
    end(name, hasChanged, now) {
      shareTime(now);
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
