/** How the time and cost of an operation grow with the cluster. The world is in memory, and its clock is virtual. */
import assert from "node:assert/strict";
import { signJournal, verifyJournal } from "../src/adapters/kubernetes/lock/signed-journal.ts";
import type { OperationRecord } from "../src/operations/state/operation-record.ts";
import { maxJournalBytes } from "../src/shared/pack-journal.ts";
import { signer } from "../test/support/signer.ts";
import { countingProcess, nodesOf } from "../test/support/world/large-cluster.ts";
import { nextImage, operateScene, type Scene, type SceneOptions } from "../test/support/world/operate-scene.ts";
import { operateOverJobs } from "../test/support/world/over-jobs.ts";
import { needsReboot, syncing } from "../test/support/world/sync-configs.ts";
import type { World } from "../test/support/world/world.ts";
import { report } from "./measure.ts";

const jobMinutes = 360;
/** With the drain and the verification, a node takes about four minutes. */
const nodeTimes = { pullMs: 30_000, installMs: 30_000, bootMs: 150_000 };
const target = { talos: "v1.13.9", kubernetes: "v1.34.2", machine: needsReboot };

export async function benchScale(): Promise<boolean> {
  return [await benchBatches(), await benchLargeSync()].every(Boolean);
}

async function benchBatches(): Promise<boolean> {
  console.log("\nTalos upgrade of 100 nodes, on the virtual clock (baseline: one by one)");
  const oneByOne = await upgrade(1);
  const batches = await upgrade(10);
  report({ name: "one by one", value: oneByOne, unit: "min" });
  return report({ name: "maxUnavailable: 10", value: batches, unit: "min", budget: { times: 0.2, of: oneByOne } });
}

/** @returns the minutes of all jobs */
async function upgrade(maxUnavailable: number): Promise<number> {
  const scene = await sceneOf(100, maxUnavailable, syncing({}, { talos: target.talos }));
  const { minutes } = await runJobs(scene, `upgrade all --image ${nextImage}`);

  for (const { node, runs } of scene.world.nodes) assert.equal(runs.version, target.talos, node.name);
  assert.equal(scene.world.mostDown, maxUnavailable);
  return minutes;
}

async function benchLargeSync(): Promise<boolean> {
  console.log("\nsync of Talos, a config and Kubernetes to 1,000 nodes, 10 at a time (baseline: 30 nodes)");
  const small = await sync(30);
  const large = await sync(1000);
  return [
    report({ name: "virtual time", value: large.minutes / 60, unit: "h", detail: `in ${large.jobs} jobs` }),
    report({
      name: "longest job",
      value: large.longestJobMinutes,
      unit: "min",
      budget: { times: 1, of: jobMinutes },
      detail: "against its limit",
    }),
    report({
      name: "observations per node",
      value: large.observationsPerNode,
      unit: "reads",
      budget: { times: 1.5, of: small.observationsPerNode },
    }),
    report({
      name: "largest journal",
      value: large.journal.mostBytes / 1024,
      unit: "KiB",
      budget: { times: 1, of: maxJournalBytes / 1024 },
      detail: `against the Lease's limit, in ${large.journal.saves} saves`,
    }),
    report({ name: "CPU per node, with the simulated cluster", value: large.cpuMsPerNode, unit: "ms" }),
    report({
      name: "peak memory, with the simulated cluster",
      value: process.resourceUsage().maxRSS / 1024,
      unit: "MiB",
      budget: { times: 1, of: 1024 },
      detail: "against 1 GiB",
    }),
  ].every(Boolean);
}

async function sync(size: number) {
  const scene = await sceneOf(size, 10, syncing({}, target));
  const journal = encodeJournals(scene.world);

  const before = process.cpuUsage();
  const run = await runJobs(scene, "sync", journal.readBack);
  const { user, system } = process.cpuUsage(before);

  await assertSynced(scene);
  return {
    ...run,
    journal,
    observationsPerNode: run.observations / size,
    cpuMsPerNode: (user + system) / 1000 / size,
  };
}

async function sceneOf(size: number, maxUnavailable: number, changes: SceneOptions): Promise<Scene> {
  const settings = `    operations:\n      maxUnavailable: ${maxUnavailable}\n`;
  const scene = await operateScene({ nodes: nodesOf(size), settings, ...changes });
  scene.world.pullMs = nodeTimes.pullMs;
  scene.world.bootMs = nodeTimes.bootMs;
  return scene;
}

/** Runs a command to its end, in as many jobs as it needs. The world checks each write against the safety rules. */
async function runJobs(scene: Scene, line: string, between?: () => void) {
  const { failsRead, observations } = countingProcess(scene.world);
  const slowWrite = (what: string) => (what.startsWith("install ") ? nodeTimes.installMs : 0);
  const jobs = await operateOverJobs(scene, line, { minutes: jobMinutes, process: { failsRead, slowWrite }, between });

  const last = jobs.at(-1)?.progress;
  assert.equal(last?.state, "succeeded", `${line} has failed: ${last?.reason?.message}`);
  const minutes = jobs.map(({ tookMs }) => tookMs / 60_000);
  return {
    jobs: jobs.length,
    minutes: minutes.reduce((sum, one) => sum + one),
    longestJobMinutes: Math.max(...minutes),
    observations: observations(),
  };
}

/** Packs and signs each saved journal, as for the Lease. `readBack` leaves the next job only what it can read from there. */
function encodeJournals(world: World) {
  const position = { writeId: "current", previousWriteId: "previous", permit: "permit" };
  const encode = (record: OperationRecord) => {
    const signed = signJournal(record, position, signer);
    journal.mostBytes = Math.max(journal.mostBytes, Buffer.byteLength(signed.record + signed.signature));
    journal.saves++;
    return signed;
  };
  const readBack = () => {
    world.record = verifyJournal(world.record && encode(world.record), position, signer)?.record;
    assert(world.record, "the next job can't read the journal");
  };

  const journal = { mostBytes: 0, saves: 0, readBack };
  world.onSave = encode;
  return journal;
}

/** Checks the world itself, then that another sync has nothing to do. */
async function assertSynced(scene: Scene): Promise<void> {
  const { world } = scene;
  for (const { node, runs, config, components, cordon, kubeletReady } of world.nodes) {
    assert.equal(runs.version, target.talos, node.name);
    assert(Buffer.from(config).includes("needs-reboot"), `${node.name} has its old config`);
    assert(kubeletReady && cordon === undefined, `${node.name} isn't in service`);
    for (const { image, ready } of components.values()) assert(ready && image.endsWith(target.kubernetes), image);
  }
  assert(world.proxy.image?.endsWith(target.kubernetes), "kube-proxy has its old image");
  assert.equal(world.log.filter((write) => write.startsWith("reboot ")).length, world.nodes.length, "reboots");
  assert.equal(world.record ?? world.lease, undefined, "the lock or the journal is left");

  const writes = world.log.length;
  assert.equal((await scene.operate("sync"))?.progress.state, "succeeded");
  assert.deepEqual(world.log.slice(writes), ["acquire", "save", "release"], "another sync has work to do");
}
