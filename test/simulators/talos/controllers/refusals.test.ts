import { describe, expect, it } from "vitest";
import { startNodePair } from "../start-node-pair.ts";

const typo = { "machine.kubelet.extraConfig.maxPod": 200 };
const managedFlag = { "cluster.apiServer.extraArgs.tls-cert-file": "/x" };
const kubeletSpecs = ["k8s", "KubeletSpecs.kubernetes.talos.dev"] as const;
const staticPods = ["k8s", "StaticPods.kubernetes.talos.dev"] as const;

describe("a controller that refuses a config", () => {
  it.each([
    { values: typo, controller: "k8s.KubeletSpecController", error: 'strict decoding error: unknown field "maxPod"' },
    {
      values: { "machine.kubelet.extraConfig.maxPods": "200" },
      controller: "k8s.KubeletSpecController",
      error: "unrecognized type: int32",
    },
    {
      values: { "machine.kubelet.extraArgs.cert-dir": "/x" },
      controller: "k8s.KubeletSpecController",
      error: 'error merging arguments: extra arg "cert-dir" is not allowed',
    },
    {
      values: managedFlag,
      controller: "k8s.ControlPlaneStaticPodController",
      error: 'for "APIServerConfigs.kubernetes.talos.dev": extra arg "tls-cert-file"',
    },
    {
      values: { "cluster.controllerManager.extraArgs.root-ca-file": "/x" },
      controller: "k8s.ControlPlaneStaticPodController",
      error: "root-ca-file",
    },
    {
      version: "v1.14.0",
      values: { "cluster.apiServer.extraArgs.tls-min-version": "x" },
      controller: "k8s.ControlPlaneAPIServerFinalController",
      error: "tls-min-version",
    },
    {
      version: "v1.14.0",
      values: { "cluster.scheduler.extraArgs.config": "/x" },
      controller: "k8s.ControlPlaneSchedulerFinalController",
      error: "final kube-scheduler args",
    },
    {
      values: { "cluster.apiServer.auditPolicy": { rules: [{ levl: "None" }] } },
      controller: "k8s.RenderConfigsStaticPodController",
      error: 'unknown field "rules[0].levl"',
    },
    {
      values: { "machine.sysctls": { "net.no_such": "1" } },
      controller: "runtime.KernelParamSpecController",
      error: "open /proc/sys/net/no_such: no such file",
    },
    {
      values: { "machine.kernel.modules": [{ name: "no-such" }] },
      controller: "runtime.KernelModuleSpecController",
      error: 'error loading module "no-such"',
    },
    {
      values: { "cluster.extraManifests": ["https://example.com/no-such"] },
      controller: "k8s.ExtraManifestController",
      error: "error downloading",
    },
  ])("logs $error, and leaves the machine ready", async ({ version = "v1.13.8", values, controller, error }) => {
    const { configure, pass, readFailures, machine } = await startNodePair({ role: "controlplane", version });

    configure(values);
    await pass(5);

    expect((await readFailures()).at(-1)).toMatchObject({ controller, error: expect.stringContaining(error) });
    expect(machine.isUp).toBe(true);
  });

  it("logs in Talos' format, after the config's update", async () => {
    const { configure, pass, read, readLog } = await startNodePair();
    configure({ "machine.kernel.modules": [{ name: "no-such" }] });
    await pass(1);

    const fields = '"component": "controller-runtime", "controller": "runtime.KernelModuleSpecController"';
    const lines = await readLog(3);
    expect(lines.map((line) => line.slice(line.indexOf(" ") + 1))).toEqual([
      `\x1b[35mDEBUG\x1b[0m controller starting {${fields}}`,
      `\x1b[31mERROR\x1b[0m controller failed {${fields}, "error": "error loading module \\"no-such\\": module not found"}`,
      `\x1b[35mDEBUG\x1b[0m restarting controller in 750ms {${fields}}`,
    ]);
    const { v1alpha1 } = await read("config", "MachineConfigs.config.talos.dev");
    expect(Date.parse(lines[0]?.split(" ")[0] ?? "")).toBeGreaterThan(v1alpha1?.updatedMs ?? Number.NaN);
  });

  it("ignores a good config until its retry, and then forgets its back-off", async () => {
    const { configure, pass, read, readLog } = await startNodePair();
    configure(typo);
    await pass(135);
    expect((await readLog(1))[0]).toContain("restarting controller in 1m0s");

    configure({ "machine.kubelet.extraConfig.maxPods": 200 });
    await pass(45);
    expect((await read(...kubeletSpecs))["kubelet"]?.version).toBe("1");
    await pass(15);
    expect((await read(...kubeletSpecs))["kubelet"]).toMatchObject({
      version: "2",
      spec: { config: { maxPods: 200 } },
    });

    configure(typo);
    expect((await readLog(1))[0]).toContain("restarting controller in 500ms");
  });

  it("keeps the kubelet from starting after a reboot, until a good config comes", async () => {
    const { configure, pass, node, machine } = await startNodePair();
    configure(typo);
    void node.reboot();
    await pass(200);
    expect(machine.stage).toBe("booting");
    expect(machine.services.find(({ id }) => id === "kubelet")?.state).toBe("Initialized");

    configure({});
    await pass(80);
    expect(machine.isUp).toBe(true);
  });

  it("leaves no static pods after a reboot, until a good config comes", async () => {
    const { configure, pass, read, readLog, node, cluster } = await startNodePair({ role: "controlplane" });
    configure({ "machine.sysctls": { no_such: "1" } });
    configure(managedFlag);
    void node.reboot();
    await pass(200);
    expect(await read(...staticPods)).toEqual({});
    expect(cluster.kubernetes.canWrite).toBe(false);
    expect((await readLog()).join()).not.toContain("no_such");

    configure({});
    await pass(80);
    expect(Object.keys(await read(...staticPods))).toHaveLength(3);
    expect(cluster.kubernetes.canWrite).toBe(true);
  });

  it.each([
    { values: { "machine.nodeTaints.gpu": "NoSchedule" }, error: "is not allowed to modify taints" },
    {
      values: { "machine.nodeLabels": { "node-role.kubernetes.io/worker": "" } },
      error: "is not allowed to modify labels",
    },
  ])("applies nothing to the Node of a worker that $error", async ({ values, error }) => {
    const { configure, pass, readFailures, cluster } = await startNodePair();

    configure({ ...values, "machine.nodeAnnotations.rack": "7" });
    await pass(9);
    expect(await readFailures()).toEqual([]);
    await pass(2);

    expect(await readFailures()).toMatchObject([
      { controller: "k8s.NodeApplyController", error: expect.stringContaining(error) },
    ]);
    expect(cluster.kubernetes.get("nodes", "w1")?.metadata.annotations).not.toHaveProperty("rack");
  });
});
