import { expect, it, onTestFinished } from "vitest";
import { gateOperation } from "../../../src/health/gates/gate-operation.ts";
import type { KubernetesNode } from "../../../src/health/observation.ts";
import { prepareOperation } from "../../../src/operations/operate.ts";
import { type ClusterChanges, intent, node, observedCluster } from "../../support/observed-cluster.ts";
import { openOperator } from "../../support/open-operator.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

it("prepareOperation() refuses what Talos in a container can't do", async () => {
  const { talosconfig, nodes, kubernetes, ...cluster } = await startFreeCluster({
    nodes: [{ name: "m1", role: "controlplane", platform: "container" }],
  });
  const desired = "machine:\n  type: controlplane\n  env:\n    A: b\n";
  const place = { talosconfig, nodes, servers: kubernetes.servers, snapshots: await temporaryFolder(), desired };
  const { request, ports, close } = await openOperator(place, "laptop");
  onTestFinished(close);
  const { signal } = new AbortController();
  const codesOf = async (line: string) =>
    (await prepareOperation(request(`${line} --dry-run`), ports, { signal })).findings.map(({ code }) => code);
  const upgrade = "upgrade m1 --version v1.13.9";
  for (const line of [
    "reboot m1",
    "apply m1",
    "rollback m1",
    "shutdown m1",
    "reset m1",
    upgrade,
    `${upgrade} --stage`,
  ]) {
    expect(await codesOf(line), line).toContain("platform_unsupported");
  }
  for (const line of ["apply m1 --mode staged", "upgrade-k8s v1.36.9", "etcd snapshot"]) {
    expect(await codesOf(line), line).not.toContain("platform_unsupported");
  }
  await expect(ports.write.nodes.reboot(cluster.node("m1"), "default", { signal })).rejects.toMatchObject({
    code: "operation_refused",
  });
});

it.each<{ name: string; facts: ClusterChanges["facts"]; known: Partial<KubernetesNode> }>([
  { name: "name", facts: { "talos-w01": { hostname: "nas", kubernetesName: "nas" } }, known: { name: "nas" } },
  { name: "address in Kubernetes", facts: {}, known: { addresses: ["10.9.9.9"] } },
])("gateOperation() refuses to reset a node with another $name", ({ facts, known }) => {
  const observation = observedCluster(["talos-m01", "talos-w01"], { facts, kubernetesNodes: { "talos-w01": known } });
  expect(gateOperation(observation, intent("reset", ["talos-w01"]))).toMatchObject([{ code: "node_identity" }]);
  expect(gateOperation(observation, intent("reboot", ["talos-w01"]))).toEqual([]);
});

it("gateOperation() resets a node by its second address", () => {
  const known = { addresses: ["2001:db8::9", node("talos-w01").address] };
  const observation = observedCluster(["talos-m01", "talos-w01"], { kubernetesNodes: { "talos-w01": known } });
  expect(gateOperation(observation, intent("reset", ["talos-w01"]))).toEqual([]);
});
