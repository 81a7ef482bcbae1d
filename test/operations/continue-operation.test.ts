import { describe, expect, it } from "vitest";
import { UserError } from "../../src/shared/errors.ts";
import { nextImage, operateScene } from "../support/world/operate-scene.ts";

const upgrade = `upgrade all --image ${nextImage}`;

describe("continueOperation() after an interruption", () => {
  it("uncordons a node that was switched on again, and doesn't shut it down twice", async () => {
    const scene = await operateScene({ nodes: [{ name: "m1", role: "controlplane" }] });
    const { world } = scene;
    const first = await scene.operate("shutdown m1 --confirm m1 --accept-downtime");
    // The Kubernetes API went down with the node, so the result can't be stored.
    expect(first?.progress.state).toBe("failed");
    world.reboot(world.at("m1"));
    await world.time.elapse(120_000);
    world.lease = undefined;
    const result = await scene.continue();
    expect(result?.progress).toMatchObject({ state: "succeeded" });
    expect(world.log.filter((what) => what === "shutdown m1")).toHaveLength(1);
    expect(world.at("m1").cordon).toBeUndefined();
  });

  it("reports a rollback that happened during the interruption", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" } });
    const signal = new AbortController();
    await scene.operate(upgrade, { process: scene.world.process("first", { at: 14, after: true }) });
    const result = await scene.continue({ signal: signal.signal });
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "node_rolled_back" } });
    expect(scene.world.at("w1").cordon).toBeUndefined();
  });
});

describe("continueOperation()", () => {
  const code = (error: unknown) => (error instanceof UserError ? error.code : error);

  it("has nothing to do if no operation was interrupted", async () => {
    const scene = await operateScene();
    await expect(scene.continue().catch(code)).resolves.toBe("nothing_to_continue");
    await scene.operate(upgrade);
    await expect(scene.continue().catch(code)).resolves.toBe("nothing_to_continue");
  });

  it("doesn't resume a running operation", async () => {
    const scene = await operateScene();
    await scene.operate(upgrade, { process: scene.world.process("first", { at: 6 }) });
    const { lease } = scene.world;
    if (lease !== undefined) lease.process.dead = false;
    await expect(scene.continue().catch(code)).resolves.toBe("lock_held");
  });

  it("refuses if the repository has changed", async () => {
    const scene = await operateScene();
    await scene.operate(upgrade, { process: scene.world.process("first", { at: 6 }) });
    const before = scene.world.record;
    const result = await scene.continue({ revision: "1".repeat(40) });
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "plan_changed" } });
    expect(scene.world.record).toEqual(before);
  });
});
