import type { Clock } from "../../../src/operations/ports/clock.ts";

interface Timer {
  readonly at: number;
  readonly action: () => void;
}

/** A clock that jumps to the next timer when nothing else can run. */
export class VirtualTime implements Clock {
  #now = Date.UTC(2026, 10, 23, 8, 40, 26);
  #timers: Timer[] = [];

  now(): number {
    return this.#now;
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason);
      const cancel = this.after(ms, () => {
        signal.removeEventListener("abort", abort);
        resolve();
      });
      const abort = () => {
        cancel();
        reject(signal.reason);
      };
      signal.addEventListener("abort", abort, { once: true });
    });
  }

  /** @returns a function that cancels the timer */
  after(ms: number, action: () => void): () => void {
    const timer = { at: this.#now + Math.max(0, ms), action };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  /** Lets time pass until the promise settles, or the condition holds. */
  async pass<T>(promise: Promise<T>, until: () => boolean = () => false): Promise<T | undefined> {
    let settled = false;
    const watched = promise.finally(() => {
      settled = true;
    });
    watched.catch(() => undefined);
    for (let idle = 0; !settled && !until();) {
      await new Promise((resolve) => setImmediate(resolve));
      if (settled || until()) break;
      idle = this.#step() ? 0 : idle + 1;
      // Real work, such as a decryption in the thread pool, may still be under way. A busy machine needs long for it.
      if (idle > 1000) await new Promise((resolve) => setTimeout(resolve, 5));
      if (idle > 10_000) throw new Error("nothing is due, and the promise does not settle");
    }
    return settled ? watched : undefined;
  }

  /** Advances the clock. */
  async elapse(ms: number): Promise<void> {
    await this.pass(this.sleep(ms, new AbortController().signal));
  }

  #step(): boolean {
    const next = this.#timers.reduce<Timer | undefined>(
      (first, timer) => (first === undefined || timer.at < first.at ? timer : first),
      undefined,
    );
    if (next === undefined) return false;
    this.#timers = this.#timers.filter((other) => other !== next);
    this.#now = next.at;
    next.action();
    return true;
  }
}
