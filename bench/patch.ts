/** How long a patch release takes on simulators that are as slow as real Talos. The clock is virtual. */
import { measuredTiming } from "../simulators/kubernetes/controllers/timing.ts";
import { slowShutdown } from "../simulators/talos/lifecycle/timing.ts";
import { startSimulatedCluster } from "../simulators/talos/start-simulated-cluster.ts";
import { IdleClock } from "./idle-clock.ts";
import { report } from "./measure.ts";
import { addApps, execute, talosPatch } from "./simulated-operation.ts";

const nodes = [
  ...["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const })),
  { name: "w1", role: "worker" as const },
];
const patches = [
  { name: "Talos patch", command: talosPatch, recordedMinutes: 11.9 },
  { name: "Kubernetes patch", command: "upgrade-k8s v1.36.1", recordedMinutes: 16.3 },
];

export async function benchPatch(): Promise<boolean> {
  console.log("\nThree control plane nodes and a worker with 30 pods (baseline: the recorded time)");
  const results: boolean[] = [];
  for (const { name, command, recordedMinutes } of patches) {
    const value = await measureMinutes(command);
    results.push(report({ name, value, unit: "min", budget: { times: 1.05, of: recordedMinutes } }));
  }
  return results.every(Boolean);
}

async function measureMinutes(command: string): Promise<number> {
  const clock = new IdleClock();
  const cluster = await startSimulatedCluster({
    nodes,
    clock,
    timing: slowShutdown,
    kubernetes: { timing: measuredTiming },
  });
  try {
    addApps(cluster, 1);
    clock.advance(600_000);

    const startedAt = clock.elapsedMs();
    await clock.run(execute(command, cluster, clock));
    return (clock.elapsedMs() - startedAt) / 60_000;
  } finally {
    await cluster.stop();
  }
}
