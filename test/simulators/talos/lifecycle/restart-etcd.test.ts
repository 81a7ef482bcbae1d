import { expect, it } from "vitest";
import { startNodePair } from "../start-node-pair.ts";

const flag = { "cluster.etcd.extraArgs.log-level": "debug" };

async function startMember(version = "v1.15.0") {
  const pair = await startNodePair({ role: "controlplane", version });
  return { ...pair, isRunning: () => pair.machine.etcd.isRunning("m1") };
}

it.each([
  { version: "v1.15.0", values: flag, restarts: true },
  { version: "v1.15.0", values: { "cluster.etcd.image": "registry.k8s.io/etcd:v3.7.9" }, restarts: true },
  { version: "v1.15.0", values: { "cluster.etcd.listenSubnets": ["127.0.0.0/8"] }, restarts: true },
  { version: "v1.15.0", values: { "cluster.etcd.subnet": "127.0.0.0/8" }, restarts: false },
  { version: "v1.15.0", values: { "cluster.etcd.advertisedSubnets": ["203.0.113.0/24"] }, restarts: false },
  { version: "v1.15.0", values: { "machine.sysctls": { "vm.swappiness": "1" } }, restarts: false },
  { version: "v1.14.9", values: flag, restarts: false },
])("Talos $version restarts etcd for $values: $restarts", async ({ version, values, restarts }) => {
  const { configure, pass, isRunning } = await startMember(version);

  configure(values);
  expect(isRunning()).toBe(!restarts);

  await pass(30);
  expect(isRunning()).toBe(true);
});

it("etcd stays down while its image can't be pulled, and starts with the next config", async () => {
  const { configure, pass, isRunning } = await startMember();

  configure({ "cluster.etcd.image": "registry.k8s.io/no-such:v3.7.5" });
  await pass(60);
  expect(isRunning()).toBe(false);

  configure({});
  await pass(30);
  expect(isRunning()).toBe(true);
});

it.each(["v1.14.9", "v1.15.0"])("etcd stays down after Talos %s boots without its image", async (version) => {
  const { configure, pass, node, isRunning } = await startMember(version);
  configure({ "cluster.etcd.image": "registry.k8s.io/no-such:v3.7.5" });

  const rebooting = node.reboot();
  await pass(120);
  await rebooting;

  expect(isRunning()).toBe(false);
});
