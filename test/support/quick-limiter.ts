/**
 * Lets Octokit's limiter yield without a timer in `npm test`. Its real waits stay as they are.
 *
 * For each request, Bottleneck calls `setTimeout(0)` many times in a row. Each call sleeps a millisecond, which adds
 * up to more than the simulated GitHub needs for its answer.
 */
import { createRequire } from "node:module";
import { setImmediate } from "node:timers/promises";
import { vi } from "vitest";

if (process.env["FAST_RUN"] === "1") {
  const Bottleneck = createRequire(import.meta.url)("bottleneck/light.js");
  const store = Object.getPrototypeOf(new Bottleneck()._store);
  const withTimer = store.yieldLoop.bind({ Promise });
  store.yieldLoop = (ms = 0) => (ms === 0 && !vi.isFakeTimers() ? setImmediate() : withTimer(ms));
}
