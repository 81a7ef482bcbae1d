/**
 * Preload this to make a program's clock and pauses run `TIME_LAPSE` times as fast, from the program's start.
 * The global timers keep their length, because they limit network calls, which don't get faster.
 * It is JavaScript because stripping types slows every start.
 */
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";

const factor = Number(process.env.TIME_LAPSE);
const { now: realNow } = Date;
const since = realNow();
const now = () => since + (realNow() - since) * factor;

Date.now = now;
globalThis.Date = new Proxy(Date, {
  construct: (real, given, target) => Reflect.construct(real, given.length === 0 ? [now()] : given, target),
});

const { setTimeout: pause } = timers;
timers.setTimeout = (ms, ...rest) => pause(ms / factor, ...rest);
syncBuiltinESMExports();
