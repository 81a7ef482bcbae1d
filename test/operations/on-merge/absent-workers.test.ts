import { describe, expect, it } from "vitest";
import { cancelOpenPush } from "../../../src/operations/on-merge/on-merge.ts";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { createFleet } from "../../support/world/fleet.ts";
import { type MergeScene, mergeScene } from "../../support/world/merge-scene.ts";
import { portsOf } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";
import { threeAndOne } from "../../support/world/world.ts";

const countOn = ({ world }: MergeScene, name: string) =>
  /count: "(\d+)"/.exec(Buffer.from(world.at(name).config).toString())?.[1];

async function withWorkerOff({ setting = "mayBeOff", approvals = "none" } = {}): Promise<MergeScene> {
  const scene = await mergeScene({
    settings: `    operations: { ${setting}: [w1] }\n    approvals: { change: ${approvals} }\n`,
  });
  scene.world.goDown(scene.world.at("w1"), "off");
  await scene.world.time.elapse(60_000);
  return scene;
}

async function switchOn({ world }: MergeScene): Promise<void> {
  world.boot(world.at("w1"));
  await world.time.elapse(60_000);
}

describe("a merge while a worker is off", () => {
  it("syncs the others, and a scheduled run catches the worker up", async () => {
    const scene = await withWorkerOff();
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();
    await scene.run();
    const waiting = { ...pull, counts: [countOn(scene, "m1"), countOn(scene, "w1")] };

    await switchOn(scene);
    await scene.run();

    expect(waiting).toMatchObject({ counts: ["2", "1"], notice: { kind: "partial", isOpen: true } });
    expect(waiting.outcome).toBeUndefined();
    expect([pull.outcome, countOn(scene, "w1")]).toEqual(["succeeded", "2"]);
  });

  it("catches it up with several merges", async () => {
    const scene = await withWorkerOff();
    scene.merge(await scene.open({ talos: "v1.13.9", kubernetes: "v1.34.2" }));
    await scene.run();
    const latest = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();

    await switchOn(scene);
    await scene.run();

    expect(latest).toMatchObject({ outcome: "succeeded" });
    expect([scene.world.at("w1").runs.version, countOn(scene, "w1")]).toEqual(["v1.13.9", "2"]);
  });

  it("no longer approves changes to the nodes that it has synced", async () => {
    const scene = await withWorkerOff();
    const { config } = scene.world.at("m1");
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();

    scene.world.at("m1").config = config;
    await scene.run();

    expect(pull.notice).toMatchObject({
      kind: "asked",
      reason: expect.stringContaining("m1. To keep"),
    });
    expect(countOn(scene, "m1")).toBe("1");
  });

  it("doesn't approve a change for that worker alone, which its plan couldn't show", async () => {
    const scene = await withWorkerOff({ approvals: "comment" });
    const patches = [{ path: "talos/{node}.yaml", optional: true }];
    scene.cluster = { ...scene.cluster, config: { ...scene.cluster.config, patches } };
    const pull = scene.merge(await scene.open({ files: { "talos/w1.yaml": "machine: { sysctls: { a.b: c } }" } }));
    await scene.run();

    await switchOn(scene);
    await scene.run();

    expect(pull.notice).toMatchObject({
      kind: "asked",
      reason: expect.stringMatching(/on w1, .* doesn't approve/),
    });
  });

  it("doesn't approve a change for that worker because the plan shows the same field on others", async () => {
    const scene = await withWorkerOff({ approvals: "comment" });
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();

    await switchOn(scene);
    await scene.run();

    expect([pull.outcome, countOn(scene, "m1"), countOn(scene, "w1")]).toEqual(["asked", "2", "1"]);
  });

  it("doesn't wait again once it has been aborted, also if the check runs are gone", async () => {
    const scene = await withWorkerOff();
    scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();
    await scene.abort();
    await cancelOpenPush("bob", scene.contextOf(scene.process()));
    scene.expireChecks();

    await switchOn(scene);
    await scene.run();

    expect(countOn(scene, "w1")).toBe("1");
  });

  it("gets a diff even if the settings name a worker that is gone", async () => {
    const { cluster: listed, world } = await mergeScene();
    const cluster = { ...listed, operations: { ...listed.operations, mayBeOff: ["w9"] } };
    const { access } = portsOf(world, world.process("plan"), {});
    const files = memoryFiles({ "talos/base.yaml": versionedConfig() });

    const request = { cluster, files, selectors: ["all"], command: "diff all" };
    const { plan } = await planChanges(request, { openAccess: async () => access }, new AbortController());

    expect(plan.notes).toContainEqual(expect.objectContaining({ code: "node_unknown", severity: "warning" }));
  });

  it("doesn't wait for a worker that is excluded, and doesn't claim that all nodes match", async () => {
    const scene = await withWorkerOff({ setting: "exclude" });
    const pull = scene.merge(await scene.open({ sysctl: 2 }));

    await scene.run();

    expect([pull.outcome, countOn(scene, "m1")]).toEqual(["partial", "2"]);
  });
});

describe("a worker in staging that may be off", () => {
  const twoWorkers = [...threeAndOne, { name: "w2", role: "worker" }] as const;

  it.each([
    { when: "before", nodes: twoWorkers, others: 1, outcome: "succeeded" },
    { when: "before", nodes: threeAndOne, others: 0, outcome: undefined },
    { when: "after", nodes: twoWorkers, others: 1, outcome: undefined },
  ])(
    "gives production $outcome if it goes off $when its sync, beside $others others",
    async ({ when, nodes, outcome }) => {
      const fleet = await createFleet(
        { staging: {}, production: { after: ["staging"], soakSeconds: 3600 } },
        { nodes },
      );
      const staging = fleet.at("staging");
      staging.cluster = { ...staging.cluster, operations: { ...staging.cluster.operations, mayBeOff: ["w1"] } };
      const delayMs = when === "before" ? 0 : 30 * 60_000;
      fleet.time.after(delayMs, () => staging.world.goDown(staging.world.at("w1"), "off"));
      await fleet.time.elapse(60_000);
      await fleet.merge({ staging: { sysctl: 2 }, production: { sysctl: 2 } });

      await fleet.run();
      await fleet.run(90);

      expect(fleet.lastPull("production")?.outcome).toBe(outcome);
    },
  );
});
