/** The clock. Tests pass a virtual one. */
export interface Clock {
  /** Unix milliseconds. */
  now(): number;
  /** Rejects with the signal's reason when it aborts. */
  sleep(ms: number, signal: AbortSignal): Promise<void>;
}

/** Repeats an idempotent call during an outage. An adapter gets it from a caller that is willing to wait. */
export type Retry = <T>(call: () => Promise<T>) => Promise<T>;
