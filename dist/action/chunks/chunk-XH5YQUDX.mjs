import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_promises
} from "./chunk-UYJFSMS7.mjs";
import {
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/network.ts
var import_promises = __toESM(require_promises(), 1);
var unknownAuthorityCodes = [
  "SELF_SIGNED_CERT_IN_CHAIN",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "CERT_SIGNATURE_FAILURE",
  "CERT_UNTRUSTED"
];
var isUnknownAuthority = (code) => unknownAuthorityCodes.includes(code);
var certificateAlerts = /^ERR_SSL_.*ALERT_(BAD_CERTIFICATE|UNSUPPORTED_CERTIFICATE|CERTIFICATE_|UNKNOWN_CA|ACCESS_DENIED|DECRYPT_ERROR|NO_CERTIFICATE)/;
var isRejectedCertificate = (code) => certificateAlerts.test(code);
var fixKeyLabel = (pem) => pem.replaceAll("ED25519 PRIVATE KEY-----", "PRIVATE KEY-----");
async function untilAborted(start, signal) {
  signal.throwIfAborted();
  const { promise: aborted, reject } = Promise.withResolvers();
  const onAbort = () => reject(signal.reason);
  signal.addEventListener("abort", onAbort, { once: true });
  try {
    return await Promise.race([start(), aborted]);
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}
var transferTimeoutMs = 36e5;
var maxDelayMs = 5e3;
async function fetchRetrying(url, init, options) {
  const { attempts = 3 } = options;
  for (let attempt = 1; ; attempt++) {
    options.signal.throwIfAborted();
    const isLast = attempt >= attempts;
    const response = await fetchOnce(url, init, options, isLast);
    if (response !== void 0 && (isLast || !isWorthRetrying(response.status))) return response;
    await response?.body?.cancel();
    await (0, import_promises.setTimeout)(delayBefore(attempt + 1, response, options), void 0, { signal: options.signal });
  }
}
async function fetchOnce(url, init, { signal, timeoutMs, fetch = globalThis.fetch }, isLast) {
  try {
    return await fetch(url, { ...init, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) });
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    if (isLast) throw error;
    return void 0;
  }
}
function isWorthRetrying(status) {
  return status === 429 || status >= 500;
}
function delayBefore(attempt, response, { delayMs = 250 }) {
  const requested = Number(response?.headers.get("retry-after") ?? Number.NaN) * 1e3;
  const own = delayMs * 2 ** (attempt - 2);
  return Math.min(maxDelayMs, Number.isFinite(requested) ? Math.max(requested, own) : own);
}
async function readText(response, maxBytes) {
  const chunks = [];
  let length = 0;
  for await (const chunk of response.body ?? []) {
    length += chunk.byteLength;
    if (length > maxBytes) return void 0;
    chunks.push(chunk);
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(Buffer.concat(chunks));
  } catch {
    return void 0;
  }
}
function describeFailure(error, timeoutMs) {
  if (error instanceof DOMException && error.name === "TimeoutError") return `no response within ${timeoutMs / 1e3} s`;
  const cause = error instanceof Error ? error.cause ?? error : void 0;
  const code = systemErrorCode(cause);
  return /^[A-Z][A-Z0-9_]+$/.test(code) ? code : "the connection failed";
}

export {
  isUnknownAuthority,
  isRejectedCertificate,
  fixKeyLabel,
  untilAborted,
  transferTimeoutMs,
  fetchRetrying,
  readText,
  describeFailure
};
