/** A channel is the single connection that all calls through one endpoint share. */
import type { Socket } from "node:net";
import type { SecureContext, TLSSocket } from "node:tls";
import { connect } from "node:tls";
import type { Transport } from "@connectrpc/connect";
import { createGrpcTransport } from "@connectrpc/connect-node";
import { isUnknownAuthority } from "../../../shared/network/certificate-errors.ts";
import { openTunnel } from "../../../shared/proxy/open-tunnel.ts";
import { SilentProxyError } from "../../../shared/proxy/proxy-error.ts";
import type { Endpoint } from "../talosconfig/parse-endpoint.ts";
import { errorCodes } from "./call-failure.ts";
import type { CallLimits } from "./call-limits.ts";
import type { AheadConnection } from "./dial-ahead.ts";
import { SessionManager, type SessionOptions, tlsConnector } from "./session-manager.ts";

export interface Channel {
  readonly endpoint: Endpoint;
  /** Reuses the open connection, or dials. Throws DialError. */
  open(): Promise<Connection>;
  close(): void;
}

export interface Connection {
  readonly transport: Transport;
  /** The raw HTTP/2 sessions, for calls that bypass the gRPC transport for speed. */
  readonly sessions: SessionManager;
}

/** Reports that no connection to an endpoint could be opened. */
export class DialError extends Error {
  override readonly name = "DialError";
  /** `silent` means that connecting timed out. */
  readonly reason: "silent" | "failed" | "maintenance";

  constructor(reason: DialError["reason"], endpoint: Endpoint, options?: ErrorOptions) {
    super(`no connection to ${endpoint.label}: ${reason}`, options);
    this.reason = reason;
  }
}

/** The largest gRPC message. gRPC's default is only 4 MiB. See Talos v1.13.9, pkg/machinery/constants/constants.go. */
const maxMessageBytes = 32 * 1024 * 1024;

export interface ChannelOptions {
  readonly limits: CallLimits;
  /** Called for each dial, to pick up a renewed certificate. */
  readonly secureContext: () => Promise<SecureContext>;
  /** A TCP connection that was opened in advance, for the first dial. */
  readonly ahead: AheadConnection | undefined;
}

/** Creates the channel to one endpoint. It dials on first use, and concurrent calls share that dial. */
export function createChannel(endpoint: Endpoint, { limits, secureContext, ahead }: ChannelOptions): Channel {
  let current: Connection | undefined;
  let pendingDial: Promise<Connection> | undefined;
  let recentTimeout: { readonly until: number; readonly error: DialError } | undefined;

  /** Remembers a dial timeout, so that the next calls fail fast instead of waiting for the same timeout. */
  function rememberTimeout(error: DialError): DialError {
    recentTimeout = { until: performance.now() + 2 * limits.dialMs, error };
    return error;
  }

  async function dialProxy(proxy: string): Promise<Socket> {
    try {
      return await openTunnel(proxy, endpoint, limits.dialMs);
    } catch (cause) {
      const error = new DialError("failed", endpoint, { cause });
      throw cause instanceof SilentProxyError ? rememberTimeout(error) : error;
    }
  }

  async function dial(): Promise<Connection> {
    if (recentTimeout !== undefined && performance.now() < recentTimeout.until) throw recentTimeout.error;

    const context = await secureContext();
    const socket = endpoint.proxy === undefined ? ahead?.take() : await dialProxy(endpoint.proxy);
    const connector = tlsConnector(endpoint, { secureContext: context, socket });
    const connection = createConnection(endpoint, { limits, createConnection: connector });
    // Set this before connecting, so that `close` can abort the dial.
    current = connection;

    const state = await settledWithin(connection.sessions.connect(), limits.dialMs);
    if (state === "error") throw await dialErrorOf(endpoint, connection.sessions.error(), limits);
    if (state === undefined) {
      connection.sessions.abort();
      throw rememberTimeout(new DialError("silent", endpoint));
    }
    return connection;
  }

  return {
    endpoint,
    async open() {
      if (current?.sessions.isConnected()) return current;
      pendingDial ??= dial().finally(() => {
        pendingDial = undefined;
      });
      return pendingDial;
    },
    close: () => current?.sessions.abort(),
  };
}

/** Creates a gRPC transport and its HTTP/2 session manager, without connecting yet. */
export function createConnection(endpoint: Endpoint, options: SessionOptions): Connection {
  const baseUrl = `https://${endpoint.label}`;
  const sessions = new SessionManager(baseUrl, options);
  const transport = createGrpcTransport({
    baseUrl,
    sessionManager: sessions,
    acceptCompression: [],
    readMaxBytes: maxMessageBytes,
    writeMaxBytes: maxMessageBytes,
    defaultTimeoutMs: options.limits.callMs,
  });
  return { transport, sessions };
}

async function dialErrorOf(endpoint: Endpoint, cause: unknown, limits: CallLimits): Promise<DialError> {
  const hasUnknownCa = errorCodes(cause).some(isUnknownAuthority);
  const isMaintenance = hasUnknownCa && (await isInMaintenance(endpoint, { limitMs: limits.dialMs }));
  return new DialError(isMaintenance ? "maintenance" : "failed", endpoint, { cause });
}

/** Waits for the promise. Returns undefined on timeout. */
async function settledWithin<Value>(promise: Promise<Value>, limitMs: number): Promise<Value | undefined> {
  const { promise: timeout, resolve } = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => resolve(undefined), limitMs);
  try {
    return await Promise.race([promise, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

/** The certificate's common name in maintenance mode. See Talos v1.13.9, pkg/machinery/constants/constants.go. */
const maintenanceName = "maintenance-service.talos.dev";

/**
 * Tells whether the endpoint is in maintenance mode.
 * Only reads the certificate, so it is safe to skip verification.
 */
export async function isInMaintenance(endpoint: Endpoint, { limitMs }: { readonly limitMs: number }): Promise<boolean> {
  const socket = await dialUnverified(endpoint, limitMs);
  if (typeof socket === "string") return false;

  const isMaintenance = hasMaintenanceName(socket);
  socket.destroy();
  return isMaintenance;
}

/** Tells whether the peer's certificate has the name of maintenance mode. Anyone can issue such a certificate. */
export const hasMaintenanceName = (socket: TLSSocket) => socket.getPeerCertificate().subject?.CN === maintenanceName;

/** Opens a TLS connection without verifying the peer. On failure, returns a reason such as "doesn't respond". */
export async function dialUnverified({ host, port, proxy }: Endpoint, limitMs: number): Promise<TLSSocket | string> {
  const tunnel =
    proxy === undefined ? undefined : await openTunnel(proxy, { host, port }, limitMs).catch((error: Error) => error);
  if (tunnel instanceof Error) return `cannot be reached: ${tunnel.message}`;

  const { promise, resolve } = Promise.withResolvers<TLSSocket | undefined>();
  const socket = connect({ host, port, socket: tunnel, ALPNProtocols: ["h2"], rejectUnauthorized: false }, () =>
    resolve(socket),
  );
  socket.on("error", () => resolve(undefined)).once("close", () => resolve(undefined));

  const connected = await settledWithin(promise, limitMs);
  if (connected === undefined) socket.destroy();
  return connected ?? "doesn't respond";
}
