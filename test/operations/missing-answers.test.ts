import { describe, expect, it } from "vitest";
import { afterPlan } from "../support/world/at-step.ts";
import { operateScene, type RunOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";

const config =
  'version: v1alpha1\nmachine:\n  type: controlplane\n  sysctls:\n    a: "1"\ncluster:\n  clusterName: main\n';
const desired = config.replace('"1"', '"2"');

/** Runs `action` once, when a node's step starts. */
function atStep(step: string, action: () => void): RunOptions {
  const pending = [action];
  return {
    onOperation: ({ nodes }) => {
      if (nodes.some(({ steps }) => steps.some(({ name }) => name === step))) pending.pop()?.();
    },
  };
}

describe("operate() when a read fails", () => {
  it.each([
    { silentMs: 2_000, state: "succeeded", value: '"2"' },
    { silentMs: 30_000, state: "failed", value: '"1"' },
  ])("ends a try of 20 s as $state after $silentMs ms of silence", async ({ silentMs, state, value }) => {
    const { world, operate } = await operateScene({ config, desired });
    const fault = atStep("confirm", () => world.cutOff("m2", silentMs));
    expect((await operate("apply m2 --mode try --for 20s", fault))?.progress.state).toBe(state);
    await world.time.elapse(60_000);
    expect(Buffer.from(world.at("m2").config).toString()).toContain(value);
  });

  it.each([
    { call: "pull m2", nth: 1, desired: { talos: "v1.13.9" } },
    { call: "pull m2", nth: 2, desired: { talos: "v1.13.9" } },
    { call: "dry-run m2", nth: 1, desired: { talos: "v1.13.9" } },
    { call: "dry-run m2", nth: 1, desired: { machine: needsNoReboot } },
  ])("goes on after 4 s of silence at $call, call $nth", async ({ call, nth, desired }) => {
    const { world, operate } = await operateScene(syncing({}, desired));
    const process = world.process("laptop");
    let calls = 0;
    process.slowWrite = (what) => {
      if (what === call && ++calls === nth) world.cutOff("m2", 4_000);
      return 0;
    };
    expect((await operate("sync", { process }))?.progress.state).toBe("succeeded");
  });

  it.each(["sync", "upgrade-k8s"])("doesn't resume `%s` without a node, and says why", async (command) => {
    const scene = await operateScene(syncing({}, { kubernetes: "v1.34.2" }));
    const { world } = scene;
    await scene.operate(
      command,
      afterPlan(() => world.goDown(world.at("w1"), "off")),
    );
    expect((await scene.continue())?.progress.reason?.code).toBe("unreachable");

    world.boot(world.at("w1"));
    await world.time.elapse(60_000);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  it("applies the config again if a try has never reached the node", async () => {
    const scene = await operateScene({ config, desired });
    const fault = atStep("apply", () => scene.world.cutOff("m2", 4_000));
    expect((await scene.operate("apply m2", fault))?.progress.state).toBe("succeeded");
  });

  it("doesn't claim that a silent node runs another config", async () => {
    const { world, operate } = await operateScene({ config, desired });
    const fault = atStep("verify", () => world.unreachable.add("m2"));
    expect((await operate("apply m2 --mode no-reboot", fault))?.progress.reason?.code).toBe("unreachable");
  });

  it("doesn't report a control plane node as off if neither API answers", async () => {
    const { world, operate } = await operateScene();
    const process = world.process("laptop");
    process.failsRead = () => world.log.includes("shutdown m2");
    expect((await operate("shutdown m2 --confirm m2", { process }))?.progress.reason?.code).toBe("node_timeout");
  });

  it("doesn't finish a reset without seeing etcd's members", async () => {
    const scene = await operateScene();
    const first = scene.world.process("first");
    first.afterWrite = (what) => {
      first.dead = what === "reset m2";
    };
    await scene.operate("reset m2 --confirm m2 --no-graceful", { process: first });
    await scene.world.time.elapse(120_000);
    const process = scene.world.process("second");
    const fault = afterPlan(() => {
      process.failsRead = (api) => api !== "kubernetes";
    });
    expect((await scene.continue({ ...fault, process }))?.progress.reason?.code).toBe("unreachable");
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect([...scene.world.members.values()]).toEqual(["m1", "m3"]);
  });

  it("waits for Kubernetes before it cordons the runner's node", async () => {
    const scene = await operateScene();
    const runner = { inCluster: true, node: "w1" };
    await scene.operate("reboot w1", { runner });
    const process = scene.world.process("second");
    let reads = 0;
    process.failsRead = (api) => api === "kubernetes" && ++reads % 2 === 0;
    expect((await scene.continue({ runner, process }))?.progress.state).toBe("handed-over");
  });

  it.each([
    { silentMs: 2_000, writes: ["forfeit m1", "reboot m1"] },
    { silentMs: 2_000, alsoDown: "m2", writes: [] },
    { silentMs: 120_000, writes: ["forfeit m1", "reboot m1"] },
    { silentMs: 3_600_000, writes: [] },
  ])(
    "doesn't reboot the etcd leader unseen after $silentMs ms of silence: $writes",
    async ({ silentMs, alsoDown, writes }) => {
      const { world, operate } = await operateScene();
      await operate("reboot m1", {
        onOperation: ({ nodes }) => {
          const [previous, last] = nodes[0]?.steps.slice(-2) ?? [];
          if (previous?.name !== "drain" || last?.state !== "done") return;
          world.cutOff("m1", silentMs);
          if (alsoDown) world.goDown(world.at(alsoDown), "down");
        },
      });
      expect(world.log.filter((what) => /^(forfeit|reboot) /.test(what))).toEqual(writes);
    },
  );
});
