import { describe, expect, it } from "vitest";
import { pod } from "../support/fake-kubernetes.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

describe("operate() with a node that is rolled back after the plan", () => {
  it("refuses the approval of an upgrade that skipped the node", async () => {
    const { world, prepare, operate } = await operateScene();
    const line = "upgrade all --version v1.13.9";
    world.at("m1").runs = { ...world.at("m1").runs, version: "v1.13.9" };
    const { digest } = await prepare(line);
    world.at("m1").runs = world.at("m2").runs;

    expect((await operate(line, { approval: { digest: digest.value } }))?.progress.reason?.code).toBe("plan_changed");
  });

  it("doesn't upgrade it in a round of a sync", async () => {
    const { world, operate } = await operateScene(syncing({}, { kubernetes: "v1.34.2" }));
    const onOperation = () => {
      world.at("w1").runs = { ...world.at("w1").runs, version: "v1.13.7" };
    };
    expect((await operate("sync", { onOperation }))?.progress.reason?.code).toBe("plan_changed");
  });
});

describe("the invariant write-not-in-plan", () => {
  it.each([
    { line: "reboot w1", shown: '"name":"w1"', instead: '"name":"w2"', write: "Reboot for w1" },
    { line: "reboot w1", shown: '"disruptive":true', instead: '"disruptive":false', write: "Cordon for w1" },
    { line: "reboot w1", shown: '"state":"planned"', instead: '"state":"unchanged"', write: "Reboot for w1" },
    { line: "reboot w1", shown: "reboot w1", instead: "shutdown w1", write: "Reboot for w1" },
    { line: "reboot w1", shown: "media/scratch", instead: "media/other", write: "Evict for w1" },
    { line: "reboot w1", shown: "drain_loses_data", instead: "drain_skipped", write: "Evict for w1" },
    { line: "reset w1", shown: "STATE and ", instead: "", write: "Reset for w1" },
    { line: "upgrade w1 --version v1.13.9", shown: "v1.13.9", instead: "v1.13.7", write: "Upgrade for w1" },
    { line: "upgrade-k8s", shown: '"action":"change"', instead: '"action":"keep"', write: "DaemonSet kube-proxy" },
  ])("fails $line if its plan had shown $instead for $shown", async ({ line, shown, instead, write }) => {
    const { world, operate } = await operateScene(syncing({}, { kubernetes: "v1.34.2" }));
    world.at("w1").pods = [pod("scratch", { node: "w1", hasEmptyDir: true })];
    const process = world.process("laptop");
    process.afterWrite = () => {
      for (const [id, plan] of world.plans)
        world.plans.set(id, JSON.parse(JSON.stringify(plan).replaceAll(shown, instead)));
    };

    await expect(operate(line, { process })).rejects.toThrow(write);
    expect(world.violations[0]?.rule).toBe("write-not-in-plan");
  });
});
