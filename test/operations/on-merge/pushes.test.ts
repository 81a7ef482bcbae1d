/** The rules by which the nodes follow the default branch. on-merge.test.ts has the rule for a reviewer. */

import { describe, expect, it, vi } from "vitest";
import { cancelOpenPush } from "../../../src/operations/on-merge/on-merge.ts";
import { planSync } from "../../../src/operations/on-merge/plan-sync.ts";
import { type MergeScene, mergeScene, oneNode } from "../../support/world/merge-scene.ts";
import type { SceneOptions } from "../../support/world/operate-scene.ts";

const upgrade = { talos: "v1.13.9" };
const dayMs = 86_400_000;
/** The world starts at 08:40. */
const untilNoonMs = 200 * 60_000;
const atNoon = '    windows: [{ from: "12:00", to: "13:00", timezone: UTC }]\n';

/** Enough for a change that needs no reboot. */
const twoNodes: SceneOptions = {
  nodes: [
    { name: "m2", role: "controlplane" },
    { name: "w1", role: "worker" },
  ],
};

const solo = (options: SceneOptions = {}) =>
  mergeScene({ ...options, settings: `${options.settings ?? ""}    approvals: { change: none }\n` });
const asked = (reason: string) => ({ outcome: "asked", notice: { reason: expect.stringContaining(reason) } });
const sysctls = ({ world }: MergeScene) => [
  ...new Set(world.nodes.map(({ config }) => /count: \D?(\d+)/.exec(String(config))?.[1])),
];
const reboots = ({ world }: MergeScene) => world.log.filter((line) => line.startsWith("reboot ")).length;

describe("without a reviewer", () => {
  it("syncs a push, once", async () => {
    const scene = await solo(twoNodes);
    const { config } = scene.world.at("w1");
    const push = scene.push({ sysctl: 2 });
    await scene.run();
    expect([push.outcome, sysctls(scene)]).toEqual(["succeeded", ["2"]]);

    scene.world.at("w1").config = config;
    await scene.run();
    expect(scene.world.at("w1").config).toEqual(config);
  });

  it.each(["m2", "w1"])("asks if only %s gets a document that we don't know", async (name) => {
    const scene = await solo({
      ...twoNodes,
      settings: '      patches: ["talos/{node}.yaml?"]\n    acceptDowntime: true\n',
    });
    scene.push({ talos: "v1.13.99" });
    await scene.run();

    const push = scene.push({
      files: { [`talos/${name}.yaml`]: "{apiVersion: v1alpha1, kind: FutureConfig, key: a}" },
    });
    await scene.run();
    expect(push).toMatchObject(asked("doesn't know"));
  });

  it("asks once for each change to a document that we don't know, and not while it stays", async () => {
    const withKey = (key: string) => ({ documents: `---\n{apiVersion: v1alpha1, kind: FutureConfig, key: ${key}}\n` });
    const scene = await solo({ ...oneNode, settings: "    acceptDowntime: true\n" });
    scene.push({ talos: "v1.13.99" });
    await scene.run();

    for (const [index, change] of [withKey("a"), withKey("b"), { documents: "" }].entries()) {
      const { config } = scene.world.at("m1");
      const push = scene.push(change);
      await scene.run();
      const checks = push.checks.length;
      await scene.run();
      expect(push).toMatchObject({ ...asked("doesn't know"), checks: { length: checks } });
      expect(scene.world.at("m1").config).toEqual(config);

      await scene.comment("sync");
      const next = scene.push({ sysctl: index + 2 });
      await scene.run();
      expect(next.outcome).toBe("succeeded");
    }
  });

  it("syncs a merge that had no plan", async () => {
    const scene = await solo(twoNodes);
    const pull = Object.assign(await scene.open({ sysctl: 2 }), { plans: [] });
    scene.merge(pull);
    await scene.run();
    expect([pull.outcome, sysctls(scene)]).toEqual(["succeeded", ["2"]]);
  });

  it("syncs pushes, a force push and a merge together, also past a commit that can't be rendered", async () => {
    const scene = await solo({ settings: '      patches: ["talos/{node}.yaml?"]\n' });
    const first = scene.push({ names: ["a"] });
    scene.push({ files: { "talos/w1.yaml": "[" } });
    scene.forcePush({ sysctl: 2 });
    scene.push({});
    const last = scene.merge(await scene.open({ talos: "v1.13.9" }));
    await scene.run();
    expect([first.outcome, last.outcome, sysctls(scene), reboots(scene)]).toEqual([
      "superseded",
      "succeeded",
      ["2"],
      4,
    ]);
  });

  it("follows a revert of the last Talos upgrade, and no older one", async () => {
    const scene = await solo();
    const follow = async (talos: string) => {
      const push = scene.push({ talos });
      await scene.run();
      return push.notice?.kind === "blocked" ? push.notice : scene.world.at("w1").runs.version;
    };
    for (const version of ["v1.13.9", "v1.13.10", "v1.13.9"]) expect(await follow(version)).toBe(version);

    expect(await follow("v1.13.8")).toEqual({ kind: "blocked", needsConsent: true });
  });

  it("leaves a dangerous change to a command", async () => {
    const scene = await solo();
    const push = scene.push({ talos: "v1.13.7" });
    await scene.run();
    expect([push.notice, scene.world.log]).toEqual([{ kind: "blocked", needsConsent: true }, []]);
  });

  it.each<[string, (scene: MergeScene) => unknown]>([
    ["a push without permission", (scene) => scene.push({ sysctl: 2 }, "github-actions[bot]")],
    ["a force push", (scene) => scene.forcePush({ sysctl: 2 }, "mallory")],
    ["a commit that GitHub lists no push for", (scene) => scene.pushUnseen({ sysctl: 2 })],
  ])("syncs %s, also a month later", async (_, push) => {
    const scene = await solo(twoNodes);
    push(scene);
    await scene.world.time.elapse(30 * dayMs);
    await scene.run();
    expect(sysctls(scene)).toEqual(["2"]);
  });

  it("resumes a sync in a window that comes after a holiday", async () => {
    const scene = await solo({ settings: atNoon });
    const push = scene.push(upgrade, "renovate[bot]");
    await scene.run();
    await scene.world.time.elapse(20 * dayMs + untilNoonMs);
    await scene.run();
    expect([push.outcome, reboots(scene)]).toEqual(["succeeded", 4]);
  });

  it.each(["apply-try m2", "apply-no-reboot m2"])("knows its own values after a kill at `%s`", async (write) => {
    const scene = await solo();
    scene.push({ sysctl: 2 });
    const process = scene.process();
    process.afterWrite = (what) => void Object.assign(process, { dead: what === write });
    await scene.run(process);

    const next = scene.push({ sysctl: 3 });
    await scene.run();
    expect([next.outcome, sysctls(scene)]).toEqual(["succeeded", ["3"]]);
  });

  it.each<[string, (scene: MergeScene) => () => unknown]>([
    [
      "a node",
      ({ world }) => {
        world.unreachable.add("m2");
        return () => world.unreachable.clear();
      },
    ],
    ["the Kubernetes API", ({ world }) => vi.spyOn(world, "hasApi", "get").mockReturnValue(false).mockRestore],
  ])("waits in the same run if %s is gone for 40 seconds", async (_, interrupt) => {
    const scene = await solo();
    scene.world.time.after(40_000, interrupt(scene));
    const push = scene.push(upgrade);
    await scene.run();
    expect(push.outcome).toBe("succeeded");
  });
});

describe("a change by hand", () => {
  it("is named, and nothing asks once it is committed", async () => {
    const scene = await solo(twoNodes);
    scene.drift("m2");
    const push = scene.push({ names: ["a"] });
    await scene.run();
    await scene.run();
    expect([push, push.checks.length, scene.world.log]).toMatchObject([
      asked('manual change to machine.sysctls."vm.max_map_count" on m2.'),
      1,
      [],
    ]);

    for (const sysctl of [999, 3]) {
      const next = scene.push({ sysctl });
      await scene.run();
      expect([next.outcome, sysctls(scene)]).toEqual(["succeeded", [`${sysctl}`]]);
    }
  });

  it("no longer holds a push back once it is taken back", async () => {
    const scene = await solo(twoNodes);
    const { config } = scene.world.at("m2");
    scene.drift("m2");
    const push = scene.push({ sysctl: 2 });
    await scene.run();

    scene.world.at("m2").config = config;
    await scene.run();
    expect(push.checks.map(({ outcome }) => outcome)).toEqual(["asked", "succeeded"]);
  });

  it("doesn't become ours if it is made during a sync of the same field", async () => {
    const scene = await solo();
    scene.push({ sysctl: 2 });
    const process = scene.process();
    process.afterWrite = (what) => void (what === "apply-no-reboot m1" && scene.drift("w1"));
    await scene.run(process);

    const next = scene.push({ sysctl: 3 });
    await scene.run();
    expect(next).toMatchObject(asked("manual change"));
  });

  it("doesn't become ours through an upgrade of its node", async () => {
    const scene = await solo();
    scene.drift("m2");
    const push = scene.push({ ...upgrade, sysctl: 2 });
    await scene.command("upgrade m2");
    await scene.run();
    expect(push).toMatchObject(asked("manual change"));
  });

  it("isn't undone by a sync that has paused after that node", async () => {
    const scene = await solo({ settings: '    windows: [{ from: "08:00", to: "08:41", timezone: UTC }]\n' });
    const { runs } = scene.world.at("w1");
    const push = scene.push(upgrade);
    await scene.run();

    scene.world.at("w1").runs = runs;
    await scene.world.time.elapse(dayMs - 30 * 60_000);
    await scene.run();
    expect([push, reboots(scene)]).toMatchObject([asked("manual change to the version of Talos on w1"), 1]);
  });

  it("can't be ruled out without a record, until a command has synced the nodes", async () => {
    const scene = await solo(twoNodes);
    scene.world.merges = {};
    const first = scene.push({ sysctl: 2 });
    await scene.run();
    expect([first, scene.world.log]).toMatchObject([asked("no record"), []]);

    await scene.command("sync");
    const second = scene.push({ sysctl: 3 });
    await scene.run();
    expect(second.outcome).toBe("succeeded");
  });

  it("isn't what a renamed node is", async () => {
    const scene = await solo(twoNodes);
    const at = scene.world.at.bind(scene.world);
    vi.spyOn(scene.world, "at").mockImplementation((name) => at(name === "gpu" ? "w1" : name));
    for (const node of [scene.world.at("w1").node, scene.cluster.nodes.at(-1) ?? {}])
      Object.assign(node, { name: "gpu" });
    const push = scene.push({ sysctl: 2 });
    await scene.run();
    expect(push.outcome).toBe("succeeded");
  });

  it("includes a trial of a pull request, until Git has a new value for that field", async () => {
    const scene = await solo(twoNodes);
    await scene.command("apply w1", { sysctl: 2 });
    const unrelated = scene.push({ names: ["a"] });
    await scene.run();
    expect([unrelated, sysctls(scene)]).toMatchObject([asked("No commit"), ["1", "2"]]);

    scene.push({ sysctl: 3 });
    await scene.run();
    expect(sysctls(scene)).toEqual(["3"]);
  });

  it.each([
    { reference: "ak://talos/NAME", scheme: "ak", outcome: "asked" },
    { reference: "ref+sops://secrets.yaml#/name", scheme: "ref+sops", outcome: "succeeded" },
  ])("a new value of $reference ends the next push as $outcome", async ({ reference, scheme, outcome }) => {
    const scene = await solo(twoNodes);
    let value = "first.secret.example";
    scene.stores = [{ scheme, read: async (references) => references.map(() => ({ kind: "found", value })) }];
    scene.push({ names: [`"${reference}"`] });
    await scene.run();
    expect(await scene.command("sync --allow access")).toBe("succeeded");

    value = "second.secret.example";
    const push = scene.push({ sysctl: 2 });
    await scene.run();
    expect(push.outcome).toBe(outcome);
    expect(JSON.stringify([scene.world.merges, push])).not.toContain("secret.example");
  });

  it("asks before it overwrites a value that someone has set back by hand", async () => {
    const scene = await solo(twoNodes);
    const { config } = scene.world.at("w1");
    scene.push({ sysctl: 2 });
    await scene.run();
    scene.world.at("w1").config = config;

    const push = scene.push({ sysctl: 3 });
    await scene.run();
    expect([push.outcome, scene.world.at("w1").config]).toEqual(["asked", config]);
  });
});

describe("what has failed or was aborted", () => {
  async function withBadRelease() {
    const scene = await solo();
    scene.world.work.lacks = ({ runs }, skill) => skill === "agent" && runs.version === upgrade.talos;
    return scene;
  }

  it.each([{ hasRun: true }, { hasRun: false }])("stays stopped through other commits (%j)", async ({ hasRun }) => {
    const scene = await solo({ settings: atNoon });
    scene.push(upgrade);
    if (hasRun) await scene.run();
    await scene.abort();
    await scene.world.time.elapse(untilNoonMs);

    for (const change of [{ sysctl: 2 }, {}, { kubernetes: "v1.34.2" }]) {
      scene.push(change);
      await scene.run();
      scene.expireChecks();
    }
    expect([scene.pushes.at(-1)?.notice, reboots(scene)]).toMatchObject([{ kind: "suspended" }, 0]);
  });

  it.each(["upgrade w1", "upgrade m2 --version v1.13.9", "sync"])("includes `%s` on a pull request", async (line) => {
    const scene = await withBadRelease();
    expect(await scene.command(line, upgrade)).toBe("failed");
    const unrelated = scene.push({ sysctl: 2 });
    await scene.run();

    const before = reboots(scene);
    const merge = scene.push(upgrade);
    await scene.run();
    expect([unrelated.outcome, merge, reboots(scene)]).toMatchObject(["succeeded", asked("would retry"), before]);
  });

  it("starts again after a person's command has succeeded with it", async () => {
    const scene = await withBadRelease();
    await scene.command("upgrade w1", upgrade);
    scene.world.work.lacks = () => false;
    await scene.command("upgrade w1", upgrade);

    const merge = scene.push(upgrade);
    await scene.run();
    expect(merge.outcome).toBe("succeeded");
  });

  it("stays stopped on the nodes that a command leaves out", async () => {
    const scene = await solo();
    scene.push(upgrade);
    await scene.abort();
    await scene.run();
    await scene.command("upgrade w1");
    await scene.run();
    expect(reboots(scene)).toBe(1);
  });

  it("stays stopped if a commit edits another of its fields after an abort", async () => {
    const scene = await solo(twoNodes);
    scene.push({ names: ["a"], sysctl: 2 });
    await scene.abort();
    await scene.world.time.elapse(1000);

    const next = scene.push({ names: ["b"] });
    await scene.run();
    expect([next, scene.world.log]).toMatchObject([{ outcome: "suspended" }, []]);
  });

  it("doesn't include the Kubernetes upgrade that was to follow a failed Talos release", async () => {
    const scene = await withBadRelease();
    const failed = scene.push({ ...upgrade, kubernetes: "v1.34.2" });
    await scene.run();

    const fix = scene.push({ talos: "v1.13.10" });
    scene.world.unreachable.add("m2");
    scene.world.time.after(20_000, () => scene.world.unreachable.clear());
    await scene.run();
    expect([failed.outcome, fix.outcome]).toEqual(["failed", "succeeded"]);
  });

  it("goes ahead after a fix of one of its values", async () => {
    const scene = await solo();
    const bad = scene.push({ sysctl: 2, breaksApi: true });
    await scene.run();
    const fix = scene.push({ breaksApi: false });
    await scene.run();
    expect([bad.outcome, fix.outcome, sysctls(scene)]).toEqual(["failed", "succeeded", ["2"]]);
  });

  it("syncs a force push back to a commit whose sync was once stopped", async () => {
    const scene = await solo(twoNodes);
    const first = scene.push({ sysctl: 2 });
    await cancelOpenPush("alice", scene.contextOf(scene.process()));
    await scene.world.time.elapse(60_000);
    scene.push({ sysctl: 1 });
    await scene.run();

    const again = scene.resetTo(first);
    await scene.run();
    expect([again.outcome, sysctls(scene)]).toEqual(["succeeded", ["2"]]);
  });

  it.each([
    { change: { talos: "v1.13.10" }, outcome: "succeeded" },
    { change: { talos: "v1.13.8" }, outcome: "succeeded" },
    { change: { sysctl: 2 }, outcome: "asked" },
  ])("after a failed upgrade, a push of $change ends as $outcome", async ({ change, outcome }) => {
    const scene = await withBadRelease();
    const failed = scene.push({ talos: "v1.13.9" });
    await scene.run();

    const next = scene.push(change);
    await scene.run();
    expect([failed.outcome, next.outcome]).toEqual(["failed", outcome]);
  });
});

it("with a reviewer, a push gets a plan and asks, also if the reviewer has made it", async () => {
  const scene = await mergeScene(oneNode);
  const push = scene.push({ sysctl: 2 });
  await scene.run();
  expect([push, scene.world.log]).toMatchObject([asked("pushed without"), []]);
});

it.each<[string, (scene: MergeScene) => unknown, readonly string[]]>([
  ["an unrelated commit", (scene) => scene.push({ files: { "talos/notes.md": "A note" } }), []],
  ["another config", (scene) => scene.pushUnseen({ sysctl: 2 }), ["plan_outdated"]],
  ["a change by hand", (scene) => scene.drift("w1"), ["plan_outdated"]],
])("a consent is bound to its plan: after %s", async (_, interfere, codes) => {
  const scene = await solo();
  scene.push({ talos: "v1.13.7", kubernetes: "v1.34.2" });
  const { id } = await planSync(scene.contextOf(scene.process()));

  interfere(scene);
  const { findings } = await planSync(scene.contextOf(scene.process()), `sync --allow downgrade @plan-${id}`);
  expect(findings.filter(({ severity }) => severity === "error").map(({ code }) => code)).toEqual(codes);
});
