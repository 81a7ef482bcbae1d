import { Agent, type AgentOptions } from "node:https";
import { connect } from "node:tls";
import { type ClusterRoute, chooseClusterProxy } from "../../../shared/proxy/choose-proxy.ts";
import { openTunnel } from "../../../shared/proxy/open-tunnel.ts";
import { withoutBrackets } from "../../../shared/proxy/parse-proxy.ts";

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
      .then((socket) => done?.(null, connect({ socket, host: target.host, secureContext, servername })))
      // Node ignores the socket after an error, but its type requires one.
      .catch((error: Error) => done?.(error, undefined as never));
    return undefined;
  };
  return agent;
}
