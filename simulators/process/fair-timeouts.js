/**
 * Preload this to make `setTimeout` and `AbortSignal.timeout` count only the time in which the process is responsive.
 *
 * A busy machine can stall a process for seconds. Node.js then runs the overdue timers before it reads its sockets, so
 * a request times out although the response has arrived. With this file, a stall of any length counts as 25 ms.
 * A request that never gets a response still times out. The date and the pauses of `node:timers/promises` stay real.
 *
 * A process can't tell that another process is stalled. If a program must wait for a slow peer, and the test doesn't
 * need any of its timeouts to expire, set `MIN_TIMEOUT_MS` to extend all timeouts of two seconds or more.
 * This file is JavaScript because stripping types slows every start.
 */
const { setTimeout: setRealTimeout, clearTimeout: clearRealTimeout } = globalThis;
const realNow = performance.now.bind(performance);

const tickMs = 20;
const longestTickMs = 25;
let lastTick = { at: realNow(), responsiveMs: 0 };

/** Returns how long the process has been responsive. */
function responsiveMs() {
  return lastTick.responsiveMs + Math.min(realNow() - lastTick.at, longestTickMs);
}

setInterval(() => {
  lastTick = { at: realNow(), responsiveMs: responsiveMs() };
}, tickMs).unref();

/** Maps a timer that fired too early to the timer that waits for the remaining time. */
const extensions = new WeakMap();

function setFairTimeout(action, ms, ...args) {
  // In a reused process, each script has its own value.
  const minMs = ms >= 2000 ? Number(process.env.MIN_TIMEOUT_MS ?? 0) : 0;
  const dueAt = responsiveMs() + Math.max(ms, minMs);

  const runIfDue = () => {
    const remainingMs = dueAt - responsiveMs();
    if (remainingMs < 1) return action.apply(timer, args);

    const extension = setRealTimeout(runIfDue, remainingMs);
    extensions.set(timer, timer.hasRef() ? extension : extension.unref());
  };
  const timer = setRealTimeout(runIfDue, ms);
  return timer;
}

/** Matches the `after` method of the simulators' clock and of the lock's timers, which must keep up with the date. */
const clockFrame = /^ +at (\w+\.)?after /;

globalThis.setTimeout = new Proxy(setRealTimeout, {
  apply(_target, _this, [action, ms, ...args]) {
    // The caller comes after the message and this function.
    const isTimeout = ms > longestTickMs && !clockFrame.test(new Error().stack.split("\n")[2]);
    return (isTimeout ? setFairTimeout : setRealTimeout)(action, ms, ...args);
  },
});

/** Matches the Kubernetes client's limit of three seconds for a handshake, which a busy simulator can exceed. */
const handshakeFrame = /^ +at limitConnecting\d* /;
/** This makes it about as long as the other timeouts for a peer, but still shorter than that of the whole request. */
const handshakeFactor = 3;

// A test's own process also runs the simulators, so it notices their stalls.
if (process.env.VITEST === undefined) {
  globalThis.setInterval = new Proxy(setInterval, {
    apply(setRealInterval, _this, [action, ms, ...args]) {
      const isHandshake = handshakeFrame.test(new Error().stack.split("\n")[2]);
      return setRealInterval(action, isHandshake ? ms * handshakeFactor : ms, ...args);
    },
  });
}

globalThis.clearTimeout = (timer) => {
  clearRealTimeout(extensions.get(timer));
  clearRealTimeout(timer);
};

const realSignal = AbortSignal.timeout.bind(AbortSignal);
AbortSignal.timeout = (ms) => {
  // Node.js rejects an invalid delay, and that must not go unnoticed in a test.
  if (!Number.isInteger(ms) || ms < 0 || ms >= 2 ** 31) return realSignal(ms);

  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
  setFairTimeout(abort, ms).unref();
  return controller.signal;
};
