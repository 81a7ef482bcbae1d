/** A check with `storage` answers for storage that can't be read, and plans and `health` name what is protected. */

import { describe, expect, it } from "vitest";
import { describeAreas } from "../../../src/report/health/summarize-cluster.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { CloudNativePg } from "../../support/world/cloudnative-pg.ts";
import { inspect } from "../../support/world/inspect.ts";
import { nodesNamed, outcomeOf } from "../../support/world/lacking.ts";
import { Miroir } from "../../support/world/miroir.ts";
import type { Scene } from "../../support/world/operate-scene.ts";
import { consent, failToList, offerIn, type StorageOptions, startCluster } from "./cluster-with-storage.ts";

const databaseCheck = {
  apiVersion: "postgresql.cnpg.io/v1",
  kind: "Cluster",
  expr: "status.readyInstances == object.spec.instances",
  storage: "CloudNativePG",
};

async function unreachableDatabase(checks: readonly unknown[]) {
  const scene = await startCluster({ checks });
  const database = new CloudNativePg(scene.world);
  database.unreachable.add("db-1").add("db-2");
  return { ...scene, database };
}

/** The check reads an object of its own, which says whether the storage is in sync. */
async function unreadableMiroir(isInSync: boolean, options?: StorageOptions) {
  const check = { apiVersion: "example.com/v1", kind: "Sync", expr: "status.done", storage: "miroir" };
  const scene = await startCluster({ checks: [check], ...options });
  const sync = { metadata: { name: "all" }, status: { done: isInSync } };
  scene.world.resources = ({ kind }) => (kind === "Sync" ? [sync] : []);
  const miroir = new Miroir(scene.world);
  return { ...scene, miroir, breakReading: () => failToList(scene.world, "MiroirVolume") };
}

describe("a check with `storage`", () => {
  it.each([
    ["no check", []],
    ["a check without the field", [{ ...databaseCheck, storage: undefined }]],
    ["a check of other storage", [{ ...databaseCheck, storage: "miroir" }]],
  ])("is needed, because %s leaves the answer unknown", async (_, checks) => {
    const paused = await (await unreachableDatabase(checks)).operate("reboot m2");
    expect(outcomeOf(paused)).toBe("waiting");
    expect(paused?.progress.reason?.hint).toContain("`storage: CloudNativePG`");
  });

  it("answers for an unreachable database, although each drain fails the check", async () => {
    const { world, operate } = await unreachableDatabase([databaseCheck]);
    expect([outcomeOf(await operate("reboot all")), world.reboots.length]).toEqual(["succeeded", 3]);
  });

  it("doesn't overrule storage that can be read", async () => {
    const { miroir, operate } = await unreadableMiroir(true);
    miroir.failedDisks.add("m3");
    expect(outcomeOf(await operate("reboot m2"))).toBe("waiting");
  });

  it.each([
    ["a reboot", "", true],
    ["a reboot that accepts failing checks", " --allow failing-checks", true],
    ["a repair", "", false],
  ])("holds %s while it fails, until the loss is accepted", async (_, flags, kubeletReady) => {
    const scene = await unreadableMiroir(false);
    scene.breakReading();
    Object.assign(scene.world.at("m2"), { kubeletReady });

    const paused = await scene.operate(`reboot m2${flags}`);
    expect([outcomeOf(paused), scene.world.reboots]).toEqual(["waiting", []]);
    expect(paused?.progress.reason?.message).toContain("because your check of it fails");
    expect(outcomeOf(await scene.operate(await offerIn(scene, paused)))).toBe("succeeded");
  });

  it("lets one node go down at a time", async () => {
    const nodes = nodesNamed("m1", "m2", "m3", "w1", "w2", "w3", "w4");
    const scene = await unreadableMiroir(true, { nodes, settings: "    operations: { maxUnavailable: 3 }\n" });
    scene.breakReading();
    expect([outcomeOf(await scene.operate("reboot w1 w2 w3 w4")), scene.world.mostDown]).toEqual(["succeeded", 1]);
  });

  it("doesn't allow a wipe", async () => {
    const { operate, breakReading } = await unreadableMiroir(true);
    breakReading();
    expect(outcomeOf(await operate("reset m2"))).toBe("waiting");
    expect(outcomeOf(await operate(`reset m2 ${consent}`))).toBe("succeeded");
  });
});

describe("the line about protected storage", () => {
  async function linesOf(scene: Scene) {
    const plan = await scene.prepare("reboot m2");
    const { safeguard } = buildPlanView(plan, {
      commandText: "reboot m2",
      requester: "octocat",
      risk: "change",
      next: { kind: "starts" },
    });
    const areas = describeAreas(await inspect(scene));
    return [safeguard, areas.find(({ name }) => name === "checks")?.text];
  }

  it("names each system in the plan and in `health`", async () => {
    const scene = await startCluster();
    new CloudNativePg(scene.world);
    new Miroir(scene.world);
    expect(await linesOf(scene)).toEqual([
      expect.stringContaining("No node goes down with the last healthy copy of data in CloudNativePG, miroir."),
      "none configured, and the storage rule protects CloudNativePG, miroir",
    ]);
  });

  it("is left out without replicated storage", async () => {
    expect((await linesOf(await startCluster())).join()).not.toMatch(/healthy copy|storage/);
  });
});
