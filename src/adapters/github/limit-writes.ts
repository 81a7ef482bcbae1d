import type Bottleneck from "bottleneck";

/** The number of writes allowed without delay. With one more per second, we stay within GitHub's 80 per minute. */
const burst = 20;

/**
 * Returns the options with which Octokit's throttling plugin allows a burst of writes, and then one per second.
 *
 * By default the plugin waits up to three seconds between writes, although GitHub only limits writes per minute.
 * https://docs.github.com/en/rest/using-the-rest-api/rate-limits-for-the-rest-api#about-secondary-rate-limits
 * @param secondMs tests use less than 1,000 to wait less
 */
export function limitWrites(secondMs: number) {
  return { write: createTokenBuckets(secondMs), notifications: createTokenBuckets(secondMs) };
}

/**
 * Creates token buckets in the shape of a Bottleneck group.
 * Bottleneck's own refill timer doesn't keep the process alive, so a job would exit before its write.
 */
function createTokenBuckets(refillMs: number): Bottleneck.Group {
  const buckets = new Map<string, { readonly tokens: number; readonly at: number }>();

  const takeToken = async (id: string) => {
    const now = Date.now();
    const last = buckets.get(id) ?? { tokens: burst, at: now };
    const refilled = Math.max(0, now - last.at) / refillMs;
    // A negative balance queues the writes: at -3, this write waits for three refills.
    const tokens = Math.min(burst, last.tokens + refilled) - 1;
    buckets.set(id, { tokens, at: now });
    if (tokens < 0) await new Promise((resolve) => setTimeout(resolve, -tokens * refillMs));
  };

  // The plugin only awaits `key(id).schedule()` before it sends a write.
  return { key: (id: string) => ({ schedule: () => takeToken(id) }) } as unknown as Bottleneck.Group;
}
