import { describe, expect, it } from "vitest";
import type { OperationPlan } from "../../../src/operations/engine/planning/operation-spec.ts";
import { budgetFor, pod } from "../../support/fake-kubernetes.ts";
import { operateScene, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsReboot, syncing } from "../../support/world/sync-configs.ts";

const labels = { app: "db" };
const single = { nodes: [{ name: "m1", role: "controlplane" }], ...syncing({}, { machine: needsReboot }) } as const;
const evictions = ({ world }: Scene) => [...new Set(world.log.filter((line) => line.startsWith("evict ")))];
const removals = ({ world }: Scene) => [...new Set(world.log.filter((line) => /^(evict|delete) /.test(line)))];
const drainFindings = (plan?: OperationPlan) => plan?.findings.filter(({ code }) => code.includes("drain")) ?? [];

/** m1 has a pod whose budget allows no disruption. */
async function withDatabase(options: SceneOptions = {}, owner = "StatefulSet") {
  const scene = await operateScene(options);
  const node = scene.world.at("m1");
  node.pods = [...node.pods, pod("db", { node: "m1", labels, owner })];
  scene.world.budgets = [budgetFor("db", labels)];
  return scene;
}

describe("operate() with a drain", () => {
  it("names the pods and the data that are lost", async () => {
    const { world, prepare } = await operateScene();
    const { owner: _, ...bare } = pod("bare", { node: "w1" });
    const scratch = { node: "w1", hasEmptyDir: true };
    world.at("w1").pods = [bare, pod("scratch", scratch), pod("agent", { ...scratch, owner: "DaemonSet" })];

    expect((await prepare("reboot w1")).findings).toMatchObject([
      { code: "drain_loses_data", severity: "warning", evidence: ["no controller, so not recreated: media/bare"] },
      {
        code: "drain_loses_data",
        severity: "info",
        evidence: ["emptyDir is cleared, as in any rollout: media/scratch"],
      },
    ]);
  });

  it("is refused if a budget blocks the only node", async () => {
    const scene = await withDatabase(single);
    const result = await scene.operate("sync --accept-downtime");
    expect(result?.progress.state).toBe("refused");
    expect(result?.prepared.findings[0]?.code).toBe("budget_blocks_drain");
  });

  it.each([
    { flags: "--no-drain", setting: "", evicted: [] },
    { flags: "", setting: "drain: false", evicted: [] },
    { flags: "--drain-exclude app=db", setting: "", evicted: ["evict app-m1"] },
    { flags: "", setting: "drainExclude: [app=other, app]", evicted: ["evict app-m1"] },
  ])("gets past a budget with $flags $setting", async ({ flags, setting, evicted }) => {
    const scene = await withDatabase({ ...single, settings: `    operations: { ${setting} }\n` });
    const result = await scene.operate(`sync --accept-downtime ${flags}`);

    expect(result?.progress.state).toBe("succeeded");
    expect(result?.prepared.findings.find(({ code }) => code === "drain_skipped")?.evidence[0]).toContain("media/db");
    expect(evictions(scene)).toEqual(evicted);
  });

  it("refuses an approval from before the drain was turned off", async () => {
    const { digest } = await (await operateScene()).prepare("reboot w1");
    const { operate } = await operateScene({ settings: "    operations: { drain: false }\n" });
    const result = await operate("reboot w1", { approval: { digest: digest.value } });
    expect(result?.progress.reason?.code).toBe("plan_changed");
  });

  it.each([
    { owner: "StatefulSet", evicted: ["evict db"] },
    { owner: "InstanceManager", evicted: ["evict app-m1", "evict db"] },
  ])("tries $evicted while a budget blocks the pod of a $owner", async ({ owner, evicted }) => {
    const scene = await withDatabase({}, owner);
    expect((await scene.operate("reboot m1"))?.progress.reason?.code).toBe("waiting");
    expect(evictions(scene)).toEqual(evicted);
  });

  it("evicts the other pods once the budget lets its pod go", async () => {
    const scene = await withDatabase();
    scene.world.time.after(30_000, () => Object.assign(scene.world, { budgets: [] }));
    expect((await scene.operate("reboot m1"))?.progress.state).toBe("succeeded");
    expect(evictions(scene)).toEqual(["evict db", "evict app-m1"]);
  });

  it.each([
    { flags: "--drain-delete app=other --drain-delete app=db", setting: "", budgets: ["db"] },
    { flags: "", setting: "drainDelete: [app=db]", budgets: ["db"] },
    { flags: "--drain-delete app=db", setting: "", budgets: ["db", "second"] },
  ])("deletes a pod with the budgets $budgets on the only node, with $flags $setting", async (options) => {
    const scene = await withDatabase({ ...single, settings: `    operations: { ${options.setting} }\n` });
    scene.world.budgets = options.budgets.map((name) => budgetFor(name, labels));
    const result = await scene.operate(`sync --accept-downtime ${options.flags}`);

    expect(result?.progress.state).toBe("succeeded");
    expect(drainFindings(result?.prepared)).toMatchObject([
      { code: "drain_deletes_pods", evidence: [expect.stringContaining("media/db")] },
    ]);
    expect(removals(scene)).toEqual(["evict db", "delete db", "evict app-m1"]);
  });

  it("refuses an approval from before the settings allowed a deletion", async () => {
    const { digest } = await (await operateScene()).prepare("reboot w1");
    const { operate } = await operateScene({ settings: "    operations: { drainDelete: [app] }\n" });
    const result = await operate("reboot w1", { approval: { digest: digest.value } });
    expect(result?.progress.reason?.code).toBe("plan_changed");
  });
});

describe("operate() with Longhorn and a database that has one instance", () => {
  /** Longhorn removes its budget when the database has left the node. */
  async function withLonghorn() {
    const scene = await withDatabase();
    const { world } = scene;
    const node = world.at("m1");
    const manager = { "longhorn.io/component": "instance-manager" };
    node.pods = [...node.pods, pod("manager", { node: "m1", labels: manager, owner: "InstanceManager" })];
    world.budgets = [...world.budgets, budgetFor("manager", manager)];

    const process = world.process("laptop");
    process.afterWrite = () => {
      if (!node.pods.some(({ name }) => name === "db")) world.budgets = [budgetFor("db", labels)];
    };
    return { ...scene, reboot: (flags: string) => scene.operate(`reboot m1 ${flags}`, { process }) };
  }

  it.each(["", "--drain-exclude app=db"])("names the flag that gets through after `reboot %s`", async (flags) => {
    const scene = await withLonghorn();
    const hint = expect.stringContaining("`<command> --drain-delete app=db");
    const blocked = await scene.reboot(flags);
    expect(drainFindings(blocked?.prepared).filter(({ code }) => code === "budget_blocks_drain")).toMatchObject([
      { hint },
    ]);
    expect(blocked?.progress.reason).toMatchObject({ code: "waiting", hint });

    expect((await scene.reboot("--drain-delete app=db"))?.progress.state).toBe("succeeded");
    expect(removals(scene).filter((line) => line.startsWith("delete"))).toEqual(["delete db"]);
  });
});

describe("operate() with volumes", () => {
  /** The pod on w1 has two mounted volumes. */
  async function withVolumes() {
    const scene = await operateScene();
    const node = scene.world.at("w1");
    node.pods = [pod("files", { node: "w1", claims: ["media/a", "media/b"] })];
    node.volumes = { attached: ["a", "b"], inUse: ["a", "b"] };
    const change = (minutes: number, attached: string[], inUse: string[]) =>
      scene.world.time.after(minutes * 60_000, () => {
        node.volumes = { attached, inUse };
        scene.world.log.push(`attached: ${attached.length}`);
      });
    return { ...scene, change };
  }

  it("reboots only after the volumes are detached, for as long as they make progress", async () => {
    const { world, operate, change } = await withVolumes();
    change(8, ["b"], ["b"]);
    change(16, ["b"], []);
    change(17, [], []);

    await operate("reboot w1");
    expect(world.log.filter((line) => /^(attached|reboot)/.test(line)).slice(-2)).toEqual(["attached: 0", "reboot w1"]);
  });

  it("goes on if unmounted volumes stay attached", async () => {
    const { operate, change } = await withVolumes();
    change(1, ["a", "b"], []);
    expect((await operate("reboot w1"))?.progress.state).toBe("succeeded");
  });

  it("stops if a volume stays mounted, and goes on with `continue`", async () => {
    const { operate, continue: resume } = await withVolumes();
    expect((await operate("reboot w1"))?.progress.reason?.code).toBe("waiting");
    expect((await resume())?.progress.state).toBe("succeeded");
  });
});
