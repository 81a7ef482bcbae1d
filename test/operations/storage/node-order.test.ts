/** The storage decides which nodes may be down together, and lets another node go before a held one. */

import { describe, expect, it } from "vitest";
import { nodesNamed, outcomeOf } from "../../support/world/lacking.ts";
import { afterFirst, clusterWithLonghorn, clusterWithRook, leaveLastCopy } from "./cluster-with-storage.ts";

const workers = ["w1", "w2", "w3", "w4"];
const inBatches = { nodes: nodesNamed("m1", ...workers), settings: "    operations: { maxUnavailable: 2 }\n" };
const line = `reboot ${workers.join(" ")}`;

describe("a batch of workers", () => {
  it.each([
    { replicaNodes: ["m1", "w1"], isTogether: true },
    { replicaNodes: ["w2", "w3"], isTogether: false },
  ])("never has both replicas, also in the plan: $replicaNodes", async ({ replicaNodes, isTogether }) => {
    const { world, longhorn, operate } = await clusterWithLonghorn(inBatches);
    longhorn.replicaNodes = replicaNodes;

    const result = await operate(line);
    const planned = result?.prepared.batches?.list ?? [];
    expect(planned.some(({ nodes }) => nodes.includes("w2") && nodes.includes("w3"))).toBe(isTogether);
    expect([outcomeOf(result), world.losses]).toEqual(["succeeded", []]);
    expect(world.log.filter((write) => write.startsWith("cordon"))).toHaveLength(4);
  });

  it("has only one node with OSDs", async () => {
    const { world, operate } = await clusterWithRook({ ...inBatches, osdNodes: workers });
    expect([outcomeOf(await operate(line)), world.losses, world.mostDown]).toEqual(["succeeded", [], 1]);
  });

  it("keeps one of its two replicas if the third is lost after the cordons", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn(inBatches);
    Object.assign(longhorn, { numberOfReplicas: 3, replicaNodes: ["m1", "w2", "w3"] });
    const fail = afterFirst(world, "cordon w3", () => longhorn.replicaNodes.shift());
    expect([outcomeOf(await operate(line, fail)), world.losses]).toEqual(["succeeded", []]);
  });
});

describe("a held node", () => {
  it("only lets the other nodes of its role go first", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn({ nodes: nodesNamed("m1", "m2", "m3", "w1", "w2") });
    leaveLastCopy(longhorn, "w1");
    expect([outcomeOf(await operate("upgrade all")), world.reboots]).toEqual(["waiting", ["w2"]]);
  });

  it("goes after the node whose OSD has crashed", async () => {
    const { world, rook, operate } = await clusterWithRook();
    rook.crashed.has = (name) => name === "m3" && !world.reboots.includes("m3");
    await world.time.elapse(120_000);
    expect([outcomeOf(await operate("upgrade all")), world.reboots[0], world.losses]).toEqual(["succeeded", "m3", []]);
  });
});
