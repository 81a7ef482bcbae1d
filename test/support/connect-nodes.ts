import { onTestFinished } from "vitest";
import type { Fault } from "../../simulators/talos/server/faults.ts";
import type { SimulatedCluster, TalosconfigOptions } from "../../simulators/talos/start-simulated-cluster.ts";
import { connectTalos, type TalosConnection } from "../../src/adapters/talos/connect-talos.ts";
import type { CallLimits } from "../../src/adapters/talos/connection/call-limits.ts";
import type { Node } from "../../src/desired/cluster/cluster.ts";

/** Only faults that end in a timeout get short limits. On a busy machine, those also fail calls to healthy nodes. */
export const limitsFor = ({ kind }: Fault): Partial<CallLimits> =>
  kind === "hang" || kind === "slow" ? { dialMs: 2_000, callMs: 3_000 } : {};

/** Connects the Talos adapter to a simulated cluster until the test ends. */
export async function connectNodes(
  cluster: SimulatedCluster,
  { limits = {}, ...options }: TalosconfigOptions & { readonly limits?: Partial<CallLimits> } = {},
): Promise<TalosConnection> {
  const talos = await connectTalos({
    talosconfig: { text: cluster.createTalosconfig(options) },
    now: () => new Date(),
    limits,
  });
  onTestFinished(() => talos.close());
  return talos;
}

/** A simulated node as the settings would describe it. */
export function nodeOf(cluster: SimulatedCluster, name: string): Node {
  const { role, address } = cluster.node(name);
  return { name, role, address };
}
