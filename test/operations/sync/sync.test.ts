import { describe, expect, it } from "vitest";
import { errorsOf } from "../../../src/health/gate.ts";
import type { OperationResult } from "../../../src/operations/operate.ts";
import { operateScene, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, since112, syncing } from "../../support/world/sync-configs.ts";
import { threeAndOne } from "../../support/world/world.ts";

const hourMs = 3_600_000;
const patchUpgrade = syncing({}, { talos: "v1.13.9" });

const writesTo = ({ world }: Scene, name: string) =>
  world.log
    .flatMap(
      (line) => new RegExp(`^(apply-\\S+|cordon|install|reboot|rollback|upgrade) ${name}$`).exec(line)?.[1] ?? [],
    )
    .join(" ");
const statesOf = (result?: OperationResult) => result?.progress.nodes.map(({ state }) => state);
const configOf = ({ world }: Scene, name: string) => Buffer.from(world.at(name).config).toString();

async function expectInSync(scene: Scene, result: OperationResult | undefined) {
  expect(result?.progress.reason).toBeUndefined();
  expect(statesOf(result)).toEqual(scene.world.nodes.map(() => "done"));
  const { safe, nodes } = await scene.prepare("sync");
  expect(safe.nodes).toMatchObject(nodes.map(() => ({ kind: "unchanged", image: { upgrade: "none" } })));
  expect(nodes.filter(({ unchanged }) => !unchanged)).toEqual([]);
  expect(scene.world.record).toBeUndefined();
}

function killedAfter({ world }: Scene, write: string, nth = 1) {
  const process = world.process("killed");
  process.afterWrite = () => {
    process.dead = world.log.filter((line) => line === write).length === nth;
  };
  return { process };
}

describe("sync", () => {
  it.each([
    {
      name: "reboots once for an image and a config",
      options: syncing({}, { talos: "v1.13.9", machine: needsReboot }),
      plan: "2 changes and Talos v1.13.8 → v1.13.9, reboots",
      writes: "cordon install apply-staged reboot",
    },
    {
      name: "reboots once before Talos 1.13",
      options: syncing({ talos: "v1.12.6" }, { talos: "v1.13.9", machine: needsReboot }),
      plan: "2 changes and Talos v1.12.6 → v1.13.9, reboots",
      writes: "cordon apply-staged upgrade",
    },
    {
      name: "applies a config without a reboot",
      options: syncing({}, { machine: needsNoReboot }),
      plan: "1 change, without a reboot",
      writes: "apply-try apply-no-reboot",
    },
    {
      name: "applies a config for the new Talos version after the upgrade",
      options: syncing({ talos: "v1.11.6" }, { talos: "v1.12.6", documents: since112 }),
      plan: "Talos v1.11.6 → v1.12.6, reboots; then 2 changes, without a reboot",
      writes: "cordon upgrade apply-try apply-no-reboot",
    },
    {
      name: "applies the installer's settings before the upgrade",
      options: syncing({ talos: "v1.12.5" }, { talos: "v1.12.6", machine: "    extraKernelArgs: [quiet]\n" }),
      plan: "2 changes, without a reboot; then Talos v1.12.5 → v1.12.6, reboots",
      writes: "apply-try apply-no-reboot cordon upgrade",
    },
    {
      name: "removes newer documents before a downgrade",
      line: "sync --allow downgrade",
      options: syncing({ talos: "v1.12.6", documents: since112 }, { talos: "v1.11.6", documents: "" }),
      plan: "2 changes, without a reboot; then Talos v1.12.6 → v1.11.6, reboots",
      writes: "apply-try apply-no-reboot cordon upgrade",
    },
    {
      name: "upgrades Talos first, then each Kubernetes minor version, to the pinned digest",
      options: syncing({ talos: "v1.12.6" }, { talos: "v1.13.9", kubernetes: `v1.36.1@sha256:${"b".repeat(64)}` }),
      plan: "5 changes and Talos v1.12.6 → v1.13.9, reboots; then Kubernetes v1.34.1 → v1.35.4; then Kubernetes v1.35.4 → v1.36.1",
      writes: "cordon apply-staged upgrade apply-no-reboot apply-no-reboot",
    },
    {
      name: "upgrades Kubernetes as soon as the next Talos version needs it",
      options: syncing({ talos: "v1.11.2", kubernetes: "v1.30.1" }, { talos: "v1.13.9", kubernetes: "v1.31.2" }),
      plan: "Talos v1.11.2 → v1.12.12, reboots; then Kubernetes v1.30.1 → v1.31.2; then 5 changes and Talos v1.12.12 → v1.13.9, reboots",
      writes: "cordon upgrade apply-no-reboot cordon apply-staged upgrade",
    },
  ])("$name", async ({ options, plan, writes, line = "sync" }) => {
    const scene = await operateScene(options);
    const { nodes, digest } = await scene.prepare(line);
    expect(nodes[0]?.summary).toBe(plan);
    await expectInSync(scene, await scene.operate(line, { approval: { digest: digest.value } }));
    expect(writesTo(scene, "w1")).toBe(writes);
    expect(scene.world.snapshots).toBeLessThan(2);
  });

  const next = syncing({}, { kubernetes: "v1.34.2" });
  it.each([
    {
      name: "a Kubernetes version that is too new",
      options: syncing({}, { kubernetes: "v1.37.0" }),
      hint: "Kubernetes 1.36 or Talos 1.14",
    },
    {
      name: "a Talos version that is too new",
      options: syncing({ kubernetes: "v1.31.1" }, { talos: "v1.14.0" }),
      hint: "Kubernetes 1.32 or Talos 1.13",
    },
    { name: "a Kubernetes downgrade", options: syncing({}, { kubernetes: "v1.33.1" }), hint: "this or the next minor" },
    { name: "a long Talos downgrade", options: syncing({}, { talos: "v1.11.6" }), hint: "latest 1.12 first" },
    {
      name: "two Kubernetes versions",
      options: { ...next, desired: next.desired.replace("v1.34.2", "v1.34.3") },
      hint: "the same version",
    },
    {
      name: "a removed image",
      options: { ...next, desired: next.config.replace(/ {2}proxy:.*/s, "") },
      hint: "cluster.proxy.image",
    },
  ])("refuses $name and names the next step", async ({ options, hint }) => {
    const result = await (await operateScene(options)).operate("sync");
    expect(result?.progress).toMatchObject({ state: "refused", reason: { hint: expect.stringContaining(hint) } });
  });

  it("keeps the Kubernetes version if only some nodes are selected", async () => {
    const scene = await operateScene(syncing({}, { talos: "v1.13.9", kubernetes: "v1.35.1" }));
    const result = await scene.operate("sync m2");
    expect(result?.progress).toMatchObject({ state: "succeeded", findings: [{ code: "kubernetes_change" }] });
    expect(configOf(scene, "m2")).toContain(":v1.13.9");
    expect(configOf(scene, "m2")).not.toContain("v1.35");
  });

  it("neither drains nor installs if the node rejects the config", async () => {
    const scene = await operateScene({ ...patchUpgrade, faults: { w1: "config-rejected" } });
    expect((await scene.operate("sync"))?.progress.reason?.code).toBe("config_rejected");
    expect(writesTo(scene, "w1")).toBe("");
  });

  it("doesn't boot a config that another person has staged", async () => {
    const scene = await operateScene({ ...patchUpgrade, config: patchUpgrade.desired });
    scene.world.at("w1").staged = Buffer.from("machine: {}\n");
    await expectInSync(scene, await scene.operate("sync"));
  });

  it("shows a node as partly done until its last round, and resumes there", async () => {
    const scene = await operateScene(syncing({}, { talos: "v1.13.9", kubernetes: "v1.34.2" }));
    const reason = { code: "superseded", message: "A newer commit was merged" };
    const paused = await scene.operate("sync", {
      reasonToPause: async () => (writesTo(scene, "w1") ? reason : undefined),
    });
    expect(paused?.progress).toMatchObject({ state: "paused", reason });
    expect(statesOf(paused)).toEqual(["partly-done", "not-started", "not-started", "not-started"]);
    await expectInSync(scene, await scene.continue());
  });

  it("doesn't overwrite a config that was changed during an interruption", async () => {
    const scene = await operateScene(syncing({}, { talos: "v1.13.9", kubernetes: "v1.34.2" }));
    await scene.operate("sync", killedAfter(scene, "apply-no-reboot m3"));
    scene.world.at("w1").config = Buffer.from(configOf(scene, "w1") + since112);
    const { progress, prepared } = (await scene.continue()) ?? {};
    expect([progress?.state, prepared?.findings[0]?.code]).toEqual(["refused", "changed_by_hand"]);
  });

  it("skips no Kubernetes component if it was killed just before sending one", async () => {
    const options = { ...syncing({}, { kubernetes: "v1.35.1" }), nodes: threeAndOne.slice(0, 3) };
    const whole = await operateScene(options);
    const process = whole.world.process("laptop");
    const applies: number[] = [];
    process.afterWrite = (what) => {
      if (what.startsWith("apply-no-reboot")) applies.push(process.writes);
    };
    await whole.operate("sync", { process });
    expect(applies.length).toBeGreaterThanOrEqual(12);

    for (const at of applies) {
      const scene = await operateScene(options);
      await scene.operate("sync", { process: scene.world.process("killed", { at, after: false }) });
      await expectInSync(scene, await scene.continue());
    }
  });

  it("doesn't resume with other secrets than the approved ones, also on an upgraded node", async () => {
    const scene = await operateScene(syncing({ talos: "v1.11.6" }, { talos: "v1.13.9" }));
    await scene.operate("sync", killedAfter(scene, "uncordon w1"));
    Object.assign(scene.world.record?.digestParts ?? {}, { "secrets/w1": "before the rotation" });
    expect((await scene.continue())?.progress.reason?.message).toContain("the secrets of w1");
  });

  it.each(["sync", "upgrade-k8s"])(
    "%s takes the repository's Kubernetes version, also on a single node",
    async (name) => {
      const scene = await operateScene({ ...next, nodes: [{ name: "m1", role: "controlplane" }] });
      expect((await scene.operate(name))?.progress.reason?.hint).toContain("--accept-downtime");
      await expectInSync(scene, await scene.operate(`${name} --accept-downtime`));
    },
  );
});

describe("sync with maintenance windows", () => {
  // A world starts on a Monday at 09:40:26 in Berlin.
  const until = (to: string) =>
    `    windows: [{ days: [mon, tue], from: "02:00", to: "${to}", timezone: Europe/Berlin }]\n`;
  const closed = { code: "outside_window", message: expect.stringContaining("Tue 2026-11-24 02:00 Europe/Berlin") };

  it("finishes the current node when the window closes, and the rest in the next one", async () => {
    const scene = await operateScene({ ...patchUpgrade, settings: until("09:41") });
    const paused = await scene.operate("sync");
    expect(paused?.progress).toMatchObject({ state: "paused", reason: closed });
    expect(statesOf(paused)).toEqual(["done", "not-started", "not-started", "not-started"]);
    expect([scene.world.lease, scene.world.at("w1").cordon]).toEqual([undefined, undefined]);
    expect((await scene.continue())?.progress.state).toBe("paused");
    expect(writesTo(scene, "m2")).toBe("");
    await scene.world.time.elapse(17 * hourMs);
    await expectInSync(scene, await scene.continue());
  });

  it("doesn't start a node if the window closes while its checks wait", async () => {
    const checks = "    checks: [{ apiVersion: v1, kind: Storage, expr: status.healthy }]\n";
    const scene = await operateScene({ ...patchUpgrade, settings: until("09:45") + checks });
    const { world } = scene;
    const healsAt = world.time.now() + 6 * 60_000;
    world.resources = () => [{ status: { healthy: !world.log.includes("reboot w1") || world.time.now() > healsAt } }];
    expect(statesOf(await scene.operate("sync"))).toEqual(["done", "not-started", "not-started", "not-started"]);
  });

  it("doesn't start a node if the window closes during its test pod, and probes it anew in the next one", async () => {
    const scene = await operateScene({ ...syncing({}, { kubernetes: "v1.35.1" }), settings: until("09:41") });
    expect((await scene.operate("sync"))?.progress).toMatchObject({ state: "paused", reason: closed });
    expect(scene.world.testPods.requested.at(-1)?.nodeName).toBe("m2");
    expect(configOf(scene, "m2")).not.toContain("v1.35.1");

    scene.world.work.lacks = (_, skill) => skill === "agent";
    await scene.world.time.elapse(17 * hourMs);
    await expectInSync(scene, await scene.continue());
  });

  it("pauses a Kubernetes upgrade", async () => {
    const scene = await operateScene({ ...syncing({}, { kubernetes: "v1.35.1" }), settings: until("09:42") });
    expect((await scene.operate("sync"))?.progress).toMatchObject({ state: "paused", reason: closed });
    expect(configOf(scene, "m2")).toMatch(/kubelet:v1.34.1.*apiserver:v1.35.1/s);
    await scene.world.time.elapse(17 * hourMs);
    await expectInSync(scene, await scene.continue());
  });

  it("warns in the plan and changes nothing outside a window, unless it has --now", async () => {
    const scene = await operateScene({ ...patchUpgrade, settings: until("05:00") });
    expect((await scene.prepare("sync")).findings).toMatchObject([closed]);
    expect((await scene.operate("sync"))?.progress).toMatchObject({ state: "paused", findings: [] });
    expect(scene.world.log).toEqual(["acquire", "save", "release"]);
    await expectInSync(scene, await scene.operate("sync --now"));
  });

  it("applies a config that needs no reboot at any time", async () => {
    const scene = await operateScene({ ...syncing({}, { machine: needsNoReboot }), settings: until("05:00") });
    await expectInSync(scene, await scene.operate("sync"));
  });

  it("finishes only the drained node when it is resumed outside a window", async () => {
    const scene = await operateScene({ ...patchUpgrade, settings: until("09:41") });
    await scene.operate("sync", killedAfter(scene, "install w1"));
    await scene.world.time.elapse(hourMs);
    expect(statesOf(await scene.continue())).toEqual(["done", "not-started", "not-started", "not-started"]);
  });
});

describe("sync --canary", () => {
  const settings =
    "    checks: [{ apiVersion: v1, kind: Storage, expr: status.healthy, timeout: 30s, onFailure: revert }]\n";
  const changes = [
    { name: "an upgrade", options: syncing({}, { talos: "v1.13.9", kubernetes: "v1.34.2" }) },
    { name: "a config that needs a reboot", options: syncing({}, { machine: needsReboot }) },
    { name: "a config that needs no reboot", options: syncing({}, { machine: needsNoReboot }) },
    {
      name: "a config for a newer Talos",
      // The upgrade has passed the checks before the config is applied.
      keeps: { version: "v1.12.6" },
      options: syncing({ talos: "v1.11.6" }, { talos: "v1.12.6", documents: since112 }),
    },
  ];

  /** The check fails as long as m3 has the new config. */
  async function harmful(options: SceneOptions) {
    const scene = await operateScene({ ...options, settings });
    scene.world.resources = () => [{ status: { healthy: configOf(scene, "m3") === options.config } }];
    return scene;
  }

  function expectBack(scene: Scene, result: OperationResult | undefined, { version, config }: SceneOptions) {
    expect(result?.progress.reason).toMatchObject({
      code: "canary_failed",
      message: expect.stringContaining("was rolled back"),
    });
    expect(statesOf(result)).toEqual(["failed", "not-started", "not-started", "not-started"]);
    expect(scene.world.at("m3")).toMatchObject({ runs: { version }, cordon: undefined, staged: undefined });
    expect(configOf(scene, "m3")).toBe(config);
    expect(writesTo(scene, "(m1|m2|w1)")).toBe("");
    expect(scene.world.record).toBeUndefined();
  }

  it.each(changes)("continues after $name if the checks pass", async ({ options }) => {
    const scene = await operateScene({ ...options, settings });
    scene.world.resources = () => [{ status: { healthy: true } }];
    await expectInSync(scene, await scene.operate("sync --canary m3"));
    expect(scene.world.log.find((line) => line.startsWith("apply"))).toMatch(/ m3$/);
  });

  it.each(changes)("undoes $name if a check fails", async ({ options, keeps }) => {
    const scene = await harmful(options);
    expectBack(scene, await scene.operate("sync --canary m3"), { ...options, ...keeps });
  });

  it.each(["kubelet-down", "rolls-back"] as const)("goes back without any checks: %s", async (fault) => {
    const scene = await operateScene({ ...patchUpgrade, faults: { m3: fault } });
    expectBack(scene, await scene.operate("sync --canary m3"), patchUpgrade);
  });

  it.each([
    ["apply-staged m3", 1],
    ["apply-staged m3", 2],
    ["rollback m3", 1],
  ] as const)("goes back after a kill at %s (%i)", async (write, nth) => {
    const scene = await harmful(patchUpgrade);
    expect(await scene.operate("sync --canary m3", killedAfter(scene, write, nth))).toBeUndefined();
    expectBack(scene, await scene.continue(), patchUpgrade);
  });

  it("changes no other node if the canary never returns", async () => {
    const scene = await operateScene({ ...patchUpgrade, faults: { m3: "never-returns" } });
    const result = await scene.operate("sync --canary m3");
    expect(result?.progress.reason?.code).toBe("node_timeout");
    expect(statesOf(result)).toEqual(["failed", "not-started", "not-started", "not-started"]);
  });

  it.each([
    { line: "sync w1 --canary m3", options: patchUpgrade },
    { line: "sync --canary m3", options: syncing({}, { kubernetes: "v1.34.2" }) },
    { line: "sync --canary m3", options: syncing({ talos: "v1.11.6" }, { talos: "v1.13.9" }) },
    {
      line: "sync --canary m3",
      options: syncing({ kubernetes: "v1.31.1" }, { talos: "v1.14.0", kubernetes: "v1.32.1" }),
    },
  ])("refuses a canary that tests nothing or can't go back (%#)", async ({ line, options }) => {
    const { findings } = await (await operateScene(options)).prepare(line);
    expect(errorsOf(findings)).toMatchObject([{ code: "canary_unusable" }]);
  });
});

it.each([
  ["apply w1", "image_not_installed"],
  ["upgrade w1", "config_not_applied"],
])("%s says what it leaves to sync", async (line, code) => {
  const both = syncing({}, { talos: "v1.13.9", machine: "  nodeLabels: { a: b }\n" });
  const { safe } = await (await operateScene(both)).prepare(line);
  expect(safe.nodes[0]?.notes).toContainEqual(expect.objectContaining({ code, hint: expect.stringContaining("sync") }));
});
