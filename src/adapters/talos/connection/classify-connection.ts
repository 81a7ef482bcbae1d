/** Explains failures without a gRPC status: the network, TLS or the connection failed. */
import { Code, type ConnectError } from "@connectrpc/connect";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import { isRejectedCertificate, isUnknownAuthority } from "../../../shared/network/certificate-errors.ts";
import { findProxyError } from "../../../shared/proxy/proxy-error.ts";
import {
  type Attempt,
  aboutEndpoint,
  aboutNode,
  type CallFailure,
  checkEndpoint,
  compareClocks,
  errorCodes,
  renewTalosconfig,
  retryAfterReboot,
  timedOut,
} from "./call-failure.ts";
import { DialError } from "./channel.ts";
import { silentPeerCode } from "./session-manager.ts";

/** The codes in `problemsByCode` that can also end an established connection. */
const lostConnectionCodes = [silentPeerCode, "ETIMEDOUT", "EHOSTUNREACH", "ENETUNREACH"];

/** Explains a failure without a gRPC status from the server, such as a failed dial or a lost connection. */
export function classifyConnection(error: DialError | ConnectError, attempt: Attempt): CallFailure {
  if (error instanceof DialError && error.reason === "silent") return endpointFailure(noResponse, attempt);
  if (error instanceof DialError && error.reason === "maintenance") return endpointFailure(inMaintenance, attempt);

  const proxy = findProxyError(error);
  if (proxy !== undefined)
    return endpointFailure(unreachable(`cannot be reached: ${proxy.message}`, checkProxy), attempt);

  const codes = errorCodes(error);
  const problemFromCode = codes.map(problemOfCode).find((problem) => problem !== undefined);
  if (problemFromCode !== undefined) {
    // Unlike a failed dial, a connection that is lost during a call may have delivered the request.
    const isLost = !(error instanceof DialError) && codes.some((code) => lostConnectionCodes.includes(code));
    return endpointFailure(problemFromCode, attempt, { isConnectionLost: isLost, unanswered: isLost });
  }

  if (error instanceof DialError) return endpointFailure(failedHandshake, attempt);
  return classifyCall(error, attempt);
}

function classifyCall(error: ConnectError, attempt: Attempt): CallFailure {
  if (error.code === Code.DeadlineExceeded) return timedOut(attempt);
  if (error.code === Code.ResourceExhausted) {
    return aboutNode(
      { kind: "refused", message: `Cannot ${attempt.action}: the response is too large` },
      { messageIncludesAction: true },
    );
  }
  if (isNotGrpc(error)) return endpointFailure(otherProtocol, attempt);

  if (!attempt.authenticated) return endpointFailure(closedAfterHandshake, attempt, { unanswered: true });
  return endpointFailure(interrupted, attempt, { isConnectionLost: true, unanswered: true });
}

/** Creates an endpoint failure, and prefixes the problem's message with the endpoint's address. */
function endpointFailure(
  problem: NodeProblem,
  { endpoint }: Attempt,
  flags: { readonly isConnectionLost?: boolean; readonly unanswered?: boolean } = {},
): CallFailure {
  return aboutEndpoint({ ...problem, message: `${endpoint.label} ${problem.message}` }, flags);
}

function problemOfCode(code: string): NodeProblem | undefined {
  if (isUnknownAuthority(code)) return foreignCertificate;
  return problemsByCode[code] ?? (isRejectedCertificate(code) ? refusedCertificate : undefined);
}

/** Detects a server that doesn't speak gRPC. */
function isNotGrpc({ rawMessage }: ConnectError): boolean {
  const isTruncatedGrpc = /^protocol error: (missing|incomplete|promised)/.test(rawMessage);
  return !isTruncatedGrpc && /^(HTTP \d|unsupported content type|protocol error)/.test(rawMessage);
}

const unreachable = (message: string, hint = checkEndpoint): NodeProblem => ({ kind: "unreachable", message, hint });
const credential = (message: string, hint = renewTalosconfig): NodeProblem => ({ kind: "credential", message, hint });

const otherProtocol = unreachable("doesn't serve the Talos API");
const foreignCertificate = credential("has a certificate that the talosconfig's CA didn't issue");
const refusedCertificate = credential("rejected the client certificate");
const interrupted: NodeProblem = {
  kind: "rebooting",
  message: "disconnected during a response",
  hint: retryAfterReboot,
};

/** Servers verify the client certificate after the handshake. Some then disconnect without an alert. */
const closedAfterHandshake = credential(
  "disconnected after the handshake, so it probably rejected the client certificate",
  `${renewTalosconfig} If the node is shutting down, wait until it is back.`,
);

const noResponse = unreachable("doesn't respond");
const failedHandshake = unreachable("failed the TLS handshake");

const inMaintenance: NodeProblem = {
  kind: "maintenance",
  message: "is in maintenance mode: it has no config yet",
  hint: "Check the machine's console. If it has booted from the Talos ISO, run `health` for the next step.",
};

const checkProxy = "Check the node, and the proxy in the talosconfig's proxy-url or in HTTPS_PROXY and NO_PROXY.";
const checkNetwork = "Check the network between here and the endpoint.";

const problemsByCode: Readonly<Record<string, NodeProblem>> = {
  ERR_TLS_CERT_ALTNAME_INVALID: credential(
    "has a certificate that isn't valid for this address",
    "Add the address to machine.certSANs, or use an address from the certificate.",
  ),
  // Go 1.27 accepts certificates from an ML-DSA CA, but leaves ML-DSA out of `signature_algorithms_cert`, so OpenSSL
  // sends none. See Go 1.27.5, src/crypto/tls/common.go (`isDisabledSignatureAlgorithm`).
  ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED: credential(
    "doesn't offer the signature algorithm of the client certificate, so Node.js sent none",
    "talos-chatops can't connect to a cluster whose Talos CA is post-quantum (talosctl's --with-pqc). Use talosctl for this cluster, or rotate to an ECDSA CA.",
  ),
  CERT_HAS_EXPIRED: credential("has an expired certificate", compareClocks),
  CERT_NOT_YET_VALID: credential("has a certificate that is not valid yet", compareClocks),
  ECONNREFUSED: unreachable(
    "refused the connection",
    "Wait if the node is booting, or check the talosconfig's endpoints.",
  ),
  ENOTFOUND: unreachable("has a host name that does not exist"),
  EAI_AGAIN: unreachable("cannot be resolved right now", "Check the DNS server."),
  EHOSTUNREACH: unreachable("cannot be reached: no route to host", checkNetwork),
  ENETUNREACH: unreachable("cannot be reached: the network is unreachable", checkNetwork),
  ETIMEDOUT: noResponse,
  [silentPeerCode]: unreachable("stopped responding, even to pings", "Check the node's power, network and console."),
};
