import { describe, expect, test } from "vitest";
import type { InstallRecord } from "../../../src/diff/install-record.ts";
import { gateNode } from "../../../src/health/gates/gate-node.ts";
import { gateKubernetesVersion } from "../../../src/health/gates/gate-versions.ts";
import {
  type ClusterChanges,
  codesOf,
  type FactChanges,
  intent,
  nodeIntent,
  observedCluster,
  silent,
  silentKubernetes,
} from "../../support/observed-cluster.ts";
import { stagedUpgrade } from "../../support/staged-upgrade.ts";

const names = ["talos-m01", "talos-w01", "talos-w02"];
const [before, after] = ["v1.13.7", "v1.13.8"];

/** A node that runs `version`, and whose last install, in an earlier boot, went from one version to another. */
function installed(version: string, from: string, to: string, changes: Partial<InstallRecord> = {}): FactChanges {
  const install = { ...stagedUpgrade.install, version: to, previous: { version: from }, ...changes };
  return { version, bootId: "2", install };
}

function judge(name: string, version: string, changes: ClusterChanges, repairs: readonly string[] = []) {
  const planned = nodeIntent(name, { target: { version } });
  const findings = gateNode(observedCluster(names, changes), planned.node, { ...intent("sync", [planned]), repairs });
  return findings.filter(({ code }) => code.includes("version"));
}

describe("gateNode() before a downgrade", () => {
  const upgraded = installed(after, before, after, { isFromCommand: true });
  const beside = (other: FactChanges) => ({ facts: { "talos-w01": upgraded, "talos-w02": other } });
  const alone = (facts: FactChanges) => ({ facts: { "talos-w01": facts } });

  test.each<[string, ClusterChanges, string[]?]>([
    ["Git reverts its upgrade", alone(installed(after, before, after))],
    ["the upgrade's result is unknown", alone(installed(after, before, after, { state: "started" }))],
    ["the older version is already installed", alone(installed(after, after, before, { bootId: "2" }))],
    ["the upgrade has damaged the node", alone(upgraded), ["talos-w01"]],
    ["Talos has reverted another node", beside(installed(before, before, after))],
    ["another node was taken back", beside(installed(before, after, before))],
  ])("needs no consent if %s", (_, changes, repairs) => {
    expect(codesOf(judge("talos-w01", before, changes, repairs))).toEqual(["warning version_path"]);
  });

  test.each<[string, ClusterChanges, string[]?]>([
    ["a command's upgrade went well, and Git is behind", beside(upgraded)],
    ["Git goes back further than the last upgrade", alone(installed(after, "v1.13.6", after))],
    ["another tool has upgraded the node since", alone({ ...installed(after, before, after), version: "v1.13.9" })],
    ["the node came from another version", alone(installed(after, "v1.13.6", after, { state: "started" }))],
    ["the damaged node came from another version", beside(installed(after, "v1.13.6", after)), ["talos-w02"]],
    ["another node hasn't tried the upgrade", beside({ version: before })],
    ["another node has only staged it", beside(installed(before, before, after, { bootId: "2" }))],
    ["another node failed from another version", beside(installed("v1.13.6", "v1.13.6", after))],
    ["another node is unreachable", { ...alone(upgraded), readings: { "talos-w02": silent } }],
  ])("needs consent if %s", (_, changes, repairs) => {
    expect(judge("talos-w01", before, changes, repairs)).toMatchObject([{ severity: "error", consent: "downgrade" }]);
  });

  test("needs consent to undo a failed upgrade if etcd has converted its data", () => {
    const facts = { "talos-m01": installed("v1.11.5", "v1.10.7", "v1.11.5", { state: "started" }) };
    const kubernetesNodes = { "talos-m01": { kubeletVersion: "v1.33.1" } };

    expect(judge("talos-m01", "v1.10.7", { facts, kubernetesNodes })).toMatchObject([
      { severity: "error", consent: "downgrade", message: expect.stringContaining("etcd is too old") },
    ]);
  });
});

describe("gateNode() before an upgrade", () => {
  test("accepts no consent to skip a minor version", () => {
    const [finding] = judge("talos-w01", "v1.13.8", { facts: { "talos-w01": { version: "v1.11.5" } } });

    expect(finding).toMatchObject({ code: "version_path", severity: "error" });
    expect(finding?.consent).toBeUndefined();
  });

  test("looks only at the node's own Kubernetes components", () => {
    const kubernetesNodes = { "talos-w02": { kubeletVersion: "v1.24.0" } };
    expect(judge("talos-w01", "v1.13.9", { kubernetesNodes })).toEqual([]);
  });
});

test("gateKubernetesVersion() compares with Talos even if Kubernetes can't be read", () => {
  const observation = { ...observedCluster(names), kubernetes: silentKubernetes };

  expect(gateKubernetesVersion(observation, "v1.24.0")).toMatchObject([
    { severity: "error", message: expect.stringMatching(/does not support Kubernetes v1.24.0, it supports 1\./) },
  ]);
});
