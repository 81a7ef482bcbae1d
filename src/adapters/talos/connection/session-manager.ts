/** The HTTP/2 connection to one endpoint. It has large windows, and pings only while a response is overdue. */

import { type ClientHttp2Stream, constants, type Http2Session } from "node:http2";
import { isIP, type Socket } from "node:net";
import { connect, type SecureContext, type TLSSocket } from "node:tls";
import { Http2SessionManager } from "@connectrpc/connect-node";
import type { Endpoint } from "../talosconfig/parse-endpoint.ts";
import type { CallLimits } from "./call-limits.ts";
import { readByEvents } from "./read-by-events.ts";

/** The HTTP/2 flow control window. With the default of 64 KiB and 50 ms of latency, 100 MB would take minutes. */
const windowBytes = 8 * 1024 * 1024;
/** A session's memory limit. Node.js refuses new streams while the buffered data exceeds the limit. */
const memoryMegabytes = 64;

/** Go's gRPC servers disconnect after the third ping without data within five minutes, so later pings are slow. */
const maxQuickPings = 2;
const slowPingIntervalMs = 5 * 60_000 + 1_000;

/** The error code for an endpoint that doesn't respond to a ping. */
export const silentPeerCode = "ERR_TALOS_PEER_SILENT";

class SilentPeerError extends Error {
  readonly code = silentPeerCode;
}

export interface SessionOptions {
  readonly limits: CallLimits;
  readonly createConnection: () => TLSSocket;
}

/** Manages an HTTP/2 session with a large window, and pings the endpoint when a call goes silent. */
export class SessionManager extends Http2SessionManager {
  /** Whether the endpoint sent anything after the TLS handshake. It doesn't if it rejects our certificate. */
  authenticated = false;
  readonly #limits: CallLimits;
  #latestSession: Http2Session | undefined;
  readonly #configuredSessions = new WeakSet<Http2Session>();
  readonly #awaitingPingResponse = new WeakSet<Http2Session>();
  readonly #pingsSinceData = new WeakMap<Http2Session, number>();
  readonly #pingTimers = new WeakMap<ClientHttp2Stream, NodeJS.Timeout>();

  constructor(url: string, { limits, createConnection }: SessionOptions) {
    super(
      url,
      {},
      {
        maxSessionMemory: memoryMegabytes,
        settings: { initialWindowSize: windowBytes, enablePush: false },
        createConnection,
      },
    );
    this.#limits = limits;
  }

  isConnected(): boolean {
    const state = this.state();
    const isClosing =
      this.#latestSession !== undefined && (this.#latestSession.closed || this.#latestSession.destroyed);
    return (state === "open" || state === "idle") && !isClosing;
  }

  override async request(
    ...[method, path, headers, options]: Parameters<Http2SessionManager["request"]>
  ): Promise<ClientHttp2Stream> {
    // Node's default omits the brackets around an IPv6 address.
    const withAuthority = { ":authority": new URL(this.authority).host, ...headers };
    const stream = await super.request(method, path, withAuthority, options);

    const { session } = stream;
    if (session !== undefined) this.#watch(stream, session);
    return readByEvents(stream);
  }

  override notifyResponseByteRead(stream: ClientHttp2Stream): void {
    super.notifyResponseByteRead(stream);
    this.#onData(stream);
  }

  #watch(stream: ClientHttp2Stream, session: Http2Session): void {
    this.#latestSession = session;
    if (!this.#configuredSessions.has(session)) {
      this.#configuredSessions.add(session);
      session.setLocalWindowSize(windowBytes);
      // The manager stops listening to sessions that it has dropped. Their errors must not crash the process.
      session.on("error", () => {});
      session.once("remoteSettings", () => {
        this.authenticated = true;
      });
    }

    this.#schedulePing(stream, session);
    stream.once("response", () => this.#onData(stream));
    stream.once("close", () => clearTimeout(this.#pingTimers.get(stream)));
  }

  #onData(stream: ClientHttp2Stream): void {
    if (stream.session === undefined || stream.closed) return;
    this.#pingsSinceData.delete(stream.session);
    this.#schedulePing(stream, stream.session);
  }

  #schedulePing(stream: ClientHttp2Stream, session: Http2Session): void {
    clearTimeout(this.#pingTimers.get(stream));

    const countPings = () => this.#pingsSinceData.get(session) ?? 0;
    const pingsBefore = countPings();
    const waitMs = pingsBefore < maxQuickPings ? this.#limits.silenceMs : slowPingIntervalMs;
    const timer = setTimeout(() => {
      if (stream.closed) return;
      // The limit applies to the whole session, so other streams may have used it up during the wait.
      const isLimitUsedUp = countPings() > pingsBefore && countPings() >= maxQuickPings;
      if (!isLimitUsedUp) this.#ping(session);
      this.#schedulePing(stream, session);
    }, waitMs);
    this.#pingTimers.set(stream, timer.unref());
  }

  /** Pings the endpoint, and destroys the session if it doesn't answer. Sends one ping at a time. */
  #ping(session: Http2Session): void {
    if (session.destroyed || this.#awaitingPingResponse.has(session)) return;
    this.#awaitingPingResponse.add(session);
    this.#pingsSinceData.set(session, (this.#pingsSinceData.get(session) ?? 0) + 1);

    const pingTimeout = setTimeout(
      () => session.destroy(new SilentPeerError("no response to a ping"), constants.NGHTTP2_CANCEL),
      this.#limits.pingMs,
    );
    session.ping(() => {
      clearTimeout(pingTimeout);
      this.#awaitingPingResponse.delete(session);
    });
  }
}

/**
 * Returns a function that opens verified TLS connections to the endpoint.
 * The first connection uses `socket`, if given. With a proxy, later calls throw, and the channel must dial again.
 */
export function tlsConnector(
  { host, port, proxy }: Endpoint,
  { secureContext, socket }: { readonly secureContext: SecureContext; readonly socket: Socket | undefined },
): () => TLSSocket {
  let unusedSocket = socket;
  // SNI doesn't allow IP addresses. Node checks those against the certificate through `host`.
  const servername = isIP(host) === 0 ? { servername: host } : {};
  return () => {
    const target = unusedSocket === undefined || unusedSocket.destroyed ? { port } : { socket: unusedSocket };
    const wouldBypassProxy = proxy !== undefined && "port" in target;
    if (wouldBypassProxy) throw new Error("the proxy connection was closed");
    unusedSocket = undefined;
    return connect({ ...target, ...servername, host, secureContext, ALPNProtocols: ["h2"] });
  };
}
