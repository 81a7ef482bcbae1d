/** Does what kubelets do through the API, so that controllers and the scheduler have nodes and pods to work on. */
import type { V1Pod } from "@kubernetes/client-node";
import { expect } from "vitest";
import type { ManifestObject } from "../../../../src/health/probes.ts";
import { mergePatch, type TestNamespace } from "./open-namespace.ts";

const podKind = { apiVersion: "v1", kind: "Pod" };

export const nodeObject = (name: string) => ({ apiVersion: "v1", kind: "Node", metadata: { name } });

/** Registers a node that is Ready, and returns its name. */
export async function addNode({ namespace, succeed }: TestNamespace, suffix = "a"): Promise<string> {
  const name = `${namespace}-${suffix}`;
  const room = { cpu: "4", memory: "8Gi", pods: "110" };
  const ready = { type: "Ready", status: "True", lastHeartbeatTime: new Date().toISOString() };
  const status = { capacity: room, allocatable: room, conditions: [ready], nodeInfo: { kubeletVersion: "v1.34.1" } };

  await succeed("POST", "/api/v1/nodes", { metadata: { name, labels: { test: namespace } }, status });
  return name;
}

export async function listPods(scene: TestNamespace) {
  const { items }: { items: V1Pod[] } = await scene.succeed("GET", scene.collectionOf(podKind));
  return items.map(({ metadata: { name = "", uid = "", labels, deletionTimestamp } = {}, spec, status }) => ({
    namespace: scene.namespace,
    name,
    uid,
    app: labels?.["app"],
    node: spec?.nodeName,
    isRunning: status?.phase === "Running",
    isDeleted: deletionTimestamp !== undefined,
    path: `${scene.collectionOf(podKind)}/${name}`,
  }));
}

export type ListedPod = Awaited<ReturnType<typeof listPods>>[number];

/**
 * Reports each scheduled pod as ready, and each deleted one as stopped.
 *
 * @param pods default: all
 */
export async function syncPods(scene: TestNamespace, pods?: readonly ListedPod[]): Promise<void> {
  const status = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
  for (const { path, node, isRunning, isDeleted } of pods ?? (await listPods(scene))) {
    if (isDeleted) await scene.send("DELETE", path, { gracePeriodSeconds: 0 });
    else if (node && !isRunning) await scene.send("PATCH", `${path}/status`, { status }, mergePatch);
  }
}

/** Applies the objects, and returns the pods once `count` of them run and all budgets have counted theirs. */
export async function runPods(scene: TestNamespace, count: number, objects: readonly ManifestObject[] = []) {
  const budgets = objects.filter(({ kind }) => kind === "PodDisruptionBudget");
  for (const object of objects) if (!budgets.includes(object)) await scene.apply(object);
  const running = async () => (await listPods(scene)).filter(({ isRunning, isDeleted }) => isRunning && !isDeleted);
  await expect.poll(() => syncPods(scene).then(running)).toHaveLength(count);

  // Budgets come last: when a pod changes, the real controller updates only one of its budgets.
  const pods = await running();
  for (const object of budgets) {
    await scene.apply(object);
    const { app } = Object(object["spec"]).selector.matchLabels;
    const currentHealthy = pods.filter((pod) => pod.app === app).length;
    await expect.poll(() => scene.read(object)).toMatchObject({ status: { currentHealthy, observedGeneration: 1 } });
  }
  return pods;
}
