import { describe, expect, test } from "vitest";
import { gateNodeHealth } from "../../../src/health/gates/gate-node-health.ts";
import type { ClusterObservation } from "../../../src/health/observation.ts";
import {
  type ClusterChanges,
  codesOf,
  type FactChanges,
  observedCluster,
  silentKubernetes,
} from "../../support/observed-cluster.ts";

const cluster = (changes: ClusterChanges) => observedCluster(["talos-m01"], changes);
const withFacts = (facts: FactChanges) => cluster({ facts: { "talos-m01": facts } });
const judge = (observation: ClusterObservation) => gateNodeHealth(observation.nodes, observation);
const noNodes = { kubernetes: { nodes: [] } };

describe("gateNodeHealth()", () => {
  test.each<[string, ClusterObservation]>([
    ["it is still booting", withFacts({ stage: "booting" })],
    ["Talos is not ready", withFacts({ ready: false })],
    ["kube-scheduler is absent", withFacts({ staticPods: [{ name: "kube-scheduler", state: "absent", restarts: 0 }] })],
    [
      "kube-apiserver isn't accepting connections",
      { ...withFacts({ reachesApi: false }), kubernetes: silentKubernetes },
    ],
    ["Kubernetes has no node talos-m01", cluster(noNodes)],
  ])("reports that %s", (reason, observation) => {
    expect(judge(observation)).toMatchObject([
      { code: "node_not_ready", severity: "error", evidence: [`talos-m01: ${reason}`] },
    ]);
  });

  test("accepts a kubelet that registers no Node", () => {
    expect(judge(cluster({ ...noNodes, facts: { "talos-m01": { kubernetesName: undefined } } }))).toEqual([]);
  });

  test("doesn't take a control plane node in maintenance mode for a new worker", () => {
    const observation = cluster({ ...noNodes, readings: { "talos-m01": { kind: "maintenance" } } });
    expect(codesOf(judge(observation))).toEqual(["error node_unreachable"]);
  });

  test("doesn't take a worker in maintenance mode for a new one while Kubernetes is unreadable", () => {
    const observation = observedCluster(["talos-w01"], { readings: { "talos-w01": { kind: "maintenance" } } });
    expect(codesOf(judge({ ...observation, kubernetes: silentKubernetes }))).toEqual(["error node_unreachable"]);
  });

  test("names the operation that left a cordon", () => {
    const cordon = { operation: "a1", at: "2026-01-02T03:04:05Z" };
    const observation = cluster({ kubernetesNodes: { "talos-m01": { unschedulable: true, cordon } } });
    expect(judge(observation)).toMatchObject([{ message: expect.stringContaining("by operation a1") }]);
  });
});
