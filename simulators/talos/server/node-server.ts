/** A node's API endpoint. It keeps its address while certificates and faults change. */

import type { EventEmitter } from "node:events";
import {
  createServer,
  type Http2ServerRequest,
  type Http2ServerResponse,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { Socket } from "node:net";
import { createServer as createTlsServer, type Server, type TLSSocket } from "node:tls";
import { type Listener, reopen } from "./bind-listeners.ts";
import { drain } from "./drain.ts";
import type { Fault } from "./faults.ts";
import type { Packet } from "./firewall.ts";
import { sendInBursts } from "./send-in-bursts.ts";

export interface TlsMaterial {
  readonly certificate: string;
  readonly key: string;
  /** The CAs for client certificates. Undefined in maintenance mode, which doesn't request one. */
  readonly clientAuthority: string | undefined;
}

export interface IncomingCall {
  readonly request: Http2ServerRequest;
  readonly response: Http2ServerResponse;
  /** The organizations in the client certificate. */
  readonly roles: readonly string[];
}

export interface NodeServerOptions {
  readonly listener: Listener;
  readonly tls: () => TlsMaterial;
  readonly isUnary: (method: string) => boolean;
  /** Calls `deliver` once the firewall accepts a packet of the socket. */
  readonly filter: (socket: Socket, connection: Packet["connection"], deliver: () => void) => void;
  readonly onCall: (call: IncomingCall) => void;
}

/** The window size of Talos' own client, so that large responses aren't throttled. */
const streamWindow = 65_535 * 32;

export class NodeServer {
  readonly #options: NodeServerOptions;
  readonly #sockets = new Set<Socket>();
  readonly #sessions = new Set<ServerHttp2Session>();
  readonly #unaryCalls = new Set<ServerHttp2Stream>();
  /** Created on the first connection, because most nodes of a large fleet never get one. */
  #tls: Server | undefined;
  #fault: Fault | undefined;
  #down = false;

  constructor(options: NodeServerOptions) {
    this.#options = options;
    options.listener.server.on("connection", (socket) => this.#accept(socket));
  }

  get fault(): Fault | undefined {
    return this.#fault;
  }

  /** Pass undefined to clear the fault. Only a slow or silent server keeps its connections. */
  async setFault(fault: Fault | undefined): Promise<void> {
    this.#fault = fault;
    if (fault?.kind !== "slow" && fault?.kind !== "hang") this.reloadTls();
    await this.#listenOrNot();
  }

  /** Closes the port and all connections. Responses that are being sent are delivered first. */
  async setDown(down: boolean): Promise<void> {
    this.#down = down;
    await this.#listenOrNot();
    await this.renewTls();
  }

  /** Loads new certificates. Open connections close after their responses are delivered. */
  async renewTls(): Promise<void> {
    if (this.#sockets.size > 0) await drain([...this.#sessions], [...this.#unaryCalls]);
    this.reloadTls();
  }

  /** Loads new certificates and drops open connections. */
  reloadTls(): void {
    this.#dropConnections();
    this.#tls = undefined;
  }

  async #listenOrNot(): Promise<void> {
    const { listener } = this.#options;
    const wanted = !this.#down && this.#fault?.kind !== "refuse";
    if (wanted && !listener.server.listening) await reopen(listener);
    if (wanted || !listener.server.listening) return;
    // The callback runs only after the last connection closes.
    listener.server.close();
  }

  #accept(socket: Socket): void {
    trackUntilClosed(socket, this.#sockets);
    socket.on("error", () => undefined);
    if (this.#fault?.kind === "hang") return;
    this.#options.filter(socket, "new", () => {
      if (socket.destroyed) return;
      this.#tls ??= this.#createTls();
      this.#tls.emit("connection", socket);
    });
  }

  #dropConnections(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
  }

  #createTls(): Server {
    const { certificate, key, clientAuthority } = this.#options.tls();
    return createTlsServer({
      cert: certificate,
      key,
      minVersion: "TLSv1.2",
      ALPNProtocols: ["h2"],
      ...(clientAuthority === undefined ? {} : { ca: clientAuthority, requestCert: true, rejectUnauthorized: true }),
    }).on("secureConnection", (socket) => this.#serve(socket));
  }

  #serve(socket: TLSSocket): void {
    const roles = [socket.getPeerCertificate().subject?.O ?? []].flat();
    const server = createServer({ settings: { initialWindowSize: streamWindow }, maxOutstandingPings: 1_000 });
    server.on("session", (session) => session.setLocalWindowSize(streamWindow));
    server.on("session", (session) => trackUntilClosed(session, this.#sessions));
    server.on("sessionError", () => undefined);
    // grpc-go measures the bandwidth with a ping when data arrives. So clients write while they read responses.
    // That tests our client, so the connections between simulated nodes do without it.
    if (!roles.includes("os:impersonator")) server.on("stream", ({ session }) => session?.ping(() => undefined));
    server.on("request", (request, response) => {
      // With a fast clock, the machine can boot again before its old connections have closed.
      if (this.#down) return;
      if (this.#options.isUnary(request.url)) trackUntilClosed(response.stream, this.#unaryCalls);
      this.#options.onCall({ request, response, roles });
    });
    server.emit(
      "connection",
      sendInBursts(socket, (deliver) => this.#options.filter(socket, "established", deliver)),
    );
  }
}

function trackUntilClosed<Item extends EventEmitter>(item: Item, open: Set<Item>): void {
  open.add(item);
  item.once("close", () => open.delete(item));
}
