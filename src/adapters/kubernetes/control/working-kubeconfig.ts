import type { Abortable } from "../../../health/probes.ts";
import type { AdminKubeconfig } from "../../../operations/ports/kubernetes-control.ts";
import type { ClusterRoute } from "../../../shared/proxy/choose-proxy.ts";
import { ApiRefusal, attempt } from "../connection/api-failure.ts";
import { classifyAttempts, classifyCredentialFailure, type FailedAttempt } from "../connection/classify-failure.ts";
import type { Credentials } from "../connection/credentials.ts";
import { parseKubeconfig, withServer } from "../connection/parse-kubeconfig.ts";
import { type RequestLimits, sendRequest } from "../connection/send-request.ts";
import { probeRequest } from "../reading/ask-one-server.ts";

/** Returns a kubeconfig for the first API server that works. A virtual IP may only exist after the CNI is installed. */
export function workingKubeconfig(
  credentials: Credentials,
  { limits, route }: { readonly limits: RequestLimits; readonly route: ClusterRoute },
  { signal }: Abortable,
): Promise<AdminKubeconfig> {
  return attempt("get a working kubeconfig", async () => {
    const { kubeconfig, servers } = await credentials.access().catch((error: unknown) => {
      throw classifyCredentialFailure(error);
    });
    const parsed = parseKubeconfig(kubeconfig);
    // A kubeconfig has no value for "no proxy".
    const proxyUrl = route.proxyUrl === "direct" ? undefined : route.proxyUrl;

    const tries: FailedAttempt[] = [];
    let refusal: ApiRefusal | undefined;
    for (const server of servers) {
      const response = await sendRequest(server, probeRequest, { limits, signal }).catch((error: unknown) => {
        signal.throwIfAborted();
        tries.push({ server, error });
      });

      const isClusterEndpoint = server === servers[0];
      const url = isClusterEndpoint ? parsed.server : server.url.origin;
      if (response?.status === 200) {
        // Only the kubeconfig gets the IP address, which may be a secret. `server` is displayed, so it keeps the name.
        const resolvedUrl = (await server.locator?.find())?.url.origin ?? url;
        return { text: withServer(kubeconfig, resolvedUrl, proxyUrl), server: url, endpoint: parsed.server };
      }
      if (response) refusal = new ApiRefusal(response);
    }

    throw refusal ?? classifyAttempts(tries, limits);
  });
}
