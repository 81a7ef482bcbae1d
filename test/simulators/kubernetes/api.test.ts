import { describe, expect, it } from "vitest";
import { nameSuffix } from "../../../simulators/kubernetes/api/api-state.ts";
import { connectClient } from "../../support/kubernetes-client.ts";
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

it("nameSuffix() doesn't repeat itself, as a random suffix would among this many pods", () => {
  const suffixes = Array.from({ length: 30_000 }, nameSuffix);
  expect(new Set(suffixes).size).toBe(suffixes.length);
});
