/** Calls a node through any endpoint that works. */
import type { Transport } from "@connectrpc/connect";
import { ConnectError } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import { UserError } from "../../../shared/errors.ts";
import { untilAborted } from "../../../shared/network.ts";
import type { CallFailure } from "./call-failure.ts";
import { type Attempt, aboutEndpoint, aboutNode, nodeGone } from "./call-failure.ts";
import type { CallLimits } from "./call-limits.ts";
import type { Channel, Connection } from "./channel.ts";
import { DialError } from "./channel.ts";
import { classifyConnection } from "./classify-connection.ts";
import { classifyStatus } from "./classify-status.ts";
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
  readonly absent: boolean;
  readonly unanswered: boolean;
  readonly namesAction: boolean;
  readonly lead: string | undefined;

  constructor({ problem, absent, unanswered, namesAction = false, lead }: CallFailure) {
    super(problem.message);
    this.problem = problem;
    this.absent = absent;
    this.unanswered = unanswered;
    this.namesAction = namesAction;
    this.lead = lead;
  }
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
  let lastGood: Channel | undefined;

  return async (node, call, { signal }) => {
    const failures: CallFailure[] = [];
    for (const channel of inOrder(node, lastGood, caller.channels)) {
      const result = await tryChannel(channel, { caller, node, call, signal });
      if (result.kind === "answered") {
        lastGood = channel;
        return result.value;
      }

      failures.push(result.failure);
      if (mayNotRepeat(call, result.failure)) throw new NodeCallError(result.failure);
      if (!result.failure.elsewhere || isHopeless(failures)) break;
    }

    throw new NodeCallError(mostUseful(failures));
  };
}

const mayNotRepeat = ({ once }: NodeCall<unknown>, { unanswered }: CallFailure) => once === true && unanswered;

const isDirect = ({ endpoint }: Channel, { address }: Node): boolean => endpoint.host === address;

function inOrder(node: Node, lastGood: Channel | undefined, channels: readonly Channel[]): readonly Channel[] {
  const direct = channels.find((channel) => isDirect(channel, node));
  return [...new Set([direct, lastGood, ...channels])].filter((channel) => channel !== undefined);
}

interface CallContext<Value> {
  readonly caller: Caller;
  readonly node: Node;
  readonly call: NodeCall<Value>;
  readonly signal: AbortSignal;
}

type CallResult<Value> =
  | { readonly kind: "answered"; readonly value: Value }
  | { readonly kind: "failed"; readonly failure: CallFailure };

/**
 * Calls through one endpoint, and retries once if the connection was lost and the call is safe to repeat.
 * An open connection may have died unnoticed, so reconnecting is worth a try before failing over.
 */
async function tryChannel<Value>(channel: Channel, details: CallContext<Value>): Promise<CallResult<Value>> {
  const result = await tryOnce(channel, details);
  const shouldRetry = result.kind === "failed" && result.failure.lost && !mayNotRepeat(details.call, result.failure);
  return shouldRetry ? tryOnce(channel, details) : result;
}

async function tryOnce<Value>(
  channel: Channel,
  { caller, node, call, signal }: CallContext<Value>,
): Promise<CallResult<Value>> {
  const { callMs, goneMs } = caller.limits;
  const limitMs = call.limitMs ?? callMs;
  let connected: Connection | undefined;
  let heartbeat: Heartbeat | undefined;

  try {
    connected = await untilAborted(() => channel.open(), signal);
    // With a `node` header, apid would forward the call to itself over a second connection.
    // See Talos v1.13.9, internal/app/apid/pkg/director/director.go.
    const headers = isDirect(channel, node) ? caller.headers : { ...caller.headers, node: node.address };
    const { transport, sessions } = connected;
    if (limitMs > callMs) heartbeat = startHeartbeat(transport, { headers, goneMs, signal });

    const options = {
      headers,
      timeoutMs: limitMs,
      signal: heartbeat ? AbortSignal.any([signal, heartbeat.gone]) : signal,
    };
    const value = await call.run(transport, options, sessions);
    if (!call.staysOpen) heartbeat?.stop();
    return { kind: "answered", value };
  } catch (error) {
    heartbeat?.stop();
    signal.throwIfAborted();
    if (heartbeat?.gone.aborted) return { kind: "failed", failure: nodeGone(node, goneMs) };

    const failure = classifyFailure(error, {
      node,
      endpoint: channel.endpoint,
      action: call.action,
      neededRole: call.neededRole,
      roles: caller.roles(),
      limitMs,
      authenticated: connected?.sessions.authenticated ?? false,
    });
    return { kind: "failed", failure };
  }
}

/** Tells whether to skip the remaining endpoints, because the call has already timed out through two endpoints. */
const isHopeless = (failures: readonly CallFailure[]): boolean =>
  failures.filter(({ problem }) => problem.kind === "timeout").length >= 2;

/** Chooses the failure to report: preferably the node's own, then an endpoint failure that the user must fix. */
function mostUseful(failures: readonly CallFailure[]): CallFailure {
  const [best] = failures.toSorted((left, right) => rank(left) - rank(right));
  if (best === undefined) throw new TypeError("a caller needs at least one channel");
  return best;
}

const kindsByWeight: readonly NodeProblem["kind"][] = [
  "credential",
  "maintenance",
  "timeout",
  "rebooting",
  "unreachable",
];

const rank = ({ about, problem }: CallFailure): number => (about === "node" ? -1 : kindsByWeight.indexOf(problem.kind));

/**
 * Turns a call's error into a problem, and decides whether another attempt could help.
 * The result never includes text from the node, which may contain secrets.
 */
export function classifyFailure(error: unknown, attempt: Attempt): CallFailure {
  const repairable = userErrorIn(error);
  if (repairable !== undefined) return fromUserError(repairable);
  if (error instanceof ConnectError && error.metadata.has("grpc-status")) return classifyStatus(error, attempt);
  if (error instanceof DialError || error instanceof ConnectError) return classifyConnection(error, attempt);
  return undecodable(attempt);
}

function userErrorIn(error: unknown): UserError | undefined {
  for (let link = error; link instanceof Error; link = link.cause) if (link instanceof UserError) return link;
  return undefined;
}

/** Describes a talosconfig that was read again for a new connection, and is no longer valid. */
function fromUserError({ message, hint }: UserError): CallFailure {
  return aboutEndpoint({ kind: "credential", message, hint }, { namesAction: true });
}

function undecodable({ node, action }: Attempt): CallFailure {
  return aboutNode(
    {
      kind: "unsupported",
      message: `Cannot ${action}: ${node.name} sent an unexpected response`,
      hint: "Update talos-chatops. This Talos version may be too new for it.",
    },
    { namesAction: true },
  );
}
