/** `--allow failing-checks` accepts the failures that the approved plan lists. Any other failure still holds a node. */

import { describe, expect, it } from "vitest";
import type { OperationPlan } from "../../src/operations/operate.ts";
import { UserError } from "../../src/shared/errors.ts";
import { changedIn, hasChange, nodesNamed, outcomeOf, sysctl, upgrade, writesIn } from "../support/world/lacking.ts";
import { Longhorn, longhornCheck } from "../support/world/longhorn.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene, type Scene, type SceneOptions } from "../support/world/operate-scene.ts";
import { killedAfter, minute } from "./storage/cluster-with-storage.ts";

const flag = "--allow failing-checks";
const nodes = nodesNamed("m1", "m2", "m3");
const appCheck = { apiVersion: "example.com/v1", kind: "App", expr: "status.ready == 3" };

function clusterWith(checks: readonly unknown[], change: SceneOptions = upgrade) {
  return operateScene({ ...change, nodes, settings: `    checks: ${JSON.stringify(checks)}\n` });
}

/** Adds App objects to the cluster. `read` returns how many instances of each app are ready, or throws. */
function addApps({ world }: Scene, read: () => Readonly<Record<string, number | undefined>>): void {
  const { resources } = world;
  const toApp = ([name, ready]: [string, number | undefined]) => ({
    metadata: { name },
    status: ready === undefined ? {} : { ready },
  });
  world.resources = (query) => (query.kind === "App" ? Object.entries(read()).map(toApp) : resources(query));
}

function failToRead(): never {
  throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
}

const approvalOf = ({ digest }: OperationPlan) => ({ digest: digest.value, parts: digest.parts });

/** Plans a command, and runs it with the approval of that plan. */
async function approve({ prepare, operate }: Scene, command: string) {
  return operate(command, { approval: approvalOf(await prepare(command)) });
}

/** Returns a process whose etcd snapshot takes so long that the checks run again before the first cordon. */
function withSlowSnapshot(world: Scene["world"]) {
  const process = world.process("slow-run");
  process.slowWrite = (what) => (what.startsWith("keep ") ? 15_000 : 0);
  return process;
}

describe("an accepted failure of another check", () => {
  async function clusterWithStuckApp() {
    const scene = await clusterWith([appCheck, longhornCheck]);
    const longhorn = new Longhorn(scene.world);
    addApps(scene, () => ({ backup: 0 }));
    return { ...scene, longhorn };
  }

  it.each(["a pause", "a killed job"])("is still all that is accepted after %s", async (ending) => {
    const scene = await clusterWithStuckApp();
    const { world, longhorn } = scene;
    longhorn.brokenDisks.add("m2");
    await scene.operate(`upgrade all ${flag}`, ending === "a killed job" ? killedAfter(world, "uncordon") : {});
    await world.time.elapse(10 * minute);

    const resumed = await scene.continue();
    expect([outcomeOf(resumed), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    const ofChecks = resumed?.prepared.findings.filter(({ code }) => code === "check_false");
    expect(ofChecks?.map(({ consent }) => consent)).toEqual(["failing-checks", undefined]);

    longhorn.brokenDisks.clear();
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
  });
});

describe("a node that a killed job has left drained", () => {
  /** The check fails between the calls of `breakApp` and `repairApp`. */
  async function clusterWithApp() {
    const scene = await clusterWith([appCheck]);
    let db = 3;
    addApps(scene, () => ({ db }));
    return { ...scene, breakApp: () => (db = 0), repairApp: () => (db = 3) };
  }

  it.each([
    { command: "reboot m2", resumption: "continue" },
    { command: "reboot m2", resumption: "reboot m2" },
    { command: `reboot m2 ${flag}`, resumption: "continue" },
  ])("only reboots once the checks pass again: $command, $resumption", async ({ command, resumption }) => {
    let drainedCount = 0;
    for (let at = 1; ; at++) {
      const { world, breakApp, repairApp, ...scene } = await clusterWithApp();
      await scene.operate(command, { process: world.process("run", { at, after: false }) });
      if (world.log.includes("reboot m2")) break;
      if (world.at("m2").cordon === undefined) continue;

      drainedCount++;
      await world.time.elapse(10 * minute);
      breakApp();
      const paused = await (resumption === "continue" ? scene.continue() : scene.operate(resumption));
      expect([outcomeOf(paused), world.log.includes("reboot m2")]).toEqual(["waiting", false]);

      repairApp();
      expect(outcomeOf(await scene.continue())).toBe("succeeded");
    }
    expect(drainedCount).toBeGreaterThan(2);
  });

  /** Kills `reboot m2` right after its reboot. */
  async function killAfterReboot() {
    const scene = await clusterWithApp();
    await scene.operate("reboot m2", killedAfter(scene.world, "reboot m2"));
    await scene.world.time.elapse(10 * minute);
    return scene;
  }

  it("stays cordoned for its next reboot if it has already rebooted, and the plan says so", async () => {
    const { world, prepare, operate, breakApp } = await killAfterReboot();
    breakApp();
    const { findings } = await prepare("upgrade m2");
    expect(findings.find(({ code }) => code === "check_false")?.hint).toContain("so that change doesn't wait for it");

    expect(outcomeOf(await operate("upgrade m2", { process: withSlowSnapshot(world) }))).toBe("succeeded");
    expect(writesIn(world, /^(reboot|uncordon) /)).toEqual(["reboot m2", "reboot m2", "uncordon m2"]);
  });

  it("isn't said to wait by `continue` either", async () => {
    const { world, breakApp, ...scene } = await killAfterReboot();
    await scene.operate("upgrade m2", killedAfter(world, "pull"));
    await world.time.elapse(10 * minute);
    breakApp();
    const { findings } = (await scene.continue())?.prepared ?? {};
    expect(findings?.find(({ code }) => code === "check_false")?.hint).toContain("so that change doesn't wait for it");
  });

  it.each(["shutdown m2", "reset m2", "upgrade m2"])(
    "waits for the checks if it was in service after its reboot: %s",
    async (command) => {
      const { world, breakApp, ...scene } = await clusterWithApp();
      await scene.operate("reboot m2", killedAfter(world, "uncordon m2"));
      await world.time.elapse(60 * minute);
      await scene.operate(command, killedAfter(world, "cordon m2"));
      await world.time.elapse(10 * minute);

      breakApp();
      expect(outcomeOf(await scene.continue())).toBe("waiting");
      expect(writesIn(world, /^(reboot|reset|shutdown) /)).toEqual(["reboot m2"]);
    },
  );

  it("waits for the checks if a power cut has interrupted its drain", async () => {
    const { world, breakApp, ...scene } = await clusterWithApp();
    await scene.operate("reboot m2", killedAfter(world, "uncordon m2"));
    await world.time.elapse(60 * minute);
    await scene.operate("upgrade m2", killedAfter(world, "cordon m2"));
    await world.time.elapse(minute);
    world.at("m2").bootTime = Math.floor(world.time.now() / 1000);
    await world.time.elapse(10 * minute);

    breakApp();
    expect([outcomeOf(await scene.continue()), changedIn(world)]).toEqual(["waiting", []]);
  });

  it("doesn't reboot again with the flag if the plan didn't list the failure", async () => {
    const { world, prepare, operate, breakApp } = await killAfterReboot();
    const approval = approvalOf(await prepare(`upgrade m2 ${flag}`));
    breakApp();
    expect(outcomeOf(await operate(`upgrade m2 ${flag}`, { approval }))).toBe("waiting");
    expect(writesIn(world, /^(reboot|uncordon) /)).toEqual(["reboot m2", "uncordon m2"]);
  });
});

describe("an accepted object", () => {
  it.each([
    { name: "another object fails", after: { db: 2, web: 2 } },
    { name: "another object can't be evaluated", after: { db: 2, web: undefined } },
    { name: "its value changes", after: { db: 1, web: 3 } },
    { name: "no object matches any more", after: {} },
    { name: "the objects can't be listed", after: undefined },
  ])("holds the next node if $name, until the command is repeated", async ({ after }) => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => (changedIn(scene.world).length === 0 ? { db: 2, web: 3 } : (after ?? failToRead())));

    const paused = await approve(scene, `upgrade all ${flag}`);
    expect([outcomeOf(paused), changedIn(scene.world)]).toEqual(["waiting", ["m2"]]);
    expect(outcomeOf(await approve(scene, `upgrade all ${flag}`))).toBe("succeeded");
  });

  it("doesn't hold the first node if its number keeps changing", async () => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => ({ db: 10 + Math.floor(scene.world.time.now() / 10_000) }));
    const result = await scene.operate(`upgrade all ${flag}`, { process: withSlowSnapshot(scene.world) });
    expect([outcomeOf(result), changedIn(scene.world)]).toEqual(["waiting", ["m2"]]);
  });

  it("isn't named as the reason for a pause", async () => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => ({ db: 2, web: changedIn(scene.world).length === 0 ? 3 : 0 }));
    const { reason } = (await approve(scene, `upgrade all ${flag}`))?.progress ?? {};
    expect(reason?.message).toContain("for 1 of 2 objects (web: status.ready is 0)");
  });

  it("doesn't hide a new failure if it can't be evaluated", async () => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => ({ db: undefined, web: changedIn(scene.world).length === 0 ? 3 : 0 }));
    const paused = await approve(scene, `upgrade all ${flag}`);
    expect([outcomeOf(paused), changedIn(scene.world)]).toEqual(["waiting", ["m2"]]);
  });

  it("isn't accepted for another check of the same objects", async () => {
    const scene = await clusterWith([appCheck, { ...appCheck, expr: "status.ready > 0" }]);
    let ready = 2;
    addApps(scene, () => ({ db: ready }));
    const approval = approvalOf(await scene.prepare(`upgrade all ${flag}`));

    ready = 0;
    const paused = await scene.operate(`upgrade all ${flag}`, { approval });
    expect([outcomeOf(paused), changedIn(scene.world)]).toEqual(["waiting", []]);
  });

  it("doesn't stop a config change, which still stops for a new failure", async () => {
    const scene = await clusterWith([appCheck], sysctl);
    addApps(scene, () => ({ db: 2, web: changedIn(scene.world).length < 2 ? 3 : 0 }));
    const paused = await approve(scene, `apply all ${flag}`);
    expect([outcomeOf(paused), changedIn(scene.world).length]).toEqual(["waiting", 2]);
  });
});

describe("a change between the plan and its approval", () => {
  it.each([
    { name: "a new failure", later: { db: 2, web: 0 }, outcome: "waiting" },
    { name: "another number", later: { db: 1, web: 3 }, outcome: "succeeded" },
    { name: "a recovery", later: { db: 3, web: 3 }, outcome: "succeeded" },
  ])("ends with $outcome for $name", async ({ later, outcome }) => {
    const scene = await clusterWith([appCheck]);
    let apps = { db: 2, web: 3 };
    addApps(scene, () => apps);
    const approval = approvalOf(await scene.prepare(`upgrade all ${flag}`));

    apps = later;
    expect(outcomeOf(await scene.operate(`upgrade all ${flag}`, { approval }))).toBe(outcome);
  });

  it.each([
    { name: "has no parts", partsOf: () => undefined },
    { name: "has the parts of another plan", partsOf: ({ digest }: OperationPlan) => digest.parts },
  ])("refuses a new failure if the approval $name", async ({ partsOf }) => {
    const scene = await clusterWith([appCheck]);
    let web = 3;
    addApps(scene, () => ({ db: 2, web }));
    const { digest } = approvalOf(await scene.prepare(`upgrade all ${flag}`));

    web = 0;
    const parts = partsOf(await scene.prepare(`upgrade all ${flag}`));
    const refused = await scene.operate(`upgrade all ${flag}`, { approval: { digest, parts } });
    expect([refused?.progress.reason?.code, changedIn(scene.world)]).toEqual(["plan_changed", []]);
  });

  it("refuses a new failure if the command has the ID of the earlier plan", async () => {
    const scene = await clusterWith([appCheck]);
    let web = 3;
    addApps(scene, () => ({ db: 2, web }));
    const command = `upgrade all ${flag} @plan-${(await scene.prepare(`upgrade all ${flag}`)).id}`;
    const codesOf = async () => (await scene.prepare(command)).findings.map(({ code }) => code);
    expect(await codesOf()).not.toContain("plan_outdated");

    web = 0;
    expect(await codesOf()).toContain("plan_outdated");
  });
});

describe("a check with `onFailure: revert`", () => {
  async function clusterWithBrokenApp() {
    const scene = await clusterWith([{ ...appCheck, onFailure: "revert" }], sysctl);
    addApps(scene, () => ({ web: scene.world.nodes.some(hasChange) ? 0 : 3 }));
    return scene;
  }

  it("only pauses the operation, and the repeated command finishes it", async () => {
    const scene = await clusterWithBrokenApp();
    expect([outcomeOf(await approve(scene, `sync ${flag}`)), changedIn(scene.world)]).toEqual(["waiting", ["m2"]]);
    expect(outcomeOf(await approve(scene, `sync ${flag}`))).toBe("succeeded");
  });

  it("can be accepted after the last node", async () => {
    const scene = await clusterWithBrokenApp();
    expect(outcomeOf(await approve(scene, `apply m2 ${flag}`))).toBe("waiting");
    expect([outcomeOf(await approve(scene, `apply m2 ${flag}`)), changedIn(scene.world)]).toEqual([
      "succeeded",
      ["m2"],
    ]);
  });

  it("doesn't cause a revert in a later command if it was accepted", async () => {
    const other = { ...appCheck, name: "other", expr: "status.ready > 0" };
    const scene = await clusterWith([{ ...appCheck, onFailure: "revert" }, other], sysctl);
    addApps(scene, () => ({ db: 2, ...(scene.world.nodes.some(hasChange) && { web: 0 }) }));
    expect(outcomeOf(await approve(scene, `sync ${flag}`))).toBe("waiting");
    expect([outcomeOf(await scene.operate("sync")), changedIn(scene.world)]).toEqual(["waiting", ["m2"]]);
  });
});

describe("the plan", () => {
  it("lists every accepted object, also for two checks with the same title", async () => {
    const scene = await clusterWith([appCheck, { ...appCheck, expr: "status.ready > 0" }]);
    addApps(scene, () => Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`app-${index}`, 0])));
    const { findings } = await scene.prepare(`upgrade all ${flag}`);
    expect(findings.map(({ consent, evidence }) => [consent, evidence.length])).toEqual([
      ["failing-checks", 21],
      ["failing-checks", 21],
    ]);
  });

  it("names the risk to data where it offers the flag, and so does the notice", async () => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => ({ db: 0 }));

    const offer = "which can lose data if a check protects your data, run";
    expect((await scene.prepare("upgrade all")).findings[0]?.hint).toContain(offer);
    expect((await noticeOf(scene, await scene.operate("upgrade all")))?.hint).toContain(offer);
  });

  it.each([
    { command: "upgrade m2", isOffered: false },
    { command: "upgrade m2 m3", isOffered: true },
  ])("only offers the flag in a pause if a node is left: $command", async ({ command, isOffered }) => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => (changedIn(scene.world).length === 0 ? { web: 3 } : failToRead()));
    const { code, hint } = (await scene.operate(command))?.progress.reason ?? {};
    expect([code, hint?.includes(flag)]).toEqual(["waiting", isOffered]);
  });

  it("doesn't offer the flag after the last node", async () => {
    const scene = await clusterWith([appCheck]);
    addApps(scene, () => ({ web: changedIn(scene.world).length === 0 ? 3 : 0 }));
    expect((await scene.operate("upgrade m2"))?.progress.findings).toMatchObject([
      { code: "check_still_false", hint: expect.not.stringContaining("--allow") },
    ]);
  });
});

describe("a failure that the plan didn't list", () => {
  it("isn't accepted together with a check that only differs in its `name`", async () => {
    const scene = await clusterWith([
      { ...appCheck, name: "db" },
      { ...appCheck, name: "web" },
    ]);
    const missing = new Set(["db"]);
    scene.world.resources = ({ name = "" }) =>
      missing.has(name) ? [] : [{ metadata: { name }, status: { ready: 3 } }];
    const approval = approvalOf(await scene.prepare(`reboot m2 ${flag}`));

    missing.add("web");
    const paused = await scene.operate(`reboot m2 ${flag}`, { approval });
    expect([scene.world.reboots, outcomeOf(paused)]).toEqual([[], "waiting"]);
  });
});
