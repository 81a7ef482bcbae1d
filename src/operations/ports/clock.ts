/** The clock. Tests pass a virtual one. */
export interface Clock {
  /** Unix milliseconds. */
  now(): number;
  /** Rejects with the signal's reason when it aborts. */
  sleep(ms: number, signal: AbortSignal): Promise<void>;
}

/** Retries an idempotent call during an outage. Callers that can afford to wait pass this function to an adapter. */
export type Retry = <T>(call: () => Promise<T>) => Promise<T>;
