/** How the cost of an operation grows with the cluster. The world is in memory, and its clock is virtual. */
import { countingProcess, nodesOf } from "../test/support/world/large-cluster.ts";
import { operateScene } from "../test/support/world/operate-scene.ts";
import { needsReboot, syncing } from "../test/support/world/sync-configs.ts";
import { report } from "./measure.ts";

/** Syncs a new Talos version and a config to 30 nodes and to 1,000, one by one. */
export async function benchScale(): Promise<boolean> {
  console.log("\nsync of 1,000 nodes (baseline: 30 nodes)");
  const small = await sync(30);
  const large = await sync(1000);
  return [
    report({
      name: "observations per node, 1,000 against 30",
      value: large.observationsPerNode,
      unit: "reads",
      budget: { times: 1.5, of: small.observationsPerNode },
    }),
    report({ name: "CPU per node, with the simulated cluster", value: large.cpuMsPerNode, unit: "ms" }),
    report({
      name: "memory, with the simulated cluster",
      value: large.memoryMiB,
      unit: "MiB",
      budget: { times: 1, of: 1024 },
      detail: "against 1 GiB",
    }),
  ].every(Boolean);
}

async function sync(size: number) {
  const changes = syncing({}, { talos: "v1.13.9", machine: needsReboot });
  const scene = await operateScene({ nodes: nodesOf(size), ...changes });
  const counting = countingProcess(scene.world);
  let memoryBytes = 0;
  counting.afterWrite = () => {
    memoryBytes = Math.max(memoryBytes, process.memoryUsage.rss());
  };

  const before = process.cpuUsage();
  const result = await scene.operate("sync", { process: counting });
  const { user, system } = process.cpuUsage(before);
  if (result?.progress.state !== "succeeded") throw new Error(`the sync failed: ${result?.progress.reason?.message}`);

  return {
    observationsPerNode: counting.observations() / size,
    cpuMsPerNode: (user + system) / 1000 / size,
    memoryMiB: memoryBytes / 1024 / 1024,
  };
}
