/** Upgrades simulated machines through the real adapters. */

import { once } from "node:events";
import { expect } from "vitest";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { createTimers } from "../../src/adapters/kubernetes/lock/lease-clock.ts";
import { continueOperation } from "../../src/operations/operate.ts";
import { operateDriver } from "./bundles.ts";
import { memoryFiles } from "./memory-files.ts";
import { type OperatorOptions, openOperator } from "./open-operator.ts";
import type { DriverOptions } from "./operate-driver.ts";
import { startCluster } from "./start-cluster.ts";
import { temporaryFolder } from "./temporary-folder.ts";

const schematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
export const imageOf = (version: string) => `factory.talos.dev/metal-installer/${schematic}:${version}`;
const three = [
  { name: "talos-m01", role: "controlplane" },
  { name: "talos-m02", role: "controlplane" },
  { name: "talos-m03", role: "controlplane" },
] as const;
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

export const versions = (cluster: SimulatedCluster) => cluster.nodes.map(({ machine }) => machine.version);

export async function cordoned(place: OperatorOptions): Promise<readonly string[]> {
  const operator = await openOperator(place, "observer");
  const reading = await operator.ports.access.kubernetes.observe(signals);
  operator.close();
  if (reading.kind === "problem") throw new Error(reading.problem.message);
  return reading.facts.nodes.flatMap(({ name, unschedulable }) => (unschedulable ? [name] : []));
}

/** Runs the operation in another process, and returns the signal that ended it. */
async function drive(order: DriverOptions): Promise<string | null> {
  const child = spawnNode([operateDriver, JSON.stringify(order)]);
  child.stderr.pipe(process.stderr);
  await once(child, "close");
  return child.signalCode;
}

/** Resumes as another user, after the killed process's lock has expired. */
async function resume(place: OperatorOptions, identity: string) {
  let later = 0;
  const { elapsedMs, after } = createTimers();
  const operator = await openOperator(place, identity, { timers: { elapsedMs: () => elapsedMs() + later, after } });
  await operator.ports.write.lock.read(signals);
  later = 600_000;
  const openFiles = async (revision: string) => memoryFiles({ "talos/base.yaml": "machine: {}\n" }, revision);
  const request = { cluster: operator.cluster, openFiles, requester: identity };
  return continueOperation(request, operator.ports, signals).finally(() => operator.close());
}

/** Kills and resumes an upgrade after every third step. Three test files share the steps, so that they run in parallel. */
export async function expectResumesAfterKills(first: 1 | 2 | 3): Promise<void> {
  const cluster = await startCluster({ nodes: three });
  const place = await placeOf(cluster);
  let killAfter = first;
  for (; ; killAfter += 3) {
    const version = (killAfter - first) % 2 === 0 ? "v1.13.9" : "v1.13.8";
    const line = `upgrade all --image ${imageOf(version)} --allow downgrade,kubernetes-version`;
    const signal = await drive({ place, line, identity: `killed-${killAfter}`, killAfter });
    if (signal !== "SIGKILL") break;

    const { progress } = await resume(place, `continued-${killAfter}`);
    expect(progress.reason, `killed after step ${killAfter}`).toBeUndefined();
    expect(versions(cluster)).toEqual([version, version, version]);
    expect(await cordoned(place)).toEqual([]);
  }
  expect(killAfter).toBeGreaterThan(26);
}
