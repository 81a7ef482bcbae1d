/** Loads the kubeconfig on first use, and again after its certificate is rejected. */
import { isIP, isIPv6 } from "node:net";
import { createSecureContext, type SecureContext } from "node:tls";
import { UserError } from "../../../shared/errors.ts";
import type { ClusterRoute } from "../../../shared/proxy/choose-proxy.ts";
import { withoutBrackets } from "../../../shared/proxy/parse-proxy.ts";
import { type AgentRoute, createAgent } from "./create-agent.ts";
import { createLocator } from "./create-locator.ts";
import { type Kubeconfig, parseKubeconfig } from "./parse-kubeconfig.ts";
import type { RequestLimits } from "./send-request.ts";
import type { Server } from "./server.ts";

export interface NodeServers {
  /** Addresses or names of the control plane nodes. They are tried if the kubeconfig's server doesn't respond. */
  readonly servers: readonly string[];
  /** Asks a node that `servers` lists by name for its IP addresses. If unset, the runner must resolve the name. */
  readonly addressesOf?: (name: string, signal: AbortSignal) => Promise<readonly string[]>;
}

interface AccessOptions extends NodeServers {
  readonly route: ClusterRoute;
  readonly limits: RequestLimits;
}

export interface Access {
  readonly kubeconfig: string;
  /** The kubeconfig's own server comes first. */
  readonly servers: readonly Server[];
}

export interface Credentials {
  /** Returns the cached kubeconfig and servers. @throws UserError if the kubeconfig can't be fetched or used */
  access(): Promise<Access>;
  /** Discards the kubeconfig, unless another call has already replaced it. Pass the very object from `access`. */
  renew(refused: Access): void;
  close(): void;
}

const connectionsPerServer = 16;

/** Creates a cache for the kubeconfig, with a connection pool for each API server. */
export function createCredentials(kubeconfig: () => Promise<string>, options: AccessOptions): Credentials {
  let accessPromise: Promise<Access> | undefined;
  let loadedAccess: Access | undefined;

  const load = async () => {
    loadedAccess = accessOf(await kubeconfig(), options);
    return loadedAccess;
  };
  const access = () => {
    accessPromise ??= load().catch((error: unknown) => {
      // Don't cache a failure.
      accessPromise = undefined;
      throw error;
    });
    return accessPromise;
  };

  return {
    access,
    renew(refused) {
      if (loadedAccess !== refused) return;
      dropConnections(refused);
      loadedAccess = undefined;
      accessPromise = undefined;
    },
    close: () => loadedAccess && dropConnections(loadedAccess),
  };
}

function accessOf(text: string, { servers, addressesOf, route, limits }: AccessOptions): Access {
  const kubeconfig = parseKubeconfig(text);
  const secureContext = secureContextOf(kubeconfig);
  const open = (address: string) =>
    openServer(new URL(serverUrl(address)), kubeconfig, secureContext, { ...route, connectMs: limits.connectMs });

  const withLocator = (server: Server): Server => {
    const name = servers.find((one) => serverUrl(one) === server.url.href);
    const isAddress = isIP(withoutBrackets(server.url.hostname)) !== 0;
    if (name === undefined || isAddress || addressesOf === undefined) return server;

    const readAddresses = (signal: AbortSignal) => addressesOf(name, signal);
    return { ...server, locator: createLocator(server, { readAddresses, open, limits }) };
  };

  const urls = new Set([new URL(kubeconfig.server).href, ...servers.map(serverUrl)]);
  return { kubeconfig: text, servers: [...urls].map(open).map(withLocator) };
}

/** Creates the TLS context that all connections share, so that Node.js parses the certificates and key only once. */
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
  for (const { agent, locator } of servers) {
    agent.destroy();
    locator?.close();
  }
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
