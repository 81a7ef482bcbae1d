import { setTimeout as sleep } from "node:timers/promises";
import { isOutageStatus } from "./request-failures.ts";

export type Fetch = typeof globalThis.fetch;

export interface RetryOptions {
  readonly signal: AbortSignal;
  readonly fetch?: Fetch;
  /** The timeout for each attempt. */
  readonly timeoutMs: number;
  /** Default: 3. */
  readonly attempts?: number;
  /** The delay before the first retry. It doubles each time (default: 250). */
  readonly delayMs?: number;
}

/** The timeout for transferring a large file. `fetch` itself aborts after five minutes without data. */
export const transferTimeoutMs = 3_600_000;

const maxDelayMs = 5_000;

/**
 * Sends an idempotent request, and retries network errors, timeouts, 408, 429 and 5xx.
 *
 * Returns the last attempt's response, or throws its error.
 */
export async function fetchRetrying(url: URL | string, init: RequestInit, options: RetryOptions): Promise<Response> {
  const { attempts = 3 } = options;
  for (let attempt = 1; ; attempt++) {
    options.signal.throwIfAborted();
    const isLast = attempt >= attempts;
    const response = await fetchOnce(url, init, options, isLast);
    if (response !== undefined && (isLast || !isOutageStatus(response.status))) return response;

    await response?.body?.cancel();
    await sleep(delayAfter(attempt, response, options), undefined, { signal: options.signal });
  }
}

/** Sends one attempt. Returns undefined if it has failed and should be retried. */
async function fetchOnce(
  url: URL | string,
  init: RequestInit,
  { signal, timeoutMs, fetch = globalThis.fetch }: RetryOptions,
  isLast: boolean,
): Promise<Response | undefined> {
  try {
    return await fetch(url, { ...init, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) });
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    if (isLast) throw error;
    return undefined;
  }
}

function delayAfter(attempt: number, response: Response | undefined, { delayMs = 250 }: RetryOptions): number {
  const requestedMs = Number(response?.headers.get("retry-after") ?? Number.NaN) * 1000;
  const backOffMs = delayMs * 2 ** (attempt - 1);
  const waitMs = Number.isFinite(requestedMs) ? Math.max(requestedMs, backOffMs) : backOffMs;
  return Math.min(maxDelayMs, waitMs);
}
