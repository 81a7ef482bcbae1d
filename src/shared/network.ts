/** Network helpers for adapters: TLS errors, and HTTP requests with retries, timeouts and a size limit. */

import { setTimeout as sleep } from "node:timers/promises";
import { systemErrorCode } from "./errors.ts";
import { findProxyError, ProxyRefusedError } from "./proxy/proxy-error.ts";

/** https://nodejs.org/api/tls.html#x509-certificate-error-codes */
const unknownAuthorityCodes = [
  "SELF_SIGNED_CERT_IN_CHAIN",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "CERT_SIGNATURE_FAILURE",
  "CERT_UNTRUSTED",
];

/** Checks whether an error code means that no trusted CA has signed the server's certificate. */
export const isUnknownAuthority = (code: string): boolean => unknownAuthorityCodes.includes(code);

/** A server sends these TLS alerts after the handshake (RFC 8446, 6.2). */
const certificateAlerts =
  /^ERR_SSL_.*ALERT_(BAD_CERTIFICATE|UNSUPPORTED_CERTIFICATE|CERTIFICATE_|UNKNOWN_CA|ACCESS_DENIED|DECRYPT_ERROR|NO_CERTIFICATE)/;

/** Checks whether an error code means that the server has rejected the client's certificate. */
export const isRejectedCertificate = (code: string): boolean => certificateAlerts.test(code);

/**
 * Gives a PEM key the standard label.
 *
 * Talos labels its PKCS#8 keys `ED25519 PRIVATE KEY`, which OpenSSL 3 doesn't know.
 * See siderolabs/crypto v0.6.5, x509/key.go.
 */
export const fixKeyLabel = (pem: string): string => pem.replaceAll("ED25519 PRIVATE KEY-----", "PRIVATE KEY-----");

/** Runs `start`, but rejects as soon as the signal aborts. The work continues, because other callers may share it. */
export async function untilAborted<Value>(start: () => Promise<Value>, signal: AbortSignal): Promise<Value> {
  signal.throwIfAborted();

  const { promise: aborted, reject } = Promise.withResolvers<never>();
  const onAbort = () => reject(signal.reason);
  signal.addEventListener("abort", onAbort, { once: true });

  try {
    return await Promise.race([start(), aborted]);
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}

/** The `Accept` header for requesting a manifest from an image registry. */
export const manifestTypes = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.oci.image.manifest.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.docker.distribution.manifest.v2+json",
].join(", ");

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

/** Checks whether an HTTP status means that the server is unavailable or is limiting our requests. */
export function isOutageStatus(status: number): boolean {
  return status === 408 || status === 429 || status >= 500;
}

function delayAfter(attempt: number, response: Response | undefined, { delayMs = 250 }: RetryOptions): number {
  const requestedMs = Number(response?.headers.get("retry-after") ?? Number.NaN) * 1000;
  const backOffMs = delayMs * 2 ** (attempt - 1);
  const waitMs = Number.isFinite(requestedMs) ? Math.max(requestedMs, backOffMs) : backOffMs;
  return Math.min(maxDelayMs, waitMs);
}

/** Reads a response's body as text. Returns undefined if the body is larger than `maxBytes` or isn't UTF-8. */
export async function readText(response: Response, maxBytes: number): Promise<string | undefined> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of response.body ?? []) {
    length += chunk.byteLength;
    if (length > maxBytes) return undefined;
    chunks.push(chunk);
  }

  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(Buffer.concat(chunks));
  } catch {
    return undefined;
  }
}

/** Checks whether a request timed out, or lost a connection that it had already established. */
export function isInterrupted(error: unknown): boolean {
  return (
    isTimeout(error) || /^(ECONNRESET|EPIPE|UND_ERR_(SOCKET|BODY_TIMEOUT|HEADERS_TIMEOUT))$/.test(causeCode(error))
  );
}

/** Checks whether a request failed because of the network. An invalid certificate, for example, doesn't count. */
export function isNetworkFailure(error: unknown): boolean {
  const connectCodes =
    /^(EAI_AGAIN|ECONNREFUSED|E(HOST|NET)(DOWN|UNREACH)|ENOTFOUND|ETIMEDOUT|UND_ERR_CONNECT_TIMEOUT)$/;
  return isInterrupted(error) || connectCodes.test(causeCode(error)) || isProxyDown(error);
}

function isProxyDown(error: unknown): boolean {
  const proxy = findProxyError(error);
  return proxy !== undefined && !(proxy instanceof ProxyRefusedError);
}

function isTimeout(error: unknown): boolean {
  return error instanceof DOMException && error.name === "TimeoutError";
}

/** Returns the system's error code. `fetch` puts it in the cause of its own error. */
function causeCode(error: unknown): string {
  return error instanceof Error ? causeCode(error.cause) || systemErrorCode(error) : "";
}

/** Explains a failed request without quoting untrusted text. */
export function describeFailure(error: unknown, timeoutMs: number): string {
  if (isTimeout(error)) return `no response within ${timeoutMs / 1000} s`;

  const proxy = findProxyError(error);
  if (proxy !== undefined) return proxy.message;

  const code = causeCode(error);
  if (code === "EAI_AGAIN" || code === "ENOTFOUND") return `the DNS lookup failed (${code})`;
  return /^[A-Z][A-Z0-9_]+$/.test(code) ? code : "the connection failed";
}
