/** The checks inside a step. They only matter if a node changes, or misbehaves, after its gates have passed. */
import { describe, expect, it } from "vitest";
import type { NodeFacts } from "../../../src/health/observation.ts";
import { type OperatePorts, operate as operateWith, prepareOperation } from "../../../src/operations/operate.ts";
import { afterPlan, atStep } from "../../support/world/at-step.ts";
import { clusterToRecover } from "../../support/world/cluster-to-recover.ts";
import { operateScene, portsOf, type RunOptions, type Scene } from "../../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, since112, syncing, versionedConfig } from "../../support/world/sync-configs.ts";
import type { World } from "../../support/world/world.ts";

const { signal } = new AbortController();
const rollback = "rollback w1 --allow lose-fallback";
const upgrade = "upgrade w1 --version v1.13.9";
const restore = "restore latest --confirm main";

/** Gives a test ports that it can change before it runs a command with them. */
function withPorts({ world, request }: Scene, options: RunOptions = {}) {
  const ports = portsOf(world, world.process("laptop"), options);
  const operate = (line: string) =>
    world.time.pass(operateWith(request(line), ports, undefined, { signal, stop: signal }));
  return { world, ports, operate };
}

function changeFacts({ access: { nodes } }: OperatePorts, change: (facts: NodeFacts) => NodeFacts): void {
  const { observe } = nodes;
  nodes.observe = async (node, abortable) => {
    const reading = await observe(node, abortable);
    return reading.kind === "read" ? { ...reading, facts: change(reading.facts) } : reading;
  };
}

/** Returns the writes that change a node's config, disk or boot, in their order. */
const nodeWrites = ({ log }: World) =>
  log.filter((line) => /^(apply-\S+|install|reboot|reset|rollback|upgrade) /.test(line));

describe("a node stays up", () => {
  it("if a staged upgrade now needs a reboot, because the node is back on Talos 1.12", async () => {
    const { world, operate } = await operateScene();
    const worker = world.at("w1");
    const result = await operate(
      `${upgrade} --stage`,
      afterPlan(() => Object.assign(worker, { runs: { ...worker.runs, version: "v1.12.6" } })),
    );
    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["plan_changed", []]);
  });

  it("if it still leads etcd after it has agreed to step down", async () => {
    const { world, ports, operate } = withPorts(await operateScene({ leader: "m1" }));
    ports.write.nodes.forfeitLeadership = async () => undefined;

    const reason = (await operate("reboot m1"))?.progress.reason;

    expect(reason?.message).toContain("m1 still leads etcd");
    expect(nodeWrites(world)).toEqual([]);
  });

  it("if another node goes silent during the drain for a config", async () => {
    const { world, operate } = await operateScene(syncing({}, { machine: needsReboot }));
    const result = await operate(
      "apply w1",
      atStep("w1", "drain", () => world.unreachable.add("m3")),
    );
    expect([result?.progress.state, world.at("w1").cordon]).toEqual(["paused", undefined]);
    expect(world.log).not.toContain("reboot w1");
  });

  it("if someone else removes its etcd member during the drain", async () => {
    const { world, operate } = await operateScene();
    const members = new Map([...world.members].filter(([, name]) => name !== "m2"));
    const result = await operate(
      "reboot m2",
      atStep("m2", "drain", () => Object.assign(world, { members })),
    );
    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["gate_refused", []]);
  });
});

describe("the gates let an operation go on", () => {
  it("after it has removed the node's etcd member itself", async () => {
    const { world, operate } = await operateScene();
    const result = await operate("reset m2 --confirm m2 --no-graceful --partitions EPHEMERAL");
    expect([result?.progress.state, nodeWrites(world)]).toEqual(["succeeded", ["reset m2"]]);
  });

  it("if only the drained node itself becomes unhealthy", async () => {
    const { world, operate } = await operateScene(syncing({}, { machine: needsReboot }));
    const result = await operate(
      "apply w1",
      atStep("w1", "apply", () => Object.assign(world.at("w1"), { kubeletReady: false })),
    );
    expect([result?.progress.state, nodeWrites(world)]).toEqual(["succeeded", ["apply-staged w1", "reboot w1"]]);
  });

  it("if it only stages an upgrade while another node becomes unhealthy", async () => {
    const { world, operate } = await operateScene();
    const result = await operate(
      `${upgrade} --stage`,
      atStep("w1", "check", () => Object.assign(world.at("m3"), { kubeletReady: false })),
    );
    expect([result?.progress.state, nodeWrites(world)]).toEqual(["succeeded", ["install w1"]]);
  });
});

describe("an etcd member doesn't count as removed", () => {
  it("if no other member answers after a reset", async () => {
    const { world, operate } = await operateScene();
    const process = world.process("laptop");
    process.failsRead = (api) => ["m1", "m3"].includes(api) && world.log.includes("reset m2");

    const result = await operate("reset m2 --confirm m2 --no-graceful", { process });

    expect(result?.progress.reason?.message).toContain("Cannot determine whether m2 left etcd");
  });

  it("if etcd still lists it, so replace sends no config", async () => {
    const { world, ports, operate } = withPorts(await clusterToRecover({ lost: ["m2"] }));
    ports.write.nodes.removeMember = async () => undefined;

    const reason = (await operate("replace m2"))?.progress.reason;

    expect([reason?.message, nodeWrites(world)]).toEqual(["etcd still lists m2 after its removal", []]);
  });
});

describe("a node keeps its boot entries", () => {
  it("if someone else runs an installer on it during the drain", async () => {
    const { world, operate } = await operateScene();
    const worker = world.at("w1");
    const installOther = () => {
      const system = { ...worker.runs, version: "v1.13.10" };
      const boot = { previous: worker.runs, bootId: String(worker.bootTime), startedAt: world.time.now() };
      world.install(worker, system);
      worker.install = { ...system, ...boot, imageHash: "other", state: "installed" };
    };

    const result = await operate(upgrade, atStep("w1", "drain", installOther));

    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["node_busy", []]);
  });

  it.each([upgrade, rollback])("if it reboots during the drain for %s", async (line) => {
    const { world, operate } = await operateScene();
    const worker = world.at("w1");
    const result = await operate(
      line,
      atStep("w1", "drain", () => Object.assign(worker, { bootTime: worker.bootTime + 3600 })),
    );
    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["node_busy", []]);
  });

  it("if it has no boot id, without which a second install couldn't be prevented", async () => {
    const { world, ports, operate } = withPorts(await operateScene());
    changeFacts(ports, (facts) => ({ ...facts, bootId: undefined }));

    expect([(await operate(upgrade))?.progress.reason?.code, nodeWrites(world)]).toEqual(["node_busy", []]);
  });

  it("if it is in maintenance mode after the drain", async () => {
    const { world, operate } = await operateScene();
    const result = await operate(
      upgrade,
      atStep("w1", "install", () => world.swapMachine(world.at("w1"))),
    );
    expect(result?.progress.reason?.message).toContain("Cannot change w1: it is in maintenance mode");
    expect(nodeWrites(world)).toEqual([]);
  });
});

describe("rollback", () => {
  it("isn't repeated after an interruption if the other entry didn't boot", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" }, violations: ["boot-entry-lost"] });
    const process = scene.world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "rollback w1" });
    await scene.operate(rollback, { process });

    const result = await scene.continue();

    expect([result?.progress.reason?.code, nodeWrites(scene.world)]).toEqual(["rollback_failed", ["rollback w1"]]);
  });

  it("stops if a config that the other entry can't read was staged since the plan", async () => {
    const { world, operate } = await operateScene(syncing({ talos: "v1.12.6" }, {}));
    const staged = Buffer.from(versionedConfig({ talos: "v1.12.6", documents: since112 }));
    const result = await operate(
      rollback,
      atStep("w1", "check", () => Object.assign(world.at("w1"), { staged })),
    );
    expect(result?.progress.reason?.message).toContain("can't read its config");
    expect(result?.progress.reason?.hint).toContain("sync w1");
    expect(nodeWrites(world)).toEqual([]);
  });
});

describe("a request to stop", () => {
  it("keeps reset-cluster from the control plane", async () => {
    const { world, operate } = await clusterToRecover({ violations: ["went-undrained"] });
    const stop = new AbortController();
    const options = { stop: stop.signal, ...atStep("w1", "reset", () => stop.abort()) };

    const result = await operate("reset-cluster --confirm main", options);

    expect([result?.progress.state, nodeWrites(world)]).toEqual(["cancelled", ["reset w1"]]);
  });

  it.each([
    { during: "m2", writes: ["apply-first m2"] },
    { during: "m3", writes: ["apply-first m2", "apply-first m3"] },
  ])("ends restore after $during, and keeps the survivor's data", async ({ during, writes }) => {
    const { world, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    const stop = new AbortController();

    const result = await operate(restore, { stop: stop.signal, ...atStep(during, "apply", () => stop.abort()) });

    expect([result?.progress.state, nodeWrites(world)]).toEqual(["cancelled", writes]);
  });
});

it("restore fails if etcd rejects the snapshot", async () => {
  const { world, ports, operate } = withPorts(await clusterToRecover({ lost: ["m1", "m2", "m3"] }));
  const etcdState = {
    kind: "down",
    hasData: true,
    reason: "etcd service is Failed",
    hasService: true,
    hasFailed: true,
  } as const;
  changeFacts(ports, (facts) => (world.log.includes("recover m1") ? { ...facts, etcdState, etcd: undefined } : facts));

  expect((await operate(restore))?.progress.reason?.message).toBe("etcd on m1 could not restore the snapshot");
});

it("join says why it can't identify the node", async () => {
  const scene = await clusterToRecover({ lost: ["w1"] });
  const spec = scene.request("join w1");
  const nodes = spec.cluster.nodes.map((node) => (node.name === "w1" ? { ...node, address: undefined } : node));

  const planning = prepareOperation({ ...spec, cluster: { ...spec.cluster, nodes } }, withPorts(scene).ports, {
    signal,
  });

  await expect(planning).rejects.toThrow(/address/);
});

describe("apply sends nothing", () => {
  const changed = syncing({}, { machine: needsNoReboot });

  it("in mode try if a config was staged since the plan", async () => {
    const { world, operate } = await operateScene(changed);
    const staged = Buffer.from(versionedConfig({ machine: needsReboot }));
    const result = await operate(
      "apply w1 --mode try",
      afterPlan(() => Object.assign(world.at("w1"), { staged })),
    );
    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["operation_refused", []]);
  });

  it("if the node's config can't be read again", async () => {
    const { world, operate } = await operateScene(changed);
    const result = await operate(
      "apply w1",
      atStep("w1", "check", () => world.unreachable.add("w1")),
    );
    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["waiting", []]);
  });

  it("if Kubernetes can't be observed, although the lock still works", async () => {
    const { world, operate } = await operateScene(changed);
    const process = world.process("laptop");
    const loseKubernetes = () => Object.assign(process, { failsRead: (api: string) => api === "kubernetes" });

    const result = await operate("apply w1", { process, ...afterPlan(loseKubernetes) });

    expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["waiting", []]);
  });
});

it("a try isn't confirmed on an answer that arrives after the node has reverted it", async () => {
  const scene = await operateScene(syncing({}, { machine: needsNoReboot }));
  const delaysMs: number[] = [];
  const { world, ports, operate } = withPorts(
    scene,
    atStep("w1", "confirm", () => delaysMs.push(600_000)),
  );
  const { read } = ports.access.liveNodes;
  ports.access.liveNodes.read = async (node, abortable) => {
    const reading = await read(node, abortable);
    await world.time.sleep(delaysMs.pop() ?? 0, signal);
    return reading;
  };

  const result = await operate("apply w1 --mode try");

  expect(result?.progress.reason?.message).toContain("Try mode ended on w1 before the new config was confirmed");
  expect(Buffer.from(world.at("w1").config).toString()).toBe(versionedConfig());
});

it("a resumed try isn't confirmed on an answer that arrives after the node has reverted it", async () => {
  const scene = await operateScene(syncing({}, { machine: needsNoReboot }));
  const { world } = scene;
  const process = world.process("first");
  await scene.operate("apply w1", { process, ...atStep("w1", "verify", () => Object.assign(process, { dead: true })) });

  const delaysMs: number[] = [];
  const result = await scene.continue({
    ...atStep("w1", "confirm", () => delaysMs.push(600_000)),
    probes: ({ liveNodes }) => ({
      liveNodes: {
        ...liveNodes,
        read: async (node, abortable) => {
          const reading = await liveNodes.read(node, abortable);
          await world.time.sleep(delaysMs.pop() ?? 0, signal);
          return reading;
        },
      },
    }),
  });

  expect([result?.progress.reason?.code, nodeWrites(world)]).toEqual(["node_failed", ["apply-try w1"]]);
});

it("a repair without the lock stops if it was suspended since it saw the outage", async () => {
  const nodes = [{ name: "m1", role: "controlplane" }] as const;
  const scene = await operateScene({ nodes, config: versionedConfig() });
  const broken = scene.world.at("m1");
  broken.config = Buffer.from(versionedConfig({ machine: "  nodeLabels: { a: breaks-kube-apiserver }\n" }));
  scene.world.follow(broken);
  await scene.world.time.elapse(60_000);

  let suspendedMs = 0;
  const suspend = () => {
    suspendedMs = 60_000;
  };
  const { world, ports, operate } = withPorts(scene, atStep("m1", "apply", suspend));
  ports.clock.now = () => world.time.now() + suspendedMs;

  expect([(await operate("apply m1"))?.progress.reason?.code, nodeWrites(world)]).toEqual(["lock_held", []]);
});
