/** `health` and the notifications describe the storage without a check, and only if the cluster has any. */

import { describe, expect, it } from "vitest";
import { beforeChanges } from "../../../src/report/notice/read-aftermath.ts";
import { inspect } from "../../support/world/inspect.ts";
import { outcomeOf } from "../../support/world/lacking.ts";
import type { Longhorn } from "../../support/world/longhorn.ts";
import { noticeOf } from "../../support/world/notice-of.ts";
import {
  clusterWithLonghorn,
  clusterWithRook,
  failToList,
  faulted,
  type LonghornScene,
  leaveLastCopy,
  minute,
  startCluster,
  storageFindings,
} from "./cluster-with-storage.ts";

describe("`health`", () => {
  it.each<[string, (longhorn: Longhorn) => unknown, readonly string[]]>([
    ["a healthy volume", () => undefined, []],
    ["a detached volume", (longhorn) => Object.assign(longhorn, { isUsed: false }), []],
    ["an only replica", (longhorn) => Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m2"] }), []],
    ["a last replica", (longhorn) => leaveLastCopy(longhorn, "m2"), ["error storage_needs_node"]],
    ["two of three", (longhorn) => Object.assign(longhorn, { numberOfReplicas: 3 }), ["warning storage_degraded"]],
    ["a faulted volume", (longhorn) => Object.assign(longhorn, { status: faulted }), ["error storage_degraded"]],
    ["a broken disk", (longhorn) => longhorn.unready.disks.set("m1", "NoDiskInfo"), ["error storage_needs_node"]],
    ["an outdated status", (longhorn) => longhorn.setManager("m1", { ready: false }), ["error storage_unreadable"]],
  ])("reports on %s", async (_, arrange, expected) => {
    const scene = await clusterWithLonghorn();
    arrange(scene.longhorn);
    const { findings, healthy } = await inspect(scene);
    expect(storageFindings({ findings }).map(({ severity, code }) => `${severity} ${code}`)).toEqual(expected);
    expect(healthy).toBe(!expected.join().includes("error"));
  });

  it("names Ceph's codes without their messages, and suggests muting them", async () => {
    const scene = await clusterWithRook();
    scene.rook.healthWithAllOsds = () => "HEALTH_WARN";
    scene.rook.messages = () => ({ MON_DISK_LOW: "mon b is low on space", "not a code": "" });
    await scene.world.time.elapse(minute);
    expect((await inspect(scene)).findings).toMatchObject([
      { evidence: ["rook-ceph/rook-ceph reports MON_DISK_LOW"], hint: expect.stringContaining("`ceph health mute") },
    ]);
  });

  it("doesn't quote a disk's reason that has free text", async () => {
    const scene = await clusterWithLonghorn();
    scene.longhorn.unready.disks.set("m1", "cannot open /secret");
    expect((await inspect(scene)).findings[0]?.evidence).toEqual([expect.stringMatching(/isn't ready \(NotReady\)$/)]);
  });
});

describe("the notification of a pause", () => {
  it.each<[string, (scene: LonghornScene) => unknown]>([
    ["so this isn't urgent", () => undefined],
    ["Longhorn has 1 faulted volume. This is urgent.", ({ longhorn }) => Object.assign(longhorn, { status: faulted })],
    ["couldn't confirm that it is available. This is urgent.", ({ world }) => failToList(world, "Volume")],
  ])("says `%s`", async (text, afterPause) => {
    const scene = await clusterWithLonghorn();
    leaveLastCopy(scene.longhorn, "m2");
    const paused = await scene.operate("upgrade m2");
    afterPause(scene);
    expect((await noticeOf(scene, paused))?.text).toContain(text);
  });
});

it("a notice before any change doesn't call a cluster with a Ceph error available", async () => {
  const { world, prepare, request, rook } = await clusterWithRook();
  rook.healthWithAllOsds = () => "HEALTH_ERR";
  await world.time.elapse(minute);
  expect(beforeChanges(await prepare("sync"), request("sync").cluster).service.kind).toBe("lacks-storage");
});

describe("a cluster without storage hears nothing about it", () => {
  const aboutStorage = /storage|longhorn|ceph|last-copy/i;

  it.each(["sync", "reboot m2", "shutdown m2", "reset m2"])("in `%s`", async (line) => {
    const scene = await startCluster();
    const health = await inspect(scene);
    const result = await scene.operate(line);
    const shown = [health.findings, result?.prepared.findings, result?.progress, await noticeOf(scene, result)];
    expect([outcomeOf(result), JSON.stringify(shown)]).toEqual(["succeeded", expect.not.stringMatching(aboutStorage)]);
  });

  it("if a list fails after the plan has found none", async () => {
    const { world, operate } = await startCluster();
    failToList(world, "Volume", () => world.reboots.length > 0);
    expect((await operate("sync"))?.progress).toMatchObject({ state: "succeeded", findings: [] });
  });

  it("in `health` while Kubernetes is down", async () => {
    const scene = await startCluster();
    scene.world.unreachable.add("kubernetes");
    expect(JSON.stringify((await inspect(scene)).findings)).not.toMatch(aboutStorage);
  });
});
