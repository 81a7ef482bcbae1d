import { describe, expect, test } from "vitest";
import { isApiDown } from "../../src/health/api-outage.ts";
import { describeCluster } from "../../src/health/describe-cluster.ts";
import { gateNodeHealth } from "../../src/health/gates/gate-node-health.ts";
import { findSymptoms } from "../../src/health/node-conditions.ts";
import type { ClusterObservation, KubernetesPod, StaticPodFacts } from "../../src/health/observation.ts";
import { findUnhealthyNodes } from "../../src/health/repair.ts";
import { codesOf, type FactChanges, observedCluster, silentKubernetes } from "../support/observed-cluster.ts";

const mirror = (ready: boolean): KubernetesPod => ({
  ...{ namespace: "kube-system", name: "kube-apiserver-talos-m01", uid: "1", node: "talos-m01" },
  ...{ phase: "Running", ready, labels: {}, mirror: true, deleting: false, images: {} },
});

function cluster(state: StaticPodFacts["state"], pods?: readonly KubernetesPod[], changes: FactChanges = {}) {
  const facts = { staticPods: [{ name: "kube-apiserver", state, restarts: 0 } as const], ...changes };
  const observation = observedCluster(["talos-m01"], { facts: { "talos-m01": facts }, kubernetes: { pods } });
  return pods === undefined ? { ...observation, kubernetes: silentKubernetes } : observation;
}

describe("withMirrorPods()", () => {
  test.each<[string, ClusterObservation, string | undefined, boolean]>([
    ["a ready mirror pod", cluster("unknown", [mirror(true)]), undefined, false],
    ["a mirror pod that isn't ready", cluster("unknown", [mirror(false)]), "kube-apiserver is not ready", true],
    ["no mirror pod", cluster("unknown", []), "kube-apiserver is absent", true],
    ["a silent Kubernetes", cluster("unknown"), "the Kubernetes API is unreachable", false],
    ["an outdated mirror pod", cluster("not ready", [mirror(true)]), "kube-apiserver is not ready", true],
  ])("lets symptoms, damage and the report agree on %s", (_, observation, symptom, isDamaged) => {
    const symptoms = observation.nodes.flatMap((observed) => findSymptoms(observed, observation.kubernetes));
    const report = describeCluster(observation, { cluster: "main", findings: [], checks: 0 });

    expect(symptoms[0]?.text).toBe(symptom);
    expect(findUnhealthyNodes(observation)).toEqual(isDamaged ? ["talos-m01"] : []);
    expect(report.healthy).toBe(!isDamaged);
  });
});

test("gateNodeHealth() only warns that Talos can't read the kubelet", () => {
  const observation = cluster("unknown", [mirror(true)]);
  expect(codesOf(gateNodeHealth(observation.nodes, observation))).toEqual(["warning pod_status_unreadable"]);
});

test.each<[string, ClusterObservation, boolean]>([
  ["an unknown pod", cluster("unknown"), false],
  ["an unknown pod that KubePrism reaches", cluster("unknown", undefined, { reachesApi: true }), false],
  ["an unknown pod that KubePrism doesn't reach", cluster("unknown", undefined, { reachesApi: false }), true],
  ["a pod that isn't ready", cluster("not ready"), true],
  ["an absent pod", cluster("absent"), true],
])("isApiDown() evaluates %s", (_, observation, isDown) => {
  expect(isApiDown(observation)).toBe(isDown);
});
