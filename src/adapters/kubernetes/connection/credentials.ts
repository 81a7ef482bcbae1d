/** Loads the kubeconfig on first use, and again after its certificate is rejected. */
import type { Agent } from "node:https";
import { isIP, isIPv6 } from "node:net";
import { createSecureContext, type SecureContext } from "node:tls";
import { UserError } from "../../../shared/errors.ts";
import { withoutBrackets } from "../../../shared/proxy/parse-proxy.ts";
import { type AgentRoute, createAgent } from "./create-agent.ts";
import { type Kubeconfig, parseKubeconfig } from "./parse-kubeconfig.ts";

export interface Server {
  readonly url: URL;
  /** `10.0.0.11:6443` */
  readonly label: string;
  readonly agent: Agent;
  /** Creates an agent that opens a new connection for each request. */
  readonly createUnpooledAgent: () => Agent;
  readonly headers: Readonly<Record<string, string>>;
}

export interface Access {
  readonly kubeconfig: string;
  /** The kubeconfig's own server comes first. */
  readonly servers: readonly Server[];
}

export interface Credentials {
  /** @throws UserError if the kubeconfig can't be fetched or used */
  access(): Promise<Access>;
  /** Discards the kubeconfig, unless another call has already replaced it. */
  renew(refused: Access): void;
  close(): void;
}

const connectionsPerServer = 16;

/** Creates a cache for the kubeconfig, with a connection pool for each API server. */
export function createCredentials(
  kubeconfig: () => Promise<string>,
  servers: readonly string[],
  route: AgentRoute,
): Credentials {
  let current: Promise<Access> | undefined;
  let latest: Access | undefined;

  const load = async () => {
    latest = accessOf(await kubeconfig(), servers, route);
    return latest;
  };
  const access = () => {
    current ??= load().catch((error: unknown) => {
      // Don't cache a failure.
      current = undefined;
      throw error;
    });
    return current;
  };

  return {
    access,
    renew(refused) {
      if (latest !== refused) return;
      dropConnections(refused);
      latest = undefined;
      current = undefined;
    },
    close: () => latest && dropConnections(latest),
  };
}

function accessOf(text: string, servers: readonly string[], route: AgentRoute): Access {
  const kubeconfig = parseKubeconfig(text);
  const urls = new Set([new URL(kubeconfig.server).href, ...servers.map(serverUrl)]);
  const secureContext = secureContextOf(kubeconfig);
  return {
    kubeconfig: text,
    servers: [...urls].map((url) => openServer(new URL(url), kubeconfig, secureContext, route)),
  };
}

/** All connections share the context. Without one, Node.js parses the certificates and the key for each connection. */
function secureContextOf({ authorities, certificate, key }: Kubeconfig): SecureContext {
  try {
    return createSecureContext({ ca: authorities, cert: certificate, key, minVersion: "TLSv1.2" });
  } catch (error) {
    throw new UserError("Cannot use the kubeconfig: its certificates or its key cannot be read", {
      code: "kubernetes_failed",
      cause: error,
    });
  }
}

function openServer(
  url: URL,
  { serverName, token }: Kubeconfig,
  secureContext: SecureContext,
  route: AgentRoute,
): Server {
  const host = withoutBrackets(url.hostname);
  // SNI doesn't allow IP addresses. Node checks those against the certificate through `host`.
  const servername = serverName ?? (isIP(host) === 0 ? host : "");

  return {
    url,
    label: url.host,
    agent: createAgent(url, { secureContext, servername, keepAlive: true, maxSockets: connectionsPerServer }, route),
    createUnpooledAgent: () => createAgent(url, { secureContext, servername }, route),
    headers: token ? { authorization: `Bearer ${token}` } : {},
  };
}

function dropConnections({ servers }: Access): void {
  for (const { agent } of servers) agent.destroy();
}

const apiPort = 6443;

/** Turns `10.0.0.11`, `10.0.0.11:6443`, `fd00::11` or `node.example.com` into an API server's URL. Keeps a URL. */
export function serverUrl(address: string): string {
  if (address.includes("://")) return new URL(address).href;

  const host = isIPv6(address) ? `[${address}]` : address;
  const url = new URL(`https://${host}`);
  // `url.port` is also empty for 443.
  const hasPort = /:\d+(\/|$)/.test(host);
  if (!hasPort) url.port = String(apiPort);
  return url.href;
}
