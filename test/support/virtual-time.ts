/** Virtual time for code that talks to a simulator with `fetch`. Computing and HTTP requests take no time on it. */
import { createRequire, syncBuiltinESMExports } from "node:module";
import timers, { setImmediate } from "node:timers/promises";
import { vi } from "vitest";

export interface VirtualTime {
  /** Runs the timers, one after the other, until the work has ended. */
  until<T>(work: Promise<T>): Promise<T>;
  pass(ms: number): Promise<void>;
  /** Makes the next request to a matching URL hang until its caller aborts it. */
  hangOnce(url: RegExp): void;
  restore(): void;
}

/**
 * Replaces `Date` and all timeouts, so that Octokit's retries and token renewal follow the test's clock too.
 *
 * @param otherWork resolves when other I/O that should take no time is done
 */
export function useVirtualTime(otherWork: () => Promise<void>): VirtualTime {
  const pending = new Set<Promise<unknown>>();
  const track = <T>(work: Promise<T>) => {
    pending.add(work);
    return work.finally(() => pending.delete(work));
  };

  let hangingUrl: RegExp | undefined;
  const realFetch = fetch;
  vi.spyOn(globalThis, "fetch").mockImplementation((url, init) => {
    if (!hangingUrl?.test(String(url))) return track(realFetch(url, init).then(bufferBody));
    hangingUrl = undefined;
    return new Promise((_, reject) => init?.signal?.addEventListener("abort", () => reject(init.signal?.reason)));
  });

  // An App's JWT and S3 requests are signed on another thread.
  for (const name of ["sign", "digest", "importKey"] as const) {
    const original: (...args: never[]) => Promise<unknown> = crypto.subtle[name].bind(crypto.subtle);
    vi.spyOn(crypto.subtle, name).mockImplementation(((...args: never[]) => track(original(...args))) as never);
  }
  fakeTimers();
  isolateLimiters();

  const settle = async () => {
    do {
      await Promise.allSettled([...pending, otherWork()]);
      await setImmediate();
      await otherWork();
    } while (pending.size > 0);
  };

  const until = async <T>(work: Promise<T>) => {
    let hasEnded = false;
    void Promise.allSettled([work]).then(() => {
      hasEnded = true;
    });

    await settle();
    while (!hasEnded) {
      vi.advanceTimersToNextTimer();
      await settle();
    }
    return work;
  };

  return {
    until,
    pass: (ms) => until(sleep(ms)),
    hangOnce(url) {
      hangingUrl = url;
    },
    restore() {
      vi.useRealTimers();
      vi.restoreAllMocks();
      syncBuiltinESMExports();
    },
  };
}

async function bufferBody(response: Response): Promise<Response> {
  await response.clone().arrayBuffer();
  return response;
}

async function sleep(ms?: number, signal?: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<unknown>();
  const timer = setTimeout(resolve, ms);
  signal?.addEventListener("abort", resolve);
  if (!signal?.aborted) await promise;

  clearTimeout(timer);
  signal?.removeEventListener("abort", resolve);
  if (signal?.aborted) throw new DOMException("The operation was aborted", "AbortError");
}

function fakeTimers(): void {
  vi.useFakeTimers({ toFake: ["Date", "setTimeout", "clearTimeout"], now: Date.parse("2026-11-02T10:00:00Z") });
  vi.spyOn(timers, "setTimeout").mockImplementation((ms, value, options) =>
    sleep(ms, options?.signal).then(() => value),
  );
  // This updates the named imports from node:timers/promises.
  syncBuiltinESMExports();

  vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException("The operation timed out", "TimeoutError")), ms);
    return controller.signal;
  });
}

/** Octokit's limiters are global, and block if the clock goes back. So a test with its own clock needs its own limiters. */
function isolateLimiters(): void {
  const { prototype } = createRequire(import.meta.url)("bottleneck/light.js").Group;
  const { key } = prototype;
  const prefix = crypto.randomUUID();
  vi.spyOn(prototype, "key").mockImplementation(function (this: unknown, id: unknown) {
    return key.call(this, `${prefix} ${id}`);
  });
}
