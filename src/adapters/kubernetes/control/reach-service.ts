import type { V1EndpointSlice } from "@kubernetes/client-node";
import type { CallService, ReachService } from "../../../operations/ports/notifier.ts";
import { attempt, refused } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll } from "../connection/rest.ts";

/**
 * Creates the function that calls each pod of a Service through the API server's proxy.
 *
 * The proxy for the Service itself would choose one pod at random.
 */
export function createServiceProxy(call: CallApi): ReachService {
  return (service, preferredPort, abortable) =>
    attempt(`reach the Service ${service}`, async () => {
      const [namespace, name] = service.split("/");
      const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
      const query = { labelSelector: `kubernetes.io/service-name=${name}` };
      const toPods = (slice: V1EndpointSlice) => listReady(slice, preferredPort);
      // A Service with IPv4 and IPv6 has each pod twice.
      const pods = new Set((await listAll(call, { path, query }, toPods, abortable)).flat());
      if (pods.size === 0) throw refused("it has no ready pod, or doesn't exist", "Check `service` in the settings.");

      return [...pods].map((pod) => callPod(call, `/api/v1/namespaces/${namespace}/pods/${pod}/proxy`, service));
    });
}

/** Lists the ready pods as `name:port`. */
function listReady({ ports, endpoints }: V1EndpointSlice, preferredPort: number): readonly string[] {
  const { port } = ports?.find((one) => one.port === preferredPort) ?? ports?.[0] ?? {};
  return (endpoints ?? []).flatMap(({ targetRef, conditions: { serving = true, terminating = false } = {} }) => {
    // `ready` is always true with `publishNotReadyAddresses`, which the Prometheus operator sets.
    const isReady = targetRef?.kind === "Pod" && serving && !terminating && port !== undefined;
    return isReady ? [`${encodeURIComponent(targetRef.name ?? "")}:${port}`] : [];
  });
}

function callPod(call: CallApi, proxyPath: string, service: string): CallService {
  return (request, abortable) =>
    attempt(`reach the Service ${service}`, () => call({ ...request, path: proxyPath + request.path }, abortable));
}
