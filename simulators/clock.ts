/** The simulators' clock. Tests replace it to skip ahead. */
export interface Clock {
  now(): Date;
  /** Runs `action` once after `delayMs`. Returns a function that cancels it. */
  after(delayMs: number, action: () => void): () => void;
}

/** Real time. Its timers don't keep the process alive. */
export const systemClock: Clock = {
  now: () => new Date(),
  after: (delayMs, action) => {
    const timer = setTimeout(action, delayMs);
    timer.unref();
    return () => clearTimeout(timer);
  },
};

interface PendingTimer {
  readonly at: number;
  readonly action: () => void;
}

/** How long overdue timers may run, on the base clock, before an accelerated clock stops to wait for them. */
const catchUpMs = 100;

/**
 * A clock that runs `speed` times as fast as `base`. At speed 1000, a 30-second boot takes 30 ms. Timers that are due
 * together run in order, and each sees its own due time.
 *
 * The clock slows down if the process can't keep up. For example, a crash loop fires every 25 ms at speed 200. If each
 * crash took 50 ms on a busy machine, every round of overdue timers would otherwise block twice as long as the last.
 */
export function accelerate(base: Clock, speed: number): Clock {
  const origin = base.now().getTime();
  let waiting: readonly PendingTimer[] = [];
  let running: number | undefined;
  let cancelWake: () => void = () => undefined;
  let stoppedMs = 0;
  const current = () => running ?? origin + (base.now().getTime() - origin - stoppedMs) * speed;
  const wakeForNext = () => {
    cancelWake();
    const next = waiting[0];
    if (next !== undefined) cancelWake = base.after(Math.max(0, (next.at - current()) / speed), runDue);
  };
  const runDue = () => {
    const startedAt = base.now().getTime();
    // Real timers round down to a millisecond, which is `speed` simulated milliseconds.
    const until = current() + speed;
    for (let next = waiting[0]; next !== undefined && next.at <= until; next = waiting[0]) {
      waiting = waiting.slice(1);
      running = next.at;
      try {
        next.action();
      } finally {
        running = undefined;
      }
    }
    stoppedMs += Math.max(0, base.now().getTime() - startedAt - catchUpMs);
    wakeForNext();
  };
  return {
    now: () => new Date(current()),
    after: (delayMs, action) => {
      const due = { at: current() + delayMs, action };
      waiting = [...waiting, due].toSorted((a, b) => a.at - b.at);
      if (running === undefined) wakeForNext();
      return () => {
        waiting = waiting.filter((other) => other !== due);
      };
    },
  };
}
