/** Creates a REST client with timeouts, retries and rate limit handling. */

import { setTimeout } from "node:timers/promises";
import { retry } from "@octokit/plugin-retry";
import { throttling } from "@octokit/plugin-throttling";
import { Octokit } from "@octokit/rest";
import { outageSeconds } from "../../shared/errors.ts";
import { untilAborted } from "../../shared/until-aborted.ts";
import { describeGraphqlErrors, describeRequestError, requestTimeoutMs } from "./describe-request.ts";
import type { GitHubConnection } from "./github-connection.ts";
import { failureStatus, isUnavailable, secondaryLimitSeconds } from "./github-error.ts";
import { limitWrites } from "./limit-writes.ts";
import { readBody } from "./read-body.ts";
import { requireApiResponse } from "./require-api-response.ts";
import { type Quotas, trackQuotas } from "./track-quotas.ts";

const Client = Octokit.plugin(retry, throttling);

export type RepositoryClient = InstanceType<typeof Client>;

const maxPauseSeconds = 120;
const maxLimitRetries = 2;
/** The retries during an outage. The plugin waits n² seconds before retry n, which adds up to 204 seconds. */
const outageRetries = 8;
const nonRetryableStatuses = [400, 401, 403, 404, 405, 409, 410, 422, 451];

/** Creates an Octokit client with timeouts, retries and rate limit handling. */
export function createClient(connection: GitHubConnection, quotas?: Quotas): RepositoryClient {
  const client = new Client({ auth: connection.token, ...clientOptions(connection) });
  if (connection.paced === false) retrySecondaryLimits(client, connection);
  reportFailures(client, connection);
  trackQuotas(client, quotas);
  return client;
}

/** Waits for secondary rate limits in a client without the throttling plugin, whose queues delay every request. */
function retrySecondaryLimits({ hook }: Pick<Octokit, "hook">, connection: GitHubConnection): void {
  const shouldWait = rateLimitHandler("secondary", connection);

  hook.wrap("request", async (send, options) => {
    for (let retryCount = 0; ; retryCount++) {
      try {
        return await send(options);
      } catch (error) {
        const seconds = secondaryLimitSeconds(error);
        if (seconds === undefined || !shouldWait(seconds, options, undefined, retryCount)) throw error;
        await setTimeout(seconds * (connection.retryUnitMs ?? 1000), undefined, { signal: options.request?.signal });
      }
    }
  });
}

/** Passes each failed REST or GraphQL request of a client to the connection's `onFailure`. */
export function reportFailures({ hook }: Pick<Octokit, "hook">, { onFailure }: GitHubConnection): void {
  hook.after("request", ({ data, status }, request) => {
    // Only GraphQL reports errors in a successful response.
    if (data?.errors && "query" in request) onFailure?.(describeGraphqlErrors(data), status);
  });
  hook.error("request", (error) => {
    const description = describeRequestError(error);
    if (description !== undefined && failureStatus(error) !== 304) onFailure?.(description, failureStatus(error));
    throw error;
  });
}

/**
 * Limits how long a client's retries can block a job.
 *
 * An abort also ends the plugins' pauses. After a request has used up all its retries for an outage, later requests
 * are sent only once until GitHub responds again. Otherwise each part of the final report would wait for minutes.
 */
export function limitRetries({ hook }: Pick<Octokit, "hook">): void {
  let isDown = false;

  hook.wrap("request", async (send, options) => {
    // Copy the object, because the plugins count retries in it and all calls without options share it.
    const request = { ...options.request };
    options.request = request;
    const signal: AbortSignal = request.signal ?? new AbortController().signal;
    if (isDown) request["retries"] = 0;

    try {
      const response = await untilAborted(async () => send(options), signal);
      isDown = false;
      return response;
    } catch (error) {
      if (signal.aborted) throw abortError();
      // Despite its name, the retry plugin's `retryCount` includes the first attempt.
      const hasUsedAllRetries = request["retryCount"] > outageRetries;
      if (!isUnavailable(error)) isDown = false;
      else if (hasUsedAllRetries) isDown = true;
      throw error;
    }
  });
}

/** Creates an Octokit client that neither retries nor waits. */
export function createPlainClient(connection: GitHubConnection, quotas?: Quotas): Octokit {
  const client = new Octokit({ auth: connection.token, ...clientOptions(connection) });
  trackQuotas(client, quotas);
  return client;
}

/** Returns Octokit's options for a client that has the plugins `retry` and `throttling`. */
export function clientOptions(connection: GitHubConnection) {
  const { apiUrl, retryUnitMs = 1000, paced = true, outlastsOutages } = connection;

  return {
    baseUrl: apiUrl.replace(/\/+$/, ""),
    userAgent: "talos-chatops",
    // Disable Octokit's log, whose messages can quote untrusted text.
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
    request: { fetch: fetchWithin(requestTimeoutMs) },
    retry: {
      retryAfterBaseValue: retryUnitMs,
      ...(outlastsOutages && { retries: outageRetries, doNotRetry: nonRetryableStatuses }),
    },
    throttle: {
      enabled: paced,
      id: apiUrl,
      // The plugin waits a minute if a secondary limit names no time.
      fallbackSecondaryRateRetryAfter: (60 * retryUnitMs) / 1000,
      ...limitWrites(1000),
      onRateLimit: rateLimitHandler("primary", connection),
      onSecondaryRateLimit: rateLimitHandler("secondary", connection),
    },
  };
}

/** Creates the throttling plugin's callback, which logs a rate limit and returns whether to wait for it. */
function rateLimitHandler(kind: "primary" | "secondary", connection: GitHubConnection) {
  return (seconds: number, _options: unknown, _octokit: unknown, retryCount: number) => {
    const shouldWait = mayWaitForRateLimit(seconds, retryCount, connection);
    connection.log.warn(
      `GitHub's ${kind} rate limit is exceeded: ${shouldWait ? `waiting ${seconds} s` : `${seconds} s is too long`}`,
    );
    return shouldWait;
  };
}

function mayWaitForRateLimit(seconds: number, retryCount: number, { outlastsOutages }: GitHubConnection): boolean {
  if (!outlastsOutages) return seconds <= maxPauseSeconds && retryCount < maxLimitRetries;

  // An estimate, which assumes that the earlier pauses were as long as this one.
  const waitedSeconds = retryCount * Math.max(seconds, 1);
  return seconds <= outageSeconds && waitedSeconds < outageSeconds;
}

const abortError = () => new DOMException("The request was aborted", "AbortError");

function ignore(): void {}

/**
 * Adds a timeout, checks the body, and shortens the texts in lists.
 * The caller's abort becomes an AbortError, which Octokit doesn't retry.
 */
export function fetchWithin(timeoutMs: number): typeof fetch {
  return async (input, init) => {
    const deadline = AbortSignal.timeout(timeoutMs);
    const signal = init?.signal ? AbortSignal.any([init.signal, deadline]) : deadline;
    try {
      const response = await fetch(input, { ...init, signal });
      // Read the whole body here. Octokit would treat an interrupted body as empty, and so report an empty list.
      const body = await readBody(response);
      requireApiResponse(String(input), response, body);
      return Object.defineProperty(new Response(response.body && body, response), "url", { value: response.url });
    } catch (error) {
      if (init?.signal?.aborted) throw abortError();
      throw error;
    }
  };
}
