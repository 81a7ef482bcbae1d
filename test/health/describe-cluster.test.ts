import { describe, expect, test } from "vitest";
import { describeCluster } from "../../src/health/describe-cluster.ts";
import { publicTokens } from "../../src/health/observe-cluster.ts";
import { observedCluster, silent } from "../support/observed-cluster.ts";

const names = ["talos-m01", "talos-m02", "talos-m03", "talos-w01"];
const nothing = { cluster: "home", findings: [], checks: 0 };

describe("describeCluster()", () => {
  test("reports the selected nodes, and all of etcd", () => {
    const { nodes, etcd, healthy } = describeCluster(observedCluster(names), {
      ...nothing,
      chosen: new Set(["talos-w01"]),
    });
    expect(nodes.map(({ name }) => name)).toEqual(["talos-w01"]);
    expect(etcd).toMatchObject({ healthy: 3, quorum: 2 });
    expect(healthy).toBe(true);
  });

  test("is unhealthy with an unhealthy selected node or an error", () => {
    const observation = observedCluster(names, { readings: { "talos-w01": silent } });
    expect(describeCluster(observation, nothing).healthy).toBe(false);
    expect(describeCluster(observation, { ...nothing, chosen: new Set(["talos-m01"]) }).healthy).toBe(true);
    const refusal = { code: "etcd_alarm", severity: "error", message: "…", evidence: [] } as const;
    expect(describeCluster(observedCluster(names), { ...nothing, findings: [refusal] }).healthy).toBe(false);
    expect(
      describeCluster(observedCluster(names), { ...nothing, findings: [{ ...refusal, severity: "warning" }] }).healthy,
    ).toBe(true);
  });

  test("counts a node with another version as healthy", () => {
    const targets = new Map(names.map((name) => [name, { version: "v1.13.9" }]));
    const { nodes, healthy } = describeCluster(observedCluster(names), { ...nothing, targets });
    expect(new Set(nodes.map(({ state }) => state))).toEqual(new Set(["running-old"]));
    expect(healthy).toBe(true);
  });
});

describe("publicTokens()", () => {
  test("returns only Kubernetes names and schematic ids", () => {
    const observation = observedCluster(["talos-m01"], {
      kubernetes: {
        pods: [],
        budgets: [],
        nodes: [
          {
            ...{ name: "Not A Name", controlPlane: false, ready: true, unschedulable: true, kubeletVersion: "v1.34.1" },
            addresses: [],
            cordon: { operation: "20261123-upgrade", at: "x" },
          },
        ],
      },
    });
    expect(publicTokens(observation, [{ schematicId: "b".repeat(64) }])).toEqual([
      "a".repeat(64),
      "b".repeat(64),
      "talos-m01",
      "20261123-upgrade",
    ]);
  });
});
