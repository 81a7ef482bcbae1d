/** The last checks before a write. They only matter if the cluster changes after the plan. */
import { describe, expect, it } from "vitest";
import { operate as operateWith, prepareOperation } from "../../../src/operations/operate.ts";
import { atStep } from "../../support/world/at-step.ts";
import { clusterToRecover } from "../../support/world/cluster-to-recover.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../../support/world/sync-configs.ts";
import type { World } from "../../support/world/world.ts";

const { signal } = new AbortController();
const restore = "restore latest --confirm main";

function stealLock(world: World): void {
  world.lease = { process: world.process("other"), lost: new AbortController(), abort: new AbortController() };
  world.log.length = 0;
}

describe("restore keeps a survivor's data", () => {
  it("if another control plane node has gone silent", async () => {
    const { world, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    const result = await operate(
      restore,
      atStep("m1", "check", () => world.unreachable.add("m3")),
    );
    expect([result?.progress.reason?.code, world.at("m1").etcdData]).toEqual(["gate_refused", 1]);
  });

  it("if it has rebooted since the plan", async () => {
    const { world, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    const survivor = world.at("m1");
    const result = await operate(
      restore,
      atStep("m1", "check", () => Object.assign(survivor, { bootTime: survivor.bootTime + 3600 })),
    );
    expect([result?.progress.state, survivor.etcdData]).toEqual(["failed", 1]);
  });
});

it("replace keeps the old member if the new machine has disappeared", async () => {
  const { world, operate } = await clusterToRecover({ lost: ["m2"] });
  const result = await operate(
    "replace m2",
    atStep("m2", "check", () => world.unreachable.add("m2")),
  );
  expect([result?.progress.state, [...world.members.values()]]).toEqual(["failed", ["m1", "m2", "m3"]]);
});

describe("the plan of bootstrap", () => {
  async function newCluster() {
    const { world, request } = await clusterToRecover({ lost: ["m1", "m2", "m3", "w1"] });
    const ports = portsOf(world, world.process("laptop"), {});
    const findings = async () => (await prepareOperation(request("bootstrap"), ports, { signal })).findings;
    return { world, access: ports.access, findings };
  }

  it("refuses two nodes that are the same machine", async () => {
    const { world, access, findings } = await newCluster();
    const { inspect } = access.machines;
    access.machines.inspect = (node, abortable) => inspect(node.name === "m2" ? world.at("m1").node : node, abortable);
    expect(await findings()).toContainEqual(expect.objectContaining({ code: "node_identity", severity: "error" }));
  });

  it("warns of an expiring certificate, like every other plan", async () => {
    const { access, findings } = await newCluster();
    Object.assign(access.nodes.access, { daysLeft: 3 });
    expect(await findings()).toContainEqual(expect.objectContaining({ code: "credential_expiring" }));
  });
});

describe("a lock that is lost right after a journal write", () => {
  it("stops reset-cluster", async () => {
    const { world, operate } = await clusterToRecover();
    const result = await operate(
      "reset-cluster --confirm main",
      atStep("w1", "reset", () => stealLock(world)),
    );
    expect([result?.progress.reason?.code, world.log]).toEqual(["lock_held", ["release"]]);
  });

  it("stops replace", async () => {
    const { world, operate } = await clusterToRecover({ lost: ["m2"] });
    const result = await operate(
      "replace m2",
      atStep("m2", "leave-etcd", () => stealLock(world)),
    );
    expect([result?.progress.reason?.code, world.log]).toEqual(["lock_held", ["release"]]);
  });

  it.each([
    { line: "upgrade-k8s v1.34.2", step: "static-pods" },
    { line: "apply m2", step: "apply" },
    { line: "reboot m2", step: "reboot" },
  ] as const)("stops $line", async ({ line, step }) => {
    const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
    const result = await operate(
      line,
      atStep("m2", step, () => stealLock(world)),
    );
    expect([result?.progress.reason?.code, world.log]).toEqual(["lock_held", ["release"]]);
  });

  it("stops upgrade-k8s while it reads the config again", async () => {
    const { world, operate } = await operateScene(syncing({}, {}));
    const result = await operate(
      "upgrade-k8s v1.34.2",
      atStep("m2", "static-pods", () => queueMicrotask(() => stealLock(world))),
    );
    expect([result?.progress.reason?.code, world.log]).toEqual(["lock_held", ["release"]]);
  });
});

it("a control plane node that stays an etcd learner isn't back", async () => {
  const { world, request } = await operateScene();
  const ports = portsOf(world, world.process("laptop"), {});
  const { observe } = ports.access.nodes;
  ports.access.nodes.observe = async (node, abortable) => {
    const reading = await observe(node, abortable);
    if (reading.kind !== "read" || !reading.facts.etcd || !world.log.includes(`reboot ${node.name}`)) return reading;
    return { ...reading, facts: { ...reading.facts, etcd: { ...reading.facts.etcd, isLearner: true } } };
  };
  const result = await world.time.pass(
    operateWith(request("reboot m2"), ports, undefined, { signal, stop: signal }),
    () => false,
  );
  expect(result?.progress.reason?.code).toBe("node_timeout");
});
