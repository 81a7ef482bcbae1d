/** Limits how often a text is written. The newest text wins, and the last one is never lost. */
import type { Pace } from "../../operations/ports/pace.ts";

export interface PacedUpdates {
  /** The text is rendered when it is written. */
  update(text: () => string): void;
  /** Waits for the current write, then writes the final text. */
  finish(text: string): Promise<void>;
}

export interface PacingOptions {
  readonly pace: Pace;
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
export function paceUpdates(write: (text: string) => Promise<unknown>, options: PacingOptions): PacedUpdates {
  const { pace, intervalMs, refreshMs } = options;
  const finished = new AbortController();
  let current: (() => string) | undefined;
  let isNew = false;
  let writing: Promise<void> | undefined;

  const keepWriting = async () => {
    let writtenAt = Number.NEGATIVE_INFINITY;
    while (!finished.signal.aborted && current !== undefined) {
      if (isNew || pace.now() - writtenAt >= refreshMs) {
        isNew = false;
        writtenAt = pace.now();
        await write(current());
      }
      await pace.sleep(intervalMs, finished.signal).catch(() => undefined);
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
