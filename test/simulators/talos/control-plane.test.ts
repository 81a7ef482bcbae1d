import { describe, expect, it } from "vitest";
import { startNodePair } from "./start-node-pair.ts";

const podStatuses = ["k8s", "StaticPodStatuses.kubernetes.talos.dev"] as const;

describe("the only control plane node", () => {
  it("keeps its old mirror pod for a while after the API server is back", async () => {
    const { configure, pass, cluster } = await startNodePair({ role: "controlplane" });
    const mirrorVersion = () =>
      cluster.kubernetes.get("pods", "kube-apiserver-m1", "kube-system")?.metadata.annotations?.[
        "talos.dev/config-version"
      ];

    configure({ "cluster.apiServer.extraArgs.v": "2" });
    await pass(70);
    expect([cluster.kubernetes.canWrite, mirrorVersion()]).toEqual([true, "1"]);
    await pass(15);
    expect(mirrorVersion()).toBe("2");
  });

  it("has a scheduler that exits without an API server, and backs off for longer each time", async () => {
    const { node, pass, cluster } = await startNodePair({ role: "controlplane" });
    const readScheduler = () => cluster.kubernetes.get("pods", "kube-scheduler-m1", "kube-system")?.["status"];

    // It exits after 10, 30 and 60 seconds, and then waits for 40.
    await node.setFault({ kind: "defect", part: "api" });
    await pass(65);
    node.repair("defect");
    await pass(30);
    expect(readScheduler()).toMatchObject({ containerStatuses: [{ ready: false, restartCount: 2 }] });
    await pass(10);
    expect(readScheduler()).toMatchObject({ containerStatuses: [{ ready: true, restartCount: 3 }] });
  });

  it("gets no pod status after a boot until an API server answers", async () => {
    const { node, pass, read } = await startNodePair({ role: "controlplane" });
    await node.setFault({ kind: "defect", part: "kube-apiserver" });
    await pass(30);
    expect(Object.keys(await read(...podStatuses))).toHaveLength(3);

    void node.reboot();
    await pass(100);
    expect(await read(...podStatuses)).toEqual({});

    node.repair("defect");
    await pass(1);
    expect(Object.keys(await read(...podStatuses))).toHaveLength(3);
  });
});

describe("a crashing kubelet", () => {
  it("is started again every ten seconds", async () => {
    const { node, machine, pass } = await startNodePair();
    const readKubelet = () => machine.services.find(({ id }) => id === "kubelet");
    await node.setFault({ kind: "defect", part: "kubelet" });
    await pass(1);
    const firstMs = Number(readKubelet()?.since);

    await pass(20);
    expect(readKubelet()).toMatchObject({ state: "Waiting", healthy: false, since: new Date(firstMs + 20_000) });
  });

  it("passes its health check in between if it fails late", async () => {
    const { node, machine, pass } = await startNodePair();
    const healthAfter = async (seconds: number) => {
      await pass(seconds);
      return machine.services.find(({ id }) => id === "kubelet")?.healthy;
    };

    await node.setFault({ kind: "defect", part: "kubelet", afterMs: 5000 });
    expect([await healthAfter(7), await healthAfter(5), await healthAfter(5)]).toEqual([false, true, false]);
  });
});
