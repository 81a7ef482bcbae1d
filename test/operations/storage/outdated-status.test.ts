/** A storage's status is a copy that can be outdated. No node goes down on the strength of an old copy. */

import { describe, expect, it } from "vitest";
import { changedIn, outcomeOf } from "../../support/world/lacking.ts";
import { cephCheck } from "../../support/world/rook.ts";
import {
  afterWrite,
  clusterWithLonghorn,
  clusterWithRook,
  failToList,
  leaveLastCopy,
  minute,
} from "./cluster-with-storage.ts";

describe("an upgrade with Rook", () => {
  it.each([60, 600])("only drains while Ceph is healthy, with a status every %i seconds", async (intervalSeconds) => {
    const { world, operate, rook } = await clusterWithRook({ intervalSeconds });
    rook.recoveryMs = 5 * minute;
    const health: string[] = [];
    const run = afterWrite(world, "cordon", () => health.push(rook.health));
    const result = await operate("upgrade all", run);

    expect([outcomeOf(result), result?.progress.findings]).toEqual(["succeeded", []]);
    expect(health).toEqual(["HEALTH_OK", "HEALTH_OK", "HEALTH_OK"]);
    expect(result?.progress.steps.filter(({ name, detail }) => name === "wait" && detail)).toEqual([]);
  });

  it.each([
    { name: "no check", checks: [] },
    { name: "a check", checks: [cephCheck] },
    { name: "a check that reverts", checks: [{ ...cephCheck, onFailure: "revert" }] },
  ])("pauses after one node if the operator has just stopped, with $name", async ({ checks }) => {
    const { world, rook, ...scene } = await clusterWithRook({ checks });
    rook.isOperatorUp = false;

    const paused = await scene.operate("upgrade all");
    expect([outcomeOf(paused), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(paused?.progress.reason?.message).toContain("Rook hasn't refreshed the status since 2026-11-23T08:40:26");

    rook.isOperatorUp = true;
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
  });

  it("finishes with a warning if the status is only outdated after the last node", async () => {
    const { operate, rook } = await clusterWithRook();
    rook.isOperatorUp = false;
    const result = await operate("upgrade m2");
    expect(result?.progress).toMatchObject({ state: "succeeded", findings: [{ code: "check_still_false" }] });
  });
});

describe("an upgrade with Longhorn", () => {
  it("doesn't trust a healthy status right after its manager has restarted", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    longhorn.setManager("m1", { ready: false });
    world.time.after(2 * minute, () => longhorn.setManager("m1", { ready: true, readyChangedAt: world.time.now() }));
    world.time.after(2 * minute + 50_000, () => leaveLastCopy(longhorn, "m3"));
    expect([outcomeOf(await operate("upgrade m3")), changedIn(world)]).toEqual(["waiting", []]);
  });

  it.each(["Volume", "Replica", "Engine", "Node"])(
    "reboots no second node while a %s can't be listed",
    async (kind) => {
      const { world, operate } = await clusterWithLonghorn();
      failToList(world, kind, () => world.reboots.length > 0);
      expect([outcomeOf(await operate("upgrade all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    },
  );

  it("gets over a short failure to read the storage", async () => {
    const { world, operate } = await clusterWithLonghorn();
    const endMs = world.time.now() + 3 * minute;
    failToList(world, "Replica", () => world.time.now() < endMs);
    expect(outcomeOf(await operate("upgrade m2"))).toBe("succeeded");
  });
});
