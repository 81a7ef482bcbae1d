/** An outage can be repaired and lost data can't, so even the rollback of a broken node waits for the storage. */

import { describe, expect, it } from "vitest";
import { nodesNamed, outcomeOf, upgrade } from "../../support/world/lacking.ts";
import { noticeOf } from "../../support/world/notice-of.ts";
import { portsOf } from "../../support/world/operate-scene.ts";
import { needsReboot, syncing } from "../../support/world/sync-configs.ts";
import type { World, WorldNode } from "../../support/world/world.ts";
import { afterFirst, clusterWithLonghorn, consent, cordonedIn, minute, offerIn } from "./cluster-with-storage.ts";

const isChanged = ({ runs, config }: WorldNode) => runs.version === "v1.13.9" || `${config}`.includes("needs-reboot");

describe.each([
  { name: "a Talos release", change: upgrade, command: "rollback" },
  { name: "a config that needs a reboot", change: syncing({}, { machine: needsReboot }), command: "reboot" },
  { name: "both", change: syncing({}, { talos: "v1.13.9", machine: needsReboot }), command: "rollback" },
])("the rollback of $name", ({ change, command }) => {
  /** The change breaks m2 only after m3 has rebooted, while m2 has the last healthy replica. */
  async function breakFirstNode(rebuildMinutes: number, meanwhile?: (world: World) => void) {
    const started = await clusterWithLonghorn(change);
    const { world, longhorn } = started;
    const m2 = world.at("m2");
    const breakNode = afterFirst(world, "uncordon m3", () => {
      longhorn.rebuildMs = rebuildMinutes * minute;
      world.defects = (one) => (one === m2 && isChanged(one) ? [{ part: "kube-scheduler" }] : []);
      world.follow(m2);
      world.time.after(30 * minute, () => meanwhile?.(world));
    });
    return { ...started, m2, result: await started.operate("sync", breakNode) };
  }

  it("waits for the rebuild, and then completes", async () => {
    const { world, m2, result } = await breakFirstNode(25);
    expect([result?.progress.state, isChanged(m2), world.losses]).toEqual(["failed", false, []]);
  });

  it("pauses and notifies if the rebuild takes too long, and `continue` finishes it", async () => {
    const scene = await breakFirstNode(200);
    const { world, longhorn, m2, result } = scene;
    expect([outcomeOf(result), isChanged(m2), cordonedIn(world)]).toEqual(["waiting", true, []]);
    expect((await noticeOf(scene, result))?.text).toMatch(/m2.*The rollback has to wait.*Longhorn can't spare m2/);

    longhorn.rebuildMs = minute;
    await scene.continue();
    expect([isChanged(m2), cordonedIn(world), world.losses]).toEqual([false, [], []]);
  });

  it("offers a command that gets through, also past Longhorn's budget", async () => {
    const scene = await breakFirstNode(200);
    scene.longhorn.hasBudgets = true;
    const offered = await offerIn(scene, scene.result);
    expect(offered).toBe(`/talos ${command} m2 ${consent}`);
    expect([outcomeOf(await scene.operate(offered)), isChanged(scene.m2)]).toEqual(["succeeded", false]);
    expect([scene.world.record, cordonedIn(scene.world)]).toEqual([undefined, []]);
  });

  it("isn't thrown away by repeating the command", async () => {
    const scene = await breakFirstNode(200);
    const refused = await scene.operate(`sync ${consent}`);
    expect([outcomeOf(refused), refused?.progress.reason?.hint]).toEqual([
      "gate_refused",
      expect.stringContaining(`${command} m2 ${consent}`),
    ]);

    scene.longhorn.rebuildMs = minute;
    await scene.continue();
    expect(isChanged(scene.m2)).toBe(false);
  });

  it("stops waiting for `abort`, and leaves the node up and uncordoned", async () => {
    const { world, m2, result } = await breakFirstNode(50, (world) => {
      void portsOf(world, world.process("abort"), {}).write.lock.requestAbort("alice", new AbortController());
    });
    expect(world.time.now() - (world.abortedAt ?? 0)).toBeLessThan(2 * minute);
    expect([isChanged(m2), cordonedIn(world), world.losses]).toEqual([true, [], []]);
    expect(result?.progress.reason?.message).toContain("m2 became unhealthy");
  });

  async function breakOnlyApiServer(numberOfReplicas: number, line = "sync") {
    const settings = "    acceptDowntime: true\n";
    const violations = ["write-without-lock"] as const;
    const scene = await clusterWithLonghorn({ ...change, nodes: nodesNamed("m1"), settings, violations });
    Object.assign(scene.longhorn, { numberOfReplicas, replicaNodes: ["m1"] });
    scene.world.defects = (one) => (isChanged(one) ? [{ part: "kube-apiserver" }] : []);
    return { scene, result: await scene.operate(line) };
  }

  it("offers a command that gets through, if the change has broken the only API server", async () => {
    const { scene, result } = await breakOnlyApiServer(3, `sync ${consent}`);
    const accepted = await scene.operate(await offerIn(scene, result));
    expect([outcomeOf(accepted), scene.world.nodes.some(isChanged)]).toEqual(["succeeded", false]);
  });

  it("needs no API server if every volume is meant to have one replica", async () => {
    const { scene, result } = await breakOnlyApiServer(1);
    expect([outcomeOf(result), scene.world.nodes.some(isChanged)]).toEqual(["canary_failed", false]);
  });
});

it("the rollback of a node that has nothing to lose doesn't wait", async () => {
  const { world, operate, longhorn } = await clusterWithLonghorn();
  longhorn.rebuildMs = 200 * minute;
  world.defects = (one) => (isChanged(one) ? [{ part: "kube-scheduler" }] : []);
  expect([outcomeOf(await operate("sync")), world.nodes.some(isChanged)]).toEqual(["canary_failed", false]);
});
