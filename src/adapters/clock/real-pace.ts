import { setTimeout } from "node:timers/promises";
import type { Pace } from "../../operations/ports/pace.ts";

/** The real clock. */
export const realPace: Pace = {
  now: () => Date.now(),
  sleep: async (ms, signal) => {
    try {
      await setTimeout(ms, undefined, { signal });
    } catch {
      signal.throwIfAborted();
    }
  },
};
