/** How much time the watch and the probes add to a good change on three control plane nodes. The clock is virtual. */
import assert from "node:assert/strict";
import { operateScene } from "../test/support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../test/support/world/sync-configs.ts";
import { report } from "./measure.ts";

const nodes = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const }));
const changes = [
  { name: "Kubernetes patch", desired: { kubernetes: "v1.34.2" }, times: 2.1 },
  { name: "Talos patch", desired: { talos: "v1.13.9" }, times: 2.2 },
];

export async function benchWatch(): Promise<boolean> {
  console.log("\nSync of three control plane nodes (baseline: the same with `stabilization: 0s`)");
  const results: boolean[] = [];
  for (const { name, desired, times } of changes) {
    const [value, of] = [await sync(desired), await sync(desired, "stabilization: 0s")];
    results.push(report({ name, value, unit: "min", budget: { times, of } }));
  }
  return (await benchTestPod()) && results.every(Boolean);
}

/** What the test pods may add for each node. */
const allowedSeconds = 10;

async function benchTestPod(): Promise<boolean> {
  console.log(`\nThe same for each node (baseline: with \`testPod: false\`, plus ${allowedSeconds} s)`);
  const results: boolean[] = [];
  for (const { name, desired } of [...changes, { name: "Config", desired: { machine: needsNoReboot } }]) {
    const perNode = async (operations: string) => ((await sync(desired, operations)) * 60) / nodes.length;
    const [value, without] = [await perNode(""), await perNode("testPod: false")];
    const detail = `${(value - without).toFixed(1)} s longer`;
    results.push(report({ name, value, unit: "s", budget: { times: 1, of: without + allowedSeconds }, detail }));
  }
  return results.every(Boolean);
}

/** @returns minutes */
async function sync(desired: Parameters<typeof syncing>[1], operations = ""): Promise<number> {
  const settings = `    operations: { ${operations} }\n`;
  const { world, operate } = await operateScene({ ...syncing({}, desired), nodes, settings });
  const startedAt = world.time.now();
  const result = await operate("sync");

  assert.equal(result?.progress.state, "succeeded", result?.progress.reason?.message);
  return (world.time.now() - startedAt) / 60_000;
}
