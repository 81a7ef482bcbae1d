/**
 * Tests with new connections whether the next run can reach a node. Talos' firewall accepts established connections.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/nftables_chain_config.go.
 */
import type { Node } from "../../../desired/cluster/cluster.ts";
import { type CallNode, ignoreFailedCall } from "../connection/call-node.ts";
import type { Endpoint } from "../talosconfig/parse-endpoint.ts";
import { hostnameCall } from "./node-calls.ts";

export interface Dialler {
  readonly endpoints: readonly Endpoint[];
  /** Runs `use` with new connections to the endpoints, and closes the connections afterward. */
  withNew<Value>(endpoints: readonly Endpoint[], use: (call: CallNode) => Promise<Value>): Promise<Value>;
}

/**
 * Finds the endpoints that lead to the node itself, including DNS names and virtual IPs, and accept a new connection.
 * Returns their labels as `own`. `hasUnreachable` is true if a candidate endpoint was unreachable.
 */
export async function findEndpointsOf(node: Node, hostname: string, dialler: Dialler, signal: AbortSignal) {
  // A worker forwards no calls, so it is an endpoint only for itself.
  const candidates = dialler.endpoints.filter(({ host }) => node.role === "controlplane" || host === node.address);
  const hostnames = await Promise.all(candidates.map((endpoint) => askEndpoint(node, endpoint, dialler, signal)));
  const own = candidates.filter((_, index) => hostnames[index] === hostname).map(({ label }) => label);
  return { own, hasUnreachable: hostnames.includes(undefined) };
}

/** Checks that each endpoint in `labels` accepts a new connection, and that a new run would reach the node. */
export async function acceptsConnection(node: Node, labels: readonly string[], dialler: Dialler, signal: AbortSignal) {
  const own = dialler.endpoints.filter(({ label }) => labels.includes(label));
  const others = dialler.endpoints.filter(({ label }) => !labels.includes(label));

  const hostnames = await Promise.all([
    ...own.map((endpoint) => askEndpoint(node, endpoint, dialler, signal)),
    askHostname(node, [...own, ...others], dialler, signal),
  ]);
  return !hostnames.includes(undefined);
}

/** Reads the hostname of whichever node is at the endpoint. A call to the endpoint's own address isn't forwarded. */
function askEndpoint(node: Node, endpoint: Endpoint, dialler: Dialler, signal: AbortSignal) {
  return askHostname({ ...node, address: endpoint.host }, [endpoint], dialler, signal);
}

/** Reads the node's hostname over new connections. Returns undefined if the call fails. */
async function askHostname(node: Node, endpoints: readonly Endpoint[], { withNew }: Dialler, signal: AbortSignal) {
  const ask = (call: CallNode) => call(node, { ...hostnameCall, neededRole: "os:reader" }, { signal });
  return withNew(endpoints, ask).catch(ignoreFailedCall);
}
