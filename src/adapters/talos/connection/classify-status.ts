/** Explains a gRPC status. Its text may contain secrets, so it is only shown if it is the reason for a denial. */
import { Code, type ConnectError } from "@connectrpc/connect";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import { shorten, singleLine } from "../../../shared/plain-text.ts";
import {
  type Attempt,
  aboutEndpoint,
  aboutNode,
  type CallFailure,
  compareClocks,
  missingRole,
  readNodeLog,
  renewTalosconfig,
  retryAfterReboot,
  timedOut,
} from "./call-failure.ts";

/** Explains a gRPC error status. The status can come from the endpoint or from the node behind it. */
export function classifyStatus(error: ConnectError, attempt: Attempt): CallFailure {
  switch (error.code) {
    case Code.PermissionDenied:
      return classifyDenial(error, attempt);
    case Code.Unauthenticated:
      return aboutEndpoint({
        kind: "credential",
        message: `${attempt.endpoint.label} rejected the client certificate`,
        hint: renewTalosconfig,
      });
    case Code.Unavailable:
    case Code.Canceled:
      return classifyUnavailable(error, attempt);
    case Code.DeadlineExceeded:
      return timedOut(attempt);
    default:
      return classifyNodeError(error, attempt);
  }
}

function classifyNodeError({ code }: ConnectError, { node, action }: Attempt): CallFailure {
  const failure = (kind: NodeProblem["kind"], reason: string, hint: string, { isMissing = false } = {}) => {
    const message = `Cannot ${action}: ${node.name} ${reason}`;
    return aboutNode({ kind, message, hint }, { isMissing, messageIncludesAction: true });
  };

  switch (code) {
    case Code.Unimplemented:
      return failure("unsupported", "doesn't support this call", "Check its Talos version.", { isMissing: true });
    case Code.NotFound:
      return failure("maintenance", "has none", "Check whether it is in maintenance mode.", { isMissing: true });
    case Code.FailedPrecondition:
    case Code.ResourceExhausted:
    case Code.Aborted:
      return failure("refused", `isn't ready (${Code[code]})`, "Try again in a moment.");
    default:
      return failure("refused", `returned an error (${Code[code]})`, readNodeLog(node));
  }
}

const maxReasonLength = 200;

function classifyDenial(error: ConnectError, attempt: Attempt): CallFailure {
  // Only control plane nodes have the client certificate that is needed to forward requests.
  // See Talos v1.13.9, internal/app/apid/service.go and internal/app/apid/pkg/director/director.go.
  if (error.rawMessage.includes("no request forwarding")) {
    return aboutEndpoint({
      kind: "unreachable",
      message: `${attempt.endpoint.label} doesn't forward requests to ${attempt.node.name}`,
      hint: "Use control plane nodes as the talosconfig's endpoints. Workers don't forward requests.",
    });
  }

  const { node, roles, neededRole } = attempt;
  const { lead, message, hint } = missingRole(attempt);
  const flags = { isMissing: true, messageIncludesAction: true, lead };
  if (!roles.includes(neededRole) && !roles.includes("os:admin"))
    return aboutNode({ kind: "credential", message, hint }, flags);

  // Talos' reasons for a denial name a rule or a resource type, and never quote a config.
  const reason = shorten(singleLine(error.rawMessage), maxReasonLength);
  return aboutNode(
    { kind: "refused", message: `${lead}: Talos refused with "${reason}"`, hint: readNodeLog(node) },
    flags,
  );
}

/** Explains why the endpoint couldn't reach the node, and allows failover to another endpoint. */
function classifyUnavailable({ rawMessage }: ConnectError, { node, endpoint }: Attempt): CallFailure {
  const { pattern: _, ...problem } = unavailableRules.find(({ pattern }) => pattern.test(rawMessage)) ?? fallbackRule;
  const message = `${node.name} (${node.address}) ${problem.message} (reported by ${endpoint.label})`;
  return aboutNode({ ...problem, message }, { canFailOver: true, unanswered: !neverSentPattern.test(rawMessage) });
}

interface UnavailableRule extends NodeProblem {
  /** Matches apid's error text. */
  readonly pattern: RegExp;
}

const checkNode = "Check that the node is on and that its address is correct.";

/** The first match wins, so an expired certificate must come before the general rule for certificates. */
const unavailableRules: readonly UnavailableRule[] = [
  {
    pattern: /certificate has expired|not yet valid/i,
    kind: "credential",
    message: "has a certificate that is expired or not yet valid",
    hint: compareClocks,
  },
  {
    pattern: /x509|certificate/i,
    kind: "maintenance",
    message: "has a certificate from an unknown CA",
    hint: "Check whether it is in maintenance mode or belongs to another cluster.",
  },
  {
    pattern: /no such host|name resolver|produced zero addresses|server misbehaving/i,
    kind: "unreachable",
    message: "has a name that cannot be resolved",
    hint: "Under nodes in the settings, give it an address that the control plane nodes can resolve.",
  },
  {
    pattern: /no route to host|i\/o timeout|host is down|network is unreachable|connection timed out/i,
    kind: "unreachable",
    message: "cannot be reached",
    hint: checkNode,
  },
  {
    pattern: /connection refused|connection reset|broken pipe|EOF|closing|shutting down|error reading|goaway/i,
    kind: "rebooting",
    message: "refused or closed the connection",
    hint: retryAfterReboot,
  },
];

/** Matches the grpc-go errors that prove that the call was never sent. */
const neverSentPattern = /while dialing|dial tcp|handshake failed|name resolver|produced zero addresses/i;

const fallbackRule: UnavailableRule = {
  pattern: /^/,
  kind: "unreachable",
  message: "doesn't respond",
  hint: checkNode,
};
