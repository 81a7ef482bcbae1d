import { once } from "node:events";
import { Agent, type AgentOptions } from "node:https";
import { connect, type TLSSocket } from "node:tls";
import { type ClusterRoute, chooseClusterProxy } from "../../../shared/proxy/choose-proxy.ts";
import { openTunnel } from "../../../shared/proxy/open-tunnel.ts";
import { withoutBrackets } from "../../../shared/proxy/parse-proxy.ts";
import { codedError, connectTimeoutCode } from "./send-request.ts";

export interface AgentRoute extends ClusterRoute {
  /** The timeout for opening a connection through a proxy. */
  readonly connectMs: number;
}

/** Creates a pool of TLS connections to one API server. They go through a proxy if the route has one for it. */
export function createAgent(url: URL, options: AgentOptions, route: AgentRoute): Agent {
  const agent = new Agent(options);
  const target = { host: withoutBrackets(url.hostname), port: Number(url.port || 443) };
  const proxy = chooseClusterProxy(target, route);
  if (proxy === undefined) return agent;

  const { secureContext, servername } = options;
  agent.createConnection = (_, done) => {
    openTunnel(proxy, target, route.connectMs)
      .then((socket) => finishHandshake(connect({ socket, host: target.host, secureContext, servername }), route))
      .then((socket) => done?.(null, socket))
      // Node ignores the socket after an error, but its type requires one.
      .catch((error: Error) => done?.(error, undefined as never));
    return undefined;
  };
  return agent;
}

/** Node.js 26 drops a connected socket that has unread data, and would count the server's part of a handshake as such. */
async function finishHandshake(socket: TLSSocket, { connectMs }: AgentRoute): Promise<TLSSocket> {
  const timer = setTimeout(() => socket.destroy(codedError(connectTimeoutCode)), connectMs);
  await once(socket, "secureConnect").finally(() => clearTimeout(timer));
  return socket;
}
