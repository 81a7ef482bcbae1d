import { setTimeout } from "node:timers/promises";
import type { Clock } from "../../operations/ports/clock.ts";

/** The real clock. */
export const realClock: Clock = {
  now: () => Date.now(),
  sleep: async (ms, signal) => {
    try {
      await setTimeout(ms, undefined, { signal });
    } catch {
      signal.throwIfAborted();
    }
  },
};
