import { describe, expect, it, vi } from "vitest";
import type { Cluster } from "../../../src/desired/cluster/cluster.ts";
import { findHold } from "../../../src/operations/on-merge/find-hold.ts";
import type { FleetReport } from "../../../src/operations/on-merge/merge-ports.ts";
import type { LockState } from "../../../src/operations/ports/cluster-lock.ts";
import { jobManifest } from "../../support/job-manifest.ts";
import { createFleet, type Fleet } from "../../support/world/fleet.ts";
import { Longhorn } from "../../support/world/longhorn.ts";
import type { MergeScene, Values } from "../../support/world/merge-scene.ts";
import { Rook } from "../../support/world/rook.ts";

type TestFleet = Fleet<"staging" | "production">;

const soak = { soakSeconds: 7200 };
const upgrade = { talos: "v1.13.9" };
/** The world starts at 08:40. */
const atNoon = { windows: [{ from: "12:00", to: "13:00", timezone: "UTC" }] };

const both = (change: Values) => ({ staging: change, production: change });
const start = (production: Partial<Cluster> = {}, staging: Partial<Cluster> = {}) =>
  createFleet({ staging, production: { after: ["staging"], ...production } });

function changes({ world }: MergeScene): readonly string[] {
  return world.log.filter((line) => /^(apply|install|reboot|cordon)/.test(line));
}

function expectHeld(fleet: TestFleet, reason: string): void {
  expect(fleet.lastPull("production")?.notice).toEqual({ kind: "held", reason: expect.stringContaining(reason) });
  expect(changes(fleet.at("production"))).toEqual([]);
}

function expectSynced(fleet: TestFleet): void {
  expect(fleet.lastPull("production")?.outcome).toBe("succeeded");
  expect(changes(fleet.at("production"))).not.toEqual([]);
}

function setLock(scene: MergeScene, state: LockState): void {
  const contextOf = scene.contextOf.bind(scene);
  scene.contextOf = (process) => {
    const context = contextOf(process);
    return { ...context, lock: { ...context.lock, read: async () => state } };
  };
}

/** Counts the uses of the ports for nodes and secret stores in each later decision. The lock isn't one of them. */
function countReads({ scenes }: TestFleet) {
  const reads = { count: 0 };
  for (const scene of scenes) {
    const contextOf = scene.contextOf.bind(scene);
    scene.contextOf = (process) => {
      const context = contextOf(process);
      const get = (target: object, key: string | symbol) => {
        reads.count++;
        return Reflect.get(target, key);
      };
      const access = new Proxy<typeof context.ports.access>(context.ports.access, { get });
      return { ...context, ports: { ...context.ports, access } };
    };
  }
  return reads;
}

describe("a cluster with `after`", () => {
  it("gets a merge as soon as staging has it, without a scheduled run", async () => {
    const fleet = await start();
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.run();
    expectSynced(fleet);
  });

  it("doesn't get a change that failed on staging, and has nothing to do after the revert", async () => {
    const fleet = await start();
    await fleet.merge(both({ breaksApi: true }));
    await fleet.run();
    await fleet.run(30);
    expectHeld(fleet, "doesn't match");

    await fleet.merge(both({ breaksApi: false }));
    await fleet.run();
    expect(fleet.lastPull("production")?.notice).toEqual({ kind: "unchanged" });
    expect(changes(fleet.at("production"))).toEqual([]);
  });

  it("doesn't get a change whose sync has failed on staging, even if every node has it and is healthy", async () => {
    const fleet = await start();
    const { world } = fleet.at("staging");
    fleet.processFor = (scene) => {
      const process = scene.process();
      process.afterWrite = (what) => {
        if (what === "apply-no-reboot m1") world.at("m1").kubeletReady = false;
      };
      return process;
    };
    Object.assign(fleet.at("staging").cluster.operations, { autoRevert: false });
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.run();
    world.at("m1").kubeletReady = true;
    await fleet.run(30);
    expectHeld(fleet, "failed to sync");

    await fleet.merge(both({}));
    await fleet.run();
    expectHeld(fleet, "failed to sync");
  });

  it("doesn't get a change that staging's check Job hasn't passed, even after an abort", async () => {
    const jobs = [{ file: "check.yaml", when: "check", timeoutSeconds: 60, text: jobManifest("check") }] as const;
    const fleet = await start({}, { jobs });
    const { world } = fleet.at("staging");
    await fleet.merge(both({ sysctl: 2 }));
    const isSynced = () => world.nodes.every(({ node }) => world.log.includes(`apply-no-reboot ${node.name}`));
    world.runsJob = () => (isSynced() ? { end: { kind: "failed", reason: "exit code 1" } } : {});
    await fleet.run();

    world.record &&= { ...world.record, status: { kind: "cancelled" } };
    await fleet.run(30);
    expectHeld(fleet, "check Jobs");
  });

  it("doesn't get a change whose sync by hand has failed on staging's last node", async () => {
    const fleet = await start({}, { onMerge: "ask" });
    const { world, cluster } = fleet.at("staging");
    Object.assign(cluster.operations, { autoRevert: false });
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.run();

    fleet.processFor = (scene) => {
      const process = scene.process();
      process.afterWrite = (what) => {
        if (what === "apply-no-reboot m1") world.at("m1").kubeletReady = false;
      };
      return process;
    };
    await fleet.syncByHand("staging");
    world.at("m1").kubeletReady = true;
    await fleet.run(30);
    expectHeld(fleet, "failed to sync");

    await fleet.syncByHand("staging");
    await fleet.run();
    expectSynced(fleet);
  });

  it.each([
    { killedAt: "reboot w1", change: upgrade },
    { killedAt: "apply-no-reboot w1", change: { sysctl: 2 } },
  ])(
    "reaches no further node after a kill at `$killedAt` if staging has broken since",
    async ({ killedAt, change }) => {
      const fleet = await start({ soakSeconds: 60 });
      const production = fleet.at("production");
      await fleet.merge(both(change));
      await fleet.run();
      await fleet.time.elapse(60_000);

      const process = production.process();
      process.afterWrite = (what) => {
        process.dead = what === killedAt;
      };
      await production.run(process);
      expect(production.world.record?.status.kind).toBe("running");

      fleet.at("staging").world.at("w1").kubeletReady = false;
      await fleet.run(30);
      expect(changes(production).filter((line) => !line.endsWith(" w1"))).toEqual([]);
      expect(production.world.at("w1").cordon).toBeUndefined();

      fleet.at("staging").world.at("w1").kubeletReady = true;
      await fleet.run(30);
      await fleet.run(30);
      expectSynced(fleet);
    },
  );

  it("waits while staging waits for its window", async () => {
    const fleet = await start({}, atNoon);
    await fleet.merge(both(upgrade));
    await fleet.run();
    await fleet.run(30);
    expectHeld(fleet, "sync of #1");

    await fleet.run(175);
    expectSynced(fleet);
  });

  it("waits while staging asks, and follows a sync by hand", async () => {
    const fleet = await start({}, { onMerge: "ask" });
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.run();
    expectHeld(fleet, "doesn't match");

    await fleet.syncByHand("staging");
    await fleet.run();
    expectSynced(fleet);
  });

  it("asks only when staging has passed", async () => {
    const fleet = await start({ ...soak, onMerge: "ask" });
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.run();
    expectHeld(fleet, "stay healthy");

    await fleet.run(120);
    expect(fleet.lastPull("production")?.outcome).toBe("asked");
  });

  it.each<[string, (staging: MergeScene) => unknown]>([
    ["is unhealthy (node_not_ready", ({ world }) => Object.assign(world.at("w1"), { kubeletReady: false })],
    ["doesn't match", (staging) => staging.drift("w1")],
    [
      "is locked",
      (staging) => setLock(staging, { kind: "person", holder: { name: "bob", identity: "bob" }, since: "" }),
    ],
    [
      "the stored progress of its last operation was changed",
      (staging) => setLock(staging, { kind: "free", hasInvalidJournal: true }),
    ],
  ])("doesn't get a change to its own files while staging %s", async (reason, harm) => {
    const fleet = await start();
    await harm(fleet.at("staging"));
    await fleet.merge({ production: { sysctl: 2 } });
    await fleet.run();
    expectHeld(fleet, reason);
  });

  it("follows a chain, also if the cluster in the middle has nothing to do", async () => {
    const fleet = await createFleet({
      lab: { onMerge: "ask" },
      staging: { after: ["lab"] },
      production: { after: ["staging"] },
    });
    await fleet.merge({ lab: { sysctl: 2 }, production: { sysctl: 2 } });
    await fleet.run();
    expectHeld(fleet, "is waiting too: staging is waiting for lab");

    await fleet.syncByHand("lab");
    await fleet.run();
    expectSynced(fleet);
  });

  it("waits for each of several clusters", async () => {
    const fleet = await createFleet({
      staging: {},
      lab: { onMerge: "ask" },
      production: { after: ["staging", "lab"] },
    });
    await fleet.merge({ ...both({ sysctl: 2 }), lab: { sysctl: 2 } });
    await fleet.run();
    expectHeld(fleet, "is waiting for lab");
  });

  it("doesn't resume in its window if staging has broken since", async () => {
    const fleet = await start(atNoon);
    await fleet.merge(both(upgrade));
    await fleet.run();
    expect(fleet.at("production").world.record?.status.kind).toBe("paused");

    fleet.at("staging").world.at("w1").kubeletReady = false;
    await fleet.merge({});
    await fleet.run(200);
    expectHeld(fleet, "is unhealthy");

    fleet.at("staging").world.at("w1").kubeletReady = true;
    await fleet.run(1);
    expectSynced(fleet);
  });

  it("is synced by a person without waiting", async () => {
    const fleet = await start(soak);
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.syncByHand("production");
    expect(changes(fleet.at("production"))).not.toEqual([]);

    await fleet.run();
    await fleet.run(120);
    expect(fleet.lastPull("production")?.notice).toEqual({ kind: "unchanged" });
  });
});

describe("a soak", () => {
  async function soaking(): Promise<TestFleet> {
    const fleet = await start(soak);
    await fleet.merge(both({ sysctl: 2 }));
    await fleet.run();
    return fleet;
  }

  it("names its end, and reads no node and no secret until then", async () => {
    const fleet = await soaking();
    const reads = countReads(fleet);
    await fleet.run(119);
    expectHeld(fleet, "until 2026-11-23 10:4");
    expect(reads.count).toBe(0);

    await fleet.run(1);
    expectSynced(fleet);
    expect(reads.count).toBeGreaterThan(0);
  });

  it("goes on through merges that leave staging as it is", async () => {
    const fleet = await soaking();
    await fleet.merge({});
    await fleet.run(40);
    await fleet.merge(both({ files: { "talos/notes.md": "One" } }));
    await fleet.merge(both({ files: { "talos/notes.md": "Two" } }));
    await fleet.run(40);
    await fleet.merge({ production: { sysctl: 3 } });
    await fleet.run(40);
    expectSynced(fleet);
  });

  it.each<[string, readonly Values[]]>([
    ["a newer change", [{ sysctl: 3 }]],
    ["a change and its revert", [{ sysctl: 3 }, { sysctl: 2 }]],
  ])("starts again after %s", async (_, merges) => {
    const fleet = await soaking();
    await fleet.run(100);
    for (const change of merges) {
      await fleet.merge(both(change));
      await fleet.run();
    }
    await fleet.run(100);
    expectHeld(fleet, "stay healthy");

    await fleet.run(20);
    expectSynced(fleet);
  });

  it("starts again if staging is unhealthy at its end", async () => {
    const fleet = await soaking();
    fleet.at("staging").world.at("w1").kubeletReady = false;
    await fleet.run(120);
    expectHeld(fleet, "is unhealthy");

    fleet.at("staging").world.at("w1").kubeletReady = true;
    await fleet.run(30);
    expectHeld(fleet, "stay healthy");
    await fleet.run(120);
    expectSynced(fleet);
  });

  it.each([0, 2])("leaves no record to erase if it is interrupted %i merges after its start", async (count) => {
    const fleet = await soaking();
    const { world } = fleet.at("staging");
    for (let index = 0; index < count; index++) await fleet.merge(both({ files: { "talos/notes.md": `${index}` } }));
    world.at("w1").kubeletReady = false;
    await fleet.run(120);
    expectHeld(fleet, "is unhealthy");
    expect(world.merges.soak).toBeUndefined();

    world.at("w1").kubeletReady = true;
    await fleet.run(30);
    expectHeld(fleet, "stay healthy");
  });

  it("starts again if staging's Kubernetes API was down, although the cluster couldn't record that", async () => {
    const fleet = await soaking();
    const outage = vi.spyOn(fleet.at("staging").world, "hasApi", "get").mockReturnValue(false);
    await fleet.run(120);
    expectHeld(fleet, "Kubernetes API");

    outage.mockRestore();
    await fleet.run(30);
    expectHeld(fleet, "stay healthy");
    await fleet.run(120);
    expectSynced(fleet);
  });

  it("needs no merge that has changed staging's files", async () => {
    const fleet = await start(soak);
    await fleet.merge({ production: { sysctl: 2 } });
    await fleet.run();
    await fleet.merge({});
    await fleet.run(60);
    expectHeld(fleet, "stay healthy");

    await fleet.run(60);
    expectSynced(fleet);
  });

  it("ends without success if a check of staging fails", async () => {
    const fleet = await soaking();
    const checks = [{ apiVersion: "v1", kind: "Missing", expr: "true" }];
    Object.assign(fleet.at("staging").cluster, { checks });
    await fleet.run(120);
    expectHeld(fleet, "is unhealthy (check_");
  });

  it("waits for a degraded Longhorn volume in staging, without starting again", async () => {
    const fleet = await soaking();
    const storage = new Longhorn(fleet.at("staging").world);
    storage.status = { robustness: "degraded" };
    await fleet.run(120);
    expectHeld(fleet, "storage");

    storage.status = {};
    await fleet.run();
    expectSynced(fleet);
  });

  it.each([
    { lastHealth: "HEALTH_OK", reason: "outdated", startsAgain: false },
    { lastHealth: "HEALTH_ERR", reason: "unhealthy", startsAgain: true },
  ])("waits while Rook v1.20.6 is stuck at $lastHealth, and starts again: $startsAgain", async (given) => {
    const fleet = await soaking();
    const { cluster, world } = fleet.at("staging");
    const rook = Object.assign(new Rook(world), { healthWithAllOsds: () => given.lastHealth });
    await fleet.time.elapse(120_000);
    rook.isOperatorUp = false;
    await fleet.time.elapse(240_000);
    const expr = "status.ceph.health == 'HEALTH_OK'";
    Object.assign(cluster, { checks: [{ apiVersion: "ceph.rook.io/v1", kind: "CephCluster", expr }] });
    await fleet.run(120);
    expectHeld(fleet, given.reason);

    Object.assign(rook, { isOperatorUp: true, healthWithAllOsds: () => "HEALTH_OK" });
    await fleet.run(2);
    if (given.startsAgain) expectHeld(fleet, "");
    else expectSynced(fleet);
  });

  it("runs while production has no merge", async () => {
    const fleet = await start(soak);
    await fleet.merge({ staging: { sysctl: 2 } });
    await fleet.run();
    await fleet.time.elapse(7_200_000);
    await fleet.merge({ production: { sysctl: 2 } });
    await fleet.run();
    expectSynced(fleet);
  });
});

it("a sync that waits for its window reads no node and no secret, also not of staging", async () => {
  const fleet = await start(atNoon);
  await fleet.merge(both(upgrade));
  await fleet.run();
  const reads = countReads(fleet);
  await fleet.run(30);
  expect(reads.count).toBe(0);

  await fleet.run(170);
  expectSynced(fleet);
});

it.each<[string, Partial<FleetReport> | undefined, string]>([
  ["no report", undefined, "hasn't reported"],
  ["a report on another commit", { sha: "other" }, "hasn't reported"],
  ["an old report", { at: 6_000_000, since: 0 }, "hasn't reported"],
  ["a confirmation from before the soak's end", { at: 9_000_000, since: 2_000_000 }, "stay healthy"],
  ["a soak whose end wasn't confirmed", { kind: "soaking" }, "stay healthy"],
])("findHold() doesn't take %s for a success", async (_, flaw, reason) => {
  const { cluster } = (await start(soak)).at("production");
  const good = { kind: "confirmed", cluster: "staging", sha: "head", at: 10_000_000, since: 0 } as const;
  const ports = { clock: { now: () => 10_000_000, sleep: async () => undefined } };
  const holdWith = (report?: FleetReport) => findHold({ cluster, sha: "head", ports, readReport: async () => report });

  expect(await holdWith(good)).toBeUndefined();
  expect(await holdWith(flaw && Object.assign({ ...good }, flaw))).toContain(reason);
});
