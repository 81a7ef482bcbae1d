import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { connectNodes, nodeOf } from "../../support/connect-nodes.ts";
import { wipeEtcd } from "../../support/etcd-scenarios.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";

const abortable = { signal: new AbortController().signal };
const config = Buffer.from(minimalConfig("controlplane"));

async function start(version = "v1.13.8") {
  const clock = new ManualClock();
  const nodes = [
    { name: "m1", role: "controlplane", version, maintenance: true, disk: { partitions: ["photos"] } },
  ] as const;
  const cluster = await startFreeCluster({ clock, nodes, etcd: { dbSize: 32_768n } });
  const { machines, control } = await connectNodes(cluster);
  const node = nodeOf(cluster, "m1");
  const pass = (ms: number) => {
    clock.advance(ms);
    return cluster.node("m1").settled();
  };
  const inspect = () => machines.inspect(node, abortable);
  const reading = await inspect();
  if (reading.kind !== "maintenance") throw new Error(JSON.stringify(reading));
  const apply = () => control.applyFirstConfig(node, { config, fingerprint: reading.machine.fingerprint }, abortable);
  return { cluster, clock, machines, control, node, pass, inspect, apply, machine: reading.machine };
}

test.each(["v1.11.5", "v1.13.8", "v1.15.0"])("an empty machine with Talos %s becomes a cluster", async (version) => {
  const { cluster, control, node, pass, inspect, apply, machine } = await start(version);
  expect(machine.disks).toMatchObject([
    { spec: { readonly: true } },
    { spec: { dev_path: "/dev/nvme0n1" }, volumes: [{ label: "photos" }] },
  ]);
  await apply();
  await pass(100);
  expect((await inspect()).kind).toBe("unreachable");
  await pass(60_000);
  expect((await inspect()).kind).toBe("configured");

  const bootstrap = () => control.bootstrap(node, { recover: false }, abortable);
  await cluster.node("m1").setFault({ kind: "time-not-synced" });
  await expect(bootstrap()).rejects.toMatchObject({ code: "node_busy" });
  cluster.node("m1").repair("time-not-synced");
  await bootstrap();
  await pass(60_000);
  await expect(bootstrap()).rejects.toMatchObject({ code: "operation_refused" });
  expect(cluster.node("m1").machine.isUp).toBe(true);
  expect(cluster.kubernetes.get("deployments", "coredns", "kube-system")).toBeDefined();
});

test("inspect() finds the partitions of an MBR disk, which Talos doesn't discover", async () => {
  const { cluster, pass, inspect } = await start();
  cluster.node("m1").swapMachine({ partitions: ["windows"], isMbr: true });
  await pass(60_000);
  expect(await inspect()).toMatchObject({
    machine: { disks: [{ spec: { readonly: true } }, { volumes: [{ device: "/dev/nvme0n1p1" }] }] },
  });
});

test("applyFirstConfig() sends nothing to a machine with another key", async () => {
  const { cluster, pass, apply } = await start();
  cluster.node("m1").swapMachine();
  await pass(60_000);
  await expect(apply()).rejects.toMatchObject({ code: "plan_changed" });
  expect(cluster.writes()).toEqual([]);
});

test("a restore brings back the Kubernetes objects of the snapshot", async () => {
  const { cluster, clock, control, node, pass, apply } = await start();
  await apply();
  await pass(60_000);
  await control.bootstrap(node, { recover: false }, abortable);
  await pass(60_000);
  const create = (name: string) =>
    cluster.kubernetes.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name } });
  create("before");
  const snapshot = await Readable.from(control.snapshot(node, abortable)).toArray();
  create("after");
  await wipeEtcd({ cluster, clock }, "m1");
  const outage = new UserError("The bucket is unavailable", { code: "snapshot_store_failed", isOutage: true });
  const interrupted = async function* () {
    yield* snapshot;
    throw outage;
  };
  await expect(control.uploadSnapshot(node, interrupted, abortable)).rejects.toBe(outage);
  await control.uploadSnapshot(node, () => Readable.from(snapshot), abortable);
  await control.bootstrap(node, { recover: true }, abortable);
  await pass(60_000);
  expect(["before", "after"].filter((name) => cluster.kubernetes.get("namespaces", name))).toEqual(["before"]);
});

test("bootstrap() isn't sent again if its answer is lost", async () => {
  const { cluster, control, node, pass, apply } = await start();
  await apply();
  await pass(60_000);
  await cluster.node("m1").setFault({ kind: "cut", messages: 0 });

  await expect(control.bootstrap(node, { recover: false }, abortable)).rejects.toMatchObject({ code: "unreachable" });
  expect(cluster.node("m1").calls.filter(({ method }) => method.endsWith("/Bootstrap"))).toHaveLength(1);
});

test.each(["v1.11.5", "v1.12.6", "v1.13.8"])(
  "an ISO with %s reports its version, and a rejection mentions it",
  async (version) => {
    const { control, node, machine } = await start(version);
    const newer = Buffer.from(`${config}---\napiVersion: v1alpha1\nkind: SysctlConfig\n`);

    expect(machine.version).toBe(version);
    await expect(
      control.applyFirstConfig(node, { config: newer, fingerprint: machine.fingerprint }, abortable),
    ).rejects.toMatchObject({
      code: "config_rejected",
      hint: expect.stringContaining("download-image m1"),
    });
  },
);
