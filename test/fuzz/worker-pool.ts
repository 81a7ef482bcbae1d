/** Many workers that change in batches, for the schedules of faults and of bad changes. */
import * as fc from "fast-check";
import { sample, sometimes } from "../support/sample.ts";
import type { SceneOptions } from "../support/world/operate-scene.ts";
import type { Process, World } from "../support/world/world.ts";

export type Pool = ReturnType<typeof createPool>;

const worker = fc.record({
  zone: fc.constantFrom("a", "a", "a", "b", "b", undefined),
  /** A disruption budget covers its pod. */
  isGuarded: fc.boolean(),
  bootMs: fc.constantFrom(10_000, 30_000, 75_000),
  callMs: fc.constantFrom(0, 0, 300, 2500),
});

const pool = fc.record({
  workers: fc.array(worker, { minLength: 3, maxLength: 14, size: "max" }),
  maxUnavailable: fc.constantFrom(1, 2, 3, 3, 5, 8, "30%", "50%", "100%"),
  hasZones: fc.boolean(),
  hasChecks: fc.boolean(),
  disruptionsAllowed: sometimes(30, fc.constantFrom(1, 2)),
  absent: sometimes(30, fc.record({ name: fc.constantFrom("w2", "w3"), isOff: fc.boolean() })),
  /** The journal's writes take these times in turn. */
  saveMs: fc.array(fc.constantFrom(0, 100, 1500), { minLength: 1, maxLength: 3 }),
});

export function createPool(seed: number) {
  // With the seed itself, the pool and the faults would be drawn from the same numbers.
  const sampled = sample(pool, ~seed);
  return { ...sampled, workers: sampled.workers.map((one, index) => ({ ...one, name: `w${index + 1}` })) };
}

/** @param operations further settings under `operations` */
export function poolOptions(pool: Pool, operations: string): SceneOptions {
  const controlPlane = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const }));
  const workers = pool.workers.map(({ name, zone }) => ({ name, zone, role: "worker" as const }));

  const lines = [operations, `maxUnavailable: ${pool.maxUnavailable}`];
  if (pool.hasZones) lines.push("topologyKey: topology.kubernetes.io/zone");
  if (pool.absent) lines.push(`exclude: [${pool.absent.name}]`);
  const checks = pool.hasChecks
    ? "[{ apiVersion: v1, kind: Storage, expr: status.ok, timeout: 1m, onFailure: revert }]"
    : "[]";
  return {
    nodes: [...controlPlane, ...workers],
    settings: `    operations: { ${lines.join(", ")} }\n    checks: ${checks}\n`,
  };
}

/** Gives the world the pool's speeds and its budget, and switches its absent worker off. */
export async function setUpPool(world: World, { workers, disruptionsAllowed, absent }: Pool): Promise<void> {
  for (const { name, bootMs, isGuarded } of workers) {
    const one = world.at(name);
    one.bootMs = bootMs;
    if (isGuarded) one.pods = one.pods.map((pod) => ({ ...pod, labels: { app: "db" } }));
  }

  world.apps.isPinned = ({ labels }) => labels["app"] === "db";
  if (disruptionsAllowed !== undefined) {
    const selector = { matchLabels: { app: "db" }, matchExpressions: [] };
    const counts = { disruptionsAllowed, currentHealthy: 14, desiredHealthy: 14 - disruptionsAllowed };
    world.budgets = [{ namespace: "default", name: "db", selector, ...counts }];
  }

  if (absent?.isOff) world.goDown(world.at(absent.name), "off");
  await world.time.elapse(60_000);
}

/** Lets each call take its time, so that the nodes of a batch overtake each other. */
export function slowDown(process: Process, { workers, saveMs }: Pool): void {
  const callMs = (what: string) => workers.find(({ name }) => name === targetOf(what))?.callMs ?? 0;
  let saves = 0;
  process.slowWrite = (what) => (what === "save" ? (saveMs[saves++ % saveMs.length] ?? 0) : callMs(what));
  process.slowRead = (name) => callMs(name) / 5;
}

/** A write ends with the name of its node, and a pod's name does too. */
export const targetOf = (what: string): string | undefined => /\b[mw]\d+$/.exec(what)?.[0];
