import { describe, expect, test } from "vitest";
import { gateCluster } from "../../src/health/gates/gate-cluster.ts";
import { gateOperation } from "../../src/health/gates/gate-operation.ts";
import type { KubernetesPod } from "../../src/health/observation.ts";
import { lowestVersion } from "../../src/operations/upgrade-kubernetes/plan-kubernetes.ts";
import { renderHealthTerminal, renderStatusTerminal } from "../../src/report/health/render-health-terminal.ts";
import { statusJson } from "../../src/report/health/status-json.ts";
import { report } from "../report/health/cluster-cases.ts";
import { pod } from "../support/fake-kubernetes.ts";
import { intent, nodeIntent, observedCluster } from "../support/observed-cluster.ts";

const staticPod = (component: string, minor: number, node = "talos-m02") =>
  pod(`${component}-${node}`, {
    ...{ namespace: "kube-system", node, mirror: true, owner: "Node", labels: { "k8s-app": component } },
    images: { [component]: `registry.k8s.io/${component}:v1.${minor}.1` },
  });
const apiServer = staticPod("kube-apiserver", 34, "talos-m01");

const clusterWith = (pods: readonly KubernetesPod[] = [], kubeletVersion = "v1.34.1") =>
  observedCluster(["talos-m01", "talos-m02", "talos-m03", "talos-w01"], {
    kubernetes: { pods: [apiServer, ...pods] },
    kubernetesNodes: { "talos-w01": { kubeletVersion } },
  });

describe("gateCluster() version skew", () => {
  test.each([
    { name: "a newer kubelet", kubelet: "v1.35.0", nodes: ["talos-w01"] },
    { name: "a kubelet with a newer patch", kubelet: "v1.34.9", nodes: [] },
    { name: "a kubelet 3 behind", kubelet: "v1.31.0", nodes: [] },
    { name: "a kubelet 4 behind", kubelet: "v1.30.0", nodes: ["talos-w01"] },
    { name: "API servers 1 apart", pods: [staticPod("kube-apiserver", 35)], nodes: [] },
    { name: "API servers 2 apart", pods: [staticPod("kube-apiserver", 36)], nodes: ["talos-m01"] },
    {
      name: "a kubelet newer than one API server",
      pods: [staticPod("kube-apiserver", 35)],
      kubelet: "v1.35.0",
      nodes: ["talos-w01"],
    },
    { name: "a scheduler 1 behind", pods: [staticPod("kube-scheduler", 33)], nodes: [] },
    { name: "a scheduler 2 behind", pods: [staticPod("kube-scheduler", 32)], nodes: ["talos-m02"] },
    { name: "a newer controller manager", pods: [staticPod("kube-controller-manager", 35)], nodes: ["talos-m02"] },
  ])("$name", ({ pods, kubelet, nodes }) => {
    expect(gateCluster(clusterWith(pods, kubelet))).toMatchObject(
      nodes.map((node) => ({ code: "kubernetes_skew", node })),
    );
  });

  test("shows in status and health", () => {
    const skewed = report(clusterWith([], "v1.35.0"));
    const plain = { color: false, width: 120 };
    expect(statusJson(skewed).healthy).toBe(false);
    expect(renderStatusTerminal(skewed, plain)).toMatch(/talos-w01 +worker +version skew/);
    expect(renderStatusTerminal(skewed, plain)).toContain("kubelet v1.35.0 is newer than kube-apiserver v1.34.1");
    expect(renderHealthTerminal(skewed, plain)).toMatch(/bad +nodes.*bad +Kubernetes/s);
  });
});

test.each([
  { name: "from a Deployment", changes: { mirror: false, owner: "ReplicaSet" } },
  { name: "as a static pod", changes: { name: "gpu-scheduler-talos-m02" } },
  { name: "in another namespace", changes: { namespace: "storage" } },
])("version gates ignore a second scheduler $name", ({ changes }) => {
  const other = { ...staticPod("kube-scheduler", 26), ...changes };
  const upgrade = intent("upgrade", [nodeIntent("talos-m02", { target: { version: "v1.13.9" } })]);
  expect(gateCluster(clusterWith([other]))).toEqual([]);
  expect(gateOperation(clusterWith([other]), upgrade)).toEqual([]);
  expect(lowestVersion({ pods: [apiServer, other] })).toBe("v1.34.1");
});
