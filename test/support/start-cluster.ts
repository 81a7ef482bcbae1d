import { onTestFinished } from "vitest";
import {
  type ClusterOptions,
  type SimulatedCluster,
  startSimulatedCluster,
} from "../../simulators/talos/start-simulated-cluster.ts";
import { type WatchOptions, watchCluster } from "./watch-cluster.ts";

export interface TestClusterOptions extends Partial<ClusterOptions>, WatchOptions {}

/**
 * Starts a cluster for one test, which fails on unexpected invariant violations. Default: three control plane nodes and
 * a worker on Talos 1.13, at 200 times real speed unless the test passes a clock.
 */
export async function startCluster({
  violations = [],
  operated = true,
  ...options
}: TestClusterOptions = {}): Promise<SimulatedCluster> {
  const speed = options.clock === undefined ? { speed: 200 } : {};
  const cluster = await startSimulatedCluster({ nodes: threeAndOne, ...speed, ...options });
  onTestFinished(watchCluster(cluster, { violations, operated }));
  return cluster;
}

/** A cluster that the test can change without the lock or gates. */
export function startFreeCluster(options: Omit<TestClusterOptions, "operated"> = {}): Promise<SimulatedCluster> {
  return startCluster({ ...options, operated: false });
}

const threeAndOne: ClusterOptions["nodes"] = [
  { name: "talos-m01", role: "controlplane" },
  { name: "talos-m02", role: "controlplane" },
  { name: "talos-m03", role: "controlplane" },
  { name: "talos-w01", role: "worker" },
];
