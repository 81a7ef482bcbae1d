import { limitWrites } from "../../adapters/github/limit-writes.ts";
import { fieldsOf } from "../../shared/untrusted-json.ts";
import type { BotLog } from "../telemetry/create-log.ts";

export interface ThrottleOptions {
  readonly log: Pick<BotLog, "warn">;
  /** The length of a second in milliseconds. Tests lower it to speed up retries. */
  readonly secondMs: number;
}

/** If GitHub asks for a longer pause, the delivery fails and is retried later. */
const maxPauseSeconds = 120;
const maxRetries = 2;

/** Builds the options for Octokit's throttling plugin. */
export function createThrottle({ log, secondMs }: ThrottleOptions) {
  const onLimit = (kind: string) => (seconds: number, options: unknown, _octokit: unknown, retryCount: number) => {
    const shouldRetry = seconds <= maxPauseSeconds && retryCount < maxRetries;
    log.warn("GitHub rate limit reached", { kind, seconds, waited: shouldRetry, ...routeOf(options) });
    return shouldRetry;
  };

  return {
    enabled: true,
    ...limitWrites(secondMs),
    onRateLimit: onLimit("primary"),
    onSecondaryRateLimit: onLimit("secondary"),
    retryAfterBaseValue: secondMs,
  };
}

/** Returns a request's method and route template for the log. A full URL could contain untrusted text. */
function routeOf(options: unknown): { readonly method?: string; readonly route?: string } {
  const { method, url } = fieldsOf(options);
  return typeof method === "string" && typeof url === "string" && url.includes("{") ? { method, route: url } : {};
}
