import { describe, expect, it } from "vitest";
import { pod } from "../../support/fake-kubernetes.ts";
import { operateScene, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsReboot, syncing } from "../../support/world/sync-configs.ts";

const labels = { app: "db" };
const single = { nodes: [{ name: "m1", role: "controlplane" }], ...syncing({}, { machine: needsReboot }) } as const;
const evictions = ({ world }: Scene) => [...new Set(world.log.filter((line) => line.startsWith("evict ")))];

/** m1 has a pod whose budget allows no disruption. */
async function withDatabase(options: SceneOptions = {}, owner = "StatefulSet") {
  const scene = await operateScene(options);
  const node = scene.world.at("m1");
  node.pods = [...node.pods, pod("db", { node: "m1", labels, owner })];
  const selector = { matchLabels: labels, matchExpressions: [] };
  scene.world.budgets = [
    { namespace: "media", name: "db", selector, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1 },
  ];
  return scene;
}

describe("operate() with a drain", () => {
  it("names the pods and the data that are lost", async () => {
    const { world, prepare } = await operateScene();
    const { owner: _, ...bare } = pod("bare", { node: "w1" });
    const scratch = { node: "w1", hasEmptyDir: true };
    world.at("w1").pods = [bare, pod("scratch", scratch), pod("agent", { ...scratch, owner: "DaemonSet" })];

    expect((await prepare("reboot w1")).findings).toMatchObject([
      {
        code: "drain_loses_data",
        evidence: ["no controller, so not recreated: media/bare", "emptyDir data is lost: media/scratch"],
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
    expect((await scene.operate("reboot m1"))?.progress.reason?.code).toBe("node_timeout");
    expect(evictions(scene)).toEqual(evicted);
  });

  it("evicts the other pods once the budget lets its pod go", async () => {
    const scene = await withDatabase();
    scene.world.time.after(30_000, () => Object.assign(scene.world, { budgets: [] }));
    expect((await scene.operate("reboot m1"))?.progress.state).toBe("succeeded");
    expect(evictions(scene)).toEqual(["evict db", "evict app-m1"]);
  });

  it("reboots only after the volumes are detached", async () => {
    const { world, operate } = await operateScene();
    world.at("w1").volumes = { attached: ["data"], inUse: [] };
    world.time.after(30_000, () => {
      world.at("w1").volumes = { attached: [], inUse: [] };
      world.log.push("detach");
    });

    await operate("reboot w1");
    expect(world.log.filter((line) => /^(detach|reboot)/.test(line))).toEqual(["detach", "reboot w1"]);
  });

  it.each([
    { volume: "stays mounted", inUse: ["data"], claims: [], state: "failed" },
    { volume: "stays attached", inUse: [], claims: [], state: "succeeded" },
    { volume: "belongs to a DaemonSet", inUse: ["data"], claims: ["media/data"], state: "succeeded" },
  ])("has $state if a volume $volume", async ({ inUse, claims, state }) => {
    const { world, operate } = await operateScene();
    world.at("w1").volumes = { attached: ["data"], inUse };
    world.at("w1").pods = [pod("agent", { node: "w1", owner: "DaemonSet", claims })];
    expect((await operate("reboot w1"))?.progress.state).toBe(state);
  });
});
