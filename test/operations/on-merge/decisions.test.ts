/** No bot, schedule or resumed run undoes an abort or a manual change. */

import { describe, expect, it } from "vitest";
import { readBranchState } from "../../../src/action/command/read-sync-state.ts";
import { errorsOf } from "../../../src/health/gate.ts";
import { resolvesWhenInSync } from "../../../src/report/sync-state.ts";
import { type MergeScene, mergeScene } from "../../support/world/merge-scene.ts";
import { saveConfig } from "../../support/world/open-ports.ts";
import type { SceneOptions } from "../../support/world/operate-scene.ts";
import { readDashboard } from "../../support/world/read-dashboard.ts";

const hourMs = 3_600_000;
/** The world starts at 08:40. */
const atNoon = '    windows: [{ from: "12:00", to: "13:00", timezone: UTC }]\n';
const untilNoonMs = 200 * 60_000;
const upgrade = { talos: "v1.13.9" };
const twoNodes: SceneOptions = {
  nodes: [
    { name: "m2", role: "controlplane" },
    { name: "w1", role: "worker" },
  ],
};

const solo = (options: SceneOptions = twoNodes) =>
  mergeScene({ ...options, settings: `${options.settings ?? ""}    approvals: { change: none }\n` });
const sysctls = ({ world }: MergeScene) => world.nodes.map(({ config }) => /count: \D?(\d+)/.exec(String(config))?.[1]);
const count = ({ world }: MergeScene, start: string) => world.log.filter((line) => line.startsWith(start)).length;

async function abort(scene: MergeScene) {
  await scene.abort();
  await scene.world.time.elapse(1000);
}

async function follow(scene: MergeScene, ...push: Parameters<MergeScene["push"]>) {
  const shown = scene.push(...push);
  await scene.run();
  return shown;
}

async function loseRunner(scene: MergeScene, write: string) {
  const process = scene.process();
  process.afterWrite = (what) => void Object.assign(process, { dead: what.startsWith(write) });
  await scene.run(process);
  await scene.world.time.elapse(hourMs);
}

describe("after an abort,", () => {
  it("Renovate's next patches wait, and only the first calls the owner", async () => {
    const scene = await solo();
    scene.push({ kubernetes: "v1.34.2" });
    await abort(scene);

    const first = await follow(scene, { kubernetes: "v1.34.3" }, "renovate[bot]");
    const second = await follow(scene, { kubernetes: "v1.34.4" }, "renovate[bot]");
    await scene.run();
    expect([first.notice, second.notice, scene.world.log]).toEqual([
      { kind: "suspended", isFirst: true },
      { kind: "suspended", isFirst: false },
      [],
    ]);
    expect(await readDashboard(scene)).toMatchObject({ needsYou: false, reason: { status: "aborted" } });
  });

  it.each<[string, string, (scene: MergeScene) => unknown]>([
    ["a revert", "succeeded", (scene) => follow(scene, { sysctl: 1 })],
    ["a revert that no run has seen", "succeeded", (scene) => scene.push({ sysctl: 1 })],
    ["a sync from the CLI", "succeeded", (scene) => scene.command("sync")],
    ["a sync of one node", "suspended", (scene) => scene.comment("sync w1")],
    ["a sync of a pull request", "suspended", (scene) => scene.comment("sync", { sysctl: 4 })],
  ])("the push that follows %s has %s", async (_, outcome, act) => {
    const scene = await solo();
    scene.push({ sysctl: 2 });
    await abort(scene);

    await act(scene);
    expect((await follow(scene, { sysctl: 3 })).outcome).toBe(outcome);
  });

  it("a merge waits too, although a reviewer has seen its plan and the check runs are gone", async () => {
    const scene = await mergeScene(twoNodes);
    scene.merge(await scene.open({ sysctl: 2 }));
    await abort(scene);
    scene.expireChecks();

    const pull = scene.merge(await scene.open({ sysctl: 3 }));
    await scene.run();
    expect([pull.outcome, scene.world.log]).toEqual(["suspended", []]);
  });

  it("a commanded sync ends the suspension, although it waits for its window", async () => {
    const scene = await solo({ settings: atNoon });
    await follow(scene, upgrade);
    await abort(scene);
    expect(await scene.comment("sync")).toBe("paused");

    await scene.world.time.elapse(untilNoonMs);
    expect((await follow(scene, { talos: "v1.13.10" })).outcome).toBe("succeeded");
  });

  it("the check of a suspended push can be resolved once a command has synced the push", async () => {
    const scene = await solo();
    const canResolve = async () =>
      resolvesWhenInSync(await readBranchState(scene.contextOf(scene.process()), scene.world.time.now()));
    scene.push({ sysctl: 2 });
    await abort(scene);
    expect((await follow(scene, { sysctl: 3 })).outcome).toBe("suspended");
    expect(await canResolve()).toBe(false);

    expect(await scene.comment("sync")).toBe("succeeded");
    expect(await canResolve()).toBe(true);
    expect(await readDashboard(scene)).toMatchObject({ needsYou: false });
  });

  it("a revert ends the suspension, although a worker is off", async () => {
    const scene = await solo({ settings: "    operations: { mayBeOff: [w1] }\n" });
    scene.world.goDown(scene.world.at("w1"), "off");
    await scene.world.time.elapse(hourMs);
    scene.push({ sysctl: 2 });
    await abort(scene);

    await follow(scene, { sysctl: 1 });
    await follow(scene, { sysctl: 3 });
    expect(sysctls(scene)).toEqual(["3", "3", "3", "1"]);
  });

  it("a run for an older commit doesn't take the nodes for equal to Git", async () => {
    const scene = await solo();
    const older = scene.contextOf(scene.process());
    scene.push({ sysctl: 2 });
    await abort(scene);

    await scene.start(scene.process(), older);
    expect((await follow(scene, { sysctl: 3 })).outcome).toBe("suspended");
  });
});

describe("a change by hand", () => {
  const codesOf = async (scene: MergeScene, line: string) =>
    errorsOf((await scene.plan(line)).findings).map(({ code }) => code);

  it.each(["sync --now", "apply w1"])("stops `%s`, until the line is bound to that plan", async (line) => {
    const scene = await solo();
    scene.drift("w1");
    const { id, findings } = await scene.plan(line);
    expect(findings[0]).toMatchObject({
      code: "changed_by_hand",
      message: expect.stringContaining('max_map_count" on w1'),
    });
    expect([await scene.command(line), await codesOf(scene, `${line} @plan-${id}`)]).toEqual(["refused", []]);

    scene.pushUnseen({ sysctl: 2 });
    expect(await codesOf(scene, `${line} @plan-${id}`)).toEqual(["plan_outdated"]);
  });

  it("doesn't stop a command for another node, or for a node without a record", async () => {
    const scene = await solo();
    scene.drift("w1");
    expect(await codesOf(scene, "apply m2")).toEqual([]);

    scene.world.merges = {};
    expect(await scene.command("sync")).toBe("succeeded");
  });

  it("stays accepted while the approved sync waits for its window", async () => {
    const scene = await solo({ settings: atNoon });
    scene.drift("m2");
    await follow(scene, upgrade);
    await scene.world.time.elapse(1000);
    expect([await scene.comment("sync"), (await readDashboard(scene)).needsYou]).toEqual(["paused", false]);

    await scene.world.time.elapse(untilNoonMs);
    await scene.run();
    expect([count(scene, "reboot "), sysctls(scene)]).toEqual([4, ["1", "1", "1", "1"]]);
  });

  it.each(["apply-try w1", "apply-no-reboot w1", "apply-try m2"])(
    "isn't undone after a runner was lost at `%s`",
    async (write) => {
      const scene = await solo();
      const { config } = scene.world.at("w1");
      const push = scene.push({ sysctl: 2 });
      await loseRunner(scene, write);
      saveConfig(scene.world, scene.world.at("w1"), config);

      await scene.run();
      const next = await follow(scene, { names: ["a"] });
      const asked = { notice: { kind: "asked", reason: expect.stringContaining("manual change") } };
      expect([push, next, sysctls(scene), await scene.command("sync")]).toMatchObject([
        asked,
        asked,
        ["1", "1"],
        "refused",
      ]);
    },
  );

  it("is remembered when a reboot replaces the journal of the lost runner", async () => {
    const scene = await solo();
    const { config } = scene.world.at("w1");
    const push = scene.push({ sysctl: 2 });
    await loseRunner(scene, "apply-try m2");
    saveConfig(scene.world, scene.world.at("w1"), config);

    expect(await scene.comment("reboot w1")).toBe("succeeded");
    await scene.run();
    expect([push.outcome, sysctls(scene)]).toEqual(["asked", ["1", "1"]]);
  });

  it("isn't an upgrade that we have staged", async () => {
    const scene = await solo();
    scene.push(upgrade);
    expect(await scene.comment("upgrade w1 --stage")).toBe("succeeded");

    scene.push({ talos: "v1.13.10" });
    expect(await codesOf(scene, "upgrade w1")).not.toContain("changed_by_hand");
  });

  it("isn't accepted by the id of a plan that hasn't named it", async () => {
    const scene = await solo();
    scene.drift("w1");
    const { id } = await scene.plan("upgrade all");
    expect(await codesOf(scene, `sync @plan-${id}`)).toEqual(["plan_outdated"]);
  });

  it("doesn't become ours if it takes back a node that the running sync has finished", async () => {
    const scene = await solo({});
    const { runs } = scene.world.at("w1");
    scene.push(upgrade);
    const process = scene.process();
    process.afterWrite = (what) => void (what.startsWith("cordon m") && Object.assign(scene.world.at("w1"), { runs }));
    await scene.run(process);

    expect((await follow(scene, { talos: "v1.13.10" })).notice).toMatchObject({
      reason: expect.stringContaining("manual change"),
    });
  });

  it("is a rollback too, after which a resumed run upgrades no further node", async () => {
    const scene = await solo({});
    const { runs } = scene.world.at("w1");
    const push = scene.push(upgrade);
    await loseRunner(scene, "cordon m");
    scene.world.at("w1").runs = runs;

    await scene.run();
    expect([push.outcome, count(scene, "reboot ")]).toEqual(["asked", 1]);
  });
});

describe("a lost runner", () => {
  it.each([
    { second: "apply-try w1", outcome: "failed", tries: 2 },
    { second: "apply-try m2", outcome: "succeeded", tries: 4 },
  ])("that is lost again at `$second` ends the sync as $outcome", async ({ second, outcome, tries }) => {
    const scene = await solo();
    const push = scene.push({ sysctl: 2 });
    await loseRunner(scene, "apply-try w1");
    expect((await readDashboard(scene)).needsYou).toBe(false);
    await loseRunner(scene, second);

    await scene.run();
    await scene.run();
    expect([push.outcome, count(scene, "apply-try")]).toEqual([outcome, tries]);
  });
});

it("an unreviewed revert requires confirmation if the interrupted sync has cordoned a node", async () => {
  const scene = await mergeScene();
  const { version } = scene.world.at("w1").runs;
  scene.merge(await scene.open(upgrade));
  await loseRunner(scene, "cordon ");
  // The approval expires, so the interrupted sync can't finish its node.
  await scene.world.time.elapse(30 * 24 * hourMs);

  const { notice } = await follow(scene, { talos: version });
  expect(notice).toMatchObject({ kind: "asked", reason: expect.stringContaining("without a pull request") });
});

it("a push calls the owner of a trial only if the nodes lack something of that push", async () => {
  const scene = await solo();
  await scene.comment("upgrade w1", upgrade);
  const idle = (await follow(scene, { files: { "talos/notes.md": "A note" } })).notice;
  expect([idle?.kind, (await readDashboard(scene)).needsYou]).toEqual(["waiting", false]);

  const { notice } = await follow(scene, { sysctl: 2 });
  expect([notice, await readDashboard(scene)]).toMatchObject([
    { reason: expect.stringContaining("#99") },
    { needsYou: true },
  ]);
});

describe.each(["plan", "sync"] as const)("with onMerge: %s, a node that runs a pull request", (onMerge) => {
  async function tried() {
    const scene = await solo();
    scene.cluster = { ...scene.cluster, onMerge };
    expect(await scene.comment("upgrade w1", upgrade)).toBe("succeeded");
    return scene;
  }

  it("needs nobody until the pull request is closed", async () => {
    const scene = await tried();
    expect([await readDashboard(scene), await readDashboard(scene, "abandoned")]).toMatchObject([
      { needsYou: false, reason: { text: "w1 differs from the default branch because of #99, which isn't merged." } },
      { needsYou: true, reason: { status: "abandoned" } },
    ]);
  });

  it("has no other difference if its config has the installer from before the last upgrade", async () => {
    const scene = await tried();
    await follow(scene, upgrade);
    await scene.comment("upgrade w1", { talos: "v1.13.10" });
    const { differences } = await readDashboard(scene);
    expect(differences.filter(({ node }) => node === "w1")).toMatchObject([{ status: "trial" }]);
  });

  it("doesn't hide a change by hand", async () => {
    const scene = await tried();
    scene.drift("w1");
    expect(await readDashboard(scene)).toMatchObject({
      needsYou: true,
      differences: [{ status: "trial" }, { isNews: true }],
    });
  });
});

it("the dashboard suggests `sync` instead of `continue` if a newer push waits behind a failed operation", async () => {
  const faults = { m1: "install-fails", m2: "install-fails", m3: "install-fails", w1: "install-fails" } as const;
  const scene = await mergeScene({ faults, settings: "    approvals: { change: none }\n" });
  scene.push({ talos: "v1.13.9" });
  await scene.run();
  expect((await readDashboard(scene)).reason?.text).toContain("/talos continue");

  await scene.world.time.elapse(600_000);
  scene.push({ sysctl: 2 });
  await scene.run();
  expect((await readDashboard(scene)).reason?.text).toContain("`/talos sync` to apply");
});
