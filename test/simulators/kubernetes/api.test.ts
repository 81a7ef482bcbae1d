import { PatchStrategy, setHeaderOptions } from "@kubernetes/client-node";
import { describe, expect, it } from "vitest";
import { connectClient, refusalOf } from "../../support/kubernetes-client.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";

const configMap = (name: string, data: Record<string, string> = {}, labels: Record<string, string> = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace: "default", labels },
  data,
});

async function start() {
  const { kubernetes } = await startKubernetes();
  return { kubernetes, ...connectClient(kubernetes) };
}

describe("a simulated API server", () => {
  it("shows nodes as the kubelets registered them", async () => {
    const { core } = await start();
    const { items } = await core.listNode();
    expect(items.map(({ metadata }) => metadata?.name)).toEqual([
      "talos-m01",
      "talos-m02",
      "talos-m03",
      "talos-w01",
      "talos-w02",
    ]);
    expect(items[0]?.status?.nodeInfo?.kubeletVersion).toBe("v1.34.1");
    expect(items[0]?.status?.conditions?.find(({ type }) => type === "Ready")?.status).toBe("True");
  });

  it("shares its state across all control plane nodes", async () => {
    const { kubernetes, core } = await start();
    await core.createNamespacedConfigMap({ namespace: "default", body: configMap("shared", { a: "1" }) });
    const other = connectClient(kubernetes, kubernetes.kubeconfig({ server: kubernetes.servers[2] ?? "" }));
    const read = await other.core.readNamespacedConfigMap({ namespace: "default", name: "shared" });
    expect(read.data).toEqual({ a: "1" });
  });

  it("reports its version", async () => {
    const { version } = await start();
    expect((await version.getCode()).gitVersion).toBe("v1.34.1");
  });

  it("selects pods by node", async () => {
    const { core } = await start();
    const { items } = await core.listPodForAllNamespaces({ fieldSelector: "spec.nodeName=talos-m01" });
    expect(items.map(({ metadata }) => metadata?.name)).toContain("kube-apiserver-talos-m01");
    expect(new Set(items.map(({ spec }) => spec?.nodeName))).toEqual(new Set(["talos-m01"]));
  });
});

describe("PATCH", () => {
  const options = (strategy: PatchStrategy) => setHeaderOptions("Content-Type", strategy);

  it.each([
    {
      strategy: PatchStrategy.MergePatch,
      body: { metadata: { annotations: { a: "1" } }, spec: { unschedulable: true } },
    },
    {
      strategy: PatchStrategy.StrategicMergePatch,
      body: { metadata: { annotations: { a: "1" } }, spec: { unschedulable: true } },
    },
    {
      strategy: PatchStrategy.JsonPatch,
      body: [
        { op: "add", path: "/metadata/annotations/a", value: "1" },
        { op: "add", path: "/spec/unschedulable", value: true },
      ],
    },
  ])("cordons by $strategy", async ({ strategy, body }) => {
    const { core } = await start();
    await core.patchNode({ name: "talos-w01", body }, options(strategy));
    const node = await core.readNode({ name: "talos-w01" });
    expect(node.spec?.unschedulable).toBe(true);
    expect(node.metadata?.annotations?.["a"]).toBe("1");
    expect(node.spec?.taints?.map(({ key }) => key)).toEqual(["node.kubernetes.io/unschedulable"]);
  });

  it("merges taints by key in a strategic merge patch", async () => {
    const { core } = await start();
    const patch = (taints: readonly object[]) =>
      core.patchNode({ name: "talos-m01", body: { spec: { taints } } }, options(PatchStrategy.StrategicMergePatch));
    await patch([{ key: "busy", effect: "NoSchedule" }]);
    const node = await patch([{ key: "node-role.kubernetes.io/control-plane", $patch: "delete" }]);
    expect(node.spec?.taints?.map(({ key }) => key)).toEqual(["busy"]);
  });

  it("refuses a JSON patch whose test fails, and changes nothing", async () => {
    const { core } = await start();
    const body = [
      { op: "add", path: "/spec/unschedulable", value: true },
      { op: "test", path: "/metadata/name", value: "another" },
    ];
    const call = core.patchNode({ name: "talos-w01", body }, options(PatchStrategy.JsonPatch));
    expect(await refusalOf(call)).toMatchObject({ code: 422, reason: "Invalid" });
    expect((await core.readNode({ name: "talos-w01" })).spec?.unschedulable).toBeUndefined();
  });
});
