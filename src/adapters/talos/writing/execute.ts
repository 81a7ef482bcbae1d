/** Executes one call that may change a node. Checks the role first, and turns failures into UserErrors. */

import { Code, ConnectError } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { Problem } from "../../../shared/errors.ts";
import { type ErrorCode, failedCall, UserError } from "../../../shared/errors.ts";
import { missingRole, readNodeLog } from "../connection/call-failure.ts";
import { type CallNode, type NodeCall, NodeCallError } from "../connection/call-node.ts";

export interface ControlCall<Value> extends Omit<NodeCall<Value>, "neededRole"> {
  /** The roles that allow the call, besides os:admin. Error messages suggest the first role. */
  readonly roles: readonly string[];
  /** Explains the node's errors. The first match wins. */
  readonly refusals?: readonly TalosRefusal[];
  /** The node waits for an external service, so a timeout counts as an outage. */
  readonly isDownload?: boolean;
}

/** Reports that the node may have received the call, but no response arrived. */
export class UnansweredError extends UserError {}

export interface Execute {
  /** Checks our role and calls the node. @throws UserError, or the signal's reason after an abort */
  <Value>(node: Node, controlCall: ControlCall<Value>, abortable: Abortable): Promise<Value>;
  /** Checks the role early, before any preparing calls. Throws `credential_invalid`. */
  requireRole(node: Node, controlCall: Pick<ControlCall<unknown>, "action" | "roles">): void;
}

/** Creates the function that checks our role, calls a node, and turns its failure into a UserError. */
export function createExecute(call: CallNode, roles: () => readonly string[]): Execute {
  const requireRole: Execute["requireRole"] = (node, controlCall) => checkRole(node, controlCall, roles());

  const execute = async <Value>(node: Node, controlCall: ControlCall<Value>, abortable: Abortable): Promise<Value> => {
    requireRole(node, controlCall);

    const [neededRole = admin] = controlCall.roles;
    const run: NodeCall<Settled<Value>>["run"] = (...connection) => settle(node, controlCall, connection);
    try {
      const settled = await call(node, { ...controlCall, neededRole, run }, abortable);
      if (settled.kind === "refused") throw settled.error;
      return settled.value;
    } catch (error) {
      throw error instanceof NodeCallError ? failureOf(error, node, controlCall) : error;
    }
  };

  return Object.assign(execute, { requireRole });
}

const admin = "os:admin";

function checkRole(
  node: Node,
  { action, roles }: Pick<ControlCall<unknown>, "action" | "roles">,
  grantedRoles: readonly string[],
): void {
  if (grantedRoles.includes(admin) || roles.some((role) => grantedRoles.includes(role))) return;

  const { lead, message, hint } = missingRole({ node, action, neededRole: roles[0] ?? admin, roles: grantedRoles });
  throw new UserError(message, { code: "credential_invalid", hint, lead });
}

type Settled<Value> =
  | { readonly kind: "done"; readonly value: Value }
  | { readonly kind: "refused"; readonly error: UserError };

/** Runs the call, and returns the node's own errors as values so that they aren't retried at another endpoint. */
async function settle<Value>(
  node: Node,
  { action, refusals, run }: ControlCall<Value>,
  connection: Parameters<NodeCall<Value>["run"]>,
): Promise<Settled<Value>> {
  try {
    return { kind: "done", value: await run(...connection) };
  } catch (error) {
    const refused = error instanceof UserError ? error : refusalIn(error, { node, action, refusals: refusals ?? [] });
    if (refused === undefined) throw error;
    return { kind: "refused", error: refused };
  }
}

const codes: Readonly<Record<NodeProblem["kind"], ErrorCode>> = {
  credential: "credential_invalid",
  maintenance: "unreachable",
  rebooting: "unreachable",
  refused: "operation_refused",
  timeout: "timeout",
  unreachable: "unreachable",
  unsupported: "operation_unsupported",
};

function failureOf(failure: NodeCallError, node: Node, { action, once, isDownload }: ControlCall<unknown>): UserError {
  const { problem, unanswered, namesAction } = failure;
  const lead = namesAction ? failure.lead : `Cannot ${action} on ${node.name}`;
  const cannot = namesAction ? problem.message : `${lead}: ${problem.message}`;
  const code = codes[problem.kind];
  if (once === true && unanswered) {
    const hint = "Check the node's state before you try again.";
    return new UnansweredError(`${cannot}. The node may have received the request`, { code, hint, lead });
  }
  return new UserError(cannot, { code, hint: problem.hint, lead, isOutage: isDownload && code === "timeout" });
}

/** Maps a gRPC status to the UserError code `as`. The status text may contain secrets, so it is never shown. */
export interface TalosRefusal extends Problem {
  readonly code: Code;
  /** The pattern that the status text must match (default: any text). */
  readonly text?: RegExp;
  readonly as: Extract<ErrorCode, "config_rejected" | "node_busy" | "operation_refused" | "operation_unsupported">;
  /** Follows the node's name: "is busy with another apply". */
  readonly message: string;
  readonly isOutage?: boolean;
}

export const notInstalled: TalosRefusal = {
  code: Code.FailedPrecondition,
  as: "operation_refused",
  message: "runs in a container, or Talos isn't installed on it",
};

interface FailedCall {
  readonly node: Node;
  readonly action: string;
  readonly refusals: readonly TalosRefusal[];
}

/** Explains an error status from the node. Returns undefined for connection and permission failures. */
export function refusalIn(error: unknown, { node, action, refusals }: FailedCall): UserError | undefined {
  if (!(error instanceof ConnectError)) return undefined;
  const isFromNode = error.metadata.has("grpc-status") && !connectionCodes.has(error.code);
  if (!isFromNode) return undefined;

  const { as, message, hint, isOutage } =
    refusals.find((refusal) => matches(refusal, error)) ?? generalRefusal(error.code);
  return failedCall(`Cannot ${action}`, `${node.name} ${message}`, { code: as, hint, isOutage });
}

const connectionCodes: ReadonlySet<Code> = new Set([
  Code.Canceled,
  Code.DeadlineExceeded,
  Code.PermissionDenied,
  Code.Unauthenticated,
  Code.Unavailable,
]);

const matches = ({ code, text }: TalosRefusal, error: ConnectError): boolean =>
  code === error.code && (text === undefined || text.test(error.rawMessage));

function generalRefusal(code: Code): TalosRefusal {
  if (code === Code.Unimplemented) {
    const hint = "Check its Talos version and its role.";
    return { code, as: "operation_unsupported", message: "doesn't support this call", hint };
  }
  return { code, as: "operation_refused", message: `returned an error (${Code[code]})`, hint: readNodeLog };
}
