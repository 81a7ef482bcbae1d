/**
 * Executes one call that may change a node. Checks the role first, and turns two kinds of failure into UserErrors:
 * - A refusal: the node rejected the call, for example with "is busy with another apply". It causes no retry or
 *   failover here, but callers may retry `node_busy`, as bootstrap-etcd.ts and restore-etcd.ts do.
 * - A connection or permission failure. `callNode` may retry or fail over first, and then throws NodeCallError.
 */

import { Code, ConnectError } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { Problem } from "../../../shared/errors.ts";
import { type ErrorCode, failedCall, UserError } from "../../../shared/errors.ts";
import { NodeOutput } from "../../../shared/node-output.ts";
import { missingRole, readNodeLog } from "../connection/call-failure.ts";
import { type CallNode, type NodeCall, NodeCallError } from "../connection/call-node.ts";

export interface ControlCall<Value> extends Omit<NodeCall<Value>, "neededRole"> {
  /** Any of these roles allows the call. So does os:admin, even if unlisted. Error messages suggest the first role. */
  readonly roles: readonly string[];
  /** Explains the node's errors. The first match wins. */
  readonly refusals?: readonly TalosRefusal[];
  /** The node waits for an external service, so a timeout counts as an outage. */
  readonly isDownload?: boolean;
}

/** Reports that a call with `once` got no response, so the node may or may not have executed it. */
export class UnansweredError extends UserError {}

export interface Execute {
  /** Checks our role and calls the node. @throws UserError, or the signal's reason after an abort */
  <Value>(node: Node, controlCall: ControlCall<Value>, abortable: Abortable): Promise<Value>;
  /** Checks the role early, before any preparing calls. Throws `credential_invalid`. */
  requireRole(node: Node, controlCall: Pick<ControlCall<unknown>, "action" | "roles">): void;
}

/** Creates the function that checks our role, calls a node, and turns its failure into a UserError. */
export function createExecute(callNode: CallNode, grantedRoles: () => readonly string[]): Execute {
  const requireRole: Execute["requireRole"] = (node, controlCall) => checkRole(node, controlCall, grantedRoles());

  const execute = async <Value>(node: Node, controlCall: ControlCall<Value>, abortable: Abortable): Promise<Value> => {
    requireRole(node, controlCall);

    const [neededRole = adminRole] = controlCall.roles;
    const run: NodeCall<NodeResponse<Value>>["run"] = (...connection) =>
      runCatchingRefusal(node, controlCall, connection);
    try {
      const response = await callNode(node, { ...controlCall, neededRole, run }, abortable);
      if (response.kind === "refused") throw response.error;
      return response.value;
    } catch (error) {
      throw error instanceof NodeCallError ? toUserError(error, node, controlCall) : error;
    }
  };

  return Object.assign(execute, { requireRole });
}

const adminRole = "os:admin";

function checkRole(
  node: Node,
  { action, roles }: Pick<ControlCall<unknown>, "action" | "roles">,
  grantedRoles: readonly string[],
): void {
  if (grantedRoles.includes(adminRole) || roles.some((role) => grantedRoles.includes(role))) return;

  const { lead, message, hint } = missingRole({ node, action, neededRole: roles[0] ?? adminRole, roles: grantedRoles });
  throw new UserError(message, { code: "credential_invalid", hint, lead });
}

type NodeResponse<Value> =
  { readonly kind: "done"; readonly value: Value } | { readonly kind: "refused"; readonly error: UserError };

/**
 * Runs the call, and returns a refusal or a UserError from `run` as a value.
 * `callNode` would reclassify a thrown error, and might fail over.
 */
async function runCatchingRefusal<Value>(
  node: Node,
  { action, refusals, run }: ControlCall<Value>,
  connection: Parameters<NodeCall<Value>["run"]>,
): Promise<NodeResponse<Value>> {
  try {
    return { kind: "done", value: await run(...connection) };
  } catch (error) {
    const refusalError =
      error instanceof UserError ? error : explainNodeError(error, { node, action, refusals: refusals ?? [] });
    if (refusalError === undefined) throw error;
    return { kind: "refused", error: refusalError };
  }
}

const errorCodeByProblem: Readonly<Record<NodeProblem["kind"], ErrorCode>> = {
  credential: "credential_invalid",
  maintenance: "unreachable",
  rebooting: "unreachable",
  refused: "operation_refused",
  timeout: "timeout",
  unreachable: "unreachable",
  unsupported: "operation_unsupported",
};

function toUserError(
  failure: NodeCallError,
  node: Node,
  { action, once, isDownload }: ControlCall<unknown>,
): UserError {
  const { problem, unanswered, messageIncludesAction } = failure;
  const lead = messageIncludesAction ? failure.lead : `Cannot ${action} on ${node.name}`;
  const message = messageIncludesAction ? problem.message : `${lead}: ${problem.message}`;
  const code = errorCodeByProblem[problem.kind];
  if (once === true && unanswered) {
    const hint = "Check the node's state before you try again.";
    return new UnansweredError(`${message}. The node may have received the request`, { code, hint, lead });
  }
  return new UserError(message, { code, hint: problem.hint, lead, isOutage: isDownload && code === "timeout" });
}

/** A rule that explains one gRPC error from a node. The status text may contain secrets, so messages omit it. */
export interface TalosRefusal extends Problem {
  /** The gRPC status code to match. */
  readonly code: Code;
  /** The pattern that the status text must match (default: any text). */
  readonly text?: RegExp;
  /** The code of the resulting UserError. */
  readonly errorCode: Extract<
    ErrorCode,
    "config_rejected" | "node_busy" | "operation_refused" | "operation_unsupported"
  >;
  /** Follows the node's name: "is busy with another apply". */
  readonly message: string;
  readonly isOutage?: boolean;
}

export const notInstalled: TalosRefusal = {
  code: Code.FailedPrecondition,
  errorCode: "operation_refused",
  message: "runs in a container, or Talos isn't installed on it",
};

interface FailedCall {
  readonly node: Node;
  readonly action: string;
  readonly refusals: readonly TalosRefusal[];
  /** What the node sent before the error. */
  readonly output?: string;
}

/** Explains an error status from the node. Returns undefined for connection and permission failures. */
export function explainNodeError(
  error: unknown,
  { node, action, refusals, output = "" }: FailedCall,
): UserError | undefined {
  if (!(error instanceof ConnectError)) return undefined;
  const isFromNode = error.metadata.has("grpc-status") && !connectionOrAuthCodes.has(error.code);
  if (!isFromNode) return undefined;

  const { errorCode, message, hint, isOutage } =
    refusals.find((refusal) => matches(refusal, error)) ?? fallbackRefusal(error.code, node);
  const cause = new NodeOutput(`${output}\n${error.rawMessage}`);
  return failedCall(`Cannot ${action}`, `${node.name} ${message}`, { code: errorCode, hint, isOutage, cause });
}

const connectionOrAuthCodes: ReadonlySet<Code> = new Set([
  Code.Canceled,
  Code.DeadlineExceeded,
  Code.PermissionDenied,
  Code.Unauthenticated,
  Code.Unavailable,
]);

const matches = ({ code, text }: TalosRefusal, error: ConnectError): boolean =>
  code === error.code && (text === undefined || text.test(error.rawMessage));

function fallbackRefusal(code: Code, node: Node): TalosRefusal {
  if (code === Code.Unimplemented) {
    const hint = "Check its Talos version and its role.";
    return { code, errorCode: "operation_unsupported", message: "doesn't support this call", hint };
  }
  return {
    code,
    errorCode: "operation_refused",
    message: `returned an error (${Code[code]})`,
    hint: readNodeLog(node),
  };
}
