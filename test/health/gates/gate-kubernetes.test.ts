import { expect, test } from "vitest";
import { compareKubernetes } from "../../../src/diff/compare-kubernetes.ts";
import { compareRevisions } from "../../../src/diff/offline/compare-revisions.ts";
import { gateKubernetesChange } from "../../../src/health/gates/gate-kubernetes.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { codesOf, node, observedCluster, silentKubernetes } from "../../support/observed-cluster.ts";

/** The diff of talos-w01, whose kubelet is pinned to a version, or isn't pinned. */
function kubeletChange(from: string | undefined, to: string) {
  const revision = (version: string | undefined) => {
    const kubelet = version ? `{image: "ghcr.io/siderolabs/kubelet:${version}"}` : "{}";
    const config = parseMachineConfig(`machine: {kubelet: ${kubelet}}`, { file: "base.yaml" });
    return { node: node("talos-w01"), config, notes: [] };
  };
  const [live, desired] = [revision(from), revision(to)];
  const diff = { ...compareRevisions(desired, live), kubernetes: compareKubernetes(desired, live.config) };
  return new Map([["talos-w01", diff]]);
}

const cluster = observedCluster(["talos-m01", "talos-w01"], {
  kubernetesNodes: { "talos-m01": { kubeletVersion: "v1.34.2" } },
});
const refused = ["error kubernetes_change"];

test.each([
  { name: "another version", from: "v1.34.1", to: "v1.34.2", findings: refused },
  { name: "a pin of the running version", to: "v1.34.1", findings: [] },
  { name: "a pin of another node's version", to: "v1.34.2", findings: refused },
  { name: "a pin while Kubernetes is silent", to: "v1.34.1", kubernetes: silentKubernetes, findings: refused },
])("gateKubernetesChange() evaluates $name", ({ from, to, kubernetes = cluster.kubernetes, findings }) => {
  expect(codesOf(gateKubernetesChange({ ...cluster, kubernetes }, kubeletChange(from, to), {}))).toEqual(findings);
});

test("gateKubernetesChange() doesn't take the kubelet's version for that of the API server", () => {
  const revision = (text: string) => {
    const config = parseMachineConfig(`cluster: {apiServer: ${text}}`, { file: "base.yaml" });
    return { node: node("talos-m01"), config, notes: [] };
  };
  const [live, desired] = [revision("{}"), revision('{image: "registry.k8s.io/kube-apiserver:v1.34.2"}')];
  const diff = { ...compareRevisions(desired, live), kubernetes: compareKubernetes(desired, live.config) };

  expect(codesOf(gateKubernetesChange(cluster, new Map([["talos-m01", diff]]), {}))).toEqual(refused);
});
