/** Decides when an operation's lock has expired. */
import { type Lease, leaseSeconds } from "./lease.ts";

/**
 * The largest clock skew that we assume between API servers. Talos syncs the clock before it starts the kubelet.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/kubelet.go.
 */
const skewMs = 30_000;

/**
 * Decides when a Lease expires.
 *
 * Doesn't trust any single clock. A lock has expired if either is true:
 *
 * - We saw no change for its whole duration, by our monotonic clock. Kubernetes leader election does the same.
 * - Its heartbeat is older than its duration plus the skew, by both the API server's clock and ours.
 *
 * The holder stops much earlier (`loseAfterMs`), so it never overlaps with its successor.
 */
export class LeaseClock {
  readonly #now: () => Date;
  readonly #timers: Timers;
  /** The server's clock minus our monotonic clock, at the last response. */
  #serverOffsetMs: number | undefined;
  #lastChange: { readonly heartbeat: string; readonly atMs: number } | undefined;

  constructor(now: () => Date, timers: Timers) {
    this.#now = now;
    this.#timers = timers;
  }

  /** Records the server's time, from the `Date` header of a response. */
  recordServerTime(date: Date | undefined): void {
    if (date !== undefined) this.#serverOffsetMs = date.getTime() - this.#timers.elapsedMs();
  }

  /**
   * Returns the time for a heartbeat.
   * Uses the clock that is ahead, so that a slow clock can't make the heartbeat look old.
   */
  stamp(): Date {
    return new Date(Math.max(...this.#localAndServerTimes()));
  }

  /** Returns the milliseconds until the Lease expires, or 0 if it has expired. */
  msUntilExpiry(lease: Lease): number {
    const durationMs = lease.durationSeconds * 1000;
    const remainingByObservation = durationMs - this.#unchangedForMs(lease);
    if (lease.renewedAt === undefined) return Math.max(0, remainingByObservation);

    const heartbeatAgeMs = Math.min(...this.#localAndServerTimes()) - lease.renewedAt;
    const remainingByTimestamp = durationMs + skewMs - heartbeatAgeMs;
    return Math.max(0, Math.min(remainingByObservation, remainingByTimestamp));
  }

  #unchangedForMs({ renewedAt, acquisition, holder }: Lease): number {
    const heartbeat = JSON.stringify([renewedAt, acquisition, holder?.identity]);
    const atMs = this.#timers.elapsedMs();
    if (this.#lastChange?.heartbeat !== heartbeat) this.#lastChange = { heartbeat, atMs };
    return atMs - this.#lastChange.atMs;
  }

  #localAndServerTimes(): readonly number[] {
    const localMs = this.#now().getTime();
    if (this.#serverOffsetMs === undefined) return [localMs];
    return [localMs, this.#serverOffsetMs + this.#timers.elapsedMs()];
  }
}

export const heartbeatMs = 10_000;
export const heartbeatRetryMs = 4_000;
/** The timeout for one heartbeat, including failover to other servers. */
export const heartbeatTimeoutMs = 12_000;
/** The holder stops after this long without a heartbeat, well before the lock expires. */
export const loseAfterMs = (leaseSeconds * 1000 * 2) / 3;

/** A monotonic clock. */
export interface Timers {
  elapsedMs(): number;
  /** Runs `action` after the delay. Returns a function that cancels the timer. */
  after(delayMs: number, action: () => void): () => void;
}

/** Creates real timers that don't keep the process alive. */
export function createTimers(): Timers {
  return {
    elapsedMs: () => performance.now(),
    after(delayMs, action) {
      const timer = setTimeout(action, delayMs);
      timer.unref();
      return () => clearTimeout(timer);
    },
  };
}
