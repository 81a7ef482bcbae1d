/** A release can break the storage on the node that it reboots. The rollout must not repeat that on the next node. */

import { describe, expect, it } from "vitest";
import { changedIn, outcomeOf } from "../../support/world/lacking.ts";
import { afterWrite, clusterWithLonghorn, clusterWithRook, faulted, minute } from "./cluster-with-storage.ts";

describe("a release stops after its first node", () => {
  it("if that node's disk isn't ready, although no volume lacks a replica", async () => {
    const { world, longhorn, ...scene } = await clusterWithLonghorn();
    longhorn.replicaNodes = ["m1", "m3"];
    const breakDisk = afterWrite(world, "uncordon", () => longhorn.unready.disks.set("m2", "DiskFilesystemChanged"));

    const paused = await scene.operate("sync", breakDisk);
    expect([outcomeOf(paused), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(paused?.progress.reason).toMatchObject({
      message: expect.stringContaining("the disk /var/mnt/longhorn on m2 isn't ready (DiskFilesystemChanged)"),
      hint: expect.stringMatching(/describe nodes\.longhorn\.io m2.*revert it/),
    });

    longhorn.unready.disks.clear();
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
  });

  it("if its replica is never rebuilt", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    Object.assign(longhorn, { numberOfReplicas: 3, replicaNodes: ["m1", "m2", "m3"] }).brokenDisks.add("m2");
    const { reason } = (await operate("sync"))?.progress ?? {};
    expect([changedIn(world), reason?.message]).toEqual([["m2"], expect.stringContaining("claim media/photos")]);
  });

  it("if a volume is faulted afterward", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    const volume = longhorn.addVolume({ claim: "cache", replicaNodes: ["m2"] });
    const run = afterWrite(world, "uncordon", () => Object.assign(volume, { status: faulted }));
    const result = await operate("sync", run);
    expect([changedIn(world), result?.progress.reason?.hint]).toEqual([["m2"], expect.stringContaining("revert it")]);
  });

  it("if its OSD crashes afterward", async () => {
    const { world, rook, operate } = await clusterWithRook();
    const run = afterWrite(world, "reboot", () => rook.crashed.add("m2"));
    const result = await operate("sync", run);
    expect([changedIn(world), result?.progress.reason?.hint]).toEqual([["m2"], expect.stringContaining("revert it")]);
  });

  it("if Ceph reports an error afterward", async () => {
    const { world, rook, operate } = await clusterWithRook();
    rook.healthWithAllOsds = () => (world.reboots.length > 0 ? "HEALTH_ERR" : "HEALTH_OK");
    rook.messages = () => ({ ...(world.reboots.length > 0 && { MDS_ALL_DOWN: "1 filesystem is offline" }) });
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });
});

describe("a release isn't blamed", () => {
  it("for a manager that is down on another node", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    const stopManager = afterWrite(world, "uncordon", () => {
      longhorn.setManager("m3", { ready: false });
      longhorn.unready.nodes.set("m3", "ManagerPodDown");
    });
    expect((await operate("sync", stopManager))?.progress.reason).toMatchObject({
      code: "waiting",
      hint: expect.not.stringContaining("revert"),
    });
  });
});

describe("the last node", () => {
  it("has its replicas back when the operation ends", async () => {
    const { operate, longhorn } = await clusterWithLonghorn();
    longhorn.rebuildMs = 20 * minute;
    expect([outcomeOf(await operate("reboot m2")), longhorn.healthyNodes]).toEqual(["succeeded", ["m2", "m3"]]);
  });

  it("has its OSD back when the operation ends", async () => {
    const { operate, rook } = await clusterWithRook();
    rook.recoveryMs = 10 * minute;
    expect([outcomeOf(await operate("reboot m2")), rook.health]).toEqual(["succeeded", "HEALTH_OK"]);
  });

  it.each([true, false])("only causes a warning if its rebuild is slow (manager ready: %s)", async (ready) => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    longhorn.rebuildMs = 90 * minute;
    const run = afterWrite(world, "uncordon", () => longhorn.setManager("m1", { ready }));
    const result = await operate("upgrade m2", run);
    const warning = { code: "check_still_false", hint: expect.not.stringContaining("revert") };
    expect(result?.progress).toMatchObject({ state: "succeeded", findings: [warning] });
  });

  it.each([
    { line: "shutdown m2", start: clusterWithLonghorn },
    { line: "reset m2", start: clusterWithLonghorn },
    { line: "shutdown m2", start: clusterWithRook },
  ])("isn't awaited after $line, because it doesn't come back: %#", async ({ line, start }) => {
    const { world, operate } = await start();
    const startMs = world.time.now();
    const { state, findings = [] } = (await operate(line))?.progress ?? {};
    expect([state, findings.filter(({ code }) => code !== "etcd_quorum")]).toEqual(["succeeded", []]);
    expect(world.time.now() - startMs).toBeLessThan(5 * minute);
  });
});
