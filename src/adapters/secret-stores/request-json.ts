import { UserError, type UserErrorOptions } from "../../shared/errors.ts";
import { type Fetch, fetchRetrying } from "../../shared/network/fetch-retrying.ts";
import { readText } from "../../shared/network/read-text.ts";
import { describeFailure, isNetworkFailure, isOutageStatus } from "../../shared/network/request-failures.ts";
import { parseJson } from "../../shared/untrusted-json.ts";

export interface HttpOptions {
  readonly fetch?: Fetch;
  /** The timeout per attempt (default: 10 seconds). */
  readonly timeoutMs?: number;
  readonly retryDelayMs?: number;
}

export interface JsonServiceOptions extends HttpOptions {
  /** The service's name for messages, such as `Akeyless`. */
  readonly name: string;
  readonly baseUrl: string;
}

export interface JsonResponse {
  readonly status: number;
  /** Undefined if the response isn't JSON. It may contain secrets, so never quote it in an error. */
  readonly body: unknown;
}

export interface JsonRequest {
  readonly method?: "GET" | "POST";
  /** Relative to the base URL, including the query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly signal: AbortSignal;
}

const maxBytes = 4 * 1024 * 1024;

/**
 * Sends a request to a secret store, with retries, and parses the response.
 * Throws for network errors, 429 and 5xx. Doesn't follow redirects, because the request contains a credential.
 */
export async function requestServiceJson(service: JsonServiceOptions, request: JsonRequest): Promise<JsonResponse> {
  const { name, baseUrl, fetch, timeoutMs = 10_000, retryDelayMs } = service;
  const url = `${baseUrl.replace(/\/+$/, "")}${request.path}`;
  const retrying = { signal: request.signal, timeoutMs, fetch, delayMs: retryDelayMs };

  const response = await fetchRetrying(url, toRequestInit(request), retrying).catch((error: unknown) => {
    if (request.signal.aborted) throw error;
    throw failed(name, baseUrl, describeFailure(error, timeoutMs), { cause: error, isOutage: isNetworkFailure(error) });
  });

  if (isOutageStatus(response.status))
    throw failed(name, baseUrl, `it responded with ${response.status}`, { isOutage: true });

  const text = await readText(response, maxBytes).catch((error: unknown) => {
    if (request.signal.aborted) throw error;
    throw failed(name, baseUrl, "its response was interrupted", { cause: error, isOutage: true });
  });
  if (text === undefined) throw failed(name, baseUrl, "its response is too large or isn't text");
  return { status: response.status, body: parseJson(text) };
}

function toRequestInit({ method = "GET", headers, body }: JsonRequest): RequestInit {
  const init: RequestInit = { method, redirect: "error" };
  const accept = "application/json";
  if (body === undefined) return { ...init, headers: { accept, ...headers } };
  return { ...init, headers: { accept, "content-type": "application/json", ...headers }, body: JSON.stringify(body) };
}

function failed(name: string, baseUrl: string, reason: string, options?: Partial<UserErrorOptions>): UserError {
  return new UserError(`Cannot read secrets from ${name} at ${new URL(baseUrl).host}: ${reason}`, {
    code: "secret_store_unreachable",
    hint: "Check its address in the settings, and that it is reachable from here.",
    ...options,
  });
}
