/** A repair ignores the window and may skip the drain. So without a person, damage alone doesn't make one. */

import { expect, it } from "vitest";
import { pauseReasonOf } from "../../../src/operations/state/operation-status.ts";
import { type MergeScene, mergeScene } from "../../support/world/merge-scene.ts";
import type { SceneOptions } from "../../support/world/operate-scene.ts";

const sundays = '    windows: [{ days: [sun], from: "02:00", to: "05:00", timezone: UTC }]\n';
const solo = ({ settings = "", ...options }: SceneOptions = {}) =>
  mergeScene({ ...options, settings: `${settings}    acceptDowntime: true\n    approvals: { change: none }\n` });
const writesIn = ({ world }: MergeScene, kinds: RegExp) => world.log.filter((line) => kinds.test(line));

function freezeKubelet({ world }: MergeScene, name: string, seconds = 90): void {
  world.at(name).kubeletReady = false;
  world.time.after(seconds * 1000, () => {
    world.at(name).kubeletReady = true;
    world.log.push("thawed");
  });
}

it("an update waits for its window although a kubelet hangs, and asks nobody", async () => {
  const scene = await solo({ settings: sundays });
  freezeKubelet(scene, "m3");
  const push = scene.push({ talos: "v1.13.9" });
  await scene.run();

  expect([writesIn(scene, /^(cordon|reboot)/), pauseReasonOf(scene.world.record)]).toEqual([[], "outside_window"]);
  expect(push.notice).toBeUndefined();
});

it.each(["w1", "m3"])("an update waits for the kubelet of %s, and then drains every node", async (name) => {
  const scene = await solo();
  freezeKubelet(scene, name);
  const push = scene.push({ talos: "v1.13.9" });
  await scene.run();

  expect([push.outcome, writesIn(scene, /^(thawed|cordon)/)[0]]).toEqual(["succeeded", "thawed"]);
  expect(new Set(writesIn(scene, /^evict/)).size).toBe(4);
});

it.each([
  { seconds: 90, sysctl: 3 },
  { seconds: 600, sysctl: 2 },
])(
  "an update waits for its window although a kubelet hangs for $seconds s after a paused sync",
  async ({ seconds, sysctl }) => {
    const scene = await solo({ settings: `${sundays}    operations: { autoRevert: false }\n` });
    const { world } = scene;
    world.work.lacks = (_, skill) => skill === "app" && writesIn(scene, /^apply/).length > 0;
    scene.push({ sysctl: 2 });
    await scene.run();
    expect(pauseReasonOf(world.record)).toBe("waiting");

    world.work.lacks = () => false;
    freezeKubelet(scene, "w1", seconds);
    scene.push({ sysctl, talos: "v1.13.9" });
    await scene.run();
    expect([writesIn(scene, /^(cordon|reboot)/), pauseReasonOf(world.record)]).toEqual([[], "outside_window"]);
  },
);

it("a push corrects a change that has failed", async () => {
  const scene = await solo({ settings: "    operations: { autoRevert: false }\n" });
  scene.world.defects = ({ config }) => (/count: \D?2/.test(String(config)) ? [{ part: "kubelet" }] : []);
  const bad = scene.push({ sysctl: 2 });
  await scene.run();
  const fix = scene.push({ sysctl: 3 });
  await scene.run();

  expect([bad.outcome, fix.outcome]).toEqual(["failed", "succeeded"]);
});

it.each([
  { takeover: "a command has failed too", run: (scene: MergeScene) => scene.command("sync w1") },
  {
    takeover: "the first fix was killed",
    run: async (scene: MergeScene) => {
      const process = scene.process();
      process.afterWrite = (what) => Object.assign(process, { dead: what === "pull w1" });
      scene.push({ sysctl: 4, talos: "v1.13.9" });
      await scene.run(process);
      await scene.world.time.elapse(20 * 60_000);
    },
  },
])("a push that needs a reboot corrects a failed change after $takeover", async ({ run }) => {
  const scene = await solo({ settings: "    operations: { autoRevert: false }\n" });
  scene.world.defects = ({ config }) => (/count: \D?2/.test(String(config)) ? [{ part: "kubelet" }] : []);
  scene.push({ sysctl: 2 });
  await scene.run();
  await run(scene);

  const fix = scene.push({ sysctl: 3, talos: "v1.13.9" });
  await scene.run();
  expect(fix.outcome).toBe("succeeded");
});

it("a push doesn't repair a node that the paused sync has only tried to drain", async () => {
  const scene = await solo();
  scene.world.evictionDenial = "the node has a last replica";
  scene.push({ talos: "v1.13.9", sysctl: 2 });
  await scene.run();

  scene.push({ sysctl: 3 });
  freezeKubelet(scene, "w1", 180);
  await scene.run();
  expect(scene.world.reboots).toEqual([]);
});

it("an update isn't a repair while Kubernetes is down", async () => {
  const scene = await solo({ settings: sundays, nodes: [{ name: "m1", role: "controlplane" }] });
  scene.world.defects = () => [{ part: "kube-apiserver" }];
  scene.world.follow(scene.world.at("m1"));
  await scene.world.time.elapse(20_000);

  scene.push({ talos: "v1.13.9" });
  await scene.run().catch((error: unknown) => expect(error).toMatchObject({ code: "kubernetes_unreachable" }));
  expect(writesIn(scene, /^(apply|install|reboot)/)).toEqual([]);
});

it("a push waits for its window if Kubernetes is back within minutes", async () => {
  const scene = await solo({ settings: sundays, nodes: [{ name: "m1", role: "controlplane" }] });
  const { world } = scene;
  const backAt = world.time.now() + 150_000;
  world.defects = () => (world.time.now() < backAt ? [{ part: "kube-apiserver" }] : []);
  world.follow(world.at("m1"));
  world.time.after(150_000, () => world.follow(world.at("m1")));
  await world.time.elapse(20_000);

  scene.push({ talos: "v1.13.9", sysctl: 2 });
  await scene.run();
  expect([writesIn(scene, /^(apply|install|reboot)/), pauseReasonOf(world.record)]).toEqual([[], "outside_window"]);
});

it("a revert gets in if the node fails after the sync has ended", async () => {
  const scene = await solo();
  const { world } = scene;
  scene.push({ sysctl: 2 });
  await scene.run();
  world.defects = ({ config }) => (/count: \D?2/.test(String(config)) ? [{ part: "kubelet" }] : []);
  world.follow(world.at("w1"));
  await world.time.elapse(60_000);

  const revert = scene.push({ sysctl: 1 });
  await scene.run();
  expect([revert.outcome, world.at("w1").broken.size]).toEqual(["succeeded", 0]);
});

it("a config waits for a kubelet that hangs", async () => {
  const scene = await solo();
  freezeKubelet(scene, "m3");
  const push = scene.push({ sysctl: 2 });
  await scene.run();

  expect([push.outcome, writesIn(scene, /^(thawed|apply)/)[0]]).toEqual(["succeeded", "thawed"]);
});
