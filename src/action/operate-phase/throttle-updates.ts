/** Limits how often a text is written. The newest text wins. */
import type { Clock } from "../../operations/ports/clock.ts";

export interface PacedUpdates {
  /** Sets the latest text. `text` is only called at the time of a write. */
  update(text: () => string): void;
  /** Drops the pending text, and waits for the current write. */
  stop(): Promise<void>;
}

// At most 12 writes a minute, and about 240 an hour. GitHub allows 80 and 500, and clusters may run side by side.
// https://docs.github.com/rest/using-the-rest-api/rate-limits-for-the-rest-api#about-secondary-rate-limits

/** The minimum time between writes. */
const intervalMs = 5_000;
/** The long-term average time between writes. */
const sustainedMs = 20_000;
/** How many writes may be ahead of the sustained rate. */
const burst = 60;
/** Without updates, the text is still written this often, because it shows durations. */
const refreshMs = 30_000;

/**
 * Throttles the writes of a changing text.
 *
 * @param write Must not reject.
 */
export function throttleUpdates(write: (render: () => string) => Promise<unknown>, clock: Clock): PacedUpdates {
  const finished = new AbortController();
  let current: (() => string) | undefined;
  let hasUnwrittenText = false;
  let writing: Promise<void> | undefined;

  const keepWriting = async () => {
    let writtenAt = Number.NEGATIVE_INFINITY;
    // A token bucket: each write uses `sustainedMs` of a budget of `burst * sustainedMs`, which refills in real time.
    let budgetRefilledAt = Number.NEGATIVE_INFINITY;

    while (!finished.signal.aborted && current !== undefined) {
      const isDue = hasUnwrittenText || clock.now() - writtenAt >= refreshMs;
      const hasBudget = () => budgetRefilledAt - clock.now() < burst * sustainedMs;
      if (isDue && hasBudget()) {
        hasUnwrittenText = false;
        writtenAt = clock.now();
        budgetRefilledAt = Math.max(budgetRefilledAt, writtenAt) + sustainedMs;
        await write(current);
      }
      await clock.sleep(intervalMs, finished.signal).catch(() => undefined);
    }
  };

  return {
    update(text) {
      current = text;
      hasUnwrittenText = true;
      writing ??= keepWriting();
    },
    async stop() {
      finished.abort();
      await writing;
    },
  };
}
