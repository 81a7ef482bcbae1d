/** Every wait has one of these timeouts. */
export interface CallLimits {
  /** To connect to an endpoint, including the TLS handshake. */
  readonly dialMs: number;
  /** After this much silence during a call, the endpoint is pinged. */
  readonly silenceMs: number;
  /** For the response to that ping. */
  readonly pingMs: number;
  /** For one call to one endpoint. */
  readonly callMs: number;
  /** For a host that a node calls for us. The rest of `callMs` is to see that the node itself still answers. */
  readonly outboundMs: number;
  /** To read one node, including attempts at other endpoints. */
  readonly nodeMs: number;
  /** From deciding to take a node down to sending the request. After a longer pause, the lock may be lost. */
  readonly readyMs: number;
  /** From the response to the start of the sequence. A node can spend a minute stopping other work first. */
  readonly startMs: number;
  /** For long calls: image pulls, installs and snapshots. */
  readonly workMs: number;
  /** During a long call, a node that answers no other call for this long is gone. */
  readonly goneMs: number;
}

/** A dead endpoint is detected (`silenceMs + pingMs`) in time to try another one. */
export const defaultLimits: CallLimits = {
  dialMs: 5_000,
  silenceMs: 4_000,
  pingMs: 3_000,
  callMs: 10_000,
  outboundMs: 8_000,
  nodeMs: 30_000,
  readyMs: 15_000,
  startMs: 75_000,
  workMs: 3_600_000,
  goneMs: 60_000,
};
