/** Without a reviewer, nobody reads the plan of a pasted command, so a hint about checks has to be enough on its own. */

import { describe, expect, it } from "vitest";
import { copyCommand } from "../support/shown-commands.ts";
import { changedIn, nodesNamed, outcomeOf, sysctl, upgrade } from "../support/world/lacking.ts";
import { Longhorn, longhornCheck } from "../support/world/longhorn.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";

const minute = 60_000;
const flag = "--allow failing-checks";
const backupCheck = { apiVersion: "example.com/v1", kind: "Backup", expr: "status.done" };

/** A cluster with Longhorn, whose backup gets stuck with the first reboot. */
async function clusterWithBackup(change: SceneOptions = upgrade) {
  const settings = `    checks: ${JSON.stringify([backupCheck, longhornCheck])}\n`;
  const current = { ...change, nodes: nodesNamed("m1", "m2", "m3"), settings };
  const scene = await operateScene(current);
  const { world } = scene;
  const longhorn = new Longhorn(world);
  const { resources } = world;
  const backup = () => ({ metadata: { name: "photos" }, status: { done: world.reboots.length === 0 } });
  world.resources = (query) => (query.kind === "Backup" ? [backup()] : resources(query));
  return { ...scene, longhorn, current };
}

describe("a pause for a stuck backup", () => {
  it("offers a flag that still waits for the storage", async () => {
    const scene = await clusterWithBackup();
    Object.assign(scene.longhorn, { numberOfReplicas: 2, replicaNodes: ["m2", "m3"], rebuildMs: 40 * minute });
    const notice = await noticeOf(scene, await scene.operate("upgrade m2 m3"));
    expect(notice?.text).toContain("Backup check");

    const accepted = await scene.operate(copyCommand(notice?.hint ?? "", flag));
    expect([outcomeOf(accepted), scene.world.losses]).toEqual(["succeeded", []]);
  });

  it("offers to reboot only the remaining nodes", async () => {
    const scene = await clusterWithBackup();
    const notice = await noticeOf(scene, await scene.operate("reboot all"));
    const offered = copyCommand(notice?.hint ?? "", "reboot");
    const { findings } = await scene.prepare(offered);

    expect(findings.find(({ code }) => code === "operation_unfinished")).toMatchObject({ hint: undefined });
    expect(outcomeOf(await scene.operate(offered))).toBe("succeeded");
    expect(scene.world.reboots.toSorted()).toEqual(["m1", "m2", "m3"]);
  });
});

it("the notification of a pause for a check keeps the offer of a long command", async () => {
  const scene = await clusterWithBackup();
  scene.longhorn.numberOfReplicas = 4;
  const command = "upgrade m1 m2 m3 --mode powercycle --drain-exclude app=a-long-name";
  expect((await noticeOf(scene, await scene.operate(command)))?.hint).toContain(flag);
});

it("another operation suggests finishing a paused one without its flag and its finished nodes", async () => {
  const { operate, prepare } = await clusterWithBackup();
  await operate(`reboot all ${flag}`);
  const { findings } = await prepare("upgrade m2");
  expect(findings.find(({ code }) => code === "operation_unfinished")?.hint).toContain("run `reboot m3 m1` afterwards");
});

describe("a check whose failures keep changing", () => {
  /** Each minute, another number of new backups is stuck. */
  async function clusterWithLoop() {
    const scene = await clusterWithBackup();
    const { world } = scene;
    const { resources } = world;
    const listBackups = (tick: number) =>
      Array.from({ length: 5 }, (_, index) => ({
        metadata: { name: `backup-${tick}-${index}` },
        status: { done: index > tick % 4 },
      }));
    world.resources = (query) =>
      query.kind === "Backup" ? listBackups(Math.floor(world.time.now() / minute)) : resources(query);

    const { digest } = await scene.prepare(`upgrade all ${flag}`);
    await world.time.elapse(minute);
    return { ...scene, approval: { digest: digest.value, parts: digest.parts } };
  }

  it("leads to the advice to remove the check, instead of the flag that didn't help", async () => {
    const scene = await clusterWithLoop();
    const notice = await noticeOf(scene, await scene.operate(`upgrade all ${flag}`, { approval: scene.approval }));
    expect(notice?.hint).toMatch(/remove the check from the settings.* one node at a time/);
    expect(notice?.hint).not.toContain(flag);

    Object.assign(scene.request("sync").cluster, { checks: [] });
    for (const name of ["m1", "m2", "m3"]) expect(outcomeOf(await scene.operate(`upgrade ${name}`))).toBe("succeeded");
    expect(changedIn(scene.world)).toHaveLength(3);
  });

  it("first gets the offer of the flag", async () => {
    const { operate } = await clusterWithLoop();
    expect((await operate("upgrade all"))?.progress.reason?.hint).toContain(flag);
  });
});

describe("a plan with a failing check", () => {
  it.each([
    { change: upgrade, isOffered: true },
    { change: sysctl, isOffered: false },
  ])("only offers the flag if a node waits: $isOffered", async ({ change, isOffered }) => {
    const { prepare, longhorn } = await clusterWithBackup(change);
    longhorn.numberOfReplicas = 4;
    const { hint } = (await prepare("sync")).findings.find(({ code }) => code === "check_false") ?? {};
    expect(hint?.includes(flag)).toBe(isOffered);
  });

  it("doesn't offer the flag for the revert of the change that broke the check", async () => {
    const { world, prepare, operate, longhorn, current } = await clusterWithBackup(sysctl);
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("apply") && Object.assign(longhorn, { numberOfReplicas: 4 });
    expect(outcomeOf(await operate("sync", { process }))).toBe("waiting");

    current.desired = sysctl.config;
    const { hint } = (await prepare("sync")).findings.find(({ code }) => code === "check_false") ?? {};
    expect(hint).toMatch(/so that change doesn't wait for it\.$/);
  });

  it("promises no wait with --without-lock during an outage", async () => {
    const { world, prepare } = await clusterWithBackup();
    for (const { broken } of world.nodes) broken.follow([{ part: "kube-apiserver" }]);
    await world.time.elapse(minute);
    const ofChecks = (await prepare("reboot m2 m3 --without-lock")).findings.filter(
      ({ code }) => code === "check_error",
    );
    const noWait = { hint: expect.stringMatching(/^With `--without-lock`, no node waits/) };
    expect(ofChecks).toMatchObject([noWait, noWait]);
  });
});
