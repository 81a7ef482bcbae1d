/** Classifies and explains failed HTTP requests. */

import { systemErrorCode } from "../errors.ts";
import { findProxyError, ProxyRefusedError } from "../proxy/proxy-error.ts";

/** Checks whether an HTTP status means that the server is unavailable or is limiting our requests. */
export function isOutageStatus(status: number): boolean {
  return status === 408 || status === 429 || status >= 500;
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
