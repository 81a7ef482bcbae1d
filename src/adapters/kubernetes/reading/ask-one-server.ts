/** Calls one specific API server, without failover. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable, KubernetesProbe } from "../../../health/probes.ts";
import { ApiFailure } from "../connection/api-failure.ts";
import { type CallApi, createCallApi } from "../connection/call-api.ts";
import { isUnresolved } from "../connection/classify-failure.ts";
import { type Credentials, serverUrl } from "../connection/credentials.ts";
import type { ApiRequest, ApiResponse, RequestLimits } from "../connection/send-request.ts";
import type { Server } from "../connection/server.ts";

/** A cheap request that tests a server. Unlike `/version`, it needs a valid certificate and a working etcd. */
export const probeRequest = { path: "/api/v1/nodes", query: { limit: "1" } };

export type ServerProbe = Pick<KubernetesProbe, "isServing" | "reachesEndpoint" | "admits">;

/** Creates the checks of a node's own API server, and of the cluster's endpoint. */
export function createServerProbe(credentials: Credentials, limits: RequestLimits): ServerProbe {
  const tryRequest = (choose: ServerFilter, request: ApiRequest, abortable: Abortable) =>
    ignoreApiFailure(createCallApi(withNewConnections(credentials, choose), limits)(request, abortable));

  return {
    isServing: async ({ address }, abortable) =>
      (await tryRequest(serverAt(address), probeRequest, abortable))?.status === 200,
    reachesEndpoint: async (abortable) => {
      const call = createCallApi(withNewConnections(credentials, clusterEndpoint), limits);
      try {
        return (await call(probeRequest, abortable)).status === 200;
      } catch (error) {
        if (!(error instanceof ApiFailure)) throw error;
        return isUnresolved(error.cause) ? "unresolved" : false;
      }
    },
    admits: async ({ address }, { user, group, path }, abortable) => {
      const headers = { "impersonate-user": user, ...(group && { "impersonate-group": group }) };
      const response = await tryRequest(serverAt(address), { path, query: { limit: "1" }, headers }, abortable);
      return response && isAdmitted(response);
    },
  };
}

/** Returns a client for the given node's API server. Without a node, the client uses any available server. */
export type CallVia = (server: Node | undefined) => CallApi;

export function createCallVia(anyServer: CallApi, credentials: Credentials, limits: RequestLimits): CallVia {
  return (server) =>
    server ? createCallApi(withNewConnections(credentials, serverAt(server.address)), limits) : anyServer;
}

type ServerFilter = (servers: readonly Server[]) => readonly Server[];

/** Selects the kubeconfig's own server, which is always the first. */
const clusterEndpoint: ServerFilter = (servers) => servers.slice(0, 1);

function serverAt(address: string): ServerFilter {
  const { hostname } = new URL(serverUrl(address));
  return (servers) => servers.filter(({ url }) => url.hostname === hostname);
}

/** Tells whether the impersonated user has access. Returns undefined if the response is inconclusive. */
function isAdmitted({ status, text }: ApiResponse): boolean | undefined {
  // A refusal to impersonate concerns our own permissions, not those of the impersonated user.
  if (status === 403) return text.includes("cannot impersonate") ? undefined : false;
  // 404 counts as access, because the server only looks for an object after authorizing the request.
  return status === 200 || status === 404 ? true : undefined;
}

/**
 * Limits the credentials to the chosen servers, and disables connection pooling.
 * Only a new connection proves that the port is open, because Talos' firewall accepts established connections.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/nftables_chain_config.go.
 *
 * A 401 doesn't renew the kubeconfig, because `renew` ignores this copy of the access. Otherwise, each probe of a
 * broken server would close the pooled connections, including the lock's. Calls through the pool do renew it.
 */
function withNewConnections(credentials: Credentials, choose: ServerFilter): Credentials {
  const access = async () => {
    const { kubeconfig, servers } = await credentials.access();
    return { kubeconfig, servers: choose(servers).map(unpooled) };
  };
  return { ...credentials, access };
}

function unpooled(server: Server): Server {
  const { locator } = server;
  if (locator === undefined) return { ...server, agent: server.createUnpooledAgent() };
  return { ...server, locator: { ...locator, find: () => locator.find().then(unpooled) } };
}

function ignoreApiFailure(response: Promise<ApiResponse>): Promise<ApiResponse | undefined> {
  return response.catch((error: unknown) => {
    if (error instanceof ApiFailure) return undefined;
    throw error;
  });
}
