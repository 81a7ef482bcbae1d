import { pino } from "pino";
import { Probot, ProbotOctokit } from "probot";
import packageJson from "../../../package.json" with { type: "json" };
import { fetchWithin } from "../../adapters/github/create-client.ts";
import { requestTimeoutMs } from "../../adapters/github/describe-request.ts";
import { failureReason, failureStatus } from "../../adapters/github/github-error.ts";
import { type Quotas, trackQuotas } from "../../adapters/github/track-quotas.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import type { BotOptions } from "../options/bot-options.ts";
import type { BotLog } from "../telemetry/create-log.ts";
import type { Metrics } from "../telemetry/create-metrics.ts";
import { createThrottle } from "./create-throttle.ts";

export interface ProbotOptions {
  readonly log: BotLog;
  readonly metrics: Metrics;
  readonly secondMs: number;
}

/** Creates a Probot whose API calls are throttled, counted and limited in time. */
export async function createProbot(options: BotOptions, clientOptions: ProbotOptions): Promise<Probot> {
  const { log, metrics, secondMs } = clientOptions;
  const throttle = createThrottle({ log, secondMs });
  // Each delivery gets a new client, but an installation has one rate limit.
  const quotas = new Map<string, Quotas>();
  const TrackedOctokit = ProbotOctokit.plugin((client, { auth }) => {
    trackQuotas(
      client,
      once(quotas, throttleId({ auth }), () => new Map()),
    );
  });
  // This must be a function. Probot's own defaults would override an object.
  const Octokit = TrackedOctokit.defaults((probotDefaults: ClientOptions) => ({
    ...probotDefaults,
    userAgent: `talos-chatops-bot/${packageJson.version}`,
    throttle: { ...throttle, id: throttleId(probotDefaults) },
    retry: { ...probotDefaults.retry, retryAfterBaseValue: secondMs },
  }));

  const [secret = ""] = options.webhookSecrets;
  const probot = new Probot({
    appId: options.appId,
    privateKey: options.privateKey,
    secret,
    baseUrl: options.apiUrl,
    Octokit,
    request: { fetch: countedFetch(metrics) },
    // Probot's log would include payloads.
    log: pino({ level: "silent" }),
  });
  return probot.ready();
}

interface ClientOptions {
  readonly auth?: { readonly installationId?: number };
  readonly retry?: object;
}

/** Returns the ID of a client's throttle. Each installation has its own rate limit. */
function throttleId({ auth }: ClientOptions): string {
  return auth?.installationId === undefined ? "app" : `installation-${auth.installationId}`;
}

function countedFetch(metrics: Pick<Metrics, "apiBudget" | "apiRequest">): typeof fetch {
  const send = fetchWithin(requestTimeoutMs);
  return async (input, init) => {
    const method = init?.method ?? "GET";
    try {
      const response = await send(input, init);
      metrics.apiRequest(method, response.status);
      noteBudget(response.headers, metrics);
      return response;
    } catch (error) {
      metrics.apiRequest(method, undefined);
      throw error;
    }
  };
}

function noteBudget(headers: Headers, metrics: Pick<Metrics, "apiBudget">): void {
  const remaining = headers.get("x-ratelimit-remaining") ?? "";
  if (/^\d{1,9}$/.test(remaining)) metrics.apiBudget(headers.get("x-ratelimit-resource") ?? "core", Number(remaining));
}

const maxPauseMs = 60_000;

/**
 * Signs in as the App, and throws `credential_invalid` if GitHub rejects its key.
 *
 * Retries while GitHub is unreachable.
 * @returns the App's slug
 */
export async function authenticateApp(
  probot: Pick<Probot, "auth">,
  { appId, log, clock }: { readonly appId: number; readonly log: BotLog; readonly clock: Clock },
  signal: AbortSignal,
): Promise<string> {
  for (let pauseMs = 1_000; ; pauseMs = Math.min(pauseMs * 2, maxPauseMs)) {
    try {
      const octokit = await probot.auth();
      const { data } = await octokit.rest.apps.getAuthenticated({ request: { signal, retries: 0 } });
      if (data?.id === appId) return data.slug ?? String(appId);
      break;
    } catch (error) {
      signal.throwIfAborted();
      if (failureStatus(error) === 401 || failureStatus(error) === 404) throw keyRejected(failureReason(error));
      log.failure("cannot sign in as the App; retrying", error, { pauseMs });
    }
    await clock.sleep(pauseMs, signal);
  }
  throw keyRejected("GitHub returned an App whose ID differs from APP_ID");
}

function keyRejected(reason: string): UserError {
  return new UserError(`Cannot sign in as the App: ${reason}`, { code: "credential_invalid" });
}
