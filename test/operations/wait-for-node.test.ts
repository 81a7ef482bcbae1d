import { describe, expect, it } from "vitest";
import { gateCluster } from "../../src/health/gates/gate-cluster.ts";
import { atStep } from "../support/world/at-step.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsReboot, versionedConfig } from "../support/world/sync-configs.ts";
import { versionsOnlyCluster } from "../support/world/versions-only-cluster.ts";
import type { World } from "../support/world/world.ts";

const other = "192.0.2.177";

describe("a node that can't come back by itself", () => {
  const moveInReboot = (world: World) =>
    atStep("w1", "wait", () => {
      world.unreachable.add("w1");
      world.at("w1").kubernetesAddress = other;
    });

  it("is named with its new address, by the report and by health, long before the timeout", async () => {
    const scene = await operateScene();
    const { world } = scene;
    const moving = moveInReboot(world);
    const startedAt = world.time.now();

    const { state, reason } = (await scene.operate("reboot w1", moving))?.progress ?? {};
    const naming = { message: expect.stringContaining(other), hint: expect.stringContaining(other) };
    expect({ state, reason }).toMatchObject({ state: "failed", reason: naming });
    expect(world.time.now() - startedAt).toBeLessThan(400_000);

    const { observation } = await scene.prepare("reboot m1");
    expect(gateCluster(observation)[0]).toMatchObject({ code: "node_unreachable", hint: naming.hint });

    world.unreachable.delete("w1");
    world.at("w1").kubernetesAddress = undefined;
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  it("gets back into service with the same command, once the settings have its new address", async () => {
    const { world, cluster, operate } = await versionsOnlyCluster({}, { settings: "" });
    const command = "upgrade w1 --version v1.13.9";
    await operate(command, moveInReboot(world));

    world.unreachable.delete("w1");
    Object.assign(cluster.nodes.find(({ name }) => name === "w1") ?? {}, { address: other });
    expect((await operate(command))?.progress.state).toBe("succeeded");
    expect(world.at("w1").cordon).toBeUndefined();
  });

  it("isn't one whose Node has always had another address", async () => {
    const scene = await operateScene();
    const { world } = scene;
    world.at("w1").kubernetesAddress = other;
    const silent = atStep("w1", "wait", () => {
      world.unreachable.add("w1");
      world.time.after(400_000, () => world.unreachable.delete("w1"));
    });

    expect((await scene.operate("reboot w1", silent))?.progress.state).toBe("succeeded");
  });

  it("ends the wait if it starts in maintenance mode", async () => {
    const scene = await operateScene();
    const { world } = scene;
    world.at("w1").bootMs = 3_600_000;
    const wiping = atStep("w1", "wait", () => world.time.after(1000, () => world.swapMachine(world.at("w1"))));
    const startedAt = world.time.now();

    expect((await scene.operate("reboot w1", wiping))?.progress.state).toBe("failed");
    expect(world.time.now() - startedAt).toBeLessThan(400_000);
  });
});

it.each([
  ["rebootTimeout", needsReboot],
  ["restartTimeout", ""],
])("the hint after a revert names %s if that has ended the wait", async (setting, change) => {
  const desired = versionedConfig({ machine: `${change}  nodeLabels: { a: breaks-kubelet }\n` });
  const { operate } = await operateScene({ config: versionedConfig(), desired });

  expect((await operate("apply w1"))?.progress.reason).toMatchObject({
    code: "canary_failed",
    hint: expect.stringContaining(`operations.${setting}`),
  });
});
