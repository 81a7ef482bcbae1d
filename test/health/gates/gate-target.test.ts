import { describe, expect, test } from "vitest";
import { gateNode } from "../../../src/health/gates/gate-node.ts";
import type { NodeTarget } from "../../../src/health/intent.ts";
import { pod } from "../../support/fake-kubernetes.ts";
import {
  codesOf,
  type FactChanges,
  intent,
  node,
  nodeIntent,
  observedCluster,
  schematic,
  silentKubernetes,
} from "../../support/observed-cluster.ts";

const [same, other] = ["a".repeat(64), "b".repeat(64)];
const installer = (id: string, secure = "") => `factory.talos.dev/metal-installer${secure}/${id}:v1.13.9`;
const keeps = schematic("siderolabs/iscsi-tools", "siderolabs/util-linux-tools");
const three = ["talos-m01", "talos-m02", "talos-m03"];

function judge(target: NodeTarget, facts: FactChanges = {}, isAllowed = false, kubelet = "v1.34.1") {
  const apiServer = pod("kube-apiserver-talos-m01", {
    ...{ namespace: "kube-system", node: "talos-m01", mirror: true },
    images: { "kube-apiserver": `registry.k8s.io/kube-apiserver:${kubelet}` },
  });
  const observation = observedCluster(three, {
    facts: { "talos-m01": facts },
    kubernetesNodes: { "talos-m01": { kubeletVersion: kubelet } },
    kubernetes: { pods: [apiServer] },
  });
  const planned = nodeIntent("talos-m01", { target });
  const findings = gateNode(
    observation,
    node("talos-m01"),
    intent("upgrade", [planned], { allow: isAllowed ? ["extensions"] : [] }),
  );
  return findings.map(({ code, severity }) => `${severity} ${code}`);
}

describe("gateNode() with a target", () => {
  test.each<[string, NodeTarget, FactChanges, readonly string[]]>([
    ["a patch version up", { version: "v1.13.9", image: installer(same), schematicId: same }, {}, []],
    ["a minor version up", { version: "v1.14.0" }, {}, []],
    ["two minor versions up", { version: "v1.15.0" }, {}, ["error version_path"]],
    ["a patch version down", { version: "v1.13.7" }, {}, ["error version_path"]],
    ["two minor versions down", { version: "v1.11.0" }, {}, ["error version_path"]],
    ["an invalid version", { version: "latest" }, {}, ["error version_path"]],
    ["the version that runs", { version: "v1.13.8" }, {}, []],
    ["another schematic with its extensions", { schematicId: other, schematic: keeps }, {}, []],
    [
      "another schematic without",
      { schematicId: other, schematic: schematic() },
      {},
      ["error schematic_drops_extensions"],
    ],
    ["another schematic that nobody tells", { schematicId: other }, {}, ["error schematic_drops_extensions"]],
    [
      "an image that isn't from a factory",
      { image: "ghcr.io/siderolabs/installer:v1.13.9" },
      {},
      ["error schematic_drops_extensions"],
    ],
    [
      "an image that isn't from a factory, on a node without extensions",
      { image: "ghcr.io/siderolabs/installer:v1.13.9" },
      { extensions: [] },
      [],
    ],
    [
      "an extension that was renamed",
      { schematicId: other, schematic: schematic("siderolabs/i915") },
      { schematic: schematic("siderolabs/i915-ucode"), extensions: [{ name: "i915-ucode", version: "1" }] },
      [],
    ],
    [
      "secure boot lost",
      { image: installer(same), schematicId: same },
      { secureBoot: true },
      ["error secure_boot_installer"],
    ],
    ["secure boot kept", { image: installer(same, "-secureboot"), schematicId: same }, { secureBoot: true }, []],
    [
      "a secure-boot installer on a node without secure boot",
      { image: installer(same, "-secureboot"), schematicId: same },
      {},
      ["error secure_boot_installer"],
    ],
  ])("%s", (_, target, facts, expected) => {
    expect(judge(target, facts)).toEqual(expected);
  });

  test("only warns about a lost extension with --allow extensions", () => {
    expect(judge({ schematicId: other, schematic: schematic() }, {}, true)).toEqual([
      "warning schematic_drops_extensions",
    ]);
  });

  test("compares extension names if the booted schematic is unknown", () => {
    // An invalid schematic counts as unknown.
    const facts: FactChanges = { schematic: "unknown: field" };
    expect(judge({ schematicId: other, schematic: keeps }, facts)).toEqual([]);
    expect(judge({ schematicId: other, schematic: schematic("siderolabs/other") }, facts)).toEqual([
      "error schematic_drops_extensions",
    ]);
  });

  test("refuses a Talos version that doesn't support the node's Kubernetes components", () => {
    expect(judge({ version: "v1.14.0" }, {}, false, "v1.31.5")).toEqual(["error kubernetes_version"]);
  });
});

test("gateNode() checks the upgrade path while Kubernetes is silent", () => {
  const observation = { ...observedCluster(three), kubernetes: silentKubernetes };
  const planned = nodeIntent("talos-m01", { target: { version: "v1.12.6" } });

  expect(codesOf(gateNode(observation, planned.node, intent("upgrade", [planned])))).toContain("error version_path");
});
