/** Which nodes Rook's objects hold. By default, m1, m2 and m3 each have an OSD and a monitor, and w1 has neither. */

import { describe, expect, it } from "vitest";
import { askStorage } from "../../../src/health/storage/ask-storage.ts";
import { Rook, type RookLayout } from "../../support/world/rook.ts";
import { World } from "../../support/world/world.ts";
import { editObject, holdsIn, readWorld } from "./read-world.ts";

type Step = (rook: Rook, world: World) => unknown;
const three = ["m1", "m2", "m3"];

async function start(layout: RookLayout, ...steps: readonly Step[]): Promise<World> {
  const world = new World();
  const rook = new Rook(world, 60, "rook-ceph", { osdNodes: three, monNodes: three, ...layout });
  for (const step of steps) await step(rook, world);
  return world;
}

function edit(kind: string, path: string, value: unknown): Step {
  return (_, world) => editObject(world, kind, 0, path, value);
}

function wait(minutes: number): Step {
  return (_, world) => world.time.elapse(minutes * 60_000);
}

const crash = (daemon: string) => (rook: Rook) => rook.crashed.add(daemon);
const hang = (daemon: string) => (rook: Rook) => rook.hung.add(daemon);
const keepStarting = (daemon: string) => (rook: Rook) => rook.starting.add(daemon);
const status = (path: string, value: unknown) => edit("CephCluster", `status.ceph.${path}`, value);
const clean = status("details", {});
const slowDown = edit("CephCluster", "spec.healthCheck.daemonHealth.status.interval", "10m");
const stopOperator: Step = (rook) => Object.assign(rook, { isOperatorUp: false });
const drain: Step = (_, world) => Object.assign(world.at("m3"), { cordon: "other", pods: [] });
const makePortable: Step = (_, { nodes }) =>
  nodes.flatMap(({ pods }) => pods).map(({ labels }) => Object.assign(labels, { portable: "true" }));
const fourOsds = { osdNodes: [...three, "w1"] };
const each = (kind: string, nodes = three) => nodes.map((node) => `${node} ${kind}`).join(", ");
const firstTwo = each("last-copy", ["m1", "m2"]);

describe("readStorage() with Rook", () => {
  it.each<[string, string, RookLayout, ...Step[]]>([
    ["a healthy cluster", "", {}],
    ["a harmless warning", "", {}, status("health", "HEALTH_WARN"), status("details.MON_DISK_LOW", {})],
    ["a crashed OSD", firstTwo, {}, crash("m3"), wait(2)],
    ["one crashed OSD of two", each("last-copy"), { osdsPerNode: 2, monNodes: [] }, crash("osd-5"), wait(2)],
    ["an OSD that is down although its pod is ready", each("last-copy"), {}, hang("m3"), wait(2)],
    ["an unready OSD, and another that hangs", each("last-copy"), {}, keepStarting("m2"), hang("m3"), wait(4)],
    [
      "an unready monitor, and another that hangs",
      each("last-copy"),
      {},
      keepStarting("mon-b"),
      hang("mon-c"),
      wait(4),
    ],
    ["an OSD that serves, but isn't ready", "m1 last-copy, m3 last-copy", {}, keepStarting("m3"), crash("m2"), wait(4)],
    ["degraded data", each("last-copy"), {}, status("details.PG_DEGRADED", {})],
    ["a drained node with two OSDs", firstTwo, { osdsPerNode: 2 }, drain, wait(2)],
    ["an OSD that has been marked out", "", fourOsds, crash("w1"), wait(12), clean],
    ["an OSD that Ceph hasn't missed yet", each("last-copy"), fourOsds, crash("w1"), wait(1.5), clean],
    ["a crashed monitor", firstTwo, {}, crash("mon-c"), wait(2)],
    ["a monitor that is down although its pod is ready", each("last-copy"), {}, hang("mon-c"), wait(2)],
    ["two of three monitors on one node", "m1 last-copy", { monNodes: ["m1", "m1", "m2"] }],
    ["a single OSD and monitor", "", { osdNodes: ["m1"], monNodes: ["m1"] }],
    ["a single OSD that has lost its peer", "m1 last-copy", { osdNodes: ["m1"] }, status("details.PG_DEGRADED", {})],
    ["two monitors, as intended", "", { monNodes: ["m1", "m2"] }],
    ["two monitors of three", firstTwo, { monNodes: ["m1", "m2"] }, edit("CephCluster", "spec.mon.count", 3)],
    ["one portable OSD on each node", "", {}, makePortable],
    ["two portable OSDs on each node", each("last-copy"), { osdsPerNode: 2 }, makePortable],
    ["an overdue status", each("outdated"), {}, stopOperator, wait(4)],
    ["an older status with a longer interval", "", {}, stopOperator, wait(9), slowDown],
    ["no status", each("outdated"), {}, edit("CephCluster", "status", {})],
    ["a failed query", each("outdated"), {}, status("details.error", { message: "timed out" })],
    ["an unknown health", each("unreadable", [...three, "w1"]), {}, status("health", "HEALTH_NEW")],
  ])("answers for %s: '%s'", async (_, holds, layout, ...steps) => {
    expect(await holdsIn(await start(layout, ...steps))).toBe(holds);
  });

  it("doesn't trust a status from before another node's daemon restarted", async () => {
    const world = await start({}, wait(1), crash("m3"), wait(0.2), (rook) => rook.crashed.clear(), wait(0.2));
    expect(await holdsIn(world)).toBe(each("outdated", ["m1", "m2"]));
  });

  it("holds a rebooted node whose OSD may serve before its pod is ready", async () => {
    const world = await start({ monNodes: [] }, crash("m3"), wait(2), keepStarting("m2"));
    world.at("m2").bootTime = Math.floor(world.time.now() / 1000) - 30;
    expect(askStorage(await readWorld(world), [{ node: "m2" }]).verdict).toBe("no");
  });

  const erasureCoded = (dataChunks: number, codingChunks: number) => ({ erasureCoded: { dataChunks, codingChunks } });
  it.each([
    { pool: { replicated: { size: 2 } }, isWeak: false },
    { pool: { replicated: { size: 2 }, parameters: { min_size: "2" } }, isWeak: true },
    { pool: { replicated: { size: 3 }, failureDomain: "osd" }, isWeak: true },
    { pool: { replicated: { size: 3 }, failureDomain: "osd", parameters: { min_size: "1" } }, isWeak: false },
    { pool: erasureCoded(2, 1), isWeak: false },
    { pool: erasureCoded(2, 2), isWeak: true },
    { pool: { dataPools: [{ replicated: { size: 3 }, parameters: { min_size: "3" } }] }, isWeak: true },
  ])("holds each node with two OSDs for $pool: $isWeak", async ({ pool, isWeak }) => {
    const world = await start({ osdsPerNode: 2 }, edit("CephBlockPool", "spec", pool));
    expect(await holdsIn(world)).toBe(isWeak ? each("last-copy") : "");
  });

  it("lets a pool with one copy pass a reboot, but not a wipe", async () => {
    const storage = await readWorld(await start({}, edit("CephBlockPool", "spec.replicated.size", 1)));
    const departures = [{ node: "m1" }, { node: "m1", keptFolders: [] }];
    expect(departures.map((departure) => askStorage(storage, [departure]).verdict)).toEqual(["yes", "no"]);
  });

  it.each([
    ["m3", "yes"],
    ["m2", "no"],
  ])("remembers that a portable OSD without a pod ran on %s, so draining m3 is a %s", async (host, verdict) => {
    const world = await start({ osdsPerNode: 2, monNodes: [] });
    for (const index of [0, 1, 2, 3, 4, 5]) editObject(world, "Deployment", index, "spec.template.spec", {});
    const earlier = await readWorld(world);

    world.at("m3").cordon = "other";
    const osd = world.at(host).pods.find(({ labels }) => labels["app"] === "rook-ceph-osd");
    world.at(host).pods = world.at(host).pods.filter((pod) => pod !== osd);
    expect(askStorage(await readWorld(world, earlier), [{ node: "m3" }]).verdict).toBe(verdict);
  });

  it("ignores an external cluster", async () => {
    expect(await readWorld(await start({}, edit("CephCluster", "spec.external.enable", true)))).toEqual([]);
  });
});
