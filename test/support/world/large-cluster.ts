/** Clusters of any size, and what an operation reads from them. */
import type { Process, World } from "./world.ts";

/** Lists three control plane nodes, `m1` to `m3`, and workers from `w1` on. */
export function nodesOf(size: number, workerName = (number: number) => `w${number}`) {
  const controlPlanes = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const }));
  const workers = Array.from({ length: size - 3 }, (_, index) => workerName(index + 1));
  return [...controlPlanes, ...workers.map((name) => ({ name, role: "worker" as const }))];
}

/** Starts a process that counts its observations: of one node, or of all. */
export function countingProcess(world: World): Process & { observations(name?: string): number } {
  const counts = new Map<string, number>();
  const failsRead = (api: string) => {
    if (api !== "kubernetes") counts.set(api, (counts.get(api) ?? 0) + 1);
    return false;
  };
  const observations = (name?: string) =>
    name === undefined ? [...counts.values()].reduce((sum, count) => sum + count, 0) : (counts.get(name) ?? 0);
  return { ...world.process("counting"), failsRead, observations };
}
