/** Pods fail after a change, although every Node is Ready. The change is reverted only if it is to blame. */

import { describe, expect, it } from "vitest";
import { UserError } from "../../src/shared/errors.ts";
import {
  changedIn,
  hasChange,
  hasRebooted,
  lacking,
  outcomeOf,
  sysctl,
  upgrade,
  writesIn,
} from "../support/world/lacking.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { pod, type World, type WorldNode } from "../support/world/world.ts";

describe("whose fault it is", () => {
  it("is never asked through the changed node", async () => {
    const { world, operate } = await lacking(sysctl, ["pod-network"]);
    await operate("apply m1");

    const referenceNodes = world.testPods.requested.filter(({ nodeName }) => nodeName !== "m1");
    expect(new Set(referenceNodes.map(({ server }) => server?.name))).toEqual(new Set(["m2"]));
    expect(referenceNodes.flatMap(({ checks }) => checks).join()).not.toContain("@m1");
  });

  it("is the change's although one reference node was broken before", async () => {
    const { world, operate } = await lacking(upgrade, ["new-pods"], (one) => hasChange(one) || one.node.name === "m3");
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
  });

  it("isn't the change's if a node without a pod network had one lucky lookup", async () => {
    const { world, operate } = await lacking(upgrade, ["pod-network"], ({ node }) => node.name === "m3");
    world.testPods.dnsHosts = () => [world.at("m3"), world.at("m1")];
    await operate("sync");
    expect(writesIn(world, /^rollback/)).toEqual([]);
  });

  it("is the change's if only the DNS pod on its node has lost its upstream", async () => {
    const { world, operate } = await lacking(sysctl, ["forwarding"]);
    expect([outcomeOf(await operate("sync")), writesIn(world, /^apply-try/)]).toEqual([
      "canary_failed",
      ["apply-try m2"],
    ]);
  });

  it.each(["agent", "cni", "names"] as const)(
    "isn't the upgrade's if %s needs minutes after any boot",
    async (skill) => {
      const { world, operate } = await lacking(
        upgrade,
        [skill],
        (one, { time }) => time.now() / 1000 - one.bootTime < 520,
      );
      expect([outcomeOf(await operate("sync")), writesIn(world, /^rollback/)]).toEqual(["succeeded", []]);
    },
  );

  it.each(["agent", "cni"] as const)("gets no advice to revert if %s stays down after the rollback", async (skill) => {
    const { reason } = (await (await lacking(upgrade, [skill], hasRebooted)).operate("sync"))?.progress ?? {};
    expect(reason?.code).toBe("canary_not_reverted");
    expect(reason?.hint).not.toMatch(/revert|rollback/i);
  });

  it.each([
    { isPublished: false, log: expect.stringContaining("cni on m2") },
    { isPublished: true, log: undefined },
  ])(
    "is told with the cause before its consequences, and its log unless published: $isPublished",
    async ({ isPublished, log }) => {
      const { operate } = await lacking(upgrade, ["agent", "cni"]);
      expect((await operate("sync", { isPublished }))?.progress.reason).toMatchObject({
        message: expect.stringMatching(/kube-system\/cni .*default\/agent .*pods don't start/),
        hint: expect.not.stringContaining("cni-m2"),
        log,
      });
    },
  );
});

describe("an app", () => {
  /** Gives each node an app that comes back after a drain. */
  function crashApps({ work }: World, crashes: (one: WorldNode) => boolean): void {
    const podsOn = work.podsOn.bind(work);
    const crashing = { ready: false, trouble: "crashes" } as const;
    work.podsOn = (one) => [...podsOn(one), { ...pod(one.node.name, "storage"), ...(crashes(one) && crashing) }];
  }

  it("that goes down with a config stops it at the first node", async () => {
    const { world, operate } = await lacking(sysctl, ["app"]);
    expect([outcomeOf(await operate("sync")), writesIn(world, /^apply-try/)]).toEqual([
      "canary_failed",
      ["apply-try m2"],
    ]);
  });

  it("that breaks by itself during a change only pauses it", async () => {
    const scene = await lacking(sysctl, ["app"], (_, { log }) => log.includes("apply-try m2"));
    expect([outcomeOf(await scene.operate("sync")), outcomeOf(await scene.continue())]).toEqual([
      "waiting",
      "succeeded",
    ]);
  });

  it("that goes down with a config fails the operation if the revert fails", async () => {
    const { world, operate } = await lacking(sysctl, ["app"]);
    const process = world.process("laptop");
    process.afterWrite = (what) => {
      if (what !== "apply-no-reboot m2") return;
      world.unreachable.add("m2");
      throw new UserError("m2 doesn't answer", { code: "unreachable" });
    };
    expect(outcomeOf(await operate("sync", { process }))).toBe("canary_not_reverted");
  });

  it.each(["continue", "sync"])("that stays down proves the harm on a second node, after `%s`", async (command) => {
    const scene = await lacking(sysctl, ["app"], ({ node }, { log }) => log.includes(`apply-try ${node.name}`));
    await scene.operate("sync");
    const second = await (command === "sync" ? scene.operate("sync") : scene.continue());
    expect([outcomeOf(second), changedIn(scene.world)]).toEqual(["canary_failed", []]);
  });

  it("that is still in the kubelet's back-off after the revert proves the harm", async () => {
    const { world, operate } = await lacking(sysctl);
    let crashesUntil = 0;
    crashApps(world, (one) => {
      if (hasChange(one)) crashesUntil = world.time.now() + 280_000;
      return one.node.name === "m2" && world.time.now() < crashesUntil;
    });
    expect(outcomeOf(await operate("sync"))).toBe("canary_failed");
  });

  it("that keeps crashing on an upgraded node holds up the next node", async () => {
    const { world, operate } = await lacking(upgrade);
    crashApps(world, hasChange);
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("that has paused a change doesn't hold up its revert", async () => {
    const options = { ...sysctl, settings: "    operations: { autoRevert: false }\n" };
    const { world, operate } = await operateScene(options);
    world.work.lacks = (_, skill) => skill === "app" && writesIn(world, /^apply/).length > 0;
    expect(outcomeOf(await operate("sync"))).toBe("waiting");

    options.desired = options.config;
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it("that no node can take any more holds up the next node", async () => {
    const { world, operate } = await lacking(upgrade);
    world.work.isTainted = hasChange;
    world.work.pinApps();
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("may wait for a node that its owner has cordoned", async () => {
    const { world, operate } = await lacking(upgrade);
    world.at("m2").cordon = "other";
    world.work.pinApps();
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });
});

it.each([{ kubernetes: "v1.34.2" }, { machine: "  certSANs: [a]\n" }])(
  "a later sync doesn't clear an unverified upgrade with %o",
  async (more) => {
    const { world, operate, commit, continue: resume } = await lacking(upgrade, ["memory"]);
    await operate("sync");
    commit({ talos: "v1.13.9", ...more });
    const outcomes = [outcomeOf(await operate("sync")), outcomeOf(await resume()), outcomeOf(await operate("sync"))];
    expect([...outcomes, changedIn(world)]).toEqual(["waiting", "waiting", "waiting", ["m2"]]);

    world.work.lacks = () => false;
    expect(outcomeOf(await resume())).toBe("succeeded");
  },
);
