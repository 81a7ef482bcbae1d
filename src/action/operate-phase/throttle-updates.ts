/** Limits how often a text is written. The newest text wins, and the last one is never lost. */
import type { Clock } from "../../operations/ports/clock.ts";

export interface PacedUpdates {
  /** The text is rendered when it is written. */
  update(text: () => string): void;
  /** Waits for the current write, then writes the final text. */
  finish(text: string): Promise<void>;
}

export interface PacingOptions {
  readonly clock: Clock;
  /** The minimum time between writes. */
  readonly intervalMs: number;
  /** Without updates, the text is still written this often, because it shows durations. */
  readonly refreshMs: number;
}

/**
 * Throttles the writes of a changing text. Only the final text doesn't wait for the interval.
 *
 * @param write Must not reject.
 */
export function throttleUpdates(write: (text: string) => Promise<unknown>, options: PacingOptions): PacedUpdates {
  const { clock, intervalMs, refreshMs } = options;
  const finished = new AbortController();
  let current: (() => string) | undefined;
  let isNew = false;
  let writing: Promise<void> | undefined;

  const keepWriting = async () => {
    let writtenAt = Number.NEGATIVE_INFINITY;
    while (!finished.signal.aborted && current !== undefined) {
      if (isNew || clock.now() - writtenAt >= refreshMs) {
        isNew = false;
        writtenAt = clock.now();
        await write(current());
      }
      await clock.sleep(intervalMs, finished.signal).catch(() => undefined);
    }
  };

  return {
    update(text) {
      current = text;
      isNew = true;
      writing ??= keepWriting();
    },
    async finish(text) {
      finished.abort();
      await writing;
      await write(text);
    },
  };
}
