/** Talos' firewall lets open connections go on. Only a new one shows whether the next run can reach a node. */
import type { Node } from "../../../desired/cluster/cluster.ts";
import { type CallNode, NodeCallError } from "../connection/call-node.ts";
import type { Endpoint } from "../talosconfig/parse-talosconfig.ts";
import { hostnameCall } from "./node-calls.ts";

export interface Dialler {
  readonly endpoints: readonly Endpoint[];
  /** Connects anew to these endpoints, and closes the connections when `use` has ended. */
  withNew<Value>(endpoints: readonly Endpoint[], use: (call: CallNode) => Promise<Value>): Promise<Value>;
}

/** Finds the endpoints at which the node itself accepts a new connection. A name or a virtual IP can lead there too. */
export async function findEndpointsOf(node: Node, hostname: string, dialler: Dialler, signal: AbortSignal) {
  // A worker forwards no calls, so it is an endpoint only for itself.
  const candidates = dialler.endpoints.filter(({ host }) => node.role === "controlplane" || host === node.address);
  const answers = await Promise.all(candidates.map((endpoint) => askEndpoint(node, endpoint, dialler, signal)));
  const own = candidates.filter((_, index) => answers[index] === hostname).map(({ label }) => label);
  return { own, hasSilent: answers.includes(undefined) };
}

/** Checks that each of these endpoints accepts a new connection, and that a new run would reach the node. */
export async function acceptsConnection(node: Node, labels: readonly string[], dialler: Dialler, signal: AbortSignal) {
  const own = dialler.endpoints.filter(({ label }) => labels.includes(label));
  const others = dialler.endpoints.filter(({ label }) => !labels.includes(label));

  const answers = await Promise.all([
    ...own.map((endpoint) => askEndpoint(node, endpoint, dialler, signal)),
    askHostname(node, [...own, ...others], dialler, signal),
  ]);
  return !answers.includes(undefined);
}

/** Asks whichever node is at the endpoint, because a call to the endpoint's own address isn't forwarded. */
function askEndpoint(node: Node, endpoint: Endpoint, dialler: Dialler, signal: AbortSignal) {
  return askHostname({ ...node, address: endpoint.host }, [endpoint], dialler, signal);
}

async function askHostname(node: Node, endpoints: readonly Endpoint[], { withNew }: Dialler, signal: AbortSignal) {
  try {
    return await withNew(endpoints, (call) => call(node, { ...hostnameCall, neededRole: "os:reader" }, { signal }));
  } catch (error) {
    if (error instanceof NodeCallError) return undefined;
    throw error;
  }
}
