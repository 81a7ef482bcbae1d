/**
 * Preload this to put a program's date `CLOCK_AHEAD_MS` ahead. TLS still checks certificates against the real date.
 * It is JavaScript because stripping types slows every start.
 */
const { now: realNow } = Date;

// In a reused process, each script has its own value.
Date.now = () => realNow() + Number(process.env.CLOCK_AHEAD_MS ?? 0);
globalThis.Date = new Proxy(Date, {
  construct: (target, args, newTarget) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], newTarget),
});
