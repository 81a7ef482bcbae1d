/** Creates a REST client with timeouts, retries and rate limit handling. */

import { retry } from "@octokit/plugin-retry";
import { throttling } from "@octokit/plugin-throttling";
import { Octokit } from "@octokit/rest";
import { describeGraphqlErrors, describeRequestError, requestTimeoutMs } from "./describe-request.ts";
import type { GitHubConnection } from "./github-connection.ts";
import { failureStatus } from "./github-error.ts";
import { limitWrites } from "./limit-writes.ts";

const Client = Octokit.plugin(retry, throttling);

export type RepositoryClient = InstanceType<typeof Client>;

const maxPauseSeconds = 120;
const maxLimitRetries = 2;

/** Creates an Octokit client with timeouts, retries and rate limit handling. */
export function createClient(connection: GitHubConnection): RepositoryClient {
  const client = new Client({ auth: connection.token, ...clientOptions(connection) });
  reportFailures(client, connection);
  return client;
}

/** Passes each failed REST or GraphQL request of a client to the connection's `onFailure`. */
export function reportFailures({ hook }: Pick<Octokit, "hook">, { onFailure }: GitHubConnection): void {
  hook.after("request", ({ data, status }, request) => {
    // Only GraphQL reports errors in a successful response.
    if (data?.errors && "query" in request) onFailure?.(describeGraphqlErrors(data), status);
  });
  hook.error("request", (error) => {
    const description = describeRequestError(error);
    if (description !== undefined) onFailure?.(description, failureStatus(error));
    throw error;
  });
}

/** Creates an Octokit client that neither retries nor waits. */
export function createPlainClient(connection: GitHubConnection): Octokit {
  return new Octokit({ auth: connection.token, ...clientOptions(connection) });
}

/** Returns Octokit's options for a client that has the plugins `retry` and `throttling`. */
export function clientOptions(connection: GitHubConnection) {
  const { apiUrl, log, retryUnitMs = 1000, paced = true } = connection;
  const pause = (kind: string) => (seconds: number, _options: unknown, _octokit: unknown, retryCount: number) => {
    const wait = seconds <= maxPauseSeconds && retryCount < maxLimitRetries;
    log.warn(`GitHub's ${kind} rate limit is exceeded: ${wait ? `waiting ${seconds} s` : `${seconds} s is too long`}`);
    return wait;
  };

  return {
    baseUrl: apiUrl.replace(/\/+$/, ""),
    userAgent: "talos-chatops",
    // Octokit's messages can quote untrusted text.
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
    request: { fetch: fetchWithin(requestTimeoutMs) },
    retry: { retryAfterBaseValue: retryUnitMs },
    throttle: {
      enabled: paced,
      id: apiUrl,
      ...limitWrites(1000),
      onRateLimit: pause("primary"),
      onSecondaryRateLimit: pause("secondary"),
    },
  };
}

function ignore(): void {}

/** Adds a timeout. The caller's abort becomes an AbortError, which Octokit doesn't retry. */
export function fetchWithin(timeoutMs: number): typeof fetch {
  return async (input, init) => {
    const deadline = AbortSignal.timeout(timeoutMs);
    const signal = init?.signal ? AbortSignal.any([init.signal, deadline]) : deadline;
    try {
      return await fetch(input, { ...init, signal });
    } catch (error) {
      if (init?.signal?.aborted) throw new DOMException("The request was aborted", "AbortError");
      throw error;
    }
  };
}
