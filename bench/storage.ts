/** What the storage rule costs: the time of a healthy upgrade, and the CPU time of one answer. */
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { observeCluster } from "../src/health/observe-cluster.ts";
import { askStorage } from "../src/health/storage/ask-storage.ts";
import { readStorage, type StoragePorts } from "../src/health/storage/read-storage.ts";
import { once } from "../src/shared/memoize.ts";
import { memoryPorts } from "../test/support/request-scene.ts";
import { nodesNamed, upgrade } from "../test/support/world/lacking.ts";
import { Longhorn } from "../test/support/world/longhorn.ts";
import { operateScene } from "../test/support/world/operate-scene.ts";
import { Rook } from "../test/support/world/rook.ts";
import type { World } from "../test/support/world/world.ts";
import { report, summarise } from "./measure.ts";

const names = ["m1", "m2", "m3"];

/** `recordedSeconds` is the same upgrade at commit 1dfb6275, with the storage's check in the settings. */
const systems = [
  { name: "Longhorn", install: (world: World) => new Longhorn(world), recordedSeconds: 696 },
  {
    name: "Ceph",
    install: (world: World) => new Rook(world, 60, "rook-ceph", { monNodes: names }),
    recordedSeconds: 361,
  },
];

const budgetMs = 200;

export async function benchStorage(): Promise<boolean> {
  console.log(`\none answer of Longhorn (baseline: ${budgetMs} ms of CPU)`);
  const results = [await benchAnswer(2000, budgetMs), await benchAnswer(20_000, 10 * budgetMs)];

  console.log("\nupgrade of three healthy nodes, in simulated time (baseline: with a check instead of the rule)");
  for (const { name, install, recordedSeconds } of systems) {
    const budget = { times: 1, of: recordedSeconds };
    results.push(report({ name, value: await timeUpgrade(install), unit: "s", budget }));
  }
  return results.every(Boolean);
}

const startScene = () => operateScene({ ...upgrade, nodes: nodesNamed(...names) });

async function timeUpgrade(install: (world: World) => unknown): Promise<number> {
  const { world, operate } = await startScene();
  install(world);
  await world.time.elapse(600_000);

  const startedAt = world.time.now();
  const result = await operate("sync");
  assert.equal(result?.progress.state, "succeeded", result?.progress.reason?.message);
  return (world.time.now() - startedAt) / 1000;
}

/** Measures from the decoded objects to the verdict. The slowest of nine answers counts, usually the first. */
async function benchAnswer(volumes: number, limitMs: number): Promise<boolean> {
  const { world } = await startScene();
  const longhorn = new Longhorn(world);
  for (let index = 1; index < volumes; index++) longhorn.addVolume({ claim: `app-${index}`, replicaNodes: names });

  const { signal } = new AbortController();
  const { access } = memoryPorts(world);
  const nodes = world.nodes.map(({ node }) => node);
  const observation = await observeCluster(nodes, access, { signal });
  const ports = recordAnswers(world, access.kubernetes);
  const node = observation.kubernetes.kind === "read" ? observation.kubernetes.facts.nodes[0]?.name : undefined;
  assert(node !== undefined);

  // The garbage of the setup is collected in the background.
  await setTimeout(1000);
  const samples: number[] = [];
  for (let run = 0; run < 9; run++) {
    const before = process.cpuUsage();
    const storage = await readStorage(observation, ports, { checks: [], now: world.time.now(), signal });
    const { verdict } = askStorage(storage, [{ node }]);
    const { user, system } = process.cpuUsage(before);
    assert.deepEqual([verdict, storage.length], ["yes", 1]);
    samples.push((user + system) / 1000);
  }

  const budget = { times: 1, of: limitMs };
  const detail = `median: ${summarise(samples).p50.toFixed(0)} ms`;
  return report({ name: `${volumes} volumes`, value: Math.max(...samples), unit: "ms", budget, detail });
}

/** Builds the stand-in's objects in advance, so that they don't count. */
function recordAnswers(world: World, kubernetes: StoragePorts["kubernetes"]): StoragePorts {
  const lists = new Map<string, readonly unknown[]>();
  const listOf = (apiVersion: string, kind: string) =>
    once(lists, kind, () => structuredClone(world.resources({ apiVersion, kind })));

  for (const kind of ["Volume", "Replica", "Engine", "Node", "Setting"]) listOf("longhorn.io/v1beta2", kind);
  listOf("ceph.rook.io/v1", "CephCluster");
  return { kubernetes: { ...kubernetes, resources: async ({ apiVersion, kind }) => listOf(apiVersion, kind) } };
}
