/** An unhealthy node may still have working replicas, so only the first repair skips the storage checks. */

import { describe, expect, it } from "vitest";
import { proposeStorageChecks } from "../../src/cli/init/propose-storage-checks.ts";
import { UserError } from "../../src/shared/errors.ts";
import { copyCommand } from "../support/shown-commands.ts";
import { nodesNamed, outcomeOf, upgrade } from "../support/world/lacking.ts";
import { Longhorn } from "../support/world/longhorn.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { needsReboot, versionedConfig } from "../support/world/sync-configs.ts";

const minute = 60_000;
const { checks: storageChecks } = proposeStorageChecks(new Map([["release.yaml", "chart: longhorn"]]), []);

interface Damage {
  /** The broken part of each unhealthy node. A node with a broken scheduler still runs pods. */
  readonly parts?: Readonly<Record<string, string>>;
  readonly checks?: readonly unknown[];
  /** The rest of the repair's config. By default, it needs a reboot. */
  readonly machine?: string;
}

const schedulers = { m1: "kube-scheduler", m2: "kube-scheduler", m3: "kube-scheduler" };

/** Three nodes with Longhorn. The repository has the config that repairs them. */
async function damagedCluster({ parts = schedulers, checks = storageChecks, machine = needsReboot }: Damage = {}) {
  const settings = `    checks: ${JSON.stringify(checks)}\n`;
  const scene = await operateScene({
    config: versionedConfig({ machine }),
    nodes: nodesNamed("m1", "m2", "m3"),
    settings,
  });
  const { world } = scene;
  for (const [name, part] of Object.entries(parts)) {
    const config = versionedConfig({ machine: `  nodeLabels: { a: breaks-${part} }\n` });
    world.follow(Object.assign(world.at(name), { config: Buffer.from(config) }));
    await world.time.elapse(minute);
  }
  world.violations.length = 0;
  return { ...scene, longhorn: new Longhorn(world) };
}

type DamagedCluster = Awaited<ReturnType<typeof damagedCluster>>;

/** Returns a process that records the number of healthy replicas whenever it reboots a node. */
function countReplicas({ world, longhorn }: DamagedCluster) {
  const replicas: number[] = [];
  const process = world.process("run");
  process.afterWrite = (what) => what.startsWith("reboot") && replicas.push(longhorn.healthyNodes.length);
  return { process, replicas };
}

async function storageWarningOf({ prepare }: Scene) {
  return (await prepare("sync")).findings.find(({ message }) => message.includes("without waiting for"));
}

describe("a repair that reboots", () => {
  it("waits for the rebuild of the previous node", async () => {
    const scene = await damagedCluster();
    scene.longhorn.rebuildMs = 20 * minute;
    const { process, replicas } = countReplicas(scene);
    expect([outcomeOf(await scene.operate("sync", { process })), replicas]).toEqual(["succeeded", [3, 3, 3]]);
  });

  it("starts the first node although the storage is degraded, and then pauses", async () => {
    const { world, operate, longhorn } = await damagedCluster();
    longhorn.numberOfReplicas = 4;
    expect([outcomeOf(await operate("sync")), world.reboots.length]).toEqual(["waiting", 1]);
  });

  it("doesn't wait on a node that no longer runs pods", async () => {
    const { world, operate, longhorn } = await damagedCluster({ parts: { m2: "kubelet", m3: "kubelet" } });
    longhorn.numberOfReplicas = 4;
    expect([outcomeOf(await operate("sync")), world.reboots]).toEqual(["succeeded", ["m2", "m3"]]);
  });

  it("doesn't wait for any other check", async () => {
    const backup = { apiVersion: "v1", kind: "Backup", expr: "status.done", guards: "reboots" };
    const { world, operate } = await damagedCluster({ checks: [backup, ...storageChecks] });
    expect([outcomeOf(await operate("sync")), world.reboots.length]).toEqual(["succeeded", 3]);
  });

  it.each(["Volume", "Node"])("reboots no second node while a %s can't be listed", async (kind) => {
    const { world, operate } = await damagedCluster();
    const { resources } = world;
    world.resources = (query) => {
      if (query.kind === kind) throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
      return resources(query);
    };

    const result = await operate("sync");
    expect([outcomeOf(result), world.reboots.length]).toEqual(["waiting", 1]);
    expect(result?.progress.reason?.hint).toContain("can lose data");
  });

  it.each(["continue", "sync"])("still waits after a pause and `%s`", async (command) => {
    const scene = await damagedCluster();
    scene.longhorn.rebuildMs = 90 * minute;
    const { process, replicas } = countReplicas(scene);
    expect(outcomeOf(await scene.operate("sync", { process }))).toBe("waiting");

    scene.longhorn.rebuildMs = minute;
    const result = await (command === "continue" ? scene.continue({ process }) : scene.operate(command, { process }));
    expect([outcomeOf(result), replicas]).toEqual(["succeeded", [3, 3, 3]]);
  });

  it("doesn't start one more node with each repeated command, if a volume was degraded from the start", async () => {
    const { world, operate, longhorn } = await damagedCluster();
    longhorn.numberOfReplicas = 4;
    const outcomes = [await operate("sync"), await operate("sync"), await operate("sync")].map(outcomeOf);
    expect([outcomes, world.reboots]).toEqual([["waiting", "waiting", "waiting"], ["m1"]]);
  });

  it.each(["continue", "sync"])(
    "keeps all replicas if it is killed at any write, followed by `%s`",
    async (command) => {
      for (let at = 1; ; at++) {
        const scene = await damagedCluster({ parts: { m2: "kube-scheduler", m3: "kube-scheduler" } });
        const { world, longhorn } = scene;
        longhorn.rebuildMs = 20 * minute;
        if (await scene.operate("sync", { process: world.process("killed", { at, after: false }) })) break;
        await world.time.elapse(5 * minute);

        const { process, replicas } = countReplicas(scene);
        const canContinue = command === "continue" && world.record !== undefined;
        const result = await (canContinue ? scene.continue({ process }) : scene.operate("sync", { process }));
        expect([outcomeOf(result), replicas.filter((count) => count < 3)], `write ${at}`).toEqual(["succeeded", []]);
      }
    },
  );

  it("finishes all nodes by following the hints, if the fault has also broken the storage", async () => {
    const scene = await damagedCluster();
    const { world, longhorn } = scene;
    const faulted = { state: "detached", robustness: "faulted" };
    Object.defineProperty(longhorn, "status", { get: () => (world.reboots.length < 3 ? faulted : {}) });

    const paused = await scene.operate("sync");
    expect([outcomeOf(paused), world.reboots.length]).toEqual(["waiting", 1]);

    const offered = copyCommand((await noticeOf(scene, paused))?.hint ?? "", "sync --allow");
    expect([outcomeOf(await scene.operate(offered)), world.reboots.length]).toEqual(["succeeded", 3]);
  });
});

describe("the first repair after another operation", () => {
  it.each([
    { hours: 1, reboots: ["m1"] },
    { hours: 24, reboots: ["m1", "m2"] },
  ])("only waits for a discarded operation's recent reboot: $hours h", async ({ hours, reboots }) => {
    const { world, operate, longhorn } = await damagedCluster();
    longhorn.numberOfReplicas = 4;
    await operate("sync");
    world.record &&= { ...world.record, status: { kind: "discarded", by: "alice", hadFailed: false } };
    await world.time.elapse(hours * 60 * minute);
    expect([outcomeOf(await operate("sync")), world.reboots]).toEqual(["waiting", reboots]);
  });

  it("starts at once if it reverts a release that broke an earlier node and the storage", async () => {
    const settings = `    checks: ${JSON.stringify(storageChecks)}\n    operations: { autoRevert: false }\n`;
    const repository = { ...upgrade, nodes: nodesNamed("m1", "m2", "m3"), settings };
    const { world, operate } = await operateScene(repository);
    const longhorn = new Longhorn(world);
    const process = world.process("run");
    process.afterWrite = (what) => {
      if (what !== "uncordon m3") return;
      world.at("m2").broken.follow([{ part: "kube-scheduler" }]);
      longhorn.status = { state: "detached", robustness: "faulted" };
    };
    expect(outcomeOf(await operate("sync", { process }))).toBe("node_failed");

    repository.desired = upgrade.config;
    await operate("sync");
    expect(world.reboots.slice(0, 3)).toEqual(["m2", "m3", "m2"]);
  });
});

it("a repair without a reboot doesn't wait for the storage", async () => {
  const scene = await damagedCluster({ machine: "" });
  scene.longhorn.numberOfReplicas = 4;
  expect([await storageWarningOf(scene), outcomeOf(await scene.operate("sync"))]).toEqual([undefined, "succeeded"]);
});

describe("the plan of a repair", () => {
  it.each([
    { parts: schedulers, names: "m1" },
    { parts: { m2: "kube-scheduler", m3: "kubelet" }, names: "m2, m3" },
  ])("says that $names doesn't wait, although the check passes", async ({ parts, names }) => {
    expect(await storageWarningOf(await damagedCluster({ parts }))).toMatchObject({
      message: `The repair reboots ${names} without waiting for Longhorn`,
      hint: expect.stringContaining("can lose data"),
    });
  });

  it("doesn't mention storage without a storage check", async () => {
    expect(await storageWarningOf(await damagedCluster({ checks: [] }))).toBeUndefined();
  });

  it("only exempts the first node from a failing storage check", async () => {
    const { prepare, longhorn } = await damagedCluster();
    longhorn.numberOfReplicas = 4;
    const { hint } = (await prepare("sync")).findings.find(({ code }) => code === "check_false") ?? {};
    expect(hint).toContain("Changing m1 may fix the check, so that change starts anyway. The other nodes wait");
  });
});
