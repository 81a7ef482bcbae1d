/** Detects that a node has become unreachable during a long call. An HTTP/2 ping only tests the endpoint. */
import { type CallOptions, Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import { MachineService } from "../proto/machine/machine_pb.ts";

export interface Heartbeat {
  /** Aborted when the node hasn't responded for `goneMs`. */
  readonly gone: AbortSignal;
  stop(): void;
}

interface HeartbeatOptions extends Pick<CallOptions, "headers"> {
  readonly goneMs: number;
  readonly signal: AbortSignal;
}

const probesUntilGone = 6;

/**
 * Polls a node's version through the same endpoint as a long call, until stopped or aborted.
 *
 * apid only notices that a node has lost power when apid sends data to the node. If the node has rebooted, a probe
 * makes the node reset the connection, and apid ends the long call. If the node stays off, the probes time out.
 */
export function startHeartbeat(transport: Transport, { headers, goneMs, signal }: HeartbeatOptions): Heartbeat {
  const gone = new AbortController();
  const stopped = new AbortController();
  const ended = AbortSignal.any([signal, gone.signal, stopped.signal]);

  // Count probes instead of time, so that a pause of our own process isn't mistaken for an unreachable node.
  let probesSinceResponse = 0;
  const probe = async () => {
    if (ended.aborted) return clearInterval(timer);
    probesSinceResponse += 1;
    if (probesSinceResponse > probesUntilGone) gone.abort();
    else if (await isResponding(transport, { headers, timeoutMs: goneMs, signal: ended })) probesSinceResponse = 0;
  };
  const timer = setInterval(probe, goneMs / probesUntilGone).unref();

  return { gone: gone.signal, stop: () => stopped.abort() };
}

/**
 * Checks whether the node responds. A denial counts, because os:etcd:backup may take snapshots but not read the
 * version. See Talos v1.13.9, internal/app/machined/pkg/system/services/machined.go.
 */
function isResponding(transport: Transport, options: CallOptions): Promise<boolean> {
  return createClient(MachineService, transport)
    .version({}, options)
    .then(
      () => true,
      (error) => ConnectError.from(error).code === Code.PermissionDenied,
    );
}
