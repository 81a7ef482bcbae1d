/** A sync plans each round again. These tests change a node after the approved plan was made. */
import { describe, expect, it } from "vitest";
import { operateScene } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../../support/world/sync-configs.ts";
import type { World } from "../../support/world/world.ts";

async function syncAfter(interfere: (world: World) => unknown) {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const process = world.process("laptop");
  process.afterWrite = (what) => {
    if (what === "save") interfere(world);
  };

  const result = await operate("sync w1", { process });
  return { reason: result?.progress.reason, writes: world.log.filter((line) => line.endsWith(" w1")) };
}

describe("a sync changes nothing", () => {
  it("if a node that was to stay up now needs a reboot", async () => {
    const result = await syncAfter((world) => {
      const worker = world.at("w1");
      worker.runs = { ...worker.runs, version: "v1.13.7" };
    });
    expect(result).toMatchObject({ reason: { message: expect.stringContaining("w1 now needs a reboot") }, writes: [] });
  });

  it("if a node that was to stay up needs a reboot in a later config round", async () => {
    // This field waits for the upgrade of the control plane. Only Talos 1.13 would reboot for it.
    const { world, operate } = await operateScene({
      ...syncing({ talos: "v1.14.1" }, { talos: "v1.15.0" }),
      settings: '      patches: ["talos/{node}.yaml?"]\n',
      files: { "talos/w1.yaml": "machine: {features: {trustdCheckExtKeyUsage: true}}" },
    });
    const worker = world.at("w1");
    worker.runs = { ...worker.runs, version: "v1.15.0" };
    const process = world.process("laptop");
    process.afterWrite = (what) => {
      if (what === "uncordon m1") worker.runs = { ...worker.runs, version: "v1.13.9" };
    };

    const result = await operate("sync", { process });
    expect(result?.progress.reason).toMatchObject({ message: expect.stringContaining("w1 now needs a reboot") });
    expect(world.log.filter((line) => line.endsWith(" w1"))).toEqual([]);
  });

  it("if a node no longer answers", async () => {
    const result = await syncAfter((world) => world.unreachable.add("w1"));
    expect(result).toMatchObject({ reason: { message: expect.stringContaining("w1") }, writes: [] });
  });
});
