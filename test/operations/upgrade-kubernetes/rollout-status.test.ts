import { expect, test } from "vitest";
import { rolloutStatus } from "../../../src/operations/upgrade-kubernetes/rollout-status.ts";

const common = { apiVersion: "apps/v1", metadata: { name: "web", generation: 2 } };

test.each([
  { change: {}, kind: "done" },
  { change: { observedGeneration: 1 }, kind: "waiting" },
  { change: { replicas: 1, updatedReplicas: 1, availableReplicas: 1 }, kind: "waiting" },
  { change: { replicas: 3 }, kind: "waiting" },
  { change: { readyReplicas: 2, availableReplicas: 1 }, kind: "waiting" },
  { change: { conditions: [{ reason: "ProgressDeadlineExceeded" }] }, kind: "failed" },
])("rolloutStatus() is $kind for a Deployment with $change", ({ change, kind }) => {
  const status = { observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 2, ...change };
  expect(rolloutStatus({ ...common, kind: "Deployment", spec: { replicas: 2 }, status }).kind).toBe(kind);
});

test.each([
  { type: "RollingUpdate", counts: { updatedNumberScheduled: 2, numberAvailable: 2 }, kind: "done" },
  { type: "RollingUpdate", counts: { updatedNumberScheduled: 2 }, kind: "waiting" },
  { type: "RollingUpdate", counts: { numberAvailable: 2 }, kind: "waiting" },
  { type: "OnDelete", counts: { numberAvailable: 2 }, kind: "done" },
])("rolloutStatus() is $kind for a DaemonSet with $type and $counts", ({ type, counts, kind }) => {
  const status = { observedGeneration: 2, desiredNumberScheduled: 2, ...counts };
  expect(rolloutStatus({ ...common, kind: "DaemonSet", spec: { updateStrategy: { type } }, status }).kind).toBe(kind);
});

test.each([
  { pod: "web-x7k2p", maxUnavailable: 1, updated: 0, available: 9, kind: "done" },
  { pod: "web-x7k2p", maxUnavailable: 1, updated: 0, available: 8, kind: "waiting" },
  { pod: "web-x7k2p", maxUnavailable: "15%", updated: 8, available: 9, kind: "waiting" },
  { pod: "web-x7k2p", maxUnavailable: "15%", updated: 9, available: 9, kind: "done" },
  { pod: "web-agent-x7k2p", maxUnavailable: 1, updated: 10, available: 9, kind: "waiting" },
])(
  "rolloutStatus() is $kind with $pod stranded, $maxUnavailable at once, $updated updated and $available available",
  ({ pod: name, maxUnavailable, updated, available, kind }) => {
    const pod = { namespace: "default", name, uid: name, node: "w1", owner: "DaemonSet", phase: "Running" };
    const stranded = { ...pod, ready: false, mirror: false, deleting: true, labels: {}, images: {} };
    const counts = { desiredNumberScheduled: 10, updatedNumberScheduled: updated, numberAvailable: available };
    const spec = { updateStrategy: { rollingUpdate: { maxUnavailable } } };
    const daemonSet = { ...common, kind: "DaemonSet", spec, status: { observedGeneration: 2, ...counts } };

    expect(rolloutStatus(daemonSet, [stranded]).kind).toBe(kind);
  },
);
