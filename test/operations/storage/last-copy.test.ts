/** No command takes a node down with a volume's last healthy copy. */

import { describe, expect, it } from "vitest";
import { sampleRange } from "../../support/sample-in-fast-run.ts";
import { changedIn, outcomeOf, upgrade, writesIn } from "../../support/world/lacking.ts";
import { longhornCheck, volumeName } from "../../support/world/longhorn.ts";
import { needsReboot, syncing } from "../../support/world/sync-configs.ts";
import {
  afterWrite,
  clusterWithLonghorn,
  clusterWithRook,
  cordonedIn,
  killedAfter,
  leaveLastCopy,
  minute,
  offerIn,
  type StorageOptions,
  storageFindings,
} from "./cluster-with-storage.ts";

const goesDown = /^(reboot|upgrade|rollback|shutdown|reset) /;

describe.each<[string, string, StorageOptions?]>([
  ["upgrade m2", ""],
  ["upgrade m2", "before Talos 1.13", syncing({ talos: "v1.12.5" }, { talos: "v1.12.6" })],
  ["upgrade m2", "with a check", { checks: [longhornCheck] }],
  ["sync m2", ""],
  ["apply m2", "with a reboot", syncing({}, { machine: needsReboot })],
  ["reboot m2", ""],
  ["reboot m2 --no-drain", ""],
  ["reboot m2 --without-lock", ""],
  ["reboot m2 --allow failing-checks", "", { checks: [longhornCheck] }],
  ["rollback m2 --allow lose-fallback", ""],
  ["shutdown m2", ""],
  ["shutdown m2 --force", "", { violations: ["went-undrained"] }],
  ["reset m2", ""],
])("%s %s", (line, _, options = {}) => {
  it("waits uncordoned for the rebuild of the other replica", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn(options);
    longhorn.rebuildMs = 20 * minute;
    longhorn.failReplica("m3");
    const cordons: string[] = [];
    world.time.after(19 * minute, () => cordons.push(...writesIn(world, /^cordon/)));

    expect(outcomeOf(await operate(line))).toBe("succeeded");
    expect([writesIn(world, goesDown).length, cordons, world.losses]).toEqual([1, [], []]);
  });

  it("pauses at once if nothing can recover, and its offer gets through", async () => {
    const scene = await clusterWithLonghorn(options);
    const { world, longhorn, operate } = scene;
    longhorn.hasBudgets = true;
    leaveLastCopy(longhorn, "m2");
    const startMs = world.time.now();

    const paused = await operate(line);
    expect([outcomeOf(paused), writesIn(world, /^(cordon|evict) /), world.losses]).toEqual(["waiting", [], []]);
    expect(paused?.progress.reason?.message).toContain(`${volumeName} (claim media/photos) has 1 of 2 healthy`);
    expect(world.time.now() - startMs).toBeLessThan(minute);

    const accepted = await operate(await offerIn(scene, paused));
    expect([outcomeOf(accepted), writesIn(world, goesDown).length]).toEqual(["succeeded", 1]);
  });
});

describe("a rolling upgrade", () => {
  it.each([
    { minutes: 12, checks: [] },
    { minutes: 50, checks: [] },
    { minutes: 50, checks: [{ ...longhornCheck, timeout: undefined }] },
  ])("only drains with all three replicas, if a rebuild takes $minutes min: %#", async ({ minutes, checks }) => {
    const { world, operate, longhorn } = await clusterWithLonghorn({ checks });
    Object.assign(longhorn, { numberOfReplicas: 3, replicaNodes: ["m1", "m2", "m3"], rebuildMs: minutes * minute });
    const replicas: number[] = [];
    const count = afterWrite(world, "cordon", () => replicas.push(longhorn.healthyNodes.length));

    const result = await operate("upgrade all", count);
    expect([outcomeOf(result), result?.progress.findings, replicas]).toEqual(["succeeded", [], [3, 3, 3]]);
  });

  it("finishes if a volume always lacks its third replica, and keeps one of the other two", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    longhorn.numberOfReplicas = 3;
    const result = await operate("upgrade all");
    expect([outcomeOf(result), result?.progress.findings, world.losses]).toEqual(["succeeded", [], []]);
  });

  it("pauses without advising a revert if a rebuild takes too long, and `continue` finishes it", async () => {
    const { world, longhorn, ...scene } = await clusterWithLonghorn();
    longhorn.rebuildMs = 90 * minute;
    const { reason } = (await scene.operate("sync"))?.progress ?? {};
    expect(reason).toMatchObject({ code: "waiting", hint: expect.not.stringContaining("revert") });
    expect([cordonedIn(world), world.reboots.includes("m3")]).toEqual([[], false]);

    longhorn.rebuildMs = minute;
    expect([outcomeOf(await scene.continue()), world.losses]).toEqual(["succeeded", []]);
  });

  it("pauses if the drain has detached a volume, which Longhorn then doesn't rebuild", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    const detach = afterWrite(world, "reboot m2", () => Object.assign(longhorn, { isUsed: false }));
    const { reason } = (await operate("sync", detach))?.progress ?? {};

    expect([reason?.code, world.reboots.includes("m3")]).toEqual(["waiting", false]);
    expect(reason?.message).toContain("is detached, and has 1 of 2 healthy replicas, on m3");
    expect(reason?.hint).toContain("offline-replica-rebuilding");
    expect(reason?.hint).not.toContain("revert");
  });

  it("also keeps a last copy when Git reverts it", async () => {
    const { world, operate, longhorn, repository } = await clusterWithLonghorn();
    longhorn.rebuildMs = 90 * minute;
    await operate("sync m2 m3");

    repository.desired = upgrade.config;
    longhorn.rebuildMs = minute;
    await world.time.elapse(minute);
    leaveLastCopy(longhorn, "m2");
    expect([outcomeOf(await operate("sync")), changedIn(world), world.losses]).toEqual(["waiting", ["m2"], []]);

    longhorn.replicaNodes = ["m2", "m3"];
    expect([outcomeOf(await operate("sync")), changedIn(world), world.losses]).toEqual(["succeeded", [], []]);
  });
});

describe("a resumed run", () => {
  it.each(["continue", "upgrade m2"])("asks again after a kill at any write: `%s`", async (line) => {
    for (const at of sampleRange(3, 30)) {
      const { world, longhorn, ...scene } = await clusterWithLonghorn();
      await scene.operate("upgrade m2", { process: world.process("killed", { at }) });
      await world.time.elapse(10 * minute);
      longhorn.failReplica("m3");

      const result = await (line === "continue" && world.record ? scene.continue() : scene.operate("upgrade m2"));
      expect([outcomeOf(result), world.losses], `write ${at}`).toEqual(["succeeded", []]);
    }
  });

  it.each(["reboot m2", "upgrade m2", "shutdown m2", "reset m2"])("uncordons the held node of `%s`", async (line) => {
    const { world, longhorn, ...scene } = await clusterWithLonghorn();
    await scene.operate(line, killedAfter(world, "cordon m2"));
    await world.time.elapse(minute);
    // A power cut doesn't count as the operation's reboot.
    world.at("m2").bootTime += Number(line === "upgrade m2") * 86_400;
    await world.time.elapse(10 * minute);

    leaveLastCopy(longhorn, "m2");
    expect([outcomeOf(await scene.continue()), cordonedIn(world), world.losses]).toEqual(["waiting", [], []]);
  });
});

describe("a held node", () => {
  it("is listed in the plan, which isn't refused", async () => {
    const { prepare, longhorn } = await clusterWithLonghorn();
    leaveLastCopy(longhorn, "m3");
    expect(storageFindings(await prepare("reboot m1 m2"))).toEqual([]);
    expect(storageFindings(await prepare("reboot all"))).toMatchObject([
      {
        code: "storage_needs_node",
        severity: "warning",
        message: expect.stringContaining("Longhorn can't spare m3,"),
        evidence: [expect.stringMatching(/media\/photos.* on m3 \(ReplicaSchedulingFailure\)$/)],
        hint: expect.stringMatching(/spec\.numberOfReplicas.*--allow last-copy/),
      },
    ]);
  });

  it("is found if Kubernetes knows it by another name than the settings", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    world.at("m3").hostname = "talos-abc-123";
    leaveLastCopy(longhorn, "m3");
    expect([outcomeOf(await operate("reboot m3")), writesIn(world, /^(cordon|reboot) /)]).toEqual(["waiting", []]);
  });

  it.each(["upgrade m2", "reboot m2 --no-drain", "reset m2"])("stays up in `%s` if Ceph lacks an OSD", async (line) => {
    const { world, operate, rook } = await clusterWithRook();
    rook.crashed.add("m3");
    await world.time.elapse(2 * minute);
    expect([outcomeOf(await operate(line)), writesIn(world, goesDown), world.losses]).toEqual(["waiting", [], []]);
  });
});
