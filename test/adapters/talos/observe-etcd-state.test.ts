import { Code, ConnectError } from "@connectrpc/connect";
import { describe, expect, test } from "vitest";
import { leaveEtcd } from "../../../simulators/talos/lifecycle/etcd-member.ts";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import { findEtcdStart } from "../../../src/operations/steps/bootstrap-etcd.ts";
import { connectNodes, nodeOf } from "../../support/connect-nodes.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";

const abortable = { signal: new AbortController().signal };

async function start(version: string) {
  const clock = new ManualClock();
  const cluster = await startFreeCluster({ clock, nodes: [{ name: "m1", role: "controlplane", version }] });
  const { nodes, control } = await connectNodes(cluster);
  const [node, simulated] = [nodeOf(cluster, "m1"), cluster.node("m1")];
  const { machine } = simulated;
  const pass = (ms: number) => {
    clock.advance(ms);
    return simulated.settled();
  };
  return {
    machine,
    pass,
    bootstrap: (recover = false) => control.bootstrap(node, { recover }, abortable),
    async restart({ wipes = false, etcd = "{}" } = {}) {
      machine.goDown("off");
      if (wipes) machine.disk.wipeEphemeral();
      machine.disk.config = Buffer.from(`${minimalConfig("controlplane")}    etcd: ${etcd}\n`);
      simulated.powerOn();
      await pass(120_000);
    },
    /** @param role the node's role in the settings */
    async observe(role = node.role) {
      const observed = { node: { ...node, role }, reading: await nodes.observe({ ...node, role }, abortable) };
      const facts = observed.reading.kind === "read" ? observed.reading.facts : undefined;
      const isListed = facts?.services.some(({ id }) => id === "etcd");
      return { ...facts?.etcdState, isListed, start: findEtcdStart([observed]).kind };
    },
  };
}

describe.each(["v1.14.9", "v1.15.0"])("observe() on Talos %s", (version) => {
  const isListed = version === "v1.14.9";

  test("follows etcd from an empty disk to a running member", async () => {
    const { restart, observe, bootstrap, pass } = await start(version);
    await restart({ wipes: true });
    expect(await observe()).toMatchObject({ kind: "waiting", isListed, hasService: isListed, start: "waiting" });

    await bootstrap();
    expect(await observe()).toMatchObject({ kind: "down", isListed, start: "started" });
    expect(await observe("worker")).toMatchObject({ start: "started" });

    await pass(60_000);
    expect(await observe()).toMatchObject({ kind: "running", isHealthy: true, start: "started" });
    await expect(bootstrap()).rejects.toMatchObject({ code: "operation_refused" });
  });

  test.each([false, true])("never reports that a node waits while its clock is off (wiped: %s)", async (wipes) => {
    const { machine, restart, observe, bootstrap } = await start(version);
    machine.faults.set({ kind: "time-not-synced" });
    await restart({ wipes });
    expect(await observe()).toMatchObject({ kind: "down", isListed });
    await expect(bootstrap()).rejects.toMatchObject({ code: "node_busy" });
  });

  test("reports that etcd is down if no address matches its subnets", async () => {
    const { restart, observe } = await start(version);
    await restart({ etcd: "{ advertisedSubnets: [10.99.0.0/16] }" });
    expect(await observe()).toMatchObject({ kind: "down", isListed });
  });

  test("reports a failed recovery", async () => {
    const { restart, observe, bootstrap, pass } = await start(version);
    await restart({ wipes: true });
    await bootstrap(true);
    await pass(60_000);
    expect(await observe()).toMatchObject({ hasFailed: true });
  });

  test("reports that a node doesn't wait after it has left etcd", async () => {
    const { machine, restart, observe } = await start(version);
    await restart({ wipes: true });
    machine.etcd = machine.etcd.createAnother([]);
    leaveEtcd(machine);
    expect(await observe()).toMatchObject({ kind: "down", start: "unknown" });
  });
});

describe("on Talos 1.15", () => {
  test("observe() reports a member whose flags Talos can't build as started", async () => {
    const { restart, observe } = await start("v1.15.0");
    await restart({ etcd: "{ extraArgs: { data-dir: /var/etcd } }" });
    expect(await observe()).toMatchObject({ kind: "down", isListed: false, start: "started" });
  });

  test("observe() doesn't blame a new recovery for the failure of the previous one", async () => {
    const { restart, observe, bootstrap, pass } = await start("v1.15.0");
    await restart({ wipes: true });
    await bootstrap(true);
    await pass(60_000);
    await bootstrap(true);
    expect(await observe()).not.toHaveProperty("hasFailed", true);
  });

  test.each([
    ["EtcdMembershipStatuses", Code.PermissionDenied],
    ["EtcdMembershipStatuses", Code.Internal],
    ["EtcdBootstrapRequests", Code.Internal],
  ])("observe() doesn't know the state if reading %s fails with status %i", async (name, code) => {
    const { machine, restart, observe } = await start("v1.15.0");
    await restart({ wipes: true });
    const list = machine.resources.list.bind(machine.resources);
    machine.resources.list = (namespace, type) => {
      if (type.startsWith(name)) throw new ConnectError("failed", code);
      return list(namespace, type);
    };
    expect(await observe()).toMatchObject({ kind: "unknown", start: "unknown" });
  });

  test("bootstrap() can be retried if etcd isn't ready yet", async () => {
    const { restart, bootstrap } = await start("v1.15.0");
    await restart({ wipes: true, etcd: "{ advertisedSubnets: [10.99.0.0/16] }" });
    await expect(bootstrap()).rejects.toMatchObject({ code: "node_busy" });
  });
});
