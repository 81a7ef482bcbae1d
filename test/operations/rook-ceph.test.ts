/** A CephCluster's status is a copy that can be outdated. No node may go down on the strength of an old copy. */

import { describe, expect, it } from "vitest";
import { proposeStorageChecks } from "../../src/cli/init/propose-storage-checks.ts";
import { UserError } from "../../src/shared/errors.ts";
import { inspect } from "../support/world/inspect.ts";
import { changedIn, nodesNamed, outcomeOf, sysctl, upgrade, writesIn } from "../support/world/lacking.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { Rook } from "../support/world/rook.ts";
import { syncing } from "../support/world/sync-configs.ts";
import { pod } from "../support/world/world.ts";

const minute = 60_000;
const [proposed] = proposeStorageChecks(new Map([["cluster.yaml", "kind: CephCluster"]]), []).checks;

async function clusterWithRook({ intervalSeconds = 60, check = {}, change = upgrade } = {}) {
  const settings = `    checks: [${JSON.stringify({ ...proposed, ...check })}]\n`;
  const scene = await operateScene({ ...change, nodes: nodesNamed("m1", "m2", "m3"), settings });
  return { ...scene, rook: new Rook(scene.world, intervalSeconds) };
}

describe("an upgrade with Rook v1.20.6", () => {
  it("shows no reason for a wait that has ended", async () => {
    const { operate, rook } = await clusterWithRook();
    rook.recoveryMs = 5 * minute;

    const waits = (await operate("upgrade m2"))?.progress.steps.filter(({ name }) => name === "wait");
    expect(waits?.map(({ state, detail }) => [state, detail])).toEqual([["done", undefined]]);
  });

  it.each([
    { health: "HEALTH_WARN", text: "so this isn't urgent" },
    { health: "HEALTH_ERR", text: "Ceph reports HEALTH_ERR. This is urgent." },
  ])("says `$text` in the notice of a pause for $health", async ({ health, text }) => {
    const scene = await clusterWithRook();
    scene.rook.healthWithAllOsds = () => (changedIn(scene.world).length === 0 ? "HEALTH_OK" : health);
    expect((await noticeOf(scene, await scene.operate("upgrade all")))?.text).toContain(text);
  });

  it.each([60, 600])("only drains while Ceph is healthy, with a status every %i seconds", async (intervalSeconds) => {
    const { world, operate, rook } = await clusterWithRook({ intervalSeconds });
    rook.recoveryMs = 5 * minute;
    const healthAtCordon: string[] = [];
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("cordon") && healthAtCordon.push(rook.health);

    const result = await operate("upgrade all", { process });
    expect([outcomeOf(result), result?.progress.findings ?? []]).toEqual(["succeeded", []]);
    expect(healthAtCordon).toEqual(["HEALTH_OK", "HEALTH_OK", "HEALTH_OK"]);
  });

  it.each([
    { name: "the proposed check", check: {} },
    { name: "a check from tuppr", check: { expr: "status.ceph.health in ['HEALTH_OK']", allowEmpty: true } },
    { name: "a check that reverts", check: { onFailure: "revert" } },
  ])("pauses after one node if the operator has just stopped, with $name", async ({ check }) => {
    const { world, operate, rook, continue: resume } = await clusterWithRook({ check });
    rook.isOperatorUp = false;

    const paused = await operate("upgrade all");
    expect([outcomeOf(paused), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(paused?.progress.reason?.message).toContain("Rook hasn't refreshed the status since 2026-11-23T08:40:26Z");

    rook.isOperatorUp = true;
    expect(outcomeOf(await resume())).toBe("succeeded");
  });

  it("doesn't reboot a second node on an old status, even if the first node has no OSD", async () => {
    const { world, operate, rook } = await clusterWithRook({ check: { guards: "reboots" } });
    world.at("m2").pods = world.at("m2").pods.filter(({ namespace }) => namespace !== "rook-ceph");
    rook.isOperatorUp = false;
    expect([outcomeOf(await operate("upgrade all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("changes no node if the operator stopped earlier, and the plan and `health` say why", async () => {
    const scene = await clusterWithRook();
    scene.rook.isOperatorUp = false;
    await scene.world.time.elapse(4 * minute);
    const stale = { code: "check_error", hint: expect.stringContaining("rook-ceph-operator") };

    expect(await inspect(scene)).toMatchObject({ healthy: false, findings: [stale] });
    const result = await scene.operate("upgrade all");
    expect(result?.prepared.findings).toMatchObject([stale]);
    expect([outcomeOf(result), changedIn(scene.world)]).toEqual(["waiting", []]);
  });

  it("finishes with a warning if the status is only outdated after the last node", async () => {
    const { operate, rook } = await clusterWithRook();
    rook.isOperatorUp = false;
    const result = await operate("upgrade m2");
    expect(result?.progress).toMatchObject({ state: "succeeded", findings: [{ code: "check_still_false" }] });
  });

  it("names Ceph's codes in the plan, the pause and `health`, and suggests muting first", async () => {
    const scene = await clusterWithRook();
    scene.rook.healthWithAllOsds = () => "HEALTH_WARN";
    scene.rook.messages = () => ({ MON_DISK_LOW: "mon b is low on space", RECENT_CRASH: "", "not a code": "" });
    await scene.world.time.elapse(minute);
    const status = "rook-ceph/rook-ceph: status.ceph.health is HEALTH_WARN (MON_DISK_LOW, RECENT_CRASH)";
    const hint = expect.stringMatching(/`ceph health mute .*--allow failing-checks/);

    expect((await inspect(scene)).findings).toMatchObject([{ evidence: [proposed?.expr, status] }]);
    const result = await scene.operate("upgrade all");
    expect(result?.prepared.findings).toMatchObject([{ evidence: [proposed?.expr, status], hint }]);
    expect(result?.progress.reason).toMatchObject({ message: expect.stringContaining(status), hint });
  });

  it("doesn't trust an outdated warning either", async () => {
    const scene = await clusterWithRook();
    scene.rook.healthWithAllOsds = () => "HEALTH_WARN";
    await scene.world.time.elapse(2 * minute);
    scene.rook.isOperatorUp = false;
    await scene.world.time.elapse(4 * minute);

    const { findings } = await inspect(scene);
    expect(findings).toMatchObject([{ code: "check_error", hint: expect.stringContaining("rook-ceph-operator") }]);
  });

  it.each([
    { app: "rook-ceph-mon", healthy: false },
    { app: "rook-ceph-tools", healthy: true },
  ])("has the health $healthy if $app became unready after the last refresh", async ({ app, healthy }) => {
    const scene = await clusterWithRook();
    const [node, now] = [scene.world.at("m1"), scene.world.time.now()];
    const failed = { namespace: "rook-ceph", labels: { app }, ready: false, readyChangedAt: now + 1000 };
    node.pods = [...node.pods, { ...pod("m1", app), ...failed }];
    expect(await inspect(scene)).toMatchObject({ healthy });
  });

  it("fails the check for a CephCluster that has no status yet", async () => {
    const scene = await clusterWithRook();
    const created = { metadata: { name: "rook-ceph", namespace: "rook-ceph" }, status: {} };
    scene.world.resources = ({ kind }) => (kind === "CephCluster" ? [created] : []);
    expect((await inspect(scene)).findings).toMatchObject([{ code: "check_false" }]);
  });

  it("accepts an older status if the CephCluster has a longer interval", async () => {
    const scene = await clusterWithRook({ intervalSeconds: 600 });
    await scene.world.time.elapse(9 * minute);
    expect(await inspect(scene)).toMatchObject({ healthy: true });
  });
});

describe("a config change with Rook v1.20.6", () => {
  it("shows the wait for a new status as the step `storage`", async () => {
    const { operate } = await clusterWithRook({ change: sysctl });
    const node = (await operate("apply m2"))?.progress.nodes[0];
    expect(node?.steps.at(-1)).toMatchObject({ name: "storage", state: "done" });
  });

  it("isn't blocked by an operator that was already down", async () => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl });
    rook.isOperatorUp = false;
    await world.time.elapse(4 * minute);
    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["succeeded", ["m1", "m2", "m3"]]);
  });

  it.each([
    { before: "HEALTH_OK", check: {} },
    { before: "HEALTH_OK", check: { onFailure: "revert" } },
    { before: "HEALTH_WARN", check: {} },
  ])("pauses after a node that stops the operator, after $before and with $check", async ({ before, check }) => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl, check });
    rook.healthWithAllOsds = () => before;
    await world.time.elapse(2 * minute);
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("apply") && Object.assign(rook, { isOperatorUp: false });

    expect([outcomeOf(await operate("apply all", { process })), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it.each([0, 20, 40])("isn't paused by a short timeout if it starts %i seconds after a refresh", async (seconds) => {
    const { world, operate } = await clusterWithRook({ change: sysctl, check: { timeout: "5s" } });
    await world.time.elapse(seconds * 1000);
    expect(outcomeOf(await operate("apply all"))).toBe("succeeded");
  });

  it.each([
    { situation: "nothing else happens" },
    { situation: "an OSD has just restarted", hasRestarted: true },
    { situation: "the runner's clock is slow", aheadMs: 5 * minute },
  ])("reverts the node that breaks Ceph if $situation", async ({ hasRestarted = false, aheadMs = 0 }) => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl, check: { onFailure: "revert" } });
    rook.clockAheadMs = aheadMs;
    rook.healthWithAllOsds = () => (changedIn(world).length > 0 ? "HEALTH_ERR" : "HEALTH_OK");
    await world.time.elapse(2 * minute + 5_000);
    const readyChangedAt = world.time.now();
    if (hasRestarted) world.apps.stateOf = () => ({ readyChangedAt });
    if (hasRestarted) world.at("m1").pods = world.at("m1").pods.map((one) => ({ ...one, readyChangedAt }));

    const result = await operate("apply all");
    expect([outcomeOf(result), changedIn(world)]).toEqual(["canary_failed", []]);
    expect(new Set(writesIn(world, /^apply/).map((write) => /m\d/.exec(write)?.[0]))).toEqual(new Set(["m2"]));
  });

  it("still waits for a new status if reading it fails once after the change", async () => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl });
    rook.healthWithAllOsds = () => (changedIn(world).length > 0 ? "HEALTH_ERR" : "HEALTH_OK");
    const { resources } = world;
    world.resources = (query) => {
      if (changedIn(world).length === 0) return resources(query);
      world.resources = resources;
      throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
    };

    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("doesn't take a failed read for a new status", async () => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl });
    rook.healthWithAllOsds = () => (changedIn(world).length > 0 ? "HEALTH_ERR" : "HEALTH_OK");
    const { resources } = world;
    let readsAfterChange = 0;
    world.resources = (query) => {
      const isSecondRead = changedIn(world).length > 0 && ++readsAfterChange === 2;
      if (isSecondRead) throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
      return resources(query);
    };

    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  const slow = { BLUESTORE_SLOW_OP_ALERT: "1 OSD(s) experiencing slow operations in BlueStore" };
  const osdsDown = (count: number) => ({ OSD_DOWN: `${count} osds down` });
  const monsDown = (count: number) => ({ MON_DOWN: `${count}/5 mons down, quorum a,b,c` });
  it.each([
    { name: "a new code", before: slow, after: { ...slow, ...osdsDown(1) }, changed: 1 },
    { name: "another code", before: slow, after: osdsDown(1), changed: 1 },
    { name: "a second dead OSD", before: osdsDown(1), after: osdsDown(2), changed: 1 },
    { name: "a second dead monitor", before: monsDown(1), after: monsDown(2), changed: 1 },
    { name: "fewer dead OSDs", before: osdsDown(2), after: osdsDown(1), changed: 3 },
    { name: "fewer codes", before: { ...slow, ...osdsDown(1) }, after: slow, changed: 3 },
    { name: "another message", before: slow, after: { BLUESTORE_SLOW_OP_ALERT: "2 OSD(s) slowed down" }, changed: 3 },
  ])("reaches $changed nodes if an old warning is followed by $name", async ({ before, after, changed }) => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl });
    rook.healthWithAllOsds = () => "HEALTH_WARN";
    rook.messages = () => (changedIn(world).length > 0 ? after : before);
    await world.time.elapse(minute);

    await operate("apply all");
    expect(changedIn(world)).toHaveLength(changed);
  });

  it.each([
    { after: "HEALTH_WARN", outcome: "succeeded" },
    { after: "HEALTH_ERR", outcome: "waiting" },
  ])("ends as $outcome if a long-standing warning is followed by $after", async ({ after, outcome }) => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl });
    rook.healthWithAllOsds = () => (changedIn(world).length > 0 ? after : "HEALTH_WARN");
    await world.time.elapse(minute);
    expect(outcomeOf(await operate("apply all"))).toBe(outcome);
  });
});

describe("the wait for Rook's next status", () => {
  const kubernetes = syncing({}, { kubernetes: "v1.34.2" });

  async function countWaits({ operate }: Scene, command: string) {
    const startTimes = new Set<unknown>();
    const result = await operate(command, {
      onOperation: ({ nodes }) => {
        const waits = nodes.flatMap(({ steps }) => steps).filter(({ detail }) => detail?.includes("Rook"));
        for (const { startedAt } of waits) startTimes.add(startedAt);
      },
    });
    return { result, waits: startTimes.size };
  }

  it.each([
    { command: "upgrade all", change: upgrade, waits: 3, extraMinutes: 2 },
    { command: "apply all", change: sysctl, waits: 3, extraMinutes: 2 },
    { command: "upgrade-k8s", change: kubernetes, waits: 3, extraMinutes: 2 },
    { command: "sync", change: kubernetes, waits: 3, extraMinutes: 2 },
    { command: "apply all", change: upgrade, waits: 0, extraMinutes: 0 },
    { command: "apply all --allow failing-checks", change: sysctl, waits: 3, extraMinutes: 2 },
    { command: "apply all --without-lock", change: sysctl, waits: 3, extraMinutes: 2 },
  ])("happens $waits times in `$command`, and is part of the estimate", async ({ command, change, ...expected }) => {
    const withoutCheck = await (await operateScene({ ...change, nodes: nodesNamed("m1", "m2", "m3") })).prepare(
      command,
    );
    const { result, waits } = await countWaits(await clusterWithRook({ change }), command);

    const extraMinutes = (result?.prepared.estimate?.minutes ?? 0) - (withoutCheck.estimate?.minutes ?? 0);
    expect([outcomeOf(result), { waits, extraMinutes }]).toEqual(["succeeded", expected]);
  });

  it.each([
    { command: "upgrade-k8s", change: kubernetes, without: ["m3"], waits: 2 },
    { command: "upgrade-k8s", change: kubernetes, without: ["m1", "m2", "m3"], waits: 3 },
    { command: "apply all", change: sysctl, without: ["m3"], waits: 3 },
  ])("happens $waits times in `$command` if no Ceph pod is seen on $without", async ({ command, change, ...more }) => {
    const scene = await clusterWithRook({ change });
    Object.defineProperty(scene.rook, "health", { value: "HEALTH_OK" });
    for (const name of more.without) scene.world.at(name).pods = [];
    expect((await countWaits(scene, command)).waits).toBe(more.waits);
  });

  it("is skipped after the kubelet of a node that only has Rook's DaemonSet pods", async () => {
    const scene = await clusterWithRook({ change: kubernetes });
    Object.defineProperty(scene.rook, "health", { value: "HEALTH_OK" });
    scene.world.at("m3").pods = [{ ...pod("m3", "csi-plugin", "DaemonSet"), namespace: "rook-ceph" }];
    expect((await countWaits(scene, "upgrade-k8s")).waits).toBe(2);
  });

  it("is skipped if the status is already overdue", async () => {
    const scene = await clusterWithRook({ change: sysctl });
    scene.rook.isOperatorUp = false;
    await scene.world.time.elapse(4 * minute);
    const steps = (await scene.operate("apply m2"))?.progress.nodes[0]?.steps;
    expect(steps?.map(({ name }) => name)).not.toContain("storage");
  });

  it("ends with the next refresh", async () => {
    const { world, operate } = await clusterWithRook({ change: sysctl });
    const start = world.time.now();
    await operate("apply m2");
    expect(world.time.now() - start).toBeLessThan(2 * minute);
  });

  it("lasts until the slower of two CephClusters has a new status", async () => {
    const { world, operate } = await clusterWithRook({ change: sysctl });
    const listFast = world.resources;
    const slow = new Rook(world, 600, "slow-ceph");
    const listSlow = world.resources;
    world.resources = (query) => [...listFast(query), ...listSlow(query)];
    slow.healthWithAllOsds = () => (changedIn(world).length > 0 ? "HEALTH_ERR" : "HEALTH_OK");

    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("changes no second node if the status can't be read after the first", async () => {
    const { world, operate } = await clusterWithRook({ change: sysctl });
    const { resources } = world;
    world.resources = (query) => {
      if (changedIn(world).length === 0) return resources(query);
      throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
    };
    expect([outcomeOf(await operate("apply all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("stops a Kubernetes upgrade after the first kubelet that breaks Ceph", async () => {
    const { world, operate, rook } = await clusterWithRook({ change: kubernetes });
    const upgraded = () => world.nodes.filter(({ config }) => String(config).includes("kubelet:v1.34.2"));
    rook.healthWithAllOsds = () => (upgraded().length > 0 ? "HEALTH_WARN" : "HEALTH_OK");
    expect([outcomeOf(await operate("upgrade-k8s")), upgraded().length]).toEqual(["waiting", 1]);
  });
});
