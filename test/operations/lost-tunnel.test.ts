import { describe, expect, it } from "vitest";
import type { StepName } from "../../src/operations/state/operation.ts";
import { UserError } from "../../src/shared/errors.ts";
import { atStep } from "../support/world/at-step.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";
import { threeAndOne, type World } from "../support/world/world.ts";

const changes = { upgrade: { talos: "v1.13.9" }, config: { machine: needsNoReboot } };

interface Cut {
  readonly change: keyof typeof changes;
  readonly nodes: 1 | 3;
  /** A step of the first node. */
  readonly step?: StepName;
  /** A write that takes effect, and whose answer is lost. */
  readonly write?: string;
  readonly seconds: number;
  readonly meanwhile?: (world: World) => void;
}

/** Runs a sync that loses all its connections once. The world itself fails a test if two nodes are down. */
async function syncWithCut({ change, nodes, step, write, seconds, meanwhile }: Cut) {
  const scene = await operateScene({ ...syncing({}, changes[change]), nodes: threeAndOne.slice(0, nodes) });
  const { world } = scene;
  let isCut = false;
  const cut = () => {
    isCut = true;
    for (const api of ["kubernetes", "m1", "m2", "m3"]) world.cutOff(api, seconds * 1000);
    meanwhile?.(world);
  };

  const process = world.process("runner");
  process.shortestSleepMs = 5000;
  process.afterWrite = (what) => {
    if (isCut || what.split(" ")[0] !== write) return;
    cut();
    throw new UserError("The answer was lost", { code: write === "evict" ? "kubernetes_unreachable" : "unreachable" });
  };

  const result = await scene.operate("sync --accept-downtime", {
    process,
    ...(step && atStep(nodes === 1 ? "m1" : "m2", step, cut)),
  });
  expect(isCut).toBe(true);
  expect(result?.progress.nodes.flatMap(({ steps }) => steps.map(({ name }) => name))).not.toContain("revert");
  return { ...scene, progress: result?.progress };
}

function expectSynced(world: World, { change, nodes }: Cut): void {
  expect(world.rebootModes).toHaveLength(change === "upgrade" ? nodes : 0);
  for (const { config, staged, cordon } of world.nodes) {
    expect(Buffer.from(config).toString()).toContain(change === "upgrade" ? "v1.13.9" : "max_map_count");
    expect({ staged, cordon }).toEqual({});
  }
}

describe("operate() when the runner loses all its connections", () => {
  it.each<Cut>([
    { change: "upgrade", nodes: 3, write: "evict", seconds: 180 },
    { change: "upgrade", nodes: 3, write: "install", seconds: 30 },
    { change: "upgrade", nodes: 3, write: "reboot", seconds: 180 },
    { change: "upgrade", nodes: 3, step: "wait", seconds: 1200 },
    { change: "upgrade", nodes: 1, step: "reboot", seconds: 30 },
    { change: "upgrade", nodes: 1, step: "uncordon", seconds: 180 },
    { change: "config", nodes: 3, step: "verify", seconds: 400 },
    { change: "config", nodes: 3, step: "confirm", seconds: 180 },
    { change: "config", nodes: 1, step: "apply", seconds: 180 },
    { change: "config", nodes: 1, write: "apply-no-reboot", seconds: 30 },
  ])("goes on by itself: %j", async (cut) => {
    const { world, progress } = await syncWithCut(cut);
    expect(progress?.state).toBe("succeeded");
    expectSynced(world, cut);
  });

  it.each<Cut & { code: string }>([
    { change: "upgrade", nodes: 1, write: "install", seconds: 1200, code: "kubernetes_unreachable" },
    { change: "config", nodes: 3, step: "confirm", seconds: 1200, code: "waiting" },
  ])("stops, and can be continued: %j", async (cut) => {
    const scene = await syncWithCut(cut);
    expect(scene.progress?.reason?.code).toBe(cut.code);

    await scene.world.time.elapse(cut.seconds * 1000);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expectSynced(scene.world, cut);
  });

  it.each([
    {
      name: "another node has failed",
      code: "waiting",
      meanwhile: (world: World) => world.goDown(world.at("m3"), "down"),
    },
    {
      name: "the journal has changed",
      code: "lock_held",
      meanwhile: (world: World) => Object.assign(world, { record: { ...world.record, id: "other" } }),
    },
  ])("doesn't reboot the node if $name meanwhile", async ({ code, meanwhile }) => {
    const { world, progress } = await syncWithCut({
      change: "upgrade",
      nodes: 3,
      step: "reboot",
      seconds: 180,
      meanwhile,
    });
    expect(progress?.reason?.code).toBe(code);
    expect(world.rebootModes).toEqual([]);
  });

  it("doesn't succeed if the node has booted its new image without its new config", async () => {
    const meanwhile = (world: World) => world.reboot(world.at("m1"));
    const { progress } = await syncWithCut({ change: "upgrade", nodes: 1, write: "install", seconds: 180, meanwhile });
    expect(progress?.reason?.code).toBe("plan_changed");
  });
});
