import type { Clock } from "../../simulators/clock.ts";

/** A clock that only the test advances. */
export class ManualClock implements Clock {
  #now: number;
  #timers: { readonly at: number; readonly action: () => void }[] = [];

  constructor(start = new Date("2026-01-02T03:04:05Z")) {
    this.#now = start.getTime();
  }

  now(): Date {
    return new Date(this.#now);
  }

  after(delayMs: number, action: () => void): () => void {
    const timer = { at: this.#now + delayMs, action };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  /** Resolves when this many timers are pending. */
  async waiting(count: number): Promise<void> {
    while (this.#timers.length < count) await new Promise((resolve) => setImmediate(resolve));
  }

  /** Runs the timers that become due, in order. */
  advance(ms: number): void {
    const end = this.#now + ms;
    for (let next = this.#nextBefore(end); next !== undefined; next = this.#nextBefore(end)) {
      const due = next;
      this.#timers = this.#timers.filter((other) => other !== due);
      this.#now = due.at;
      due.action();
    }
    this.#now = end;
  }

  /** Goes to the next timer, but no further than `maxMs`. */
  advanceToNext(maxMs: number): void {
    const end = this.#now + maxMs;
    this.advance((this.#nextBefore(end)?.at ?? end) - this.#now);
  }

  /** Lets time pass in steps until the promise settles. */
  async advanceUntil<Value>(promise: Promise<Value>, stepMs: number): Promise<Value> {
    const timer = setInterval(() => this.advance(stepMs));
    return promise.finally(() => clearInterval(timer));
  }

  #nextBefore(end: number) {
    return this.#timers.filter(({ at }) => at <= end).toSorted((a, b) => a.at - b.at)[0];
  }
}
