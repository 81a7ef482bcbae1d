/** Operations wait for a database's replicas. Its primary starts on m2, which is the first node to change. */

import { describe, expect, it } from "vitest";
import { CloudNativePg } from "../../support/world/cloudnative-pg.ts";
import { nodesNamed, outcomeOf, writesIn } from "../../support/world/lacking.ts";
import { afterFirst, minute, offerIn, startCluster, storageFindings } from "./cluster-with-storage.ts";

async function clusterWithDatabase(nodes?: readonly string[]) {
  const scene = await startCluster();
  return { ...scene, database: new CloudNativePg(scene.world, nodes) };
}

describe("`reboot all` with CloudNativePG", () => {
  it.each([
    ["two instances on local volumes", ["m2", "m3"], true],
    ["three instances on local volumes", ["m2", "m3", "m1"], true],
    ["two instances on network volumes", ["m2", "m3"], false],
  ])("waits until %s have caught up", async (_, nodes, isPinned) => {
    const { world, database, operate } = await clusterWithDatabase(nodes);
    world.apps.isPinned = ({ owner }) => isPinned && owner === "Cluster";
    database.catchUpMs = 10 * minute;
    const startMs = world.time.now();

    expect(outcomeOf(await operate("reboot all"))).toBe("succeeded");
    expect([world.reboots.length, world.losses]).toEqual([3, []]);
    expect(world.time.now() - startMs).toBeGreaterThan(database.catchUpMs);
  });

  it("isn't delayed by steady writes", async () => {
    const [idle, busy] = [await clusterWithDatabase(), await clusterWithDatabase()];
    Object.assign(busy.database, { bytesPerSecond: 20 * 2 ** 20, lagBytes: 30 * 2 ** 20 });

    for (const scene of [idle, busy]) expect(outcomeOf(await scene.operate("reboot all"))).toBe("succeeded");
    expect(busy.world.time.now()).toBe(idle.world.time.now());
  });

  it("doesn't wait for a single instance", async () => {
    const { prepare, operate } = await clusterWithDatabase(["m2"]);
    expect(storageFindings(await prepare("reboot all"))).toEqual([]);
    expect(outcomeOf(await operate("reboot all"))).toBe("succeeded");
  });

  it("doesn't hold the only node for a database that the API server can't reach", async () => {
    const { world, operate } = await startCluster({ nodes: nodesNamed("m1") });
    new CloudNativePg(world, ["m1", "m1"]).unreachable.add("db-1").add("db-2");
    expect(outcomeOf(await operate("reboot all --accept-downtime"))).toBe("succeeded");
  });

  it("stops before the primary's node if a replica is cut off after its reboot", async () => {
    const { world, database, operate } = await clusterWithDatabase();
    const options = afterFirst(world, "reboot m2", () => database.cutOff.add("db-1"));

    const paused = await operate("reboot all", options);
    expect([outcomeOf(paused), writesIn(world, /^cordon m3/), world.losses]).toEqual(["waiting", [], []]);
    expect(paused?.progress.reason?.message).toContain("db-1 isn't replicating");
  });
});

describe("an operation with a replica that is cut off", () => {
  it("holds the primary's node uncordoned, and its offer gets through", async () => {
    const scene = await clusterWithDatabase();
    scene.database.cutOff.add("db-2");

    const paused = await scene.operate("reboot m2");
    expect([outcomeOf(paused), writesIn(scene.world, /^cordon/)]).toEqual(["waiting", []]);
    expect(outcomeOf(await scene.operate(await offerIn(scene, paused)))).toBe("succeeded");
  });

  it("reboots the replica's node, even if the API server can't reach the replica", async () => {
    const { database, operate } = await clusterWithDatabase();
    database.cutOff.add("db-2");
    database.unreachable.add("db-2");
    expect(outcomeOf(await operate("reboot m3"))).toBe("succeeded");
  });
});
