import { describe, expect, it } from "vitest";
import { startNodePair } from "../start-node-pair.ts";

const services = ["runtime", "Services.v1alpha1.talos.dev"] as const;
const podStatuses = ["k8s", "StaticPodStatuses.kubernetes.talos.dev"] as const;

describe("the controllers of a simulated machine", () => {
  it("stamp the config, the kubelet's spec and its start with the time of the change", async () => {
    const { configure, pass, read, clock } = await startNodePair();
    const startMs = clock.now().getTime();

    configure({ "machine.kubelet.extraArgs.v": "2" });
    await pass(100);

    const secondsTo = (ms = 0) => Math.floor((ms - startMs) / 1000);
    expect(secondsTo((await read("config", "MachineConfigs.config.talos.dev"))["v1alpha1"]?.updatedMs)).toBe(0);
    expect(secondsTo((await read("k8s", "KubeletSpecs.kubernetes.talos.dev"))["kubelet"]?.updatedMs)).toBe(0);
    expect(secondsTo((await read(...services))["kubelet"]?.createdMs)).toBe(4);
  });

  it("keep a removed MTU until the next boot", async () => {
    const { configure, read, pass, node } = await startNodePair();
    const readMtu = async () => (await read("network", "LinkStatuses.net.talos.dev"))["eth0"]?.spec.mtu;

    configure({}, { kind: "LinkConfig", name: "eth0", mtu: 9000 });
    configure({});
    expect(await readMtu()).toBe(9000);

    void node.reboot();
    await pass(60);
    expect(await readMtu()).toBe(1500);
  });

  it("keep the node's IP if no address is in the valid subnets", async () => {
    const { configure, read, node } = await startNodePair();
    configure({ "machine.kubelet.nodeIP.validSubnets": ["203.0.113.0/24"] });

    expect((await read("k8s", "NodeIPConfigs.kubernetes.talos.dev"))["kubelet"]?.spec.validSubnets).toEqual([
      "203.0.113.0/24",
    ]);
    expect((await read("k8s", "NodeIPs.kubernetes.talos.dev"))["kubelet"]?.spec.addresses).toEqual([node.address]);
  });

  it.each(["v1.13.8", "v1.14.0"])("restart the API server of %s for a change to the scheduler", async (version) => {
    const { configure, pass, cluster, readFailures, readLog } = await startNodePair({
      role: "controlplane",
      version,
    });

    configure({ "cluster.scheduler.extraArgs.v": "1" });
    await pass(1);
    expect(cluster.kubernetes.canWrite).toBe(false);
    await pass(200);

    expect(cluster.kubernetes.get("pods", "kube-apiserver-m1", "kube-system")?.metadata.annotations).toMatchObject({
      "talos.dev/config-version": "1",
      "talos.dev/config-file-version": "1112",
    });
    expect((await readFailures()).at(-1)?.error).toContain("connection refused");
    expect((await readLog(1))[0]).toMatch(/controller starting.*NodeApplyController/);
  });

  it("run the user's static pods, unless they have no containers", async () => {
    const { configure, read } = await startNodePair({ role: "controlplane" });
    const web = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "nginx" }] } };
    configure({ "machine.pods": [web, { metadata: { name: "empty", namespace: "a" } }] });

    const statuses = Object.entries(await read(...podStatuses)).filter(([id]) => !id.startsWith("kube-system/"));
    expect(statuses).toMatchObject([["default/web-m1", { spec: { phase: "Running" } }]]);
  });

  it("write the manifests of a worker's static pods, but no statuses", async () => {
    const { configure, read } = await startNodePair();
    const web = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "nginx" }] } };
    configure({ "machine.pods": [web, { metadata: { name: "empty", namespace: "a" } }] });

    expect(Object.keys(await read("k8s", "StaticPods.kubernetes.talos.dev"))).toEqual(["a-empty", "default-web"]);
    expect(await read(...podStatuses)).toEqual({});
  });

  it("add labels, annotations and taints to the Node, and remove them again", async () => {
    const { configure, cluster } = await startNodePair({ role: "controlplane" });
    const readNode = () => cluster.kubernetes.get("nodes", "m1");
    const before = readNode();

    configure({
      "machine.nodeLabels.a": "1",
      "machine.nodeAnnotations.b": "2",
      "machine.nodeTaints.c": "3:NoSchedule",
    });
    expect(readNode()).toMatchObject({
      metadata: { labels: { a: "1" }, annotations: { b: "2", "talos.dev/owned-annotations": '["b"]' } },
      spec: { taints: expect.arrayContaining([{ key: "c", value: "3", effect: "NoSchedule" }]) },
    });

    configure({});
    expect(readNode()?.metadata.labels).toEqual(before?.metadata.labels);
    expect(readNode()?.metadata.annotations).toEqual(before?.metadata.annotations);
    expect(readNode()?.["spec"]).toEqual(before?.["spec"]);
  });

  it("set the sysctls that exist", async () => {
    const { configure, read } = await startNodePair();
    configure({ "machine.sysctls": { "vm.swappiness": 7, no_such: 1 } });

    const statuses = await read("runtime", "KernelParamStatuses.runtime.talos.dev");
    expect(Object.entries(statuses)).toMatchObject([["proc.sys.vm.swappiness", { spec: { current: "7" } }]]);
  });

  it("configure the links that exist, and don't fail for the others", async () => {
    const { configure, read, readFailures } = await startNodePair({ address: "192.0.2.7" });
    const routes = [{ network: "0.0.0.0/0", gateway: "10.0.0.1" }];
    configure(
      {
        "machine.network.interfaces": [
          { interface: "eth1", routes, vlans: [{ vlanId: 5, addresses: ["10.5.0.2/24"] }] },
        ],
      },
      { kind: "LinkAliasConfig", name: "uplink", selector: { match: "true" } },
      { kind: "LinkConfig", name: "uplink", mtu: 9000 },
      { kind: "LinkConfig", name: "no-such", addresses: [{ address: "10.9.0.2/24" }] },
    );

    const idsOf = async (type: string) => Object.keys(await read("network", `${type}.net.talos.dev`));
    expect((await read("network", "LinkStatuses.net.talos.dev"))["eth0"]?.spec).toMatchObject({
      alias: "uplink",
      mtu: 9000,
    });
    expect(await idsOf("LinkSpecs")).toEqual(["eth0", "eth1", "eth1.5", "no-such"]);
    expect(await idsOf("LinkStatuses")).toEqual(["eth0", "eth1", "eth1.5"]);
    expect(await idsOf("AddressSpecs")).toContain("no-such/10.9.0.2/24");
    expect(await idsOf("AddressStatuses")).toEqual(["eth0/192.0.2.7/24", "eth1.5/10.5.0.2/24"]);
    expect(await idsOf("RouteStatuses")).toEqual(["inet4/10.0.0.1//1024"]);
    expect(await readFailures()).toEqual([]);
  });

  it.each([
    { match: "system_disk", status: { phase: "ready" } },
    {
      match: 'disk.model == "no-such"',
      status: { phase: "failed", errorMessage: "no disks matched selector for volume" },
    },
  ])("report a user volume on $match", async ({ match, status }) => {
    const { configure, read } = await startNodePair();
    configure({}, { kind: "UserVolumeConfig", name: "data", provisioning: { diskSelector: { match } } });

    expect((await read("runtime", "VolumeStatuses.block.talos.dev"))["u-data"]?.spec).toMatchObject(status);
  });

  it("restart an extension's service only when its config changes", async () => {
    const { configure, read } = await startNodePair({ extensions: [{ name: "nut", version: "1" }] });
    const startWith = async (environment: readonly string[]) => {
      configure({}, { kind: "ExtensionServiceConfig", name: "nut", environment });
      return (await read(...services))["ext-nut"]?.createdMs ?? Number.NaN;
    };

    const firstMs = await startWith(["A=1"]);
    expect(await startWith(["A=1"])).toBe(firstMs);
    expect(await startWith(["A=2"])).toBeGreaterThan(firstMs);
    expect((await read("runtime", "ExtensionServiceConfigStatuses.runtime.talos.dev"))["nut"]?.spec).toEqual({
      specVersion: "2",
    });
  });

  it("apply the extra manifests that they can download", async () => {
    const { configure, read } = await startNodePair({ role: "controlplane" });
    configure({ "cluster.extraManifests": ["https://example.com/a", "https://example.com/no-such"] });

    const { manifests } = await read("controlplane", "ManifestStatuses.kubernetes.talos.dev");
    expect(manifests?.spec.manifestsApplied.at(-1)).toBe("99-https://example.com/a");
  });
});
