/** The probe against simulated nodes of every Talos version. */
import { describe, expect, test } from "vitest";
import type { Fault } from "../../../simulators/talos/server/faults.ts";
import type { SimulatedCluster } from "../../../simulators/talos/start-simulated-cluster.ts";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import type { NodeFacts } from "../../../src/health/observation.ts";
import { connectNodes, limitsFor, nodeOf } from "../../support/connect-nodes.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { startCluster } from "../../support/start-cluster.ts";

const signal = new AbortController().signal;
const versions = ["v1.11.6", "v1.12.11", "v1.13.9", "v1.14.0"];
const schematic = {
  id: "613e1592b2da41ae5e265e8789429f22e121aab91cb4deb6bc3c0b6262961245",
  text: "customization: {}\n",
};

async function observe(cluster: SimulatedCluster, name: string, options: Parameters<typeof connectNodes>[1] = {}) {
  const talos = await connectNodes(cluster, options);
  return talos.nodes.observe(nodeOf(cluster, name), { signal });
}

async function factsOf(
  cluster: SimulatedCluster,
  name: string,
  options: Parameters<typeof connectNodes>[1] = {},
): Promise<NodeFacts> {
  const reading = await observe(cluster, name, options);
  if (reading.kind !== "read") throw new Error(`expected facts: ${JSON.stringify(reading)}`);
  return reading.facts;
}

describe.each(versions)("a node of Talos %s", (version) => {
  test("machineStatus() takes one call, and is undefined for a node that doesn't answer", async () => {
    const cluster = await startCluster({ nodes: [{ name: "talos-m01", role: "controlplane", version }] });
    const { nodes } = await connectNodes(cluster);
    const read = () => nodes.machineStatus(nodeOf(cluster, "talos-m01"), { signal });

    expect(await read()).toMatchObject({ stage: "running", ready: true });
    expect(cluster.node("talos-m01").calls).toHaveLength(1);

    await cluster.node("talos-m01").stop();
    expect(await read()).toBeUndefined();
  });

  test("observe() reads the link to Omni", async () => {
    const cluster = await startCluster({ nodes: [{ name: "talos-m01", role: "controlplane", version }] });
    const { machine } = cluster.node("talos-m01");
    expect((await factsOf(cluster, "talos-m01")).sideroLink).toBeUndefined();

    machine.sideroLink = { host: "omni.example", connected: true };
    expect((await factsOf(cluster, "talos-m01")).sideroLink).toBe("connected");

    machine.sideroLink = { host: "omni.example", connected: false };
    expect((await factsOf(cluster, "talos-m01")).sideroLink).toBe("disconnected");
  });

  test("observe() reads a control plane node with os:reader", async () => {
    const cluster = await startCluster({
      nodes: [
        {
          ...{ name: "talos-m01", role: "controlplane", version, schematic, secureBoot: true, platform: "nocloud" },
          extensions: [{ name: "iscsi-tools", version: "v0.2.0" }],
        },
        { name: "talos-m02", role: "controlplane", version },
      ],
    });
    const [first, second] = cluster.etcd.members.map(({ id, address, name: hostname }) => ({
      ...{ id: id.toString(16), hostname, isLearner: false },
      peerUrls: [`https://${address}:2380`],
    }));
    const facts = await factsOf(cluster, "talos-m01", { roles: ["os:reader"] });
    expect(facts).toEqual({
      hostname: "talos-m01",
      role: "controlplane",
      kubernetesName: "talos-m01",
      version,
      platform: "nocloud",
      secureBoot: true,
      schematicId: schematic.id,
      schematic: schematic.text,
      extensions: [{ name: "iscsi-tools", version: "v0.2.0" }],
      stage: "running",
      ready: true,
      unmetConditions: [],
      bootTime: Math.floor(cluster.node("talos-m01").machine.bootTime.getTime() / 1000),
      staticPods: ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map((name) => ({
        name,
        state: "ready",
        restarts: 0,
        manifestVersion: name === "kube-apiserver" ? "1/1111/1" : "1//1",
      })),
      services: expect.arrayContaining([
        { id: "etcd", state: "Running", healthy: true },
        { id: "dashboard", state: "Running", healthy: true },
      ]),
      bootId: expect.any(String),
      entry: `talos-${version}.efi`,
      isMetaFull: false,
      reachesApi: true,
      fallbackPending: false,
      stagedConfig: false,
      virtualAddresses: [],
      etcdState: { kind: "running", isHealthy: true },
      etcd: {
        memberId: first?.id,
        leaderId: first?.id,
        isLearner: false,
        raftIndex: expect.any(BigInt),
        raftAppliedIndex: expect.any(BigInt),
        databaseBytes: Number(cluster.etcd.dbSize),
        usedBytes: Number(cluster.etcd.dbSize),
        storageVersion: "3.6.0",
        errors: [],
        members: [first, second],
        alarms: [],
      },
    });
  });

  test("observe() skips etcd on a worker", async () => {
    const cluster = await startCluster({
      nodes: [
        { name: "talos-m01", role: "controlplane", version },
        { name: "talos-w01", role: "worker", version },
      ],
    });
    const facts = await factsOf(cluster, "talos-w01");
    expect(facts).toHaveProperty("etcd", undefined);
    expect(cluster.node("talos-w01").calls.filter(({ method }) => method.includes("Etcd"))).toEqual([]);
  });

  test("observe() detects maintenance mode", async () => {
    const cluster = await startCluster({
      nodes: [
        { name: "talos-m01", role: "controlplane", version },
        { name: "talos-w01", role: "worker", version, maintenance: true },
      ],
    });
    const direct = { endpoints: [cluster.node("talos-w01").endpoint] };
    const readings = [await observe(cluster, "talos-w01"), await observe(cluster, "talos-w01", direct)];
    expect(readings).toEqual([{ kind: "maintenance" }, { kind: "maintenance" }]);
  });
});

describe("unusual node states", () => {
  test("observe() reports the unmet conditions of a machine that is not ready", async () => {
    const cluster = await startCluster();
    const unmet = [{ name: "services", reason: "etcd is not healthy" }];
    const { machine } = cluster.node("talos-m02");
    machine.faults.set({ kind: "not-ready", condition: "services", reason: "etcd is not healthy" });
    machine.enter("booting");
    expect(await factsOf(cluster, "talos-m02")).toMatchObject({
      stage: "booting",
      ready: false,
      unmetConditions: unmet,
    });
  });

  test("observe() reports unhealthy services", async () => {
    const cluster = await startCluster();
    const { machine } = cluster.node("talos-w01");
    machine.services = machine.services.map((service) => ({
      ...service,
      ...(service.id === "kubelet" && { healthy: false }),
      ...(service.id === "cri" && { state: "Failed" as const }),
    }));
    const { services } = await factsOf(cluster, "talos-w01");
    expect(services.filter(({ healthy }) => !healthy)).toEqual([
      { id: "cri", state: "Failed", healthy: false },
      { id: "kubelet", state: "Running", healthy: false },
    ]);
  });

  test("observe() reports a fallback boot entry", async () => {
    const cluster = await startCluster();
    cluster.node("talos-m01").machine.writeMeta(6, "Talos-v1.13.8");
    expect(await factsOf(cluster, "talos-m01")).toMatchObject({ fallbackPending: true });
  });

  test("observe() reports a staged config only to admins", async () => {
    const cluster = await startCluster();
    cluster.node("talos-w01").machine.stageConfig(Buffer.from("machine:\n  type: worker\n"));
    expect(await factsOf(cluster, "talos-w01")).toMatchObject({ stagedConfig: true });
    expect(await factsOf(cluster, "talos-w01", { roles: ["os:operator"] })).toMatchObject({ stagedConfig: false });
  });

  test("observe() detects a try on a node that has saved no config since it booted", async () => {
    const cluster = await startCluster();
    const { machine } = cluster.node("talos-w01");
    machine.tryConfig(Buffer.from("machine:\n  type: worker\n"), 600_000);
    expect(await factsOf(cluster, "talos-w01")).toMatchObject({ stagedConfig: true });
    machine.activate(machine.persistentConfig);
    expect(await factsOf(cluster, "talos-w01")).toMatchObject({ stagedConfig: false });
  });

  test.each(["v1.14.9", "v1.15.0"])("observe() follows overlapping tries on %s", async (version) => {
    const clock = new ManualClock();
    const cluster = await startCluster({ clock, nodes: [{ name: "talos-m01", role: "controlplane", version }] });
    const { machine } = cluster.node("talos-m01");
    for (const comment of ["# first", "# second"]) {
      machine.tryConfig(Buffer.from(`${comment}\n${minimalConfig("controlplane")}`), 60_000);
      expect(await factsOf(cluster, "talos-m01")).toMatchObject({ stagedConfig: true });
    }

    clock.advance(60_000);
    expect(machine.activeConfig).toBe(machine.persistentConfig);
    expect(await factsOf(cluster, "talos-m01")).toMatchObject({ stagedConfig: false });
  });

  test.each(versions)("observe() returns the virtual addresses that a node of %s holds", async (version) => {
    const cluster = await startCluster({ nodes: [{ name: "talos-m01", role: "controlplane", version }] });
    cluster.node("talos-m01").machine.virtualAddresses = ["10.0.0.10", "fd00::10"];
    const facts = await factsOf(cluster, "talos-m01", { roles: ["os:reader"] });
    expect(facts.virtualAddresses).toEqual(["10.0.0.10", "fd00::10"]);
  });

  test("observe() returns learners and alarms of etcd", async () => {
    const cluster = await startCluster();
    const [first, second, third] = cluster.etcd.members;
    if (first === undefined || second === undefined || third === undefined) throw new Error("expected three members");
    cluster.etcd.members = [first, second, { ...third, learner: true }];
    cluster.etcd.alarms = [
      { memberId: second.id, alarm: "nospace" },
      { memberId: third.id, alarm: "corrupt" },
    ];
    const { etcd: learner } = await factsOf(cluster, "talos-m03");
    expect([learner?.isLearner, learner?.members, learner?.alarms]).toEqual([true, undefined, undefined]);
    const { etcd } = await factsOf(cluster, "talos-m01");
    expect(etcd?.members?.map(({ isLearner }) => isLearner)).toEqual([false, false, true]);
    expect(etcd?.alarms).toEqual([
      { memberId: second.id.toString(16), kind: "NOSPACE" },
      { memberId: third.id.toString(16), kind: "CORRUPT" },
    ]);
  });

  test("observe() skips etcd if it isn't running", async () => {
    const cluster = await startCluster();
    const { machine } = cluster.node("talos-m02");
    machine.services = machine.services.map((service) =>
      service.id === "etcd" ? { ...service, state: "Failed" as const, healthy: false } : service,
    );
    const facts = await factsOf(cluster, "talos-m02");
    expect(facts).toHaveProperty("etcd", undefined);
    expect(facts.services).toContainEqual({ id: "etcd", state: "Failed", healthy: false });
  });
});

describe("nodes that cannot be observed", () => {
  const faults: readonly { readonly fault: Fault; readonly kind: string }[] = [
    { fault: { kind: "refuse" }, kind: "rebooting" },
    { fault: { kind: "hang" }, kind: "timeout" },
    { fault: { kind: "cut", messages: 0 }, kind: "rebooting" },
  ];
  test.each(faults)("observe() of a node with the fault $fault returns $kind", async ({ fault, kind }) => {
    const cluster = await startCluster();
    await cluster.node("talos-m02").setFault(fault);
    const endpoints = [cluster.node("talos-m01").endpoint];
    expect(await observe(cluster, "talos-m02", { endpoints, limits: limitsFor(fault) })).toMatchObject({
      kind: "problem",
      problem: { kind },
    });
  });

  test("observe() names the missing role", async () => {
    const cluster = await startCluster();
    expect(await observe(cluster, "talos-m01", { roles: ["os:etcd:backup"] })).toMatchObject({
      problem: { kind: "credential", hint: expect.stringContaining("os:reader") },
    });
  });

  test("observe() throws the signal's reason when it is aborted", async () => {
    const cluster = await startCluster();
    await cluster.node("talos-m01").setFault({ kind: "hang" });
    const talos = await connectNodes(cluster);
    const controller = new AbortController();
    const observing = talos.nodes.observe(nodeOf(cluster, "talos-m01"), { signal: controller.signal });
    const reason = new Error("no more");
    controller.abort(reason);
    await expect(observing).rejects.toBe(reason);
  });
});

test("access describes the certificate and the endpoints", async () => {
  const cluster = await startCluster();
  const talos = await connectNodes(cluster, { roles: ["os:reader"] });
  expect(talos.nodes.access).toEqual({
    endpoints: ["talos-m01", "talos-m02", "talos-m03"].map((name) => cluster.node(name).endpoint),
    roles: ["os:reader"],
    daysLeft: expect.any(Number),
    shortLived: expect.any(Boolean),
  });
});

test.each([
  { disabled: true, state: undefined },
  { disabled: false, state: "absent" },
])("observe() misses a scheduler only if it is enabled (disabled: $disabled)", async ({ disabled, state }) => {
  const lines = `    controlPlane: { scheduler: { disabled: ${disabled} } }\n    nodeLabels: { a: removes-kube-scheduler }\n`;
  const config = minimalConfig("controlplane").replace("machine:\n", `machine:\n${lines}`);
  const cluster = await startCluster({ nodes: [{ name: "talos-m01", role: "controlplane", config }] });

  const readState = async () =>
    (await factsOf(cluster, "talos-m01")).staticPods?.find(({ name }) => name === "kube-scheduler")?.state;
  await expect.poll(readState).toBe(state);
});

test.each([
  { label: "none", state: "unknown" },
  { label: "breaks-kube-scheduler", state: "not ready" },
  { label: "removes-kube-scheduler", state: "absent" },
])("observe() calls a pod $state if Talos can't read the kubelet (defect: $label)", async ({ label, state }) => {
  const config = minimalConfig("controlplane").replace("machine:\n", `machine:\n    nodeLabels: { a: ${label} }\n`);
  const cluster = await startCluster({ nodes: [{ name: "talos-m01", role: "controlplane", config }] });
  await cluster.node("talos-m01").setFault({ kind: "kubelet-unreadable" });

  const readStates = async () => (await factsOf(cluster, "talos-m01")).staticPods?.map((pod) => pod.state);
  await expect.poll(readStates).toEqual(["unknown", "unknown", state]);
});
