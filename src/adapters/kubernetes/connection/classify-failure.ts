/** Turns failed attempts into one problem. It reads error codes only, never untrusted text. */

import type { KubernetesProblem } from "../../../health/observation.ts";
import { systemErrorCode, UserError } from "../../../shared/errors.ts";
import { isRejectedCertificate, isUnknownAuthority } from "../../../shared/network/certificate-errors.ts";
import { ProxyError } from "../../../shared/proxy/proxy-error.ts";
import { ApiFailure } from "./api-failure.ts";
import { callTimeoutCode, connectTimeoutCode, type RequestLimits, responseTooLargeCode } from "./send-request.ts";
import type { Server } from "./server.ts";

export interface FailedAttempt {
  readonly server: Server;
  readonly error: unknown;
}

type Kind = KubernetesProblem["kind"];

/** Which kind to report if servers fail differently. Temporary failures come first, because waiting may help. */
const kindsByPriority: readonly Kind[] = ["timeout", "unreachable", "credential", "refused"];

const hints: Readonly<Record<Kind, string>> = {
  credential: "Check that the kubeconfig from `talosctl kubeconfig` matches the cluster.",
  timeout: "Run `status`. The API server may be overloaded, or etcd may be slow.",
  refused:
    "Find the API server's container with `talosctl containers -k`, and read its log with `talosctl logs -k <id>`.",
  unreachable: "Check that the control plane nodes are up and reachable from here.",
};

/** Combines the failed attempts at all servers into one failure that names each server. */
export function classifyAttempts(tries: readonly FailedAttempt[], limits: RequestLimits): ApiFailure {
  const described = tries.map(({ server, error }) => ({ server, error, ...describe(error, limits) }));
  const kind =
    kindsByPriority.find((candidate) => described.some((tried) => tried.kind === candidate)) ?? "unreachable";

  const reasons = new Set(described.map(({ server, text }) => `${server.label} ${text}`));
  const message = `Kubernetes is unreachable: ${[...reasons].join(", ")}`;
  return new ApiFailure({ kind, message, hint: hints[kind] }, described.find((tried) => tried.kind === kind)?.error);
}

/** Tells whether the server rejected the client certificate at the TLS level. */
export const isRefusedCredential = (error: unknown): boolean => isRejectedCertificate(systemErrorCode(error));

/** Tells whether the peer closed the connection. */
export const isConnectionReset = (error: unknown): boolean => ["ECONNRESET", "EPIPE"].includes(systemErrorCode(error));

/** Tells whether the runner's DNS has no address for the server's name. */
export const isUnresolved = (error: unknown): boolean => failuresByCode[systemErrorCode(error)] === unresolved;

/** Turns the UserError for a kubeconfig that couldn't be fetched or parsed into an ApiFailure. Returns others as is. */
export function classifyCredentialFailure(error: unknown): unknown {
  if (!(error instanceof UserError)) return error;
  const { message, hint, code } = error;
  const kind = code === "unreachable" || code === "timeout" ? "unreachable" : "credential";
  return new ApiFailure({ kind, message, hint }, error);
}

function describe(error: unknown, limits: RequestLimits): { readonly kind: Kind; readonly text: string } {
  if (error instanceof ProxyError) return { kind: "unreachable", text: `cannot be reached (${error.message})` };
  if (isRefusedCredential(error)) return { kind: "credential", text: "rejected the client certificate" };

  const code = systemErrorCode(error);
  if (isUnknownAuthority(code)) return { kind: "credential", text: "has a certificate from an unknown CA" };
  const failure = failuresByCode[code];
  if (failure !== undefined) return failure;

  if (code === connectTimeoutCode) {
    return { kind: "unreachable", text: `didn't accept a connection within ${limits.connectMs / 1000} s` };
  }
  if (code === callTimeoutCode) return { kind: "timeout", text: `didn't respond within ${limits.callMs / 1000} s` };
  if (code.startsWith("ERR_SSL_")) return { kind: "unreachable", text: "failed the TLS handshake" };
  return { kind: "unreachable", text: /^[A-Z0-9_]+$/.test(code) ? `failed with ${code}` : "failed" };
}

const outOfDate = { kind: "credential", text: "has a certificate that is expired or not yet valid" } as const;
const noRoute = { kind: "unreachable", text: "cannot be reached" } as const;
const unresolved = { kind: "unreachable", text: "cannot be resolved" } as const;
const broken = { kind: "unreachable", text: "closed the connection" } as const;

const failuresByCode: Readonly<Record<string, { readonly kind: Kind; readonly text: string }>> = {
  ECONNREFUSED: { kind: "unreachable", text: "refused the connection" },
  ECONNRESET: broken,
  EPIPE: broken,
  EHOSTUNREACH: noRoute,
  ENETUNREACH: noRoute,
  EHOSTDOWN: noRoute,
  ETIMEDOUT: noRoute,
  ENOTFOUND: unresolved,
  EAI_AGAIN: unresolved,
  CERT_HAS_EXPIRED: outOfDate,
  CERT_NOT_YET_VALID: outOfDate,
  ERR_TLS_CERT_ALTNAME_INVALID: { kind: "credential", text: "has a certificate for other addresses" },
  [responseTooLargeCode]: { kind: "refused", text: "sent a response that is too large" },
};
