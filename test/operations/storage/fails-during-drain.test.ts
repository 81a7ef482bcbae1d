/** A copy can fail at any moment, so a node's task asks again before each step that would stop the other copy. */

import { describe, expect, it } from "vitest";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { transitionStatus } from "../../../src/operations/state/operation-status.ts";
import { outcomeOf, writesIn } from "../../support/world/lacking.ts";
import { longhornCheck } from "../../support/world/longhorn.ts";
import type { Scene } from "../../support/world/operate-scene.ts";
import {
  afterFirst,
  afterWrite,
  clusterWithLonghorn,
  clusterWithRook,
  cordonedIn,
  leaveLastCopy,
  minute,
  offerIn,
} from "./cluster-with-storage.ts";

const steps = /^(cordon|uncordon|evict instance-manager|reboot)/;
const drained = ["cordon m2", "evict instance-manager-m2", "reboot m2", "uncordon m2"];
const discard = (record: OperationRecord) => transitionStatus(record, { kind: "discard", by: "alice" });

describe("a node whose other replica fails", () => {
  it.each([
    { moment: "before the cordon", write: "keep", first: [] },
    { moment: "before the storage's pod is evicted", write: "cordon m2", first: ["cordon m2", "uncordon m2"] },
    { moment: "in a repair", write: "cordon m2", first: ["cordon m2", "uncordon m2"], isBroken: true },
  ])("waits uncordoned, and starts again: $moment", async ({ write, first, isBroken }) => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    world.at("m2").broken.follow(isBroken ? [{ part: "kube-scheduler" }] : []);
    await world.time.elapse(minute);
    const fail = afterFirst(world, write, () => longhorn.failReplica("m3"));

    expect([outcomeOf(await operate("sync m2", fail)), world.losses]).toEqual(["succeeded", []]);
    expect(writesIn(world, steps)).toEqual([...first, ...drained]);
  });

  it.each([
    { line: "upgrade m2", checks: [] },
    { line: "upgrade m2", checks: [longhornCheck] },
    { line: "shutdown m2", checks: [] },
    { line: "reset m2", checks: [] },
    { line: "rollback m2 --allow lose-fallback", checks: [] },
  ])("stays up after its drain in $line, and the offer gets through: %#", async ({ line, checks }) => {
    const scene = await clusterWithLonghorn({ checks });
    const { world, longhorn } = scene;
    longhorn.hasInstanceManagers = false;
    world.at("m2").pods = world.at("m2").pods.filter(({ owner }) => owner !== "InstanceManager");
    const fail = afterWrite(world, "evict", () => leaveLastCopy(longhorn, "m2"));

    const paused = await scene.operate(line, fail);
    expect([outcomeOf(paused), cordonedIn(world), world.losses]).toEqual(["waiting", [], []]);
    expect(outcomeOf(await scene.operate(await offerIn(scene, paused)))).toBe("succeeded");
  });

  const reset = "reset m2 --partitions EPHEMERAL --no-graceful --confirm m2";
  it.each<[string, (scene: Scene) => unknown]>([
    ["directly", () => undefined],
    ["after an abort", ({ world }) => Object.assign(world, { record: world.record && discard(world.record) })],
    ["after the reset has paused again", ({ operate }) => operate(reset)],
  ])("isn't wiped after it has left etcd, and the offer gets through %s", async (_, meanwhile) => {
    const scene = await clusterWithLonghorn();
    const { world, longhorn } = scene;
    const fail = afterWrite(world, "remove-member", () => leaveLastCopy(longhorn, "m2"));

    const paused = await scene.operate(reset, fail);
    const offer = await offerIn(scene, paused);
    await meanwhile(scene);
    expect([outcomeOf(paused), writesIn(world, /^reset/), world.losses]).toEqual(["waiting", [], []]);
    expect(outcomeOf(await scene.operate(offer))).toBe("succeeded");
  });

  it("can't be rebooted after it has left etcd, because it wouldn't come back", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    await operate(
      reset,
      afterWrite(world, "remove-member", () => leaveLastCopy(longhorn, "m2")),
    );
    expect([(await operate("reboot m2 --allow last-copy"))?.progress.state, world.reboots]).toEqual(["refused", []]);
  });

  it("gets its pinned app back, because Longhorn doesn't rebuild a detached volume", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    const volume = longhorn.addVolume({ claim: "database", replicaNodes: ["m2", "m3"], pinnedTo: "m2" });
    longhorn.hasBudgets = true;
    const fail = afterFirst(world, "evict database", () => {
      longhorn.failReplica("m3", Object.assign(volume, { isUsed: false }));
      world.time.after(90_000, () => Object.assign(volume, { isUsed: true }));
    });
    expect([outcomeOf(await operate("reboot m2", fail)), world.losses]).toEqual(["succeeded", []]);
  });

  it("pauses if that happens in every drain, and its offer gets through", async () => {
    const scene = await clusterWithLonghorn();
    const { world, longhorn } = scene;
    const fail = () => afterWrite(world, "cordon m2", () => longhorn.failReplica("m3"));

    const paused = await scene.operate("reboot m2", fail());
    expect([outcomeOf(paused), cordonedIn(world), world.losses]).toEqual(["waiting", [], []]);
    expect(paused?.progress.reason?.message).toContain("5 times");
    expect(outcomeOf(await scene.operate(await offerIn(scene, paused), fail()))).toBe("succeeded");
  });
});

describe("a node with Ceph's daemons", () => {
  it.each(["osd-2", "mon-c"])("keeps them if %s crashes after the cordon", async (daemon) => {
    const { world, rook, operate } = await clusterWithRook({ monNodes: ["m1", "m2", "m3"] });
    const crash = afterFirst(world, "cordon m2", () => rook.crashed.add(daemon));
    world.time.after(10 * minute, () => rook.crashed.clear());

    expect([outcomeOf(await operate("reboot m2", crash)), world.losses]).toEqual(["succeeded", []]);
    expect(writesIn(world, steps)).toEqual(["cordon m2", "uncordon m2", "cordon m2", "reboot m2", "uncordon m2"]);
  });

  it("keeps them until its apps have stopped, so that another OSD can crash meanwhile", async () => {
    const { world, rook, operate } = await clusterWithRook({ monNodes: ["m1", "m2", "m3"] });
    world.at("m2").terminationMs = minute;
    const crash = afterFirst(world, "evict", () => world.time.after(minute / 2, () => rook.crashed.add("m3")));

    expect([outcomeOf(await operate("reboot m2", crash)), world.losses]).toEqual(["waiting", []]);
    expect(writesIn(world, /^(evict rook|reboot)/)).toEqual([]);
  });

  it("doesn't have them deleted after the drain's timeout, if another OSD has just crashed", async () => {
    const { world, rook, operate } = await clusterWithRook();
    world.evictionDenial = "denied";
    Object.assign(world.at("m2").pods[0]?.labels ?? {}, { app: "web" });
    const crash = afterFirst(world, "delete app", () => rook.crashed.add("m3"));
    expect([outcomeOf(await operate("reboot m2 --drain-delete app", crash)), world.losses]).toEqual(["waiting", []]);
  });

  it.each([false, true])("isn't held by its own drain of two OSDs and a monitor (budgets: %s)", async (hasBudgets) => {
    const { world, rook, operate } = await clusterWithRook({ osdsPerNode: 2, monNodes: ["m1", "m2", "m3"] });
    rook.hasBudgets = hasBudgets;
    // Rook reports the stopped daemons while the drain is still running.
    for (const one of world.nodes) one.terminationMs = 90_000;

    const result = await operate("upgrade all");
    expect([outcomeOf(result), result?.progress.findings, world.losses]).toEqual(["succeeded", [], []]);
    expect(writesIn(world, /^cordon/)).toHaveLength(3);
  });
});
