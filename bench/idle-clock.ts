import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import { setImmediate, setTimeout } from "node:timers/promises";
import type { Clock } from "../src/operations/ports/clock.ts";
import { ManualClock } from "../test/support/manual-clock.ts";

const callChannels = ["http.client.request.created", "http2.client.stream.created"];
/** A longer sleep is the timeout of some work that goes on meanwhile. */
const longestPauseMs = 30_000;

/**
 * A virtual clock for an operation and simulated servers in one process. Computing takes no time on it.
 *
 * It skips ahead while the operation sleeps and no call is open. Otherwise it counts the time that the process is idle,
 * because the adapters have real timers.
 */
export class IdleClock extends ManualClock {
  readonly forOperations: Clock = { now: () => this.elapsedMs(), sleep: (ms, signal) => this.#sleep(ms, signal) };
  #sleepers = 0;
  #openCalls = 0;

  /** It starts at the real time, because TLS checks certificates against that. */
  constructor() {
    super(new Date());
  }

  elapsedMs(): number {
    return this.now().getTime();
  }

  /** Lets time pass until the work has ended. */
  async run(work: Promise<void>): Promise<void> {
    let hasEnded = false;
    const end = () => {
      hasEnded = true;
    };
    work.then(end, end);

    for (const name of callChannels) subscribe(name, this.#countCall);
    while (!hasEnded) await this.#step();
    for (const name of callChannels) unsubscribe(name, this.#countCall);
    return work;
  }

  async #step(): Promise<void> {
    await setImmediate();
    if (this.#sleepers > 0 && this.#openCalls === 0) return this.advanceToNext(100);

    const before = performance.eventLoopUtilization();
    await setTimeout(5);
    this.advance(Math.min(5, Math.floor(performance.eventLoopUtilization(before).idle)));
  }

  readonly #countCall = (message: unknown): void => {
    const { request, stream } = message as Readonly<Record<string, EventEmitter>>;
    this.#openCalls++;
    (request ?? stream)?.once("close", () => this.#openCalls--);
  };

  async #sleep(ms: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { promise, resolve } = Promise.withResolvers<unknown>();
    const cancel = this.after(ms, () => resolve(undefined));
    signal.addEventListener("abort", resolve);

    const count = ms <= longestPauseMs ? 1 : 0;
    this.#sleepers += count;
    await promise;
    this.#sleepers -= count;

    cancel();
    signal.removeEventListener("abort", resolve);
    signal.throwIfAborted();
  }
}
