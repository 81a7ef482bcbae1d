/** A CephCluster's status is a copy that can be outdated. No node may go down on the strength of an old copy. */

import { describe, expect, it } from "vitest";
import { proposeStorageChecks } from "../../src/cli/init/propose-storage-checks.ts";
import { UserError } from "../../src/shared/errors.ts";
import { inspect } from "../support/world/inspect.ts";
import { changedIn, nodesNamed, outcomeOf, sysctl, upgrade, writesIn } from "../support/world/lacking.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { Rook } from "../support/world/rook.ts";
import { pod } from "../support/world/world.ts";

const minute = 60_000;
const [proposed] = proposeStorageChecks(new Map([["cluster.yaml", "kind: CephCluster"]]), []).checks;

async function clusterWithRook({ intervalSeconds = 60, check = {}, change = upgrade } = {}) {
  const settings = `    checks: [${JSON.stringify({ ...proposed, ...check })}]\n`;
  const scene = await operateScene({ ...change, nodes: nodesNamed("m1", "m2", "m3"), settings });
  return { ...scene, rook: new Rook(scene.world, intervalSeconds) };
}

describe("an upgrade with Rook v1.20.6", () => {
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

  it("accepts an older status if the CephCluster has a longer interval", async () => {
    const scene = await clusterWithRook({ intervalSeconds: 600 });
    await scene.world.time.elapse(9 * minute);
    expect(await inspect(scene)).toMatchObject({ healthy: true });
  });
});

describe("a config change with Rook v1.20.6", () => {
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
