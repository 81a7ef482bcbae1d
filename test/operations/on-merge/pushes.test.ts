/** A push counts like a merge: it needs the people that `/talos sync` would need. */

import { describe, expect, it } from "vitest";
import { cancelOpenPush } from "../../../src/operations/on-merge/on-merge.ts";
import { type MergeScene, mergeScene } from "../../support/world/merge-scene.ts";
import type { SceneOptions } from "../../support/world/operate-scene.ts";

const solo = (options: SceneOptions = {}) =>
  mergeScene({ ...options, settings: `${options.settings ?? ""}    approvals: { change: none }\n` });
const asked = (reason: string) => ({ outcome: "asked", notice: { reason: expect.stringContaining(reason) } });
const sysctls = ({ world }: MergeScene) => [
  ...new Set(world.nodes.map(({ config }) => /count: \D?(\d+)/.exec(String(config))?.[1])),
];
const reboots = ({ world }: MergeScene) => world.log.filter((line) => line.startsWith("reboot ")).length;

describe("without a reviewer", () => {
  it("syncs a push, once", async () => {
    const scene = await solo();
    const { config } = scene.world.at("w1");
    const push = scene.push({ sysctl: 2 });
    await scene.run();
    expect([push.outcome, sysctls(scene)]).toEqual(["succeeded", ["2"]]);

    scene.world.at("w1").config = config;
    await scene.run();
    expect(scene.world.at("w1").config).toEqual(config);
  });

  it("syncs a merge that had no plan, and one that changes the settings too", async () => {
    const scene = await solo();
    const pull = Object.assign(await scene.open({ sysctl: 2, settings: "new" }), { plans: [] });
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

  it("leaves a dangerous change to a command", async () => {
    const scene = await solo();
    const push = scene.push({ talos: "v1.13.7" });
    await scene.run();
    expect([push.notice, scene.world.log]).toEqual([{ kind: "blocked", needsConsent: true }, []]);
  });

  it.each<[string, (scene: MergeScene) => unknown, string]>([
    ["a change by hand", (scene) => scene.drift("m2"), 'overwrite machine.sysctls."vm.max_map_count" on m2.'],
    ["a stranger's push", (scene) => scene.push({ sysctl: 2 }, "mallory"), "mallory has no permission"],
    ["a stranger's force push", (scene) => scene.forcePush({ sysctl: 2 }, "mallory"), "mallory has no permission"],
    ["a change through an unwatched file", (scene) => scene.pushUnseen({ sysctl: 2 }), "differed from Git already"],
  ])("asks if the sync would include %s", async (_, interfere, reason) => {
    const scene = await solo();
    interfere(scene);
    const push = scene.push({ names: ["a"] });
    await scene.run();
    expect([push, scene.world.log]).toMatchObject([asked(reason), []]);
  });

  it("asks if a later commit changes the configs through an unwatched file", async () => {
    const scene = await solo();
    const push = scene.push({ names: ["a"] });
    scene.pushUnseen({ sysctl: 2 });
    await scene.run();
    expect([push, scene.world.log]).toMatchObject([asked("A later commit"), []]);
  });

  it("asks before it overwrites a value that someone has set back by hand", async () => {
    const scene = await solo();
    const { config } = scene.world.at("w1");
    scene.push({ sysctl: 2 });
    await scene.run();
    scene.world.at("w1").config = config;

    const push = scene.push({ sysctl: 3 });
    await scene.run();
    expect([push.outcome, scene.world.at("w1").config]).toEqual(["asked", config]);
  });

  it("asks about a node that a command has synced, and that lacks the push again", async () => {
    const scene = await solo();
    const push = scene.push({ sysctl: 2 });
    const changes = [{ nodes: ["w1"], summary: "", state: "done" } as const];
    const people = { requester: "alice", approvedBy: [], isResumed: false };
    const when = { startedAt: scene.world.time.now(), revision: scene.head };
    scene.history.push({ id: "1", command: "sync w1", state: "succeeded", changes, ...people, ...when });

    await scene.run();
    expect([push, scene.world.log]).toMatchObject([asked("on w1. That differed"), []]);
  });

  it("syncs a force push back to a commit whose sync was once stopped", async () => {
    const scene = await solo();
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
    { pusher: "renovate[bot]", outcome: "succeeded" },
    { pusher: "alice", outcome: "succeeded" },
    { pusher: "mallory", outcome: "asked" },
  ])("an auto-merge of what $pusher has pushed ends as $outcome", async ({ pusher, outcome }) => {
    const scene = await solo();
    const pull = scene.merge(Object.assign(await scene.open({ sysctl: 2 }), { pusher }), "alice", {
      isAutomatic: true,
    });
    await scene.run();
    expect(pull.outcome).toBe(outcome);
  });

  it("doesn't take a review without a plan for the permission of the person who merges", async () => {
    const scene = await solo();
    const pull = Object.assign(await scene.open({ sysctl: 2 }), { plans: [] });
    scene.review(pull, "alice");
    scene.merge(pull, "mallory");
    await scene.run();
    expect([pull, scene.world.log]).toMatchObject([asked("had no plan"), []]);
  });

  it.each([
    { change: { talos: "v1.13.10" }, outcome: "succeeded" },
    { change: { talos: "v1.13.8" }, outcome: "succeeded" },
    { change: { sysctl: 2 }, outcome: "asked" },
  ])("after a failed upgrade, a push of $change ends as $outcome", async ({ change, outcome }) => {
    const scene = await solo();
    scene.world.work.lacks = ({ runs }, skill) => skill === "agent" && runs.version === "v1.13.9";
    const failed = scene.push({ talos: "v1.13.9" });
    await scene.run();

    const next = scene.push(change);
    await scene.run();
    expect([failed.outcome, next.outcome]).toEqual(["failed", outcome]);
  });
});

it("with a reviewer, a push gets a plan and asks, also if the reviewer has made it", async () => {
  const scene = await mergeScene();
  const push = scene.push({ sysctl: 2 });
  await scene.run();
  expect([push, scene.world.log]).toMatchObject([asked("without a pull request"), []]);
});
