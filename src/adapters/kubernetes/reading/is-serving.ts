import type { Abortable } from "../../../health/probes.ts";
import { ApiFailure } from "../connection/api-failure.ts";
import { createCallApi } from "../connection/call-api.ts";
import { type Credentials, serverUrl } from "../connection/credentials.ts";
import type { RequestLimits } from "../connection/send-request.ts";

/** Unlike `/version`, this needs a valid certificate and etcd. */
export const probeRequest = { path: "/api/v1/nodes", query: { limit: "1" } };

/** Checks that one API server answers. No other server stands in for it. */
export async function isServing(
  address: string,
  credentials: Credentials,
  limits: RequestLimits,
  { signal }: Abortable,
) {
  const { hostname } = new URL(serverUrl(address));
  const access = async () => {
    const { kubeconfig, servers } = await credentials.access();
    const own = servers.filter(({ url }) => url.hostname === hostname);
    // Talos' firewall lets open connections go on, so only a new one shows that the port is still open.
    const withNewAgent = own.map((server) => ({ ...server, agent: server.createUnpooledAgent() }));
    return { kubeconfig, servers: withNewAgent };
  };

  try {
    const { status } = await createCallApi({ ...credentials, access }, limits)(probeRequest, { signal });
    return status === 200;
  } catch (error) {
    if (error instanceof ApiFailure) return false;
    throw error;
  }
}
