/** Faults that leave a node looking healthy, as the adapters see them. */

import { describe, expect, it, onTestFinished } from "vitest";
import { stringify } from "yaml";
import { cniAgent } from "../../../simulators/kubernetes/cni-agent.ts";
import { measuredTiming } from "../../../simulators/kubernetes/controllers/timing.ts";
import { slowShutdown } from "../../../simulators/talos/lifecycle/timing.ts";
import { metaTags } from "../../../simulators/talos/state/disk.ts";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import { connectKubernetes } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import { connectNodes, nodeOf } from "../../support/connect-nodes.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { signer } from "../../support/signer.ts";
import { startFreeCluster, type TestClusterOptions } from "../../support/start-cluster.ts";

const abortable = { signal: new AbortController().signal };
const names = ["m1", "m2", "m3"];

function configWith(documents: readonly object[]): string {
  const rest = documents.map((document) => stringify({ apiVersion: "v1alpha1", ...document }));
  return [minimalConfig("controlplane"), ...rest].join("---\n");
}

async function start(documents: readonly object[] = [], options: TestClusterOptions = {}) {
  const clock = new ManualClock();
  const config = configWith(documents);
  const nodes = names.map((name) => ({ name, role: "controlplane", version: "v1.14.0", config }) as const);
  const cluster = await startFreeCluster({ clock, nodes, ...options });
  const { kubernetes } = cluster;
  const { probe, control, close } = connectKubernetes({
    kubeconfig: async () => kubernetes.kubeconfig({ server: kubernetes.endpoint }),
    ...{ servers: kubernetes.servers, lockNamespace: "talos-chatops", signer, now: () => new Date() },
  });
  onTestFinished(close);

  /** Advances time in steps, so that connections can open and close in between. */
  const pass = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      clock.advance(1000);
      await new Promise(setImmediate);
    }
  };
  const change = async (name: string, changed: readonly object[], seconds = 30) => {
    cluster.node(name).setConfig(configWith(changed));
    await pass(seconds);
  };
  const observe = async () => {
    const reading = await probe.observe(abortable);
    if (reading.kind === "problem") throw new Error(reading.problem.message);
    return reading.facts;
  };
  const podOf = async (prefix: string, node: string) =>
    (await observe()).pods.find((pod) => pod.name.startsWith(prefix) && pod.node === node);
  return { cluster, kubernetes, probe, control, pass, change, observe, podOf };
}

describe("an election", () => {
  const component = "kube-controller-manager";

  it("has a leader that renews its Lease", async () => {
    const { probe, pass } = await start();
    const before = await probe.leaderLease(component, abortable);
    await pass(2);
    const after = await probe.leaderLease(component, abortable);

    expect(before?.holder).toMatch(/^m1_/);
    expect(after?.holder).toBe(before?.holder);
    expect(after?.renewedAt).not.toBe(before?.renewedAt);
  });

  it("ends the leader after 10 seconds, and has the next one after 15", async () => {
    const { probe, control, pass, podOf } = await start();
    await control.startElection(component, abortable);
    await pass(9);
    expect(await podOf(component, "m1")).toMatchObject({ ready: true, recoveredAt: undefined });
    await pass(5);
    expect(await podOf(component, "m1")).toMatchObject({ ready: false });
    expect((await probe.leaderLease(component, abortable))?.holder).toBe("talos-chatops");
    await pass(1);
    expect((await probe.leaderLease(component, abortable))?.holder).toMatch(/^m2_/);
    await pass(5);
    expect(await podOf(component, "m1")).toMatchObject({ ready: true, restarts: 1, recoveredAt: expect.any(Number) });
  });

  it("gives each instance its turn, and takes no node out of service", async () => {
    const { probe, control, pass } = await start();
    const leaders = new Set<string | undefined>();
    for (let count = 0; count < 6; count += 1) {
      await control.startElection(component, abortable);
      await pass(17);
      leaders.add((await probe.leaderLease(component, abortable))?.holder.slice(0, 2));
    }
    expect([...leaders].toSorted()).toEqual(names);
  });

  it("starts although the leader writes at the same time", async () => {
    const { kubernetes, probe, control } = await start();
    kubernetes.addFault({ kind: "error", code: 409, times: 2, verbs: ["patch"] });
    await control.startElection(component, abortable);
    expect((await probe.leaderLease(component, abortable))?.holder).toBe("talos-chatops");
  });

  it("shows a flag that is fatal only for the leader", async () => {
    const { probe, control, pass, change, podOf } = await start();
    await change("m2", [{ kind: "KubeControllerManagerConfig", extraArgs: { "fails-as-leader": "true" } }]);
    for (const _ of ["m3", "m2"]) {
      expect(await podOf(component, "m2")).toMatchObject({ ready: true, restarts: 0 });
      await control.startElection(component, abortable);
      await pass(15);
    }
    expect((await probe.leaderLease(component, abortable))?.holder).toMatch(/^m2_/);

    await pass(16);
    expect(await podOf(component, "m2")).toMatchObject({ ready: true, restarts: 1 });
    expect((await probe.leaderLease(component, abortable))?.holder).toMatch(/^m1_/);
  });
});

it("API servers without the Node authorizer refuse kubelets, which fail when they get to one", async () => {
  const authorizers = (...types: string[]) => [
    { kind: "KubeAPIServerConfig" },
    ...types.map((type) => ({ kind: "KubeAuthorizerConfig", name: type.toLowerCase(), type })),
  ];
  const { cluster, probe, pass, change, observe } = await start(authorizers("Node", "RBAC"), {
    violations: ["control-planes-down"],
  });
  const kubelet = { user: "system:node:m1", group: "system:nodes", path: "/api/v1/nodes/m1" };
  const admits = (name: string) => probe.admits(nodeOf(cluster, name), kubelet, abortable);
  const countReady = async () => (await observe()).nodes.filter(({ ready }) => ready).length;

  for (const name of ["m2", "m3"]) await change(name, authorizers("RBAC"), 60);
  expect(await Promise.all(names.map(admits))).toEqual([true, false, false]);
  expect(await countReady()).toBe(3);

  await change("m1", authorizers("RBAC"), 1);
  expect(await admits("m1")).toBeUndefined();
  await pass(60);
  expect(await countReady()).toBe(0);
});

describe("a virtual IP", () => {
  const onLink = (link: string) => [
    { kind: "KubeClusterConfig", endpoint: "https://192.0.2.10:6443" },
    { kind: "Layer2VIPConfig", name: "192.0.2.10", link },
  ];
  const holders = ({ cluster }: Awaited<ReturnType<typeof start>>) =>
    cluster.nodes.filter(({ machine }) => machine.virtualAddresses.length > 0).map(({ name }) => name);

  it("moves to a node that has etcd and the link, until there is none", async () => {
    const scene = await start(onLink("eth0"));
    expect(holders(scene)).toEqual(["m1"]);
    await scene.change("m1", onLink("eno1"));
    expect(holders(scene)).toEqual(["m2"]);
    scene.cluster.node("m2").cutPower();
    await scene.pass(30);
    expect(holders(scene)).toEqual(["m3"]);
    expect(await scene.probe.reachesEndpoint(abortable)).toBe(true);

    await scene.change("m3", onLink("eno1"));
    expect(holders(scene)).toEqual([]);
    expect(await scene.probe.reachesEndpoint(abortable)).toBe(false);
  });

  it("stays with a node whose API server restarts", async () => {
    const { probe, pass, change } = await start(onLink("eth0"), { kubernetes: { timing: measuredTiming } });
    await change("m1", [...onLink("eth0"), { kind: "KubeAPIServerConfig", extraArgs: { v: "2" } }], 57);
    expect(await probe.reachesEndpoint(abortable)).toBe(false);
    await pass(10);
    expect(await probe.reachesEndpoint(abortable)).toBe(true);
  });
});

describe("a kubelet", () => {
  it("reports a pod's crash, but not a power cut", async () => {
    const { cluster, kubernetes, pass, podOf } = await start();
    cluster.node("m2").cutPower();
    cluster.node("m2").powerOn();
    await pass(90);
    const pod = await podOf("kube-proxy", "m2");
    expect(pod).toMatchObject({ ready: true, restarts: 1, recoveredAt: undefined, ownerName: "kube-proxy" });

    kubernetes.crashPod("kube-system", pod?.name ?? "");
    await pass(4);
    const now = cluster.clock.now().getTime();
    expect(await podOf("kube-proxy", "m2")).toMatchObject({ restarts: 2, recoveredAt: now, readyChangedAt: now });
  });

  it("runs no pods above its limit", async () => {
    const { change, podOf } = await start();
    await change("m2", [{ kind: "KubeletConfig", config: { maxPods: 3 } }]);
    expect(await podOf("kube-proxy", "m2")).toMatchObject({ ready: false });
    await change("m2", []);
    expect(await podOf("kube-proxy", "m2")).toMatchObject({ ready: true });
  });

  it("reports pressure", async () => {
    const { kubernetes, observe } = await start();
    kubernetes.setPressure("m2", ["DiskPressure"]);
    expect((await observe()).nodes.map(({ pressure }) => pressure)).toEqual([undefined, ["DiskPressure"], undefined]);
  });

  it("recreates the static pods at its step from 1.33 to 1.34", async () => {
    const kubelet = (version: string) => [{ kind: "KubeletConfig", image: `ghcr.io/siderolabs/kubelet:${version}` }];
    const { pass, change, podOf } = await start(kubelet("v1.33.4"));
    await change("m2", kubelet("v1.34.0"), 6);
    expect(await podOf("kube-scheduler", "m2")).toMatchObject({ ready: false });
    await pass(10);
    expect(await podOf("kube-scheduler", "m2")).toMatchObject({ ready: true, restarts: 0 });
  });

  it("counts its failed starts until it runs again", async () => {
    const { cluster, pass, change } = await start();
    const { nodes } = await connectNodes(cluster);
    const failedStarts = async () => {
      const reading = await nodes.observe(nodeOf(cluster, "m2"), abortable);
      return reading.kind === "read" && reading.facts.services.find(({ id }) => id === "kubelet")?.failedStarts;
    };

    await change("m2", [{ kind: "KubeletConfig", extraArgs: { "no-such-flag": "1" } }], 5);
    const before = Number((await failedStarts()) ?? 0);
    await pass(15);
    expect(await failedStarts()).toBe(before + 3);
    await change("m2", []);
    expect(await failedStarts()).toBeUndefined();
  });
});

it("starts no pod that needs the network while the CNI crashes, although the Node is Ready", async () => {
  const { cluster, kubernetes, pass, observe, podOf } = await start();
  const addPod = (name: string, hostNetwork = false) => {
    const spec = { nodeName: "m1", hostNetwork, containers: [{ name, image: "app:1" }] };
    kubernetes.apply({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec });
  };
  kubernetes.apply(cniAgent);
  addPod("old");
  kubernetes.settle();

  cluster.node("m1").machine.faults.set({ kind: "defect", part: "cni", version: "v1.14.0" });
  addPod("new");
  addPod("on-host", true);
  await pass(60);
  const { nodes, pods } = await observe();
  expect(nodes.map(({ ready }) => ready)).toEqual([true, true, true]);
  expect(pods.filter(({ ready }) => !ready)).toHaveLength(2);
  expect(await podOf("kube-flannel", "m1")).toMatchObject({ ready: false, trouble: "crashes" });
  expect(kubernetes.get("pods", "new", "default")).toMatchObject({
    status: { phase: "Pending", containerStatuses: [{ state: { waiting: { reason: "ContainerCreating" } } }] },
  });

  cluster.node("m1").machine.faults.repair();
  await pass(5);
  expect((await observe()).pods.filter(({ ready }) => !ready)).toEqual([]);
});

describe("a graceful reboot", () => {
  it("replaces the pods of DaemonSets", async () => {
    const { cluster, pass, podOf } = await start();
    const before = await podOf("kube-proxy", "m2");
    void cluster.node("m2").reboot();
    await pass(90);

    const after = await podOf("kube-proxy", "m2");
    expect(after).toMatchObject({ ready: true, restarts: 0 });
    expect(after?.name).not.toBe(before?.name);
  });

  it("can wait for the grace period of the API server", async () => {
    const { cluster, pass } = await start([], { timing: slowShutdown });
    const node = cluster.node("m2");
    void node.reboot();
    await pass(46);
    expect(node.machine).toMatchObject({ power: "on", apiUp: true });
    await pass(2);
    expect(node.machine.power).toBe("restarting");
  });

  it("ends with a Talos that is ready and has no fallback, before its API server runs", async () => {
    const { cluster, pass } = await start([], { kubernetes: { timing: measuredTiming } });
    const { machine } = cluster.node("m2");
    machine.writeMeta(metaTags.upgradeFallback, "A");
    void cluster.node("m2").reboot();
    await pass(31);
    expect(machine).toMatchObject({ stage: "running", ready: true, servesApi: false, isUp: false });
    expect(machine.meta.has(metaTags.upgradeFallback)).toBe(false);

    await pass(10);
    expect(machine.unmet).toMatchObject([{ name: "staticPods" }]);
    await pass(60);
    expect(machine.isUp).toBe(true);
  });
});
