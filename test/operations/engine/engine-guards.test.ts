/** Conditions of the engine that matter only after an interruption, a lost answer or a second fault. */
import { describe, expect, it } from "vitest";
import { operate } from "../../../src/operations/operate.ts";
import type { OperationProgress, StepName } from "../../../src/operations/state/operation.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { clusterToRecover, installConfig } from "../../support/world/cluster-to-recover.ts";
import { operateScene, portsOf, type Scene } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../../support/world/sync-configs.ts";

const { signal } = new AbortController();
const upgrade = syncing({}, { talos: "v1.13.9" });
const sysctl = syncing({}, { machine: needsNoReboot });
const superseded = { code: "superseded", message: "A newer commit was merged" };
const pausing = { reasonToPause: async () => superseded };

const writesOf = ({ world }: Scene, pattern: RegExp) => world.log.filter((line) => pattern.test(line));

function killedAfter({ world }: Scene, write: string) {
  const process = world.process("killed");
  process.afterWrite = (what) => {
    process.dead = what === write;
  };
  return { process };
}

/** Kills the process when the journal has a step that hasn't begun yet. */
function killedBefore({ world }: Scene, name: StepName) {
  const process = world.process("killed");
  process.afterWrite = () => {
    process.dead = world.record?.nodes.some(({ attempt }) => attempt?.step === name) === true;
  };
  return { process };
}

it("continue finishes the interrupted node first, although that now leads etcd", async () => {
  const scene = await operateScene(sysctl);
  await scene.operate("apply controlplane --mode staged", killedBefore(scene, "apply"));
  scene.world.leaderId = scene.world.at("m2").memberId;

  expect((await scene.continue())?.progress.state).toBe("succeeded");
  expect(writesOf(scene, /^apply-/)[0]).toBe("apply-staged m2");
});

describe("a sync that has to pause", () => {
  it("doesn't succeed if the reason comes while its last node waits for the checks", async () => {
    const settings = "    checks: [{ apiVersion: v1, kind: Storage, expr: status.ok }]\n";
    const scene = await operateScene({ ...upgrade, settings });
    const { world } = scene;
    const mergedAt = world.time.now() + 30_000;
    world.resources = () => [{ status: { ok: world.time.now() >= mergedAt } }];
    const reasonToPause = async () => (world.time.now() >= mergedAt ? superseded : undefined);

    const result = await scene.operate("sync w1", { reasonToPause });

    expect(result?.progress).toMatchObject({ state: "paused", reason: superseded });
    expect(writesOf(scene, / w1$/)).toEqual(["pull w1"]);
  });

  it("succeeds if the nodes that are left need no change", async () => {
    const scene = await operateScene(sysctl);
    await scene.operate("sync controlplane");
    const reasonToPause = async () => (scene.world.log.includes("apply-try w1") ? superseded : undefined);

    expect((await scene.operate("sync", { reasonToPause }))?.progress.state).toBe("succeeded");
  });

  it("doesn't try a failed node again", async () => {
    const scene = await operateScene({ ...upgrade, faults: { w1: "install-fails" } });
    expect((await scene.operate("sync"))?.progress.state).toBe("failed");
    scene.world.log.length = 0;

    expect((await scene.continue(pausing))?.progress.state).toBe("paused");
    expect(writesOf(scene, / w1$/)).toEqual([]);
  });

  it("doesn't start a node whose cordon is only in the journal", async () => {
    const scene = await operateScene(upgrade);
    await scene.operate("sync", killedBefore(scene, "cordon"));

    expect((await scene.continue(pausing))?.progress.state).toBe("paused");
    expect(writesOf(scene, /^(cordon|reboot)/)).toEqual([]);
  });

  it.each([
    { name: "shows the cordon", lostAnswers: 0 },
    { name: "doesn't answer", lostAnswers: 1 },
  ])("first finishes a cordoned node if Kubernetes $name", async ({ lostAnswers }) => {
    const scene = await operateScene(upgrade);
    await scene.operate("sync", killedAfter(scene, "cordon w1"));
    const process = scene.world.process("second");
    let lost = 0;
    const reasonToPause = async () => {
      process.failsRead = (api) => api === "kubernetes" && lost++ < lostAnswers;
      return superseded;
    };

    expect((await scene.continue({ process, reasonToPause }))?.progress.state).toBe("paused");
    expect([writesOf(scene, /^reboot/), scene.world.at("w1").cordon]).toEqual([["reboot w1"], undefined]);
  });
});

describe("a run that lands on the handed over node again gives up", () => {
  const stuck = { code: "operation_refused", message: expect.stringContaining("the runner is on that node again") };

  it("if there is no other node for the next run", async () => {
    const scene = await operateScene({ nodes: [{ name: "m1", role: "controlplane" }] });
    const runner = { inCluster: true, node: "m1" };
    await scene.operate("reboot m1 --accept-downtime", { runner });

    expect((await scene.continue({ runner }))?.progress.reason).toMatchObject(stuck);
    expect(writesOf(scene, /^(cordon|reboot)/)).toEqual([]);
  });

  it("if Kubernetes has no such node to cordon", async () => {
    const scene = await operateScene();
    const runner = { inCluster: true, node: "w1" };
    await scene.operate("reboot w1", { runner });
    const process = scene.world.process("second");
    process.afterWrite = (what) => {
      if (what === "save") scene.world.at("w1").registered = false;
    };

    expect((await scene.continue({ runner, process }))?.progress.reason).toMatchObject(stuck);
    expect(writesOf(scene, /^(cordon|reboot)/)).toEqual([]);
  });
});

it("an interrupted revert of the runner's own node stops the operation, and no other node gets the change", async () => {
  const scene = await operateScene(upgrade);
  scene.world.defects = ({ runs }) => (runs.version === "v1.13.9" ? [{ part: "kubelet" }] : []);
  await scene.operate("upgrade all", killedAfter(scene, "rollback w1"));

  const result = await scene.continue({ runner: { inCluster: true, node: "w1" } });

  expect([result?.progress.reason?.code, writesOf(scene, /^reboot/)]).toEqual(["canary_not_reverted", ["reboot w1"]]);
});

it("a revert that has lost the previous config says so, and doesn't claim to have been made", async () => {
  const scene = await operateScene(syncing({}, { machine: "  nodeLabels: { test: breaks-kubelet-after-25s }\n" }));
  await scene.operate("apply w1 --mode no-reboot", killedAfter(scene, "apply-no-reboot w1"));

  expect((await scene.continue())?.progress.reason).toMatchObject({
    code: "canary_not_reverted",
    message: expect.stringContaining("w1 keeps the new config"),
  });
});

describe("an internal error is thrown after the lock is released", () => {
  const bug = new TypeError("not a function");

  it("from a step", async () => {
    const scene = await operateScene();
    const process = scene.world.process("laptop");
    process.afterWrite = (what) => {
      if (what === "reboot w1") throw bug;
    };

    await expect(scene.operate("reboot w1", { process })).rejects.toBe(bug);
    expect(scene.world).toMatchObject({ lease: undefined, record: { status: { kind: "failed" } } });
  });

  it("from the revert of an earlier node", async () => {
    const scene = await operateScene(sysctl);
    const { world } = scene;
    const process = world.process("laptop");
    process.afterWrite = (what) => {
      if (what === "apply-no-reboot w1" && world.log.includes("apply-try m2")) throw bug;
      if (what !== "apply-try m2") return;
      world.defects = ({ config }) => (String(config) === sysctl.config ? [] : [{ part: "kubelet" }]);
      for (const name of ["w1", "m2"]) world.follow(world.at(name));
    };

    await expect(scene.operate("sync", { process })).rejects.toBe(bug);
    expect(world.lease).toBeUndefined();
  });
});

it("sync doesn't set a component's image if it can't tell which version runs", async () => {
  const desired = versionedConfig();
  const scene = await operateScene({ config: desired.replace(/ {2}scheduler:\n.*\n/, ""), desired });

  const result = await scene.operate("sync m2");

  expect(result?.progress).toMatchObject({
    state: "refused",
    reason: { message: expect.stringContaining("Cannot read the version of kube-scheduler on m2") },
  });
});

describe("bootstrap", () => {
  const lost = ["m1", "m2", "m3", "w1"];

  it("installs no node if a secret of the config is missing", async () => {
    const scene = await clusterToRecover({ lost, desired: `${installConfig}  token: op://vault/talos/token\n` });

    const result = await scene.operate("bootstrap --confirm main");

    expect(result?.progress).toMatchObject({
      state: "refused",
      reason: { message: expect.stringContaining("op://") },
    });
    expect(writesOf(scene, /^apply-first/)).toEqual([]);
  });

  it("applies no object while it can't observe Kubernetes, and so has no lock", async () => {
    const { world, request } = await clusterToRecover({ lost });
    const files = memoryFiles({
      "talos/base.yaml": installConfig,
      "apps/home/namespace.yaml": "{ apiVersion: v1, kind: Namespace, metadata: { name: home } }",
    });
    const spec = { ...request("bootstrap talos kubernetes namespaces --confirm main"), files };
    const process = world.process("laptop");
    const onOperation = ({ steps }: OperationProgress) => {
      const hasApi = steps.some(({ name, state }) => name === "kubernetes" && state === "done");
      process.failsRead = (api) => hasApi && api === "kubernetes";
    };

    const ports = portsOf(world, process, { onOperation });
    const result = await world.time.pass(operate(spec, ports, undefined, { signal, stop: signal }));

    expect(result?.progress.reason?.code).toBe("kubernetes_unreachable");
    expect(world.log).not.toContain("apply Namespace");
  });
});
