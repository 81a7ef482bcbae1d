/** An unhealthy node may still have working replicas, so only the first repair skips the storage checks. */

import { describe, expect, it } from "vitest";
import { UserError } from "../../src/shared/errors.ts";
import { copyCommand } from "../support/shown-commands.ts";
import {
  clusterToRepair,
  clusterToUpdate,
  type Damage,
  schedulers,
  storageChecks,
} from "../support/world/cluster-to-repair.ts";
import { nodesNamed, outcomeOf, upgrade } from "../support/world/lacking.ts";
import { Longhorn } from "../support/world/longhorn.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { needsReboot, versionedConfig } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

const minute = 60_000;
const faulted = { state: "detached", robustness: "faulted" };

/** A damaged cluster whose owner reads and approves the plan of each command. */
async function damagedCluster(damage?: Damage) {
  const scene = await clusterToRepair(damage);
  const operate: Scene["operate"] = async (line, options) => {
    const { value: digest, parts } = (await scene.prepare(line)).digest;
    return scene.operate(line, { approval: { digest, parts }, ...options });
  };
  return { ...scene, operate };
}

/** Returns a process that records the number of healthy replicas whenever it reboots a node. */
function countReplicas({ world, longhorn }: Scene & { readonly longhorn: Longhorn }) {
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

  it("waits for the storage if the cluster also has another check", async () => {
    const backup = { apiVersion: "v1", kind: "Backup", expr: "status.done", allowEmpty: true };
    const scene = await damagedCluster({ checks: [backup, ...storageChecks] });
    scene.longhorn.rebuildMs = 20 * minute;
    const { process, replicas } = countReplicas(scene);
    expect([outcomeOf(await scene.operate("sync", { process })), replicas]).toEqual(["succeeded", [3, 3, 3]]);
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
    Object.defineProperty(longhorn, "status", { get: () => (world.reboots.length < 3 ? faulted : {}) });

    const paused = await scene.operate("sync");
    expect([outcomeOf(paused), world.reboots.length]).toEqual(["waiting", 1]);

    const offered = copyCommand((await noticeOf(scene, paused))?.hint ?? "", "sync --allow");
    expect([outcomeOf(await scene.operate(offered)), world.reboots.length]).toEqual(["succeeded", 3]);
  });
});

/** Ways in which m2 can't be drained. Each returns the function that ends the failure. */
const failures = {
  kubelet: (world: World) => breakPart(world, "kubelet"),
  Node: (world: World) => breakPart(world, "node"),
};

function breakPart(world: World, part: "kubelet" | "node") {
  const m2 = world.at("m2");
  world.defects = (one) => (one === m2 && !world.reboots.includes("m2") ? [{ part }] : []);
  world.follow(m2);
  return () => {
    world.defects = () => [];
    world.follow(m2);
  };
}

/** m1 and m2 need a repair, and the rebuild after each takes ten minutes. */
async function twoRepairs() {
  const scene = await damagedCluster({ parts: { m1: "kube-scheduler", m2: "kube-scheduler" } });
  scene.longhorn.rebuildMs = 10 * minute;
  return scene;
}

/** Like `countReplicas`, and calls `onRebuild` when the rebuild of m1 starts. */
function watchRebuild(scene: Awaited<ReturnType<typeof twoRepairs>>, onRebuild: () => void) {
  const { process, replicas } = countReplicas(scene);
  const count = process.afterWrite;
  process.afterWrite = (what) => (what === "uncordon m1" ? onRebuild() : count?.(what));
  return { process, replicas };
}

const wasDrained = ({ log }: World, name: string) =>
  log.some((line) => line.startsWith("evict") && line.includes(name));

describe.each(Object.entries(failures))("a waiting repair whose %s fails", (_, fail) => {
  it.each([
    { moment: "just before the wait", from: 0, to: 3 },
    { moment: "during the wait", from: 4, to: 7 },
    { moment: "just as the wait ends", from: 9, to: 13 },
  ])("keeps its wait and its drain, $moment", async ({ from, to }) => {
    const scene = await twoRepairs();
    const { world } = scene;
    const failBriefly = () => world.time.after((to - from) * minute, fail(world));
    const { process, replicas } = watchRebuild(scene, () => world.time.after(from * minute, failBriefly));

    const outcome = outcomeOf(await scene.operate("sync", { process }));
    expect([outcome, replicas, wasDrained(world, "m2")]).toEqual(["succeeded", [3, 3], true]);
  });

  it("keeps its approval and its wait, between the plan and the start", async () => {
    const scene = await twoRepairs();
    const { value: digest, parts } = (await scene.prepare("sync")).digest;
    scene.world.time.after(8 * minute, fail(scene.world));

    const { process, replicas } = countReplicas(scene);
    const outcome = outcomeOf(await scene.operate("sync", { process, approval: { digest, parts } }));
    expect([outcome, replicas]).toEqual(["succeeded", [3, 3]]);
  });

  it("keeps its wait, just as a paused operation is resumed", async () => {
    const scene = await twoRepairs();
    const { world, longhorn } = scene;
    longhorn.rebuildMs = 90 * minute;
    const { process, replicas } = countReplicas(scene);
    await scene.operate("sync", { process });

    longhorn.rebuildMs = minute;
    world.time.after(5 * minute, fail(world));
    expect([outcomeOf(await scene.continue({ process })), replicas]).toEqual(["succeeded", [3, 3]]);
  });

  it.each([4, 9])("keeps the wait of a node that has recovered since the plan: minute %i", async (from) => {
    const scene = await twoRepairs();
    const { world } = scene;
    const recover = fail(world);
    const { process, replicas } = watchRebuild(scene, () => {
      recover();
      world.time.after(from * minute, () => world.time.after(4 * minute, fail(world)));
    });
    const outcome = outcomeOf(await scene.operate("sync", { process }));
    expect([outcome, replicas, wasDrained(world, "m2")]).toEqual(["succeeded", [3, 3], true]);
  });

  it("pauses if the failure lasts, and its hint leads to the repair", async () => {
    const scene = await twoRepairs();
    const { world } = scene;
    const paused = await scene.operate(
      "sync",
      watchRebuild(scene, () => fail(world)),
    );
    expect([outcomeOf(paused), world.reboots]).toEqual(["waiting", ["m1"]]);

    const hint = (await noticeOf(scene, paused))?.hint ?? "";
    expect(hint).toContain("at the risk of losing data");
    expect([outcomeOf(await scene.operate(copyCommand(hint, "sync"))), world.reboots.length]).toEqual(["succeeded", 2]);
  });
});

it("a repair keeps its planned wait if the node before it looks healthy for a while", async () => {
  const { world, longhorn, prepare, operate } = await clusterToUpdate({ m1: "kube-scheduler", m2: "kube-scheduler" });
  longhorn.replicaNodes = ["m2"];
  world.pullMs = minute;
  const { value: digest, parts } = (await prepare("sync")).digest;
  world.time.after(30_000, () => world.at("m1").broken.follow([]));

  expect([outcomeOf(await operate("sync", { approval: { digest, parts } })), world.reboots]).toEqual(["waiting", []]);
});

describe("the revert of a verified node whose Node is missing", () => {
  /** The release is verified on m2, and fails on m3. */
  async function failSecondNode() {
    const scene = await clusterToUpdate({}, "    operations: { autoRevert: false }\n");
    const { world, repository } = scene;
    world.defects = ({ node, runs }) =>
      node.name === "m3" && runs.version === "v1.13.9" ? [{ part: "kube-scheduler" }] : [];
    await scene.operate("sync");
    repository.desired = upgrade.config;
    await world.time.elapse(60 * minute);

    world.log.length = 0;
    const register = (registered: boolean) => Object.assign(world.at("m2"), { registered });
    return { ...scene, register, process: world.process("revert") };
  }

  it("keeps its drain if that happens just as the wait ends", async () => {
    const { world, longhorn, operate, register, process } = await failSecondNode();
    longhorn.rebuildMs = 10 * minute;
    process.afterWrite = (what) => {
      if (what !== "uncordon m3") return;
      world.time.after(9 * minute, () => register(false));
      world.time.after(12 * minute, () => register(true));
    };
    const outcome = outcomeOf(await operate("sync", { process }));
    expect([outcome, world.log.includes("cordon m2")]).toEqual(["succeeded", true]);
  });

  it("doesn't block `upgrade`, which can't plan it as a repair", async () => {
    const { operate, register, process } = await failSecondNode();
    Object.assign(register(false), { pods: [] });
    process.afterWrite = (what) => what === "reboot m2" && register(true);
    expect(outcomeOf(await operate("upgrade all", { process }))).toBe("succeeded");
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

  it("is refused if the wait in its approved plan has expired", async () => {
    const { world, operate, prepare, longhorn } = await damagedCluster();
    longhorn.numberOfReplicas = 4;
    await operate("sync");
    world.record &&= { ...world.record, status: { kind: "discarded", by: "alice", hadFailed: false } };
    const { value: digest, parts } = (await prepare("sync")).digest;

    await world.time.elapse(24 * 60 * minute);
    const result = await operate("sync", { approval: { digest, parts } });
    expect([outcomeOf(result), world.reboots]).toEqual(["plan_changed", ["m1"]]);
  });

  it("waits for the rebuild of another node whose repair didn't help", async () => {
    const scene = await damagedCluster();
    const { repository, longhorn } = scene;
    longhorn.rebuildMs = 50 * minute;
    repository.desired = versionedConfig({ machine: `${needsReboot}  nodeLabels: { a: breaks-kube-scheduler }\n` });
    await scene.operate("sync m3");

    repository.desired = versionedConfig({ machine: needsReboot, talos: "v1.13.9" });
    const { process, replicas } = countReplicas(scene);
    expect([outcomeOf(await scene.operate("sync", { process })), replicas]).toEqual(["succeeded", [3, 3, 3]]);
  });

  it("still waits if the command also reverts a value on the node that was repaired", async () => {
    const { world, operate, repository, longhorn } = await damagedCluster();
    longhorn.rebuildMs = 200 * minute;
    repository.desired = versionedConfig({ machine: `${needsReboot}  sysctls: { vm.max_map_count: "2" }\n` });
    await operate("sync");

    repository.desired = repository.config;
    expect([outcomeOf(await operate("apply all")), world.reboots]).toEqual(["waiting", ["m1"]]);
  });
});

describe("the Git revert of a release that broke an earlier node", () => {
  /** Upgrades m2 and m3. Then m2 breaks, before m3 is verified. */
  async function failUpgrade(storageStatus = {}) {
    const settings = `    checks: ${JSON.stringify(storageChecks)}\n    operations: { autoRevert: false }\n`;
    const repository = { ...upgrade, nodes: nodesNamed("m1", "m2", "m3"), settings };
    const scene = await operateScene(repository);
    const { world } = scene;
    const longhorn = new Longhorn(world);
    const process = world.process("run");
    process.afterWrite = (what) => {
      if (what !== "uncordon m3") return;
      world.at("m2").broken.follow([{ part: "kube-scheduler" }]);
      longhorn.status = storageStatus;
    };
    expect(outcomeOf(await scene.operate("sync", { process }))).toBe("node_failed");

    repository.desired = upgrade.config;
    return { ...scene, longhorn };
  }

  it("starts at once, although the release has also broken the storage", async () => {
    const { world, operate } = await failUpgrade(faulted);
    await operate("sync");
    expect(world.reboots).toEqual(["m2", "m3", "m2"]);
  });

  it("starts at once if the failed sync had already finished an earlier revert", async () => {
    const { world, operate } = await failUpgrade(faulted);
    world.record &&= { ...world.record, nodesToRevert: ["m1"] };
    await operate("sync");
    expect(world.reboots).toEqual(["m2", "m3", "m2"]);
  });

  it("doesn't start the second node if the paused command is repeated", async () => {
    const { world, operate } = await failUpgrade(faulted);
    const outcomes = [await operate("sync"), await operate("sync")].map(outcomeOf);
    expect([outcomes, world.reboots]).toEqual([
      ["waiting", "waiting"],
      ["m2", "m3", "m2"],
    ]);
  });

  it("keeps the unverified node waiting while its kubelet restarts", async () => {
    const scene = await failUpgrade();
    const { world, longhorn } = scene;
    await world.time.elapse(60 * minute);
    longhorn.rebuildMs = 10 * minute;
    const setKubelet = (kubeletReady: boolean) => Object.assign(world.at("m3"), { kubeletReady });
    world.time.after(6 * minute, () => setKubelet(false));
    world.time.after(9 * minute, () => setKubelet(true));

    const { process, replicas } = countReplicas(scene);
    expect([outcomeOf(await scene.operate("sync", { process })), replicas]).toEqual(["succeeded", [3, 3]]);
  });

  it("can be finished by following the hint", async () => {
    const scene = await failUpgrade(faulted);
    const paused = await scene.operate("sync");
    const offered = copyCommand((await noticeOf(scene, paused))?.hint ?? "", "sync --allow");
    expect([outcomeOf(await scene.operate(offered)), scene.world.reboots.length]).toEqual(["succeeded", 4]);
  });

  it("doesn't mistake a power cut during its own drain for the unverified node's reboot", async () => {
    const scene = await failUpgrade();
    const { world, longhorn } = scene;
    await world.time.elapse(60 * minute);
    const process = world.process("killed");
    process.afterWrite = (what) => what === "cordon m3" && Object.assign(process, { dead: true });
    await scene.operate("sync", { process });

    await world.time.elapse(minute);
    world.at("m3").bootTime = Math.floor(world.time.now() / 1000);
    await world.time.elapse(10 * minute);
    longhorn.replicaNodes = ["m3"];
    expect([outcomeOf(await scene.continue()), world.reboots]).toEqual(["waiting", ["m2", "m3", "m2"]]);
  });

  it("waits for the rebuild before it reboots the unverified node, and says so", async () => {
    const scene = await failUpgrade();
    await scene.world.time.elapse(60 * minute);
    scene.longhorn.rebuildMs = 40 * minute;
    expect((await storageWarningOf(scene))?.hint).toContain("waits for the storage before it reboots m3");

    const { process, replicas } = countReplicas(scene);
    expect([outcomeOf(await scene.operate("sync", { process })), replicas]).toEqual(["succeeded", [3, 3]]);
  });
});

describe("the Git revert of a release that broke the storage", () => {
  const checks = `    checks: ${JSON.stringify(storageChecks)}\n`;

  it("says that the unverified node starts anyway, although it isn't first in the plan", async () => {
    const repository = { ...upgrade, nodes: nodesNamed("m1", "m2", "m3"), settings: checks };
    const { world, operate, prepare } = await operateScene(repository);
    const longhorn = new Longhorn(world);
    Object.defineProperty(longhorn, "status", { get: () => (world.reboots.includes("m3") ? faulted : {}) });
    await operate("sync");

    repository.desired = upgrade.config;
    const { hint } = (await prepare("sync")).findings.find(({ code }) => code === "check_false") ?? {};
    await operate("sync");
    expect([hint, world.reboots]).toEqual([expect.stringContaining("Changing m3 may fix"), ["m2", "m3", "m3"]]);
  });

  it("starts with the unverified node, even if the plan was made by a runner on that node", async () => {
    const { world, longhorn, repository, operate, prepare } = await clusterToUpdate({});
    Object.defineProperty(longhorn, "status", {
      get: () => (world.at("m3").runs.version === "v1.13.9" ? faulted : {}),
    });
    await operate("sync");

    repository.desired = upgrade.config;
    const { value: digest, parts } = (await prepare("sync", { runner: { inCluster: true, node: "m3" } })).digest;
    expect(outcomeOf(await operate("sync", { approval: { digest, parts } }))).toBe("succeeded");
  });

  /** Upgrades w2 and w3 in one batch. Those that the release breaks stay cordoned. */
  async function failBatch(broken: readonly string[]) {
    const settings = `${checks}    operations: { autoRevert: false, maxUnavailable: 2 }\n`;
    const repository = { ...upgrade, nodes: nodesNamed("m1", "m2", "m3", "w1", "w2", "w3"), settings };
    const scene = await operateScene(repository);
    const { world } = scene;
    const isBroken = (name: string) => broken.includes(name) && world.at(name).runs.version === "v1.13.9";
    world.work.addNetworkAgent();
    world.work.lacks = ({ node }) => isBroken(node.name);
    Object.defineProperty(new Longhorn(world), "status", { get: () => (broken.some(isBroken) ? faulted : {}) });
    expect(outcomeOf(await scene.operate("sync"))).toBe("node_timeout");

    repository.desired = upgrade.config;
    return scene;
  }

  it("finishes a batch that is still cordoned, without putting a broken worker back in service", async () => {
    const { operate } = await failBatch(["w2", "w3"]);
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it("says that only the cordoned worker of a batch starts anyway", async () => {
    const { findings } = await (await failBatch(["w3"])).prepare("sync");
    expect(findings.find(({ code }) => code.startsWith("check_"))?.hint).toContain("Changing w3 may fix");
  });
});

it("a repair without a reboot doesn't wait for the storage", async () => {
  const scene = await damagedCluster({ machine: "" });
  scene.longhorn.numberOfReplicas = 4;
  expect([await storageWarningOf(scene), outcomeOf(await scene.operate("sync"))]).toEqual([undefined, "succeeded"]);
});

describe("the plan of a repair", () => {
  it("says that a second node doesn't wait if it is still cordoned after its reboot", async () => {
    const scene = await clusterToUpdate({}, "    operations: { autoRevert: false }\n");
    const { world, repository } = scene;
    world.defects = ({ runs }) =>
      runs.version === "v1.13.9" && world.reboots.length > 1 ? [{ part: "kube-scheduler" }] : [];
    await scene.operate("sync");
    for (const one of world.nodes) world.follow(one);
    await world.time.elapse(minute);

    repository.desired = upgrade.config;
    expect((await storageWarningOf(scene))?.message).toBe("The repair reboots m2, m3 without waiting for Longhorn");
  });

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
    expect(hint).toContain("Changing m1 may fix the check, so that change doesn't wait for it. The other nodes wait");
  });
});
