/** A check must stop a bad change at its first node, and must not cost a good change a revert. */
import assert from "node:assert/strict";
import { describe, expect, it } from "vitest";
import { describeOperation } from "../../src/cli/terminal/show-operation.ts";
import { isLateWarning } from "../../src/operations/state/operation.ts";
import { inComment } from "../../src/report/complete-hint.ts";
import { describeEnding } from "../../src/report/notice/describe-ending.ts";
import { operationJson } from "../../src/report/operation/operation-json.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { renderTerminalResult } from "../../src/report/operation/render-terminal.ts";
import { context } from "../report/operation/operation-cases.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { operateOverJobs } from "../support/world/over-jobs.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

const upgrade = syncing({}, { talos: "v1.13.9" });
const sysctl = syncing({}, { machine: needsNoReboot });
const minute = 60_000;

const check = (kind: string, { expr = "status.ok", more = "" } = {}) =>
  `{ description: ${kind}, apiVersion: v1, kind: ${kind}, expr: "${expr}", ${more} }`;
const reverts = "onFailure: revert";

async function sceneOf(change: SceneOptions, workers: number, ...checks: string[]) {
  const names = Array.from({ length: workers }, (_, index) => `w${index + 1}`);
  const options = {
    ...change,
    nodes: [{ name: "m1", role: "controlplane" as const }, ...names.map((name) => ({ name, role: "worker" as const }))],
    settings: `    checks: [${checks.join(", ")}]\n`,
  };
  return { ...(await operateScene(options)), options };
}

const withStatus = (status: object) => [{ metadata: { name: "one" }, status }];
const boots = ({ log }: World) => log.filter((line) => /^(reboot|rollback) /.test(line));
const having = ({ nodes }: World, text: string) =>
  nodes.filter(({ config }) => Buffer.from(config).includes(text)).map(({ node }) => node.name);

function restart(world: World, name: string): void {
  world.goDown(world.at(name), "down");
  world.boot(world.at(name));
}

describe("a bad config", () => {
  const env = (value: string) => `  env: { MARK: needs-reboot-${value} }\n`;

  it("is taken back although the check is false, and the diff shows neither value", async () => {
    const { world, operate, options } = await sceneOf(
      syncing({ machine: env("good") }, { machine: env("bad") }),
      2,
      check("Gpu"),
    );
    world.resources = () => withStatus({ ok: having(world, "-bad").length === 0 });
    await operate("sync workers");

    options.desired = versionedConfig({ machine: env("third") });
    await operate("sync workers");
    expect([having(world, "-bad"), boots(world)]).toEqual([["w1"], ["reboot w1"]]);

    options.desired = versionedConfig({ machine: env("good") });
    expect([(await operate("sync workers"))?.progress.state, having(world, "-bad")]).toEqual(["succeeded", []]);
  });

  it("has a fix whose plan exempts only the changed node from the check", async () => {
    const { world, operate, prepare, options } = await sceneOf(sysctl, 2, check("Ceph"));
    world.resources = () => withStatus({ ok: having(world, "max_map").length === 0 });
    await operate("sync workers");

    options.desired = versionedConfig({ machine: `${needsNoReboot}    fix.flag: "1"\n` });
    const { findings } = await prepare("sync workers");
    expect(findings.map(({ hint }) => hint).join()).toContain("Changing w1 may fix the check");
  });

  it("is reverted although another check was false before", async () => {
    const { world, operate } = await sceneOf(sysctl, 2, check("Ceph"), check("Ingress", { more: reverts }));
    world.resources = ({ kind }) => withStatus({ ok: kind === "Ingress" && having(world, "max_map").length === 0 });
    expect([(await operate("sync workers"))?.progress.state, having(world, "max_map")]).toEqual(["failed", []]);
  });

  it("is reverted although the message of its check keeps changing", async () => {
    const { world, operate } = await sceneOf(sysctl, 2, check("Pod", { more: reverts }));
    world.resources = () =>
      Array.from({ length: 5 + (Math.floor(world.time.now() / (4 * minute)) % 2) }, (_, index) => ({
        metadata: { name: `pod-${index}` },
        status: { ok: index > 0 || having(world, "max_map").length === 0 },
      }));
    expect([(await operate("sync workers"))?.progress.state, having(world, "max_map")]).toEqual(["failed", []]);
  });

  it.each(["", reverts])(
    "in a newer commit reaches one of the nodes that a paused sync has changed %s",
    async (more) => {
      const { world, operate, options } = await sceneOf(sysctl, 5, check("Gpu", { more }));
      world.resources = () => withStatus({ ok: having(world, "bad.flag").length === 0 });
      const superseded = { code: "superseded", message: "There is a newer commit" };
      await operate("sync workers", {
        reasonToPause: async () => (having(world, "max_map").length >= 4 ? superseded : undefined),
      });

      options.desired = versionedConfig({ machine: `${needsNoReboot}    bad.flag: "1"\n` });
      const process = world.process("runner");
      const reached = new Set<string>();
      process.afterWrite = () => having(world, "bad.flag").map((name) => reached.add(name));
      await operate("sync workers", { process });
      expect(reached.size).toBe(1);
    },
  );

  it("stops at the first node if it makes a false check worse, deep in a list", async () => {
    const { world, operate } = await sceneOf(sysctl, 3, check("Gpu", { expr: "status.cards.all(c, c.ok)" }));
    world.resources = () =>
      withStatus({ cards: [1, 2, 3, 4].map((card) => ({ ok: card < 4 && having(world, "max_map").length < card })) });
    await operate("sync workers");
    expect(having(world, "max_map")).toEqual(["w1"]);
  });

  it("doesn't start while a check can't be evaluated", async () => {
    const { world, operate } = await sceneOf(sysctl, 3, check("Gpu", { expr: "status.typo" }));
    world.resources = () => withStatus({ ok: true });
    expect([(await operate("sync workers"))?.progress.state, having(world, "max_map")]).toEqual(["paused", []]);
  });
});

describe("a Talos that crashes a minute after each boot", () => {
  it.each([2, 7])("doesn't end as done if the node is back after %i minutes", async (minutes) => {
    const { world, operate } = await sceneOf(upgrade, 6);
    const process = world.process("runner");
    process.afterWrite = (what) => {
      if (!what.startsWith("uncordon ")) return;
      const node = world.at(what.slice("uncordon ".length));
      node.bootMs = minutes * minute;
      world.time.after(minute, () => restart(world, node.node.name));
    };

    expect((await operate("sync workers", { process }))?.progress).toMatchObject({
      state: "failed",
      reason: { message: expect.stringContaining("rebooted unexpectedly") },
    });
    expect(boots(world)).not.toContain("reboot w6");
  });
});

it("a power cut between two nodes costs a good upgrade no revert", async () => {
  const { world, operate } = await sceneOf(upgrade, 3, check("Backup", { more: "timeout: 30m" }));
  let cutAt: number | undefined;
  world.resources = () => {
    if (boots(world).length === 2 && cutAt === undefined) {
      cutAt = world.time.now() + minute;
      for (const name of ["w1", "w2", "w3"]) world.time.after(minute, () => restart(world, name));
    }
    return withStatus({ ok: cutAt === undefined || world.time.now() > cutAt + 7 * minute });
  };
  expect((await operate("sync workers"))?.progress.state).toBe("succeeded");
  expect(boots(world)).toEqual(["reboot w1", "reboot w2", "reboot w3"]);
});

describe("a false check", () => {
  it("isn't worse because of a time that its expression doesn't read", async () => {
    const { world, operate } = await sceneOf(sysctl, 3, check("Disk", { expr: "status.disks.all(d, d.ok)" }));
    world.resources = () => withStatus({ disks: [{ ok: false, lastProbe: world.time.now() }] });
    expect((await operate("sync workers"))?.progress.state).toBe("succeeded");
  });

  it("gets its whole timeout after a long wait for another one", async () => {
    const { world, operate } = await sceneOf(upgrade, 1, check("Ceph", { more: "timeout: 60m" }), check("Backup"));
    const start = world.time.now();
    world.resources = ({ kind }) => {
      const minutes = (world.time.now() - start) / minute;
      return withStatus({ ok: kind === "Ceph" ? minutes > 36 : minutes < 35 || minutes > 38 });
    };
    expect((await operate("sync workers"))?.progress.state).toBe("succeeded");
  });

  it("holds the runner's node before it is handed over, and after", async () => {
    const { world, operate, ...scene } = await sceneOf(upgrade, 2, check("Ceph"));
    world.resources = () => withStatus({ ok: false });
    const on = (node: string) => ({ runner: { inCluster: true, node }, handOver: async () => undefined });

    await operate("reboot w1", on("w1"));
    await scene.continue(on("w1"));
    await scene.continue(on("w2"));
    expect([boots(world), world.at("w1").cordon]).toEqual([[], undefined]);
  });

  it("holds the reboot for another config, although the node is a suspect", async () => {
    const { world, operate, options } = await sceneOf(syncing({}, { machine: needsReboot }), 2, check("Ceph"));
    world.resources = () => withStatus({ ok: boots(world).length === 0 });
    await operate("sync workers");

    options.desired = versionedConfig({ machine: `${needsReboot}    OTHER: needs-reboot\n` });
    await operate("sync workers");
    expect(boots(world)).toEqual(["reboot w1"]);

    options.desired = versionedConfig();
    await operate("sync workers");
    expect(having(world, "needs-reboot")).toEqual([]);
  });

  it("that an upgrade has left doesn't hold a sysctl", async () => {
    const { world, operate, options } = await sceneOf(upgrade, 2, check("Ceph"));
    world.resources = () => withStatus({ ok: boots(world).length < 2 });
    await operate("sync workers");

    options.desired = versionedConfig({ talos: "v1.13.9", machine: needsNoReboot });
    await operate("apply m1");
    expect(having(world, "max_map")).toEqual(["m1"]);
  });

  it("reverts nothing if it was false before", async () => {
    const expr = "status.ready == status.desired";
    const { world, operate } = await sceneOf(sysctl, 3, check("Gpu", { expr, more: reverts }));
    world.resources = () => withStatus({ ready: having(world, "max_map").length, desired: 3 });
    await operate("sync workers");
    expect(having(world, "max_map")).toContain("w1");
  });

  it("isn't worse because one of twelve objects has recovered", async () => {
    const { world, operate } = await sceneOf(sysctl, 3, check("Volume"));
    world.resources = () =>
      Array.from({ length: 12 }, (_, index) => ({
        metadata: { name: `volume-${index}` },
        status: { ok: index === 0 && having(world, "max_map").length > 0 },
      }));
    expect((await operate("sync workers"))?.progress.state).toBe("succeeded");
  });

  it("gets its whole timeout each time that it turns false", async () => {
    const checks = [check("Ceph", { more: "timeout: 30m" }), check("Gpu", { more: reverts })];
    const { world, operate } = await sceneOf(upgrade, 2, ...checks);
    let backAt: number | undefined;
    world.resources = ({ kind }) => {
      if (boots(world).length !== 1) return withStatus({ ok: true });
      backAt ??= world.time.now();
      const seconds = (world.time.now() - backAt) / 1000;
      return withStatus({ ok: kind === "Ceph" ? seconds > 1200 : seconds % 900 >= 20 });
    };
    expect((await operate("sync workers"))?.progress.state).toBe("succeeded");
  });

  it("gets its whole timeout before a revert, although the job is shorter", async () => {
    const scene = await sceneOf(upgrade, 2, check("Gpu", { more: `${reverts}, timeout: 45m` }));
    const { world } = scene;
    let backAt: number | undefined;
    world.resources = () => {
      if (boots(world).length > 0) backAt ??= world.time.now();
      return withStatus({ ok: backAt === undefined || world.time.now() - backAt > 35 * minute });
    };
    await operateOverJobs(scene, "sync workers", { minutes: 60 });
    expect(boots(world)).toEqual(["reboot w1", "reboot w2"]);
  });

  it("ends in a pause although its message keeps changing", async () => {
    const { world, operate } = await sceneOf(upgrade, 2, check("Backup"));
    const start = world.time.now();
    world.resources = () => {
      const minutes = (world.time.now() - start) / minute;
      return Array.from({ length: 2 + Math.floor(minutes / 5) }, (_, index) => ({
        metadata: { name: `backup-${index}` },
        status: { ok: index > 0 || minutes > 300 },
      }));
    };
    expect((await operate("sync workers"))?.progress.state).toBe("paused");
  });

  it("doesn't show the value of a Secret in the error of its expression", async () => {
    const { world, operate } = await sceneOf(
      upgrade,
      1,
      check("Secret", { expr: "object.data[object.data.key] == 'a'" }),
    );
    world.resources = () => [{ metadata: { name: "one" }, data: { key: "hunter2hunter2" } }];
    const { state, reason, findings } = (await operate("sync workers"))?.progress ?? {};
    expect([state, JSON.stringify([reason, findings]).includes("hunter2")]).toEqual(["paused", false]);
  });
});

describe("a check that guards only reboots", () => {
  const backup = check("Backup", { more: "guards: reboots" });

  it.each([
    ["turns false", withStatus({ ok: false })],
    ["can't be evaluated", withStatus({})],
  ])("adds no time to a sysctl if it %s during the first node", async (_, later) => {
    const { world, operate } = await sceneOf(sysctl, 3, backup);
    world.resources = () => (having(world, "max_map").length === 0 ? withStatus({ ok: true }) : later);
    const { state, steps = [], findings } = (await operate("sync workers"))?.progress ?? {};
    expect([state, steps.filter(({ name }) => name === "wait"), findings]).toEqual(["succeeded", [], []]);
  });

  it.each([
    ["a reboot", upgrade, "sync workers"],
    ["a Kubernetes upgrade", syncing({}, { kubernetes: "v1.34.2" }), "upgrade-k8s --accept-downtime"],
  ])("holds back %s, as the plan says", async (_, change, command) => {
    const { world, operate, prepare } = await sceneOf(change, 2, backup);
    world.resources = () => withStatus({ ok: false });
    const { findings } = await prepare(command);
    const { state } = (await operate(command))?.progress ?? {};
    expect([state, world.log.filter((line) => /^(apply|reboot)/.test(line))]).toEqual(["paused", []]);
    expect(findings?.find(({ code }) => code === "check_false")?.hint).toContain("only before it takes a node down");
  });

  it("isn't in the plan of a sysctl", async () => {
    const { world, prepare } = await sceneOf(sysctl, 1, backup);
    world.resources = () => withStatus({ ok: false });
    expect((await prepare("sync workers")).findings).toEqual([]);
  });

  it("doesn't count after the last reboot", async () => {
    const { world, operate } = await sceneOf(upgrade, 2, backup);
    world.resources = ({ kind }) => (kind === "Backup" ? withStatus({ ok: boots(world).length < 2 }) : []);
    expect((await operate("sync workers"))?.progress).toMatchObject({ state: "succeeded", findings: [] });
  });
});

describe("a check that turns false with the last node", () => {
  const falseAtEnd = (world: World) => () => withStatus({ ok: boots(world).length < 2, phase: "Degraded" });

  it("is a warning in each report, and a notice", async () => {
    const checks = [check("Ceph", { more: "timeout: 3h" }), check("Gpu")];
    const { world, operate } = await sceneOf(upgrade, 2, ...checks);
    world.resources = falseAtEnd(world);
    const start = world.time.now();
    const result = await operate("sync workers");
    assert(result);
    const { progress, prepared } = result;

    expect([progress.state, world.record]).toEqual(["succeeded", undefined]);
    expect(world.time.now() - start).toBeLessThan(20 * minute);

    const notice = describeEnding(progress, { reader: inComment });
    expect(notice).toMatchObject({ event: "warning", code: "check_still_false" });
    for (const text of [
      renderTerminalResult(progress, { lines: [] }, { color: false, width: 300 }),
      renderProgress(progress, { ...context, now: 0 }),
      JSON.stringify(operationJson(progress, describeOperation(prepared, progress.requester, inComment), {})),
      notice?.text,
    ]) {
      expect(text).toMatch(/after the last node.*Ceph.*Gpu/);
    }
  });

  it("is no warning if it passes within minutes", async () => {
    const { world, operate } = await sceneOf(upgrade, 2, check("Ceph"));
    let backAt: number | undefined;
    world.resources = ({ kind }) => {
      if (kind !== "Ceph") return [];
      if (boots(world).length === 2) backAt ??= world.time.now();
      return withStatus({ ok: backAt === undefined || world.time.now() > backAt + 4 * minute });
    };
    expect((await operate("sync workers"))?.progress).toMatchObject({ state: "succeeded", findings: [] });
  });

  it("still gets that node reverted if it asks for that", async () => {
    const { world, operate } = await sceneOf(upgrade, 2, check("Gpu", { more: reverts }));
    world.resources = falseAtEnd(world);
    expect([(await operate("sync workers"))?.progress.state, boots(world).at(-1)]).toEqual(["failed", "rollback w2"]);
  });

  it("still pauses if it can't be evaluated", async () => {
    const { world, operate } = await sceneOf(upgrade, 2, check("Ceph"));
    world.resources = () => withStatus(boots(world).length < 2 ? { ok: true } : {});
    expect((await operate("sync workers"))?.progress.state).toBe("paused");
  });

  it("still holds back the next round", async () => {
    const change = syncing({}, { talos: "v1.13.9", kubernetes: "v1.34.2" });
    const { world, operate } = await sceneOf(change, 1, check("Ceph"));
    world.resources = falseAtEnd(world);
    const { state, findings = [] } = (await operate("sync --accept-downtime"))?.progress ?? {};
    expect([state, findings.filter(isLateWarning), having(world, "v1.34.2").includes("m1")]).toEqual([
      "paused",
      [],
      false,
    ]);
  });
});
