/**
 * Preload this and set `QUICK_RETRIES` to shorten the pauses of retries that count their attempts. The number of
 * attempts, the date and all timeouts stay the same.
 *
 * The node addresses and registries in the examples are unreachable from a test. Without this file, a program waits six
 * seconds before it changes each control plane node, only to confirm that it has no route to that node's API server.
 * It is JavaScript because stripping types slows every start.
 */
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";

/** Matches the function that requests the pause, but not the `async` frames that only await it. */
const retryFrame = /^ +at (readUntilSure|fetchRetrying)\d* /;
const maxPauseMs = 50;

const { setTimeout: pause } = timers;
timers.setTimeout = (ms, ...rest) => {
  // In a reused process, each script has its own value.
  if (!process.env.QUICK_RETRIES) return pause(ms, ...rest);

  // The caller comes after the message and this function, either directly or behind `realClock.sleep`.
  const callers = new Error().stack.split("\n").slice(2, 4);
  const isRetry = callers.some((frame) => retryFrame.test(frame));
  return pause(isRetry ? Math.min(ms, maxPauseMs) : ms, ...rest);
};
syncBuiltinESMExports();
