/** One endpoint and the one connection that all calls through it share. */
import type { SecureContext, TLSSocket } from "node:tls";
import { connect } from "node:tls";
import type { Transport } from "@connectrpc/connect";
import { createGrpcTransport } from "@connectrpc/connect-node";
import { isUnknownAuthority } from "../../../shared/network.ts";
import type { Endpoint } from "../talosconfig/parse-talosconfig.ts";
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
  /** For calls that bypass the transport for speed. */
  readonly sessions: SessionManager;
}

/** Reports that no connection to an endpoint could be opened. */
export class DialError extends Error {
  override readonly name = "DialError";
  readonly reason: "silent" | "failed" | "maintenance";

  constructor(reason: DialError["reason"], endpoint: Endpoint, options?: ErrorOptions) {
    super(`no connection to ${endpoint.label}: ${reason}`, options);
    this.reason = reason;
  }
}

/** The same limit as in Talos. Nodes can send more than gRPC's default of 4 MiB. */
const messageBytes = 32 * 1024 * 1024;

export interface ChannelOptions {
  readonly limits: CallLimits;
  /** Called for each dial, to pick up a renewed certificate. */
  readonly secureContext: () => Promise<SecureContext>;
  /** Used by the first dial. */
  readonly ahead: AheadConnection | undefined;
}

/** Creates the channel to one endpoint. It dials on first use, and concurrent calls share that dial. */
export function createChannel(endpoint: Endpoint, { limits, secureContext, ahead }: ChannelOptions): Channel {
  let current: Connection | undefined;
  let dialling: Promise<Connection> | undefined;
  let silentUntil = 0;

  async function dial(): Promise<Connection> {
    if (performance.now() < silentUntil) throw new DialError("silent", endpoint);

    const connector = tlsConnector(endpoint, { secureContext: await secureContext(), socket: ahead?.take() });
    const dialled = createConnection(endpoint, { limits, createConnection: connector });
    current = dialled;

    const state = await settledWithin(dialled.sessions.connect(), limits.dialMs);
    if (state === "error") throw await dialErrorOf(endpoint, dialled.sessions.error(), limits);
    if (state === undefined) {
      dialled.sessions.abort();
      // Let the next calls fail fast instead of waiting for the same timeout.
      silentUntil = performance.now() + 2 * limits.dialMs;
      throw new DialError("silent", endpoint);
    }
    return dialled;
  }

  return {
    endpoint,
    async open() {
      if (current?.sessions.isConnected()) return current;
      dialling ??= dial().finally(() => {
        dialling = undefined;
      });
      return dialling;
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
    readMaxBytes: messageBytes,
    writeMaxBytes: messageBytes,
    defaultTimeoutMs: options.limits.callMs,
  });
  return { transport, sessions };
}

async function dialErrorOf(endpoint: Endpoint, cause: unknown, limits: CallLimits): Promise<DialError> {
  const foreign = errorCodes(cause).some(isUnknownAuthority);
  const maintenance = foreign && (await isInMaintenance(endpoint, { limitMs: limits.dialMs }));
  return new DialError(maintenance ? "maintenance" : "failed", endpoint, { cause });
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

/** The certificate name of a node in maintenance mode. */
const maintenanceName = "maintenance-service.talos.dev";

/**
 * Tells whether the endpoint is in maintenance mode.
 * Only reads the certificate, so it is safe to skip verification.
 */
export async function isInMaintenance(endpoint: Endpoint, { limitMs }: { readonly limitMs: number }): Promise<boolean> {
  const socket = await dialUnverified(endpoint, limitMs);
  const isMaintenance = socket !== undefined && hasMaintenanceName(socket);
  socket?.destroy();
  return isMaintenance;
}

/** Tells whether the peer's certificate has the name of maintenance mode. Anyone can issue such a certificate. */
export const hasMaintenanceName = (socket: TLSSocket) => socket.getPeerCertificate().subject?.CN === maintenanceName;

/** Opens a TLS connection without verifying the peer. Returns undefined if that fails or times out. */
export async function dialUnverified({ host, port }: Endpoint, limitMs: number): Promise<TLSSocket | undefined> {
  const { promise, resolve } = Promise.withResolvers<TLSSocket | undefined>();
  const socket = connect({ host, port, ALPNProtocols: ["h2"], rejectUnauthorized: false }, () => resolve(socket));
  socket.on("error", () => resolve(undefined)).once("close", () => resolve(undefined));

  const connected = await settledWithin(promise, limitMs);
  if (connected === undefined) socket.destroy();
  return connected;
}
