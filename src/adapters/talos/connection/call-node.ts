/**
 * Calls a node through any endpoint that works.
 *
 * An endpoint is an address from the talosconfig. Its API daemon, apid, handles a call itself or forwards the call to
 * the target node. A channel is our connection to one endpoint. For example, a call to worker-1 goes through cp-1. If
 * that connection drops, the call reconnects to cp-1 once, and then fails over to cp-2.
 */
import type { Transport } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import { untilAborted } from "../../../shared/until-aborted.ts";
import { type CallFailure, nodeGone } from "./call-failure.ts";
import type { CallLimits } from "./call-limits.ts";
import type { Channel, Connection } from "./channel.ts";
import { classifyFailure } from "./classify-failure.ts";
import { type Heartbeat, startHeartbeat } from "./start-heartbeat.ts";
import type { DataCallOptions, Sessions } from "./stream-data.ts";

export interface NodeCall<Value> {
  /** Completes "Cannot …" in error messages, for example "read the version". */
  readonly action: string;
  /** The least privileged role that allows the call. */
  readonly neededRole: string;
  /** The timeout (default: `callMs`). With a longer timeout, a heartbeat ends the call if the node is unreachable. */
  readonly limitMs?: number;
  /** `run` returns a stream that stays open until the signal is aborted. */
  readonly staysOpen?: boolean;
  /** Never retry after the node may have received the call. */
  readonly once?: boolean;
  readonly run: (transport: Transport, options: DataCallOptions, sessions: Sessions) => Promise<Value>;
}

/** Reports a call that won't be retried anymore. See CallFailure for the fields. */
export class NodeCallError extends Error {
  override readonly name = "NodeCallError";
  readonly problem: NodeProblem;
  readonly isMissing: boolean;
  readonly unanswered: boolean;
  readonly messageIncludesAction: boolean;
  readonly lead: string | undefined;

  constructor({ problem, isMissing, unanswered, messageIncludesAction = false, lead }: CallFailure) {
    super(problem.message);
    this.problem = problem;
    this.isMissing = isMissing;
    this.unanswered = unanswered;
    this.messageIncludesAction = messageIncludesAction;
    this.lead = lead;
  }
}

/** A `catch` handler that ignores a failed call and rethrows any other error. */
export function ignoreFailedCall(error: unknown): undefined {
  if (!(error instanceof NodeCallError)) throw error;
}

/** Calls a node, with failover between endpoints. @throws NodeCallError, or the signal's reason after an abort */
export type CallNode = <Value>(
  node: Node,
  call: NodeCall<Value>,
  options: { readonly signal: AbortSignal },
) => Promise<Value>;

export interface Caller {
  /** One channel for each endpoint. Must not be empty. */
  readonly channels: readonly Channel[];
  readonly limits: CallLimits;
  /** The roles in the current client certificate. */
  readonly roles: () => readonly string[];
  /** Sent with every call. */
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * Creates the function that calls a node, with failover between the endpoints.
 *
 * The order is the node itself if it is an endpoint, then the endpoint that worked last, then the rest. The node comes
 * first because other endpoints back off for up to about 15 seconds after the node was down.
 * See Talos v1.13.9, internal/app/apid/pkg/backend/apid.go.
 */
export function createCallNode(caller: Caller): CallNode {
  let lastWorking: Channel | undefined;

  return async (node, call, { signal }) => {
    const failures: CallFailure[] = [];
    for (const channel of inFailoverOrder(node, lastWorking, caller.channels)) {
      const result = await tryChannel(channel, { caller, node, call, signal });
      if (result.kind === "answered") {
        lastWorking = channel;
        return result.value;
      }

      failures.push(result.failure);
      // Check this before failing over, and report this very failure: the caller must learn that the call may have run.
      if (isUnsafeToRetry(call, result.failure)) throw new NodeCallError(result.failure);
      if (!result.failure.canFailOver || hasTimedOutOnTwoEndpoints(failures)) break;
    }

    throw new NodeCallError(chooseFailureToReport(failures));
  };
}

const isUnsafeToRetry = ({ once }: NodeCall<unknown>, { unanswered }: CallFailure) => once === true && unanswered;

const isDirect = ({ endpoint }: Channel, { address }: Node): boolean => endpoint.host === address;

function inFailoverOrder(node: Node, lastWorking: Channel | undefined, channels: readonly Channel[]): Channel[] {
  const direct = channels.find((channel) => isDirect(channel, node));
  return [...new Set([direct, lastWorking, ...channels])].filter((channel) => channel !== undefined);
}

interface CallContext<Value> {
  readonly caller: Caller;
  readonly node: Node;
  readonly call: NodeCall<Value>;
  readonly signal: AbortSignal;
}

type CallResult<Value> =
  { readonly kind: "answered"; readonly value: Value } | { readonly kind: "failed"; readonly failure: CallFailure };

/**
 * Calls through one endpoint, and retries once if the connection was lost and the call is safe to repeat.
 * An open connection may have died unnoticed, so reconnecting is worth a try before failing over.
 */
async function tryChannel<Value>(channel: Channel, context: CallContext<Value>): Promise<CallResult<Value>> {
  const result = await tryOnce(channel, context);
  const shouldRetry =
    result.kind === "failed" && result.failure.isConnectionLost && !isUnsafeToRetry(context.call, result.failure);
  return shouldRetry ? tryOnce(channel, context) : result;
}

async function tryOnce<Value>(
  channel: Channel,
  { caller, node, call, signal }: CallContext<Value>,
): Promise<CallResult<Value>> {
  const { callMs, goneMs } = caller.limits;
  const limitMs = call.limitMs ?? callMs;
  let connection: Connection | undefined;
  let heartbeat: Heartbeat | undefined;

  try {
    connection = await untilAborted(() => channel.open(), signal);
    // With a `node` header, apid would forward the call to itself over a second connection.
    // See Talos v1.13.9, internal/app/apid/pkg/director/director.go.
    const headers = isDirect(channel, node) ? caller.headers : { ...caller.headers, node: node.address };
    const { transport, sessions } = connection;
    if (limitMs > callMs) heartbeat = startHeartbeat(transport, { headers, goneMs, signal });

    const options = {
      headers,
      timeoutMs: limitMs,
      signal: heartbeat ? AbortSignal.any([signal, heartbeat.gone]) : signal,
    };
    const value = await call.run(transport, options, sessions);
    // The heartbeat of an open stream continues until the caller aborts `signal`.
    if (!call.staysOpen) heartbeat?.stop();
    return { kind: "answered", value };
  } catch (error) {
    heartbeat?.stop();
    // Both aborts surface as a canceled call, which `classifyFailure` would mistake for a connection failure.
    signal.throwIfAborted();
    if (heartbeat?.gone.aborted) return { kind: "failed", failure: nodeGone(node, goneMs) };

    const failure = classifyFailure(error, {
      node,
      endpoint: channel.endpoint,
      action: call.action,
      neededRole: call.neededRole,
      roles: caller.roles(),
      limitMs,
      authenticated: connection?.sessions.authenticated ?? false,
    });
    return { kind: "failed", failure };
  }
}

const hasTimedOutOnTwoEndpoints = (failures: readonly CallFailure[]): boolean =>
  failures.filter(({ problem }) => problem.kind === "timeout").length >= 2;

const endpointProblemsByPriority: readonly NodeProblem["kind"][] = [
  "credential",
  "maintenance",
  "timeout",
  "rebooting",
  "unreachable",
];

/** Chooses the failure to report: preferably the node's own, then an endpoint failure that the user must fix. */
function chooseFailureToReport(failures: readonly CallFailure[]): CallFailure {
  const isUnranked = ({ problem }: CallFailure) => !endpointProblemsByPriority.includes(problem.kind);
  const ranked = endpointProblemsByPriority.flatMap((kind) => failures.filter(({ problem }) => problem.kind === kind));
  const mostUseful = failures.find((failure) => failure.about === "node" || isUnranked(failure)) ?? ranked[0];
  if (mostUseful === undefined) throw new TypeError("a caller needs at least one channel");
  return mostUseful;
}
