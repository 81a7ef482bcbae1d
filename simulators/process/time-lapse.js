/**
 * Preload this to make the clock of operations run `TIME_LAPSE` times as fast, from the program's start.
 * That clock (src/adapters/clock/real-clock.ts) uses `Date.now()` and the pauses of `node:timers/promises`.
 *
 * `new Date()` and the global timers stay real, because the lock and the limits of network calls depend on them.
 * It is JavaScript because stripping types slows every start.
 */
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";

const factor = Number(process.env.TIME_LAPSE);
const { now: realNow } = Date;
const since = realNow();
Date.now = () => since + (realNow() - since) * factor;

const { setTimeout: pause } = timers;
timers.setTimeout = (ms, ...rest) => pause(ms / factor, ...rest);
syncBuiltinESMExports();
