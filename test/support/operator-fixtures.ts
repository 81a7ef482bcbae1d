/** Arguments and checks for tests that use `openOperator` on a simulated cluster. */

import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import type { OperatorOptions } from "./open-operator.ts";
import { temporaryFolder } from "./temporary-folder.ts";

const schematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
export const imageOf = (version: string) => `factory.talos.dev/metal-installer/${schematic}:${version}`;
const never = new AbortController().signal;
export const signals = { signal: never, stop: never };

export async function placeOf(cluster: SimulatedCluster): Promise<OperatorOptions> {
  return {
    talosconfig: cluster.talosconfig,
    nodes: cluster.nodes.map(({ name, role, address }) => ({ name, role, address })),
    servers: cluster.kubernetes.servers,
    snapshots: await temporaryFolder(),
  };
}

/** Lists the nodes that were asked to defragment, in order. */
export function defragmented(cluster: SimulatedCluster): readonly string[] {
  return cluster.writes().flatMap(({ method, node }) => (method === "EtcdDefragment" ? [node] : []));
}
