/** CPU time and memory of the bundled CLI, by the number of simulated nodes. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { writeFleet } from "./fleet.ts";
import { measureBareNode, measureProcess, measureWithBaseline, report } from "./measure.ts";
import { startFleet } from "./start-fleet.ts";

const cli = join(import.meta.dirname, "..", "dist", "cli", "index.mjs");

export async function benchRender(): Promise<boolean> {
  console.log("\nrender (baseline: node -e 0)");
  const root = writeFleet(3);
  try {
    const { work, baseline } = await measureWithBaseline([cli, "render", "node-0001", "--root", root], 31);
    const budget = { times: 11, of: baseline.cpuMs };
    return report({ name: "1 node: CPU", value: work.cpuMs, unit: "ms", budget, detail: "goal: 3.5" });
  } finally {
    rmSync(root, { recursive: true });
  }
}

export async function benchPlan(): Promise<boolean> {
  console.log("\nplan (baseline: node -e 0)");
  const three = await measureFleet(3, 5);
  const hundred = await measureFleet(100, 5);
  const bare = await measureBareNode();
  const thousand = await measureFleet(1000, 1);
  return [
    report({ name: "3 nodes: CPU", value: three.cpuMs, unit: "ms" }),
    // The goal is a fifth of what minijinja-cli and talosctl need for 100 nodes.
    report({
      name: "100 nodes: CPU",
      value: hundred.cpuMs,
      unit: "ms",
      budget: { times: 100, of: bare.cpuMs },
      detail: "goal: 37",
    }),
    report({
      name: "100 nodes: peak memory",
      value: hundred.memoryMiB,
      unit: "MiB",
      budget: { times: 6, of: bare.memoryMiB },
    }),
    // If nodes shared no work, 100 of them would take about 115 times the baseline, and 1,000 about 580 times.
    report({ name: "1000 nodes: CPU", value: thousand.cpuMs, unit: "ms", budget: { times: 500, of: bare.cpuMs } }),
    report({
      name: "1000 nodes: peak memory",
      value: thousand.memoryMiB,
      unit: "MiB",
      budget: { times: 13, of: bare.memoryMiB },
    }),
  ].every(Boolean);
}

async function measureFleet(count: number, runs: number) {
  const { root, stop } = await startFleet(writeFleet(count));
  const args = [cli, "diff", "all", "--root", root, "--talosconfig", join(root, "talosconfig"), "--json"];
  return measureProcess(args, runs).finally(stop);
}
