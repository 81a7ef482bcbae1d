/** Good changes on a cluster with backups and storage warnings, from the plan to the end. */
import { describe, expect, it } from "vitest";
import { errorsOf } from "../../src/health/gate.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

const upgrade = syncing({}, { talos: "v1.13.9" });
const nodes = [
  { name: "m1", role: "controlplane" },
  { name: "w1", role: "worker" },
  { name: "w2", role: "worker" },
] as const;

async function withCheck(options: SceneOptions, isOk: (world: World) => boolean, more = "") {
  const settings = `    checks: [{ description: Ceph, apiVersion: v1, kind: Storage, expr: status.ok${more} }]\n`;
  const all = { ...options, nodes, settings };
  const scene = await operateScene(all);
  scene.world.resources = ({ kind }) =>
    kind === "Storage" ? [{ metadata: { name: "store" }, status: { ok: isOk(scene.world) } }] : [];
  return { ...scene, options: all };
}

const boots = ({ log }: World) => log.filter((line) => /^(reboot|rollback) /.test(line));
const warnsAfterReboot = (world: World) => boots(world).length === 0;

describe("a backup that is running", () => {
  it.each(["sync workers", "upgrade workers", "reboot workers"])(
    "is named in the plan of %s, and waited for",
    async (line) => {
      let endsAt = Number.POSITIVE_INFINITY;
      const { world, prepare, operate } = await withCheck(upgrade, ({ time }) => time.now() >= endsAt);
      endsAt = world.time.now() + 120_000;
      const process = world.process("laptop");
      const early: string[] = [];
      process.afterWrite = (what) => what.startsWith("cordon") && world.time.now() < endsAt && early.push(what);

      const { findings } = await prepare(line);
      expect(findings).toMatchObject([
        { code: "check_false", severity: "warning", hint: expect.stringContaining("waits") },
      ]);
      expect((await operate(line, { process }))?.progress.state).toBe("succeeded");
      expect(early).toEqual([]);
    },
  );
});

describe("a warning that stays after the first reboot", () => {
  it("pauses without a second reboot, and `continue` goes on when it is gone", async () => {
    let isOver = false;
    const { world, ...scene } = await withCheck(upgrade, (one) => isOver || warnsAfterReboot(one));

    expect((await scene.operate("sync workers"))?.progress).toMatchObject({
      state: "paused",
      reason: {
        code: "waiting",
        message: expect.stringContaining(`The check "Ceph" is failing (store: status.ok is false)`),
      },
      nodes: [
        { name: "w1", state: "done" },
        { name: "w2", state: "not-started" },
      ],
    });
    expect((await scene.continue())?.progress.state).toBe("paused");
    expect([boots(world), world.nodes.filter(({ cordon }) => cordon)]).toEqual([["reboot w1"], []]);

    isOver = true;
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect(boots(world)).toEqual(["reboot w1", "reboot w2"]);
  });

  it.each([
    { name: "a newer Talos", desired: versionedConfig({ talos: "v1.13.10" }) },
    { name: "a config with a reboot", desired: versionedConfig({ talos: "v1.13.9", machine: needsReboot }) },
  ])("holds $name on that node too", async ({ desired }) => {
    const { world, operate, options } = await withCheck(upgrade, warnsAfterReboot);
    await operate("sync workers");
    Object.assign(options, { desired });
    expect([(await operate("sync workers"))?.progress.state, boots(world)]).toEqual(["paused", ["reboot w1"]]);
  });

  it("doesn't hold the revert of the commit", async () => {
    const { world, operate, options } = await withCheck(upgrade, (one) => one.at("w1").runs.version === "v1.13.8");
    await operate("sync workers");
    Object.assign(options, { desired: upgrade.config });
    expect((await operate("sync workers --allow downgrade"))?.progress.state).toBe("succeeded");
    expect(world.at("w1").runs.version).toBe("v1.13.8");
  });

  it("is reverted with onFailure: revert, and the report says that this didn't help", async () => {
    const { world, operate } = await withCheck(upgrade, warnsAfterReboot, ", onFailure: revert");
    expect((await operate("sync workers"))?.progress.reason).toMatchObject({
      code: "canary_failed",
      message: expect.stringContaining(`The rollback didn't help: The check "Ceph" is failing`),
    });
    expect(boots(world)).toEqual(["reboot w1", "rollback w1"]);
  });
});

it.each([
  "sync --accept-downtime",
  "apply workers",
  "upgrade workers",
  "upgrade-k8s --accept-downtime",
  "reboot w1",
  "rollback w1 --allow lose-fallback",
  "shutdown w1 --confirm w1",
])("--allow failing-checks holds in every step of %s", async (line) => {
  const desired = {
    machine: needsReboot,
    talos: "v1.13.9",
    kubernetes: line.startsWith("apply") ? undefined : "v1.34.2",
  };
  const { world, prepare, operate } = await withCheck(syncing({}, desired), () => false, ", onFailure: revert");

  expect(errorsOf((await prepare(line)).findings)).toEqual([]);
  expect([(await operate(line))?.progress.state, boots(world)]).toEqual(["paused", []]);
  expect((await operate(`${line} --allow failing-checks`))?.progress.state).toBe("succeeded");
});

it("a check that fails already doesn't stop a config without a reboot", async () => {
  const { operate } = await withCheck(syncing({}, { machine: needsNoReboot }), () => false);
  expect((await operate("sync"))?.progress.state).toBe("succeeded");
});

it("a blocked drain pauses with its node uncordoned, and `continue` finishes it", async () => {
  const { world, ...scene } = await operateScene({ faults: { w1: "drain-stuck" } });
  expect((await scene.operate("reboot w1"))?.progress).toMatchObject({ state: "paused", reason: { code: "waiting" } });
  expect(world.at("w1").cordon).toBeUndefined();

  world.at("w1").fault = undefined;
  expect((await scene.continue())?.progress.state).toBe("succeeded");
});

it("--allow unhealthy-nodes also accepts a node that its config doesn't cure", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  world.at("w1").kubeletReady = false;
  expect((await operate("sync --allow unhealthy-nodes"))?.progress.state).toBe("succeeded");
});

it("the next worker starts while a slow one is still down", async () => {
  const workers = [1, 2, 3, 4].map((number) => ({ name: `w${number}`, role: "worker" as const }));
  const { world, operate } = await operateScene({
    nodes: [nodes[0], ...workers],
    settings: "    operations: { maxUnavailable: 2 }\n",
  });
  world.at("w2").bootMs = 600_000;

  await operate("reboot workers");
  expect(world.log.filter((line) => line.startsWith("uncordon"))).toEqual([
    "uncordon w1",
    "uncordon w3",
    "uncordon w4",
    "uncordon w2",
  ]);
});
