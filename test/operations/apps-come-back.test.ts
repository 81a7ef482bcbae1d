/** What was ready before a drain is ready again, on any node, before the next drain and before "done". */

import { describe, expect, it } from "vitest";
import type { KubernetesPod } from "../../src/health/observation.ts";
import { transitionStatus } from "../../src/operations/state/operation-status.ts";
import { nodesHeadline } from "../../src/report/health/summarize-cluster.ts";
import { UserError } from "../../src/shared/errors.ts";
import { starting } from "../support/world/app-scheduler.ts";
import { inspect } from "../support/world/inspect.ts";
import { changedIn, hasChange, lacking, nodesNamed, outcomeOf, upgrade, writesIn } from "../support/world/lacking.ts";
import { breakVolumes } from "../support/world/lasting-harm.ts";
import { addLookAlikeApps } from "../support/world/look-alike-apps.ts";
import { mergeScene } from "../support/world/merge-scene.ts";
import type { SceneOptions } from "../support/world/operate-scene.ts";
import type { World } from "../support/world/world.ts";

const settings = "    operations: { rebootTimeout: 5m }\n";
const quickUpgrade = { ...upgrade, settings };

/** Each node has an app of its own. Those that `names` has don't come back. */
async function losing(names: string[], state: Partial<KubernetesPod> = starting, options: SceneOptions = {}) {
  const scene = await lacking({ ...quickUpgrade, ...options });
  scene.world.apps.addToEachNode("web");
  scene.world.apps.stateOf = ({ name }) => (names.includes(name) ? state : undefined);
  return scene;
}

function abort(world: World): void {
  world.record = world.record && transitionStatus(world.record, { kind: "discard", by: "alice" });
}

describe("an app that doesn't come back", () => {
  it.each<[Partial<KubernetesPod>, string]>([
    [{ ...starting, claims: ["default/data"] }, "waiting for its volume"],
    [{ ...starting, trouble: "lacks-image" }, "can't pull the image"],
    [{ ready: false, trouble: "crashes" }, "is crashing on m"],
    [{ recoveredAt: Number.MAX_SAFE_INTEGER }, "is crashing on m"],
    [{ ready: false }, "isn't ready"],
  ])("pauses before the next drain, and is named with its cause: %j", async (state, cause) => {
    const { world, operate } = await losing(["web-m2"], state);
    const { progress } = (await operate("sync")) ?? {};

    expect([progress?.state, writesIn(world, /cordon/)]).toEqual(["paused", ["cordon m2", "uncordon m2"]]);
    expect(progress?.reason?.message).toMatch(RegExp(`default/web-m2: .*${cause}.* 5 minutes`));
  });

  it.each([{ replicas: 1 }, { instances: 1 }])(
    "is missing if its controller wants %j, but creates no pod",
    async (spec) => {
      const { world, operate } = await losing([]);
      world.apps.replace = () => [];
      world.resources = ({ name }) => (name === "web-m2" ? [{ spec }] : []);
      expect((await operate("sync"))?.progress.reason?.message).toContain("(default/web-m2: there is no new pod");
    },
  );

  it.each([
    ["the last node", "sync", "web-m1", {}],
    ["the only node", "sync", "web-m1", { nodes: nodesNamed("m1") }],
    ["a command without probes", "reboot m2 --allow no-effect", "web-m2", {}],
    ["a reboot", "reboot m2", "web-m2", {}],
  ])("keeps %s from being done, until it is back", async (_, command, name, options) => {
    const names = [name];
    const scene = await losing(names, starting, options);
    expect(outcomeOf(await scene.operate(command))).toBe("waiting");

    names.pop();
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
  });

  it("holds up `continue` and each new command too", async () => {
    const scene = await lacking(quickUpgrade);
    breakVolumes(scene.world);
    const results = [
      await scene.operate("sync"),
      await scene.continue(),
      await scene.operate("sync"),
      await scene.operate("upgrade m1"),
    ];

    expect([new Set(results.map(outcomeOf)), changedIn(scene.world)]).toEqual([new Set(["waiting"]), ["m2", "m3"]]);
  });

  it("is still known after a kill during its drain, and an abort", async () => {
    const { world, operate } = await losing(["web-m2"]);
    const process = world.process("runner");
    process.afterWrite = (what) => {
      process.dead ||= what === "evict web-m2";
    };
    await operate("sync", { process });
    await world.time.elapse(120_000);
    abort(world);

    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("isn't taken for ready if Kubernetes doesn't list its pods", async () => {
    const { world, operate } = await losing([]);
    const silence = new UserError("no answer", { code: "kubernetes_unreachable" });
    const result = await operate("upgrade m2", {
      probes: ({ kubernetes }) => ({
        kubernetes: {
          ...kubernetes,
          podsIn: (...args) => (world.nodes.some(hasChange) ? Promise.reject(silence) : kubernetes.podsIn(...args)),
        },
      }),
    });
    expect(outcomeOf(result)).toBe("waiting");
  });

  it("isn't tolerated because of a replica that was on a switched-off worker before", async () => {
    const pool = { nodes: nodesNamed("m1", "m2", "m3", "w1"), settings: "    operations: { mayBeOff: [w1] }\n" };
    const { world, operate } = await losing(["app-m2"], starting, pool);
    world.work.lacks = ({ node }, skill) => skill === "app" && node.name === "w1";
    world.goDown(world.at("w1"), "off");
    await world.time.elapse(60_000);
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("is reported although the maintenance window closes meanwhile", async () => {
    const windows = '    windows: [{ days: [mon], from: "08:00", to: "08:44", timezone: UTC }]\n';
    const { world, operate } = await losing(["web-m2"], starting, { settings: settings + windows });
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("stops the batches of a fleet", async () => {
    const nodes = nodesNamed("m1", "w1", "w2", "w3", "w4", "w5", "w6", "w7");
    const pool = { nodes, settings: "    operations: { rebootTimeout: 5m, maxUnavailable: 2 }\n" };
    const { world, operate } = await losing(["web-w2"], starting, pool);
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["w1", "w2", "w3"]]);
  });

  it.each(["status", "health"] as const)("is an error in `%s` for as long as it is missing", async (command) => {
    const names = ["web-m2"];
    const scene = await losing(names);
    await scene.operate("sync");
    const report = await inspect(scene, command);
    expect(report).toMatchObject({ healthy: false, findings: [{ code: "apps_missing" }] });
    expect(nodesHeadline(report)).toContain("apps are missing");

    names.pop();
    expect(await inspect(scene, command)).toMatchObject({ healthy: true });
  });
});

describe("a person who goes on without the named apps", () => {
  it("reads that in the plan, and finishes", async () => {
    const { world, operate, prepare } = await losing(["web-m2"]);
    await operate("sync");
    abort(world);

    const finding = (await prepare("sync")).findings.find(({ code }) => code === "apps_missing");
    expect(finding).toMatchObject({ severity: "warning", hint: "The operation won't wait for these apps." });
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it("doesn't read the plan's warning again in the final report", async () => {
    const { world, operate } = await losing(["web-m2"]);
    await operate("sync");
    abort(world);

    const result = await operate("sync");
    expect(outcomeOf(result)).toBe("succeeded");
    expect(result?.progress.findings.map(({ code }) => code)).not.toContain("apps_missing");
  });

  it("also gets past an app whose controller can't be read", async () => {
    const { world, operate } = await losing([]);
    world.apps.replace = () => [];
    world.resources = ({ name }) => {
      if (name === "web-m2") throw new UserError("its conversion webhook is down", { code: "kubernetes_failed" });
      return [];
    };
    expect(outcomeOf(await operate("sync"))).toBe("waiting");

    abort(world);
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it("is still stopped by another app", async () => {
    const { world, operate } = await losing(["web-m2", "web-m3"]);
    await operate("sync");
    abort(world);
    expect((await operate("sync"))?.progress.reason?.message).toMatch(/drain of m3 \(default\/web-m3: [^;]*\)/);
  });
});

describe("a sync that follows the default branch", () => {
  async function pausedSync() {
    const scene = await mergeScene({ settings: `${settings}    approvals: { change: none }\n` });
    scene.world.apps.stateOf = () => starting;
    const push = scene.push({ talos: "v1.13.9" });
    await scene.run();
    return { scene, push };
  }

  it("goes on by itself when the apps are back", async () => {
    const { scene, push } = await pausedSync();
    await scene.run();
    expect(writesIn(scene.world, /^cordon/)).toHaveLength(1);

    scene.world.apps.stateOf = () => undefined;
    await scene.run();
    expect(push.outcome).toBe("succeeded");
  });

  it("doesn't drain another node for the next release, even after an abort", async () => {
    const { scene } = await pausedSync();
    abort(scene.world);
    scene.push({ talos: "v1.13.10" });
    await scene.run();
    expect(writesIn(scene.world, /^cordon/)).toHaveLength(1);
  });

  it("takes the release back when its commit is reverted", async () => {
    const { scene } = await pausedSync();
    scene.push({ talos: "v1.13.8" });
    await scene.run();
    expect(scene.world.nodes.filter(({ runs }) => runs.version !== "v1.13.8")).toEqual([]);
  });
});

describe("an operation isn't held up by an app", () => {
  it.each(["slow", "updated", "scaled-up", "scaled-down"] as const)("that is %s", async (kind) => {
    const { world, operate } = await lacking(quickUpgrade);
    addLookAlikeApps(world, kind);
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it("that has finished", async () => {
    const { operate } = await losing(["web-m2"], { phase: "Succeeded", ready: false });
    expect(outcomeOf(await operate("upgrade m2"))).toBe("succeeded");
  });

  it("that is bound to the node that it shuts down", async () => {
    const { world, operate } = await losing([], starting, { nodes: nodesNamed("m1", "w1", "w2") });
    world.work.pinApps();
    expect([outcomeOf(await operate("shutdown w1")), world.apps.waiting.length]).toEqual(["succeeded", 2]);
  });

  it("that starts while its node is watched", async () => {
    const measure = async (startMs: number) => {
      const { world, operate } = await losing([]);
      world.work.pinApps();
      world.apps.startMs = startMs;
      return (await operate("upgrade m2"))?.progress.endedAt;
    };
    expect(await measure(40_000)).toBe(await measure(0));
  });
});
