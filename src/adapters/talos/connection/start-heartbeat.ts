/** Notices that the node of a long call is gone. A ping can't do that, because it tests only the endpoint. */
import { type CallOptions, Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import { MachineService } from "../proto/machine/machine_pb.ts";

export interface Heartbeat {
  /** Aborted when the node hasn't answered for `goneMs`. */
  readonly gone: AbortSignal;
  stop(): void;
}

interface HeartbeatOptions extends Pick<CallOptions, "headers"> {
  readonly goneMs: number;
  readonly signal: AbortSignal;
}

const probesUntilGone = 6;

/**
 * Asks a node for its version again and again, by the route of a long call, until it is stopped or aborted.
 *
 * apid doesn't notice that a node behind it has lost power until it sends something. If the node has booted again,
 * a probe makes it reset that connection, and apid ends the long call. If it stays off, the probes get no answer.
 */
export function startHeartbeat(transport: Transport, { headers, goneMs, signal }: HeartbeatOptions): Heartbeat {
  const gone = new AbortController();
  const stopped = new AbortController();
  const ended = AbortSignal.any([signal, gone.signal, stopped.signal]);

  // Counts probes instead of time, so that a pause of our own process isn't taken for the node's silence.
  let unanswered = 0;
  const probe = async () => {
    if (ended.aborted) return clearInterval(timer);
    unanswered += 1;
    if (unanswered > probesUntilGone) gone.abort();
    else if (await answers(transport, { headers, timeoutMs: goneMs, signal: ended })) unanswered = 0;
  };
  const timer = setInterval(probe, goneMs / probesUntilGone).unref();

  return { gone: gone.signal, stop: () => stopped.abort() };
}

/** A denial is an answer too: the role os:etcd:backup may take a snapshot, but may not read the version. */
function answers(transport: Transport, options: CallOptions): Promise<boolean> {
  return createClient(MachineService, transport)
    .version({}, options)
    .then(
      () => true,
      (error) => ConnectError.from(error).code === Code.PermissionDenied,
    );
}
