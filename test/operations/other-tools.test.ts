import { describe, expect, it } from "vitest";
import type { GateFinding } from "../../src/health/gate.ts";
import { gateCluster } from "../../src/health/gates/gate-cluster.ts";
import type { Upgrader } from "../../src/health/observation.ts";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { atStep } from "../support/world/at-step.ts";
import { mergeScene } from "../support/world/merge-scene.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsReboot, versionedConfig } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

function addTuppr(world: World, changes: Partial<Upgrader> = {}): void {
  const selector = { matchLabels: {}, matchExpressions: [] };
  const object = { tool: "tuppr", kind: "TalosUpgrade", name: "cluster", product: "Talos" } as const;
  const idle = { isUpgrading: false, upgradingNodes: [] };
  world.upgraders = {
    kind: "read",
    found: [{ ...object, version: "v1.13.8", selector, isActive: true, ...idle, ...changes }],
  };
}

const unreadable = { kind: "problem", problem: { kind: "refused", message: "Kubernetes answered 403" } } as const;
const reboots = ({ log }: World) => log.filter((line) => line.startsWith("reboot ")).length;
const aboutTools = (findings: readonly GateFinding[]) =>
  findings.filter(({ code }) => /^(upgrader|omni)_/.test(code)).map(({ severity, code }) => `${severity} ${code}`);

describe("another upgrader that is at work", () => {
  it("is named by the plan and by health, and is waited for", async () => {
    const scene = await operateScene();
    addTuppr(scene.world, { isUpgrading: true, upgradingNodes: ["m2"] });
    const { findings, observation } = await scene.prepare("reboot w1");
    expect(aboutTools(findings)).toEqual(["warning upgrader_at_work"]);
    expect(aboutTools(gateCluster(observation))).toEqual(["warning upgrader_at_work"]);

    expect((await scene.operate("reboot w1"))?.progress.state).toBe("paused");
    expect(reboots(scene.world)).toBe(0);

    scene.world.time.after(60_000, () => addTuppr(scene.world));
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  it("keeps a node up if it starts during the drain", async () => {
    const scene = await operateScene();
    const starting = atStep("w1", "drain", () => addTuppr(scene.world, { isUpgrading: true, upgradingNodes: [] }));

    expect((await scene.operate("reboot w1", starting))?.progress.state).toBe("paused");
    expect(reboots(scene.world)).toBe(0);
  });

  it("doesn't hold up the revert of a bad change", async () => {
    const config = versionedConfig();
    const desired = versionedConfig({ machine: `${needsReboot}  nodeLabels: { a: breaks-kubelet }\n` });
    const { world, operate } = await operateScene({ config, desired });
    const process = world.process("first");
    process.afterWrite = (what) => what === "reboot w1" && addTuppr(world, { isUpgrading: true, upgradingNodes: [] });

    expect((await operate("apply w1", { process }))?.progress.state).toBe("failed");
    expect([String(world.at("w1").config), reboots(world)]).toEqual([config, 2]);
  });

  it("doesn't hold up a snapshot", async () => {
    const scene = await operateScene();
    addTuppr(scene.world, { isUpgrading: true, upgradingNodes: ["m2"] });

    expect((await scene.operate("etcd snapshot"))?.progress.state).toBe("succeeded");
  });

  it.each<[string, (world: World) => void]>([
    ["is known", (world) => addTuppr(world, { isUpgrading: true, upgradingNodes: [] })],
    ["can't be ruled out", (world) => Object.assign(world, { upgraders: unreadable })],
  ])("doesn't hold up a repair if it %s", async (_, interfere) => {
    const { world, operate } = await operateScene({ config: versionedConfig() });
    const bad = versionedConfig({ machine: `${needsReboot}  nodeLabels: { a: breaks-kubelet }\n` });
    world.at("w1").config = Buffer.from(bad);
    world.follow(world.at("w1"));
    await world.time.elapse(60_000);
    world.violations.length = 0;
    interfere(world);

    expect((await operate("apply w1"))?.progress.state).toBe("succeeded");
    expect(String(world.at("w1").config)).not.toContain("breaks-kubelet");
  });

  it("refuses an operation if it can't be ruled out", async () => {
    const scene = await operateScene();
    scene.world.upgraders = unreadable;

    expect(aboutTools((await scene.prepare("reboot w1")).findings)).toEqual(["error upgrader_unreadable"]);
  });
});

describe("another upgrader that is idle", () => {
  const upgrade = "upgrade w1 --version v1.13.9";
  const conflict = ["warning upgrader_conflict"];

  it.each<[string, Partial<Upgrader>, readonly string[]]>([
    [upgrade, {}, conflict],
    [upgrade, { version: "v1.13.9" }, conflict],
    [upgrade, { isActive: false }, []],
    [upgrade, { selector: { matchLabels: { other: "node" }, matchExpressions: [] } }, []],
    [upgrade, { selector: undefined }, []],
    [upgrade, { product: "Kubernetes" }, []],
    [upgrade, { product: undefined }, []],
    ["upgrade w1 --version v1.13.8", {}, []],
    ["upgrade-k8s v1.34.2", { product: "Kubernetes" }, conflict],
    ["upgrade-k8s v1.34.2", {}, []],
    ["reboot w1", {}, []],
    ["rollback w1", {}, conflict],
    ["rollback w1", { product: "Kubernetes" }, []],
  ])("gives `%s` with %j the findings %j", async (line, changes, expected) => {
    const scene = await operateScene();
    addTuppr(scene.world, changes);

    expect(aboutTools((await scene.prepare(line)).findings)).toEqual(expected);
  });

  it("is the first alert of a plan, and a person may go on", async () => {
    const scene = await operateScene();
    addTuppr(scene.world);
    const details = { commandText: upgrade, requester: "ann", risk: "change", next: { kind: "starts" } } as const;
    const [comment = ""] = renderOperationPlan(buildPlanView(await scene.prepare(upgrade), details), {});

    expect(comment.split("> [!")[1]).toContain("`kubectl annotate talosupgrade cluster ");
    expect((await scene.operate(upgrade))?.progress.state).toBe("succeeded");
  });

  it("isn't repeated once the operation is done", async () => {
    const scene = await operateScene();
    addTuppr(scene.world);
    const { progress } = (await scene.operate(upgrade)) ?? expect.fail("the operation has no result");

    expect(renderProgress(progress, { now: 0 })).not.toContain("tuppr");
  });

  it.each([
    ["Talos", { talos: "v1.13.9" }],
    ["Kubernetes", { kubernetes: "v1.34.2" }],
  ] as const)("blocks the sync of a merge with a new %s, until it is suspended", async (product, change) => {
    const scene = await mergeScene();
    addTuppr(scene.world, { product });
    const pull = scene.merge(await scene.open(change));
    await scene.run();
    expect(pull).toMatchObject({ notice: { kind: "blocked" } });
    expect(pull.outcome).toBeUndefined();

    addTuppr(scene.world, { product, isActive: false });
    await scene.run();
    expect(pull.outcome).toBe("succeeded");
  });

  it("lets a merge sync a config", async () => {
    const scene = await mergeScene();
    addTuppr(scene.world);
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();

    expect(pull.outcome).toBe("succeeded");
  });

  it("keeps a scheduled run from resuming an upgrade", async () => {
    // The world starts at 08:40:26, so the window has room for one node.
    const scene = await mergeScene({ settings: '    windows: [{ from: "08:00", to: "08:41", timezone: UTC }]\n' });
    const pull = scene.merge(await scene.open({ talos: "v1.13.9" }));
    await scene.run();
    addTuppr(scene.world);
    await scene.world.time.elapse(23.5 * 3_600_000);
    await scene.run();

    expect(reboots(scene.world)).toBe(1);
    expect(pull).toMatchObject({ notice: { kind: "blocked" } });
  });
});

describe("a node with SideroLink", () => {
  it.each([
    ["reboot m1", "connected", "refused", ["error omni_managed"]],
    ["upgrade-k8s v1.34.2", "connected", "refused", ["error omni_managed"]],
    ["etcd snapshot", "connected", "succeeded", []],
    ["reboot w1", "disconnected", "succeeded", ["warning omni_managed"]],
  ] as const)("makes `%s`, while it is %s, end as %s", async (line, state, outcome, expected) => {
    const scene = await operateScene();
    scene.world.at("w1").sideroLink = state;
    const result = await scene.operate(line);

    expect(result?.progress.state).toBe(outcome);
    expect(aboutTools(result?.prepared.findings ?? [])).toEqual(expected);
  });
});
