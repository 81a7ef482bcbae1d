/** A change without a reboot never asks the storage, but stops at the first node after which the storage is worse. */

import { describe, expect, it } from "vitest";
import { changedIn, outcomeOf, sysctl, upgrade, writesIn } from "../../support/world/lacking.ts";
import type { Longhorn } from "../../support/world/longhorn.ts";
import type { Scene } from "../../support/world/operate-scene.ts";
import { cephCheck, Rook } from "../../support/world/rook.ts";
import { syncing } from "../../support/world/sync-configs.ts";
import { pod, type World } from "../../support/world/world.ts";
import {
  afterWrite,
  clusterWithLonghorn,
  clusterWithRook,
  failToList,
  faulted,
  leaveLastCopy,
  minute,
  startCluster,
} from "./cluster-with-storage.ts";

const kubernetes = syncing({}, { kubernetes: "v1.34.2" });

describe("a config change with Longhorn", () => {
  const harms = {
    "a lost replica": (longhorn) => leaveLastCopy(longhorn, "m3"),
    "a faulted volume": (longhorn) => Object.assign(longhorn, { status: faulted }),
    "a broken disk": (longhorn) => longhorn.unready.disks.set("m2", "NoDiskInfo"),
    "a stopped manager": (longhorn) => longhorn.setManager("m1", { ready: false }),
  } satisfies Record<string, (longhorn: Longhorn) => unknown>;

  it.each(Object.entries(harms))("isn't delayed by %s from before", async (_, harm) => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    harm(longhorn);
    const startMs = world.time.now();
    const { state, findings = [] } = (await operate("sync"))?.progress ?? {};
    expect([state, findings.filter(({ code }) => code.startsWith("check_"))]).toEqual(["succeeded", []]);
    expect(world.time.now() - startMs).toBeLessThan(5 * minute);
  });

  it.each(Object.entries(harms))("stops after %s, also beside an old problem", async (_, harm) => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    longhorn.unready.disks.set("m1", "NoDiskInfo");
    const run = afterWrite(world, "apply", () => harm(longhorn));
    const { reason } = (await operate("sync", run))?.progress ?? {};
    expect([reason?.code, changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(reason?.hint).toContain("revert it");
  });

  it("names the new problem in its pause, and not an old one", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    longhorn.unready.disks.set("m1", "NoDiskInfo");
    const run = afterWrite(world, "apply", () => leaveLastCopy(longhorn, "m3"));
    const paused = await operate("sync", run);
    expect(paused?.progress.reason?.message).toContain("claim media/photos");
  });

  it("stops after a lost replica, although the status was already outdated", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    longhorn.setManager("m1", { ready: false });
    const run = afterWrite(world, "apply", () => leaveLastCopy(longhorn, "m3"));
    await operate("sync", run);
    expect(changedIn(world)).toEqual(["m2"]);
  });

  it("waits for a manager that has just started, whose status may hide an old problem", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    const startMs = world.time.now();
    longhorn.setManager("m1", { readyChangedAt: startMs });
    const delays: number[] = [];
    const run = afterWrite(world, "apply", () => delays.push(world.time.now() - startMs));
    const result = await operate("sync", run);
    expect([outcomeOf(result), Math.min(...delays) >= minute]).toEqual(["succeeded", true]);
  });

  it("can be reverted in Git while the storage is still broken", async () => {
    const { world, operate, longhorn, repository } = await clusterWithLonghorn(sysctl);
    const run = afterWrite(world, "apply", () => leaveLastCopy(longhorn, "m3"));
    await operate("sync", run);
    repository.desired = sysctl.config;
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["succeeded", []]);
  });
});

describe("a config change with Rook", () => {
  /** Makes Ceph report these codes, and other ones once the condition holds. */
  function report(rook: Rook, when: () => boolean, after: object, before: object = {}, health = "HEALTH_WARN") {
    const oldHealth = Object.keys(before).length > 0 ? "HEALTH_WARN" : "HEALTH_OK";
    rook.healthWithAllOsds = () => (when() ? health : oldHealth);
    rook.messages = () => ({ ...(when() ? after : before) });
  }
  const hasChanged = (world: World) => () => changedIn(world).length > 0;
  const slow = { BLUESTORE_SLOW_OP_ALERT: "1 OSD(s) experiencing slow operations in BlueStore" };
  const osdsDown = (count: number) => ({ OSD_DOWN: `${count} osds down` });
  const monsDown = (count: number) => ({ MON_DOWN: `${count}/5 mons down, quorum a,b,c` });

  it.each([
    { name: "a first code", before: {}, after: slow, changed: 1 },
    { name: "a new code", before: slow, after: { ...slow, ...osdsDown(1) }, changed: 1 },
    { name: "a second dead OSD", before: osdsDown(1), after: osdsDown(2), changed: 1 },
    { name: "a second dead monitor", before: monsDown(1), after: monsDown(2), changed: 1 },
    { name: "an error for an old code", before: slow, after: slow, health: "HEALTH_ERR", changed: 1 },
    { name: "fewer dead OSDs", before: osdsDown(2), after: osdsDown(1), changed: 3 },
    { name: "another message", before: slow, after: { BLUESTORE_SLOW_OP_ALERT: "2 OSD(s) slowed down" }, changed: 3 },
    { name: "the flag `noout`", before: {}, after: { OSDMAP_FLAGS: "noout flag(s) set" }, changed: 3 },
  ])("reaches $changed nodes if Ceph reports $name", async ({ before, after, health, changed }) => {
    const { world, operate, rook } = await clusterWithRook(sysctl);
    report(rook, hasChanged(world), after, before, health);
    await world.time.elapse(minute);
    await operate("apply all");
    expect(changedIn(world)).toHaveLength(changed);
  });

  it("isn't blocked by an operator that was already down, and doesn't wait for its status", async () => {
    const { world, operate, rook } = await clusterWithRook(sysctl);
    rook.isOperatorUp = false;
    await world.time.elapse(4 * minute);
    const { state, nodes = [] } = (await operate("apply all"))?.progress ?? {};
    expect([state, nodes[0]?.steps.some(({ name }) => name === "storage")]).toEqual(["succeeded", false]);
  });

  it.each([[[]], [[{ ...cephCheck, onFailure: "revert" }]]])("pauses if it stops the operator: %#", async (checks) => {
    const { world, operate, rook } = await clusterWithRook({ ...sysctl, checks });
    const stop = afterWrite(world, "apply", () => Object.assign(rook, { isOperatorUp: false }));
    expect([outcomeOf(await operate("apply all", stop)), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it.each([0, 20, 40])("isn't paused by a check's short timeout, %i seconds after a refresh", async (seconds) => {
    const { world, operate } = await clusterWithRook({ ...sysctl, checks: [{ ...cephCheck, timeout: "5s" }] });
    await world.time.elapse(seconds * 1000);
    expect(outcomeOf(await operate("apply all"))).toBe("succeeded");
  });

  it.each([0, 5])("is reverted by a check on its first node, if Rook's clock is %i min ahead", async (minutes) => {
    const checks = [{ ...cephCheck, onFailure: "revert" }];
    const { world, operate, rook } = await clusterWithRook({ ...sysctl, checks });
    rook.clockAheadMs = minutes * minute;
    report(rook, hasChanged(world), osdsDown(1));
    await world.time.elapse(2 * minute + 5_000);

    const outcome = outcomeOf(await operate("apply all"));
    expect([outcome, changedIn(world), writesIn(world, /^apply.* m[13]/)]).toEqual(["canary_failed", [], []]);
  });

  it.each([
    { reads: "the first read", fails: (count: number) => count === 1 },
    { reads: "the second read", fails: (count: number) => count === 2 },
    { reads: "every read", fails: () => true },
  ])("doesn't take a failure of $reads for a new status", async ({ fails }) => {
    const { world, operate, rook } = await clusterWithRook(sysctl);
    report(rook, hasChanged(world), osdsDown(1));
    let count = 0;
    failToList(world, "CephCluster", () => hasChanged(world)() && fails(++count));
    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("waits for the slower of two CephClusters", async () => {
    const { world, operate } = await clusterWithRook(sysctl);
    report(new Rook(world, 600, "slow-ceph"), hasChanged(world), osdsDown(1));
    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("stops a Kubernetes upgrade after the first kubelet that breaks Ceph", async () => {
    const { world, operate, rook } = await clusterWithRook(kubernetes);
    const upgraded = () => world.nodes.filter(({ config }) => String(config).includes("kubelet:v1.34.2"));
    report(rook, () => upgraded().length > 0, osdsDown(1));
    expect([outcomeOf(await operate("upgrade-k8s")), upgraded().length]).toEqual(["waiting", 1]);
  });
});

describe("the wait for Rook's next status", () => {
  async function countWaits({ operate }: Scene, line: string) {
    const startTimes = new Set<unknown>();
    const result = await operate(line, {
      onOperation: ({ nodes }) => {
        const waits = nodes.flatMap(({ steps }) => steps).filter(({ name }) => name === "storage");
        for (const { startedAt } of waits) startTimes.add(startedAt);
      },
    });
    return { result, waits: startTimes.size };
  }

  it.each([
    { line: "upgrade all", change: upgrade, waits: 3, extraMinutes: 2 },
    { line: "apply all", change: sysctl, waits: 3, extraMinutes: 2 },
    { line: "upgrade-k8s", change: kubernetes, waits: 3, extraMinutes: 2 },
    { line: "apply all", change: upgrade, waits: 0, extraMinutes: 0 },
    { line: "apply all --allow failing-checks", change: sysctl, waits: 3, extraMinutes: 2 },
    { line: "apply all --without-lock", change: sysctl, waits: 3, extraMinutes: 2 },
  ])("happens $waits times in $line, and is part of the estimate", async ({ line, change, ...expected }) => {
    const withoutRook = await (await startCluster(change)).prepare(line);
    const { result, waits } = await countWaits(await clusterWithRook(change), line);

    const extraMinutes = (result?.prepared.estimate?.minutes ?? 0) - (withoutRook.estimate?.minutes ?? 0);
    expect([outcomeOf(result), { waits, extraMinutes }]).toEqual(["succeeded", expected]);
  });

  it.each([
    { line: "upgrade-k8s", change: kubernetes, waits: 2 },
    { line: "apply all", change: sysctl, waits: 3 },
  ])("happens $waits times in $line if a node only has Rook's DaemonSet pods", async ({ line, change, waits }) => {
    const scene = await clusterWithRook({ ...change, osdNodes: ["m1", "m2"] });
    scene.world.at("m3").pods = [{ ...pod("m3", "csi-plugin", "DaemonSet"), namespace: "rook-ceph" }];
    expect((await countWaits(scene, line)).waits).toBe(waits);
  });
});
