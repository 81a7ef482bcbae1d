/** The timeouts for calls to the Talos API. */
export interface CallLimits {
  /** The timeout for connecting to an endpoint, including the TLS handshake. */
  readonly dialMs: number;
  /** How long a call may receive no data before the endpoint is pinged. */
  readonly silenceMs: number;
  /** The timeout for the response to a ping. */
  readonly pingMs: number;
  /** The timeout for one call through one endpoint. */
  readonly callMs: number;
  /** The timeout for a node's own call to another host. The rest of `callMs` is used to check the node itself. */
  readonly outboundMs: number;
  /** The timeout for reading one node, including failover to other endpoints. */
  readonly nodeMs: number;
  /** The timeout for listing a node's folders, including failover. The node has to visit every file on the way. */
  readonly listMs: number;
  /** The longest delay between deciding to take a node down and sending the request. Later, the lock may be lost. */
  readonly readyMs: number;
  /**
   * How long to wait for an accepted sequence, such as a reboot, to start. Stopping other work can take a minute.
   * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_controller.go.
   */
  readonly startMs: number;
  /** The timeout for long calls: image pulls, installs and snapshots. */
  readonly workMs: number;
  /** How long a node may ignore heartbeat probes before a long call fails. See start-heartbeat.ts. */
  readonly goneMs: number;
}

/** The default timeouts. `silenceMs + pingMs` must be short enough to leave time for failover from a dead endpoint. */
export const defaultLimits: CallLimits = {
  dialMs: 5_000,
  silenceMs: 4_000,
  pingMs: 3_000,
  callMs: 10_000,
  outboundMs: 8_000,
  nodeMs: 30_000,
  listMs: 120_000,
  readyMs: 15_000,
  startMs: 75_000,
  workMs: 3_600_000,
  goneMs: 60_000,
};
