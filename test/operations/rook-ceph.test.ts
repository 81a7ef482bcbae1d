/** A CephCluster's status is a copy that can be outdated. No node may go down on the strength of an old copy. */
import { describe, expect, it } from "vitest";
import { proposeCephCheck } from "../../src/cli/init/propose-ceph-check.ts";
import { inspect } from "../support/world/inspect.ts";
import { changedIn, nodesNamed, outcomeOf, sysctl, upgrade } from "../support/world/lacking.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { Rook } from "../support/world/rook.ts";

const minute = 60_000;
const [proposed] = proposeCephCheck(new Map([["cluster.yaml", "kind: CephCluster"]]), []).checks;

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

    expect(outcomeOf(await operate("upgrade all", { process }))).toBe("succeeded");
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

  it("accepts an older status if the CephCluster has a longer interval", async () => {
    const scene = await clusterWithRook({ intervalSeconds: 600 });
    await scene.world.time.elapse(9 * minute);
    expect(await inspect(scene)).toMatchObject({ healthy: true });
  });
});

describe("a config change with Rook v1.20.6", () => {
  it.each([
    { after: "HEALTH_WARN", outcome: "succeeded" },
    { after: "HEALTH_ERR", outcome: "waiting" },
  ])("ends as $outcome if a long-standing warning is followed by $after", async ({ after, outcome }) => {
    const { world, operate, rook } = await clusterWithRook({ change: sysctl, intervalSeconds: 10 });
    rook.healthWithAllOsds = () => (changedIn(world).length > 0 ? after : "HEALTH_WARN");
    await world.time.elapse(minute);
    expect(outcomeOf(await operate("apply all"))).toBe(outcome);
  });
});
