import { expect, test } from "vitest";
import { gateNode } from "../../../src/health/gates/gate-node.ts";
import { type ClusterChanges, etcdFacts, intent, node, observedCluster } from "../../support/observed-cluster.ts";

const three = ["talos-m01", "talos-m02", "talos-m03"];
const named = (hostname: string) => ({ facts: { "talos-m01": { hostname, kubernetesName: hostname } } });
const knownAt = (...addresses: string[]) => ({ kubernetesNodes: { "talos-m01": { addresses } } });
const twin = { hostname: "nas", etcd: etcdFacts("talos-m02", three) };

test.each<["reboot" | "reset", string, ClusterChanges, string?]>([
  ["reboot", "another node's name", named("talos-m02"), "is talos-m02"],
  ["reset", "another node's name", named("talos-m02"), "is talos-m02"],
  ["reboot", "another node's etcd member", { facts: { "talos-m01": twin } }, "is the same machine as at 10.0.0.2"],
  ["reboot", "an unknown name", named("nas")],
  ["reset", "an unknown name", named("nas"), "is named nas"],
  ["reset", "another address in Kubernetes", knownAt("10.9.9.9"), "has the address 10.9.9.9"],
  ["reset", "no address in Kubernetes", knownAt()],
  ["reset", "its own name and address", {}],
])("gateNode() evaluates a %s of a machine with %s", (command, _, changes, problem) => {
  const findings = gateNode(observedCluster(three, changes), node("talos-m01"), intent(command, ["talos-m01"]));

  const expected = [problem ?? []]
    .flat()
    .map((text) => ({ severity: "error", message: expect.stringContaining(text) }));
  expect(findings.filter(({ code }) => code === "node_identity")).toMatchObject(expected);
});
