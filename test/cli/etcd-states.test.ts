/** The simulated clock stands still while a command runs. A call to a stalled etcd or Kubernetes API never ends by itself. */
import { readdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { callCli } from "../support/call-cli.ts";
import { powerOff, powerOn, wipeEtcd } from "../support/etcd-scenarios.ts";
import { exampleRepository } from "../support/example-repository.ts";
import { ManualClock } from "../support/manual-clock.ts";
import { openTalosApi } from "../support/talos-api.ts";

const [m1, m2, m3] = ["talos-m01", "talos-m02", "talos-m03"];

async function start() {
  const { root } = await exampleRepository("talos-v1.11");
  const clock = new ManualClock(new Date());
  const { signal } = new AbortController();
  const { simulated: cluster } = await startExampleCluster({
    root,
    secrets: resolve("examples/secrets"),
    clock,
    signal,
  });
  onTestFinished(() => cluster.stop());
  const [talosconfig, snapshots] = [join(root, "..", "talosconfig"), join(root, "..", "snapshots")];
  await writeFile(talosconfig, cluster.talosconfig);
  const run = async (...args: readonly string[]) => {
    const { code, stdout, stderr } = await callCli([...args, "--root", root, "--talosconfig", talosconfig]);
    return `exit ${code}: ${stdout}${stderr}`.replace(/\s+/g, " ");
  };
  return {
    cluster,
    clock,
    run,
    bootstrap: (endpoint: string) => openTalosApi(cluster, { endpoint }).machine.bootstrap({}),
    snapshot: () => run("etcd", "snapshot", "--yes", "--output", snapshots),
    files: async () => (await readdir(snapshots)).filter((name) => !name.endsWith(".sig")),
    etcdCalls: () => cluster.nodes.flatMap(({ calls }) => calls.flatMap(({ method }) => /Etcd\w+/.exec(method) ?? [])),
  };
}

test("etcd status fails when one of three members is dead", async () => {
  const simulation = await start();
  await powerOff(simulation, m3);
  expect(await simulation.run("etcd", "status")).toMatch(
    /^exit 2: main: 2 of 3 members healthy.*survive another failure \(etcd_degraded\)/,
  );
});

const sendersOf = ({ nodes }: Awaited<ReturnType<typeof start>>["cluster"]) =>
  nodes.filter(({ calls }) => calls.some(({ method }) => method.endsWith("EtcdSnapshot"))).map(({ name }) => name);

test("a lost quorum is named, and etcd snapshot reads from the survivor", async () => {
  const simulation = await start();
  await powerOff(simulation, m1, m3);
  expect(await simulation.run("etcd", "status")).toMatch(
    /^exit 2: main: quorum lost.*hint: Run `talos-chatops etcd snapshot/,
  );
  expect(await simulation.snapshot()).toMatch(/^exit 0: .*lost its quorum/);
  expect(await simulation.files()).toHaveLength(1);
  expect(sendersOf(simulation.cluster)).toEqual([m2]);
  expect(new Set(simulation.etcdCalls())).toEqual(new Set(["EtcdStatus", "EtcdSnapshot"]));
});

test("etcd snapshot tries the next member when one sends a damaged snapshot", async () => {
  const { cluster, snapshot, files } = await start();
  await cluster.node(m2).setFault({ kind: "snapshot-cut", bytes: 1000 });
  expect(await snapshot()).toMatch(/^exit 0/);
  expect(await files()).toHaveLength(1);
  expect(sendersOf(cluster)).toEqual([m2, m3]);
});

test("a new cluster is not bootstrapped, then joining", async () => {
  const simulation = await start();
  await wipeEtcd(simulation, m1, m2, m3);
  expect(await simulation.run("status")).toMatch(/^exit 2: .*not bootstrapped.*run `talos-chatops bootstrap/);
  expect(simulation.etcdCalls()).toEqual([]);
  await simulation.bootstrap(m1);
  simulation.clock.advance(10_000);
  const joining = await simulation.run("etcd", "status");
  expect(joining).toMatch(/^exit 2: main: 1 of 1 member healthy, quorum 1, 1 joining.*talos-m02 is joining etcd/);
  expect(joining).not.toContain("etcd_quorum");
});

test("status fails when the nodes run two clusters", async () => {
  const simulation = await start();
  await wipeEtcd(simulation, m1, m2, m3);
  await Promise.all([m1, m2].map(simulation.bootstrap));
  simulation.clock.advance(120_000);
  expect(await simulation.run("status")).toMatch(/^exit 2: main: 3 of 3 nodes are unhealthy.*2 separate etcd clusters/);
});

test("etcd status names a node that kept the data of an earlier cluster", async () => {
  const simulation = await start();
  await powerOff(simulation, m3);
  await wipeEtcd(simulation, m1, m2);
  await simulation.bootstrap(m1);
  await powerOn(simulation, m3);
  simulation.clock.advance(120_000);
  expect(await simulation.run("etcd", "status")).toMatch(/^exit 2: .*talos-m03 is [\w ]*another etcd cluster/);
});
