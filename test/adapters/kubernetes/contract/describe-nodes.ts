import { setTimeout } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import type { ApiClient, KubernetesScope } from "../../../../src/health/probes.ts";
import { drainNode } from "../../../../src/operations/steps/drain-node.ts";
import { budget, deployment, workload } from "./objects.ts";
import { abortable, mergePatch, type OpenServer, openNamespace, type TestNamespace } from "./open-namespace.ts";
import { addNode, listPods, nodeObject, runPods, syncPods } from "./play-kubelets.ts";

const mark = { operation: "20261123-084026-upgrade-1f3c", at: "2026-01-02T03:04:05.000Z" };
const holdLock = async () => undefined;

/** Cordons, disruption budgets, evictions, deletions and drains. */
export function describeNodes(openServer: OpenServer): void {
  describe("KubernetesControl.cordon()", () => describeCordons(openServer));
  describe("KubernetesProbe.observe()", () => describeObservations(openServer));
  describe("KubernetesProbe.admits()", () => describeAdmission(openServer));
  describe("KubernetesControl.evict()", () => describeEvictions(openServer));
  describe("KubernetesControl.deletePod()", () => describeDeletions(openServer));
  describe("drainNode()", () => describeDrains(openServer));
}

function describeAdmission(openServer: OpenServer): void {
  test("asks in the name of the client", async () => {
    const { probe, control, node } = await withNode(openServer);
    const { hostname: address } = new URL((await control.kubeconfig(abortable)).server);
    const admits = (client: ApiClient) =>
      probe.admits({ name: "m1", role: "controlplane", address }, client, abortable);
    const kubelet = (name: string) => ({ user: `system:node:${name}`, path: `/api/v1/nodes/${name}` });

    expect(await admits({ ...kubelet(node), group: "system:nodes" })).toBe(true);
    expect(await admits({ ...kubelet("unregistered"), group: "system:nodes" })).toBe(true);
    expect(await admits(kubelet(node))).toBe(false);
    expect(await admits({ user: "system:kube-controller-manager", path: "/apis/apps/v1/replicasets" })).toBe(true);
    expect(await admits({ user: "system:kube-scheduler", path: "/api/v1/pods" })).toBe(true);
  });
}

async function withNode(openServer: OpenServer) {
  const scene = await openNamespace(openServer);
  const node = await addNode(scene);
  return { ...scene, node, readNode: () => scene.read(nodeObject(node)) };
}

/** Runs the Deployment `web` on one node. */
async function withPods(openServer: OpenServer, replicas: number, ...budgets: ReturnType<typeof budget>[]) {
  const scene = await withNode(openServer);
  const [pod, ...others] = await runPods(scene, replicas, [deployment(scene, "web", replicas), ...budgets]);
  if (pod === undefined) throw new RangeError("No pod runs");
  return { ...scene, pod, others };
}

function describeCordons(openServer: OpenServer): void {
  test("cordons and annotates a node, and uncordon() reverts both", async () => {
    const { control, node, readNode } = await withNode(openServer);
    expect(await control.cordon(node, mark, abortable)).toBe("cordoned");
    await expect.poll(readNode).toMatchObject({
      metadata: { annotations: { "talos-chatops/cordon": JSON.stringify({ ...mark, formatVersion: 1 }) } },
      spec: { unschedulable: true, taints: [{ key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" }] },
    });

    await control.uncordon(node, abortable);
    await expect.poll(async () => (await readNode()).spec).toEqual({});
    expect(await readNode()).not.toHaveProperty(["metadata", "annotations", "talos-chatops/cordon"]);
  });

  test("leaves another client's cordon alone, as does uncordon()", async () => {
    const { control, patch, node, readNode } = await withNode(openServer);
    await patch(nodeObject(node), { spec: { unschedulable: true } });

    expect(await control.cordon(node, mark, abortable)).toBe("cordoned-by-other");
    await control.uncordon(node, abortable);
    expect(await readNode()).toMatchObject({ spec: { unschedulable: true } });
    expect(JSON.stringify(await readNode())).not.toContain("talos-chatops");
  });

  // `kubectl uncordon` removes no annotation, so each side can find an old mark of the other.
  test.each([
    ["talos.dev/cordoned", "node"],
    ["talos.dev/client-cordoned", "client"],
  ])("tells its own cordon from one with %s, also after kubectl uncordon", async (key, talosCordon) => {
    const scene = await withNode(openServer);
    const { control, patch, node, readNode } = scene;
    const observeNode = async () => (await observe(scene)).nodes.find(({ name }) => name === node);
    const uncordonByHand = () => patch(nodeObject(node), { spec: { unschedulable: null } });

    await control.cordon(node, mark, abortable);
    await uncordonByHand();
    await patch(nodeObject(node), { metadata: { annotations: { [key]: "true" } }, spec: { unschedulable: true } });
    expect(await control.cordon(node, mark, abortable)).toBe("cordoned-by-other");
    await control.uncordon(node, abortable);
    expect(await observeNode()).toMatchObject({ unschedulable: true, cordon: undefined, talosCordon });

    await uncordonByHand();
    expect(await control.cordon(node, mark, abortable)).toBe("cordoned");
    expect(await readNode()).not.toHaveProperty(["metadata", "annotations", key]);
    expect(await observeNode()).toMatchObject({ unschedulable: true, cordon: mark, talosCordon: undefined });
  });

  test("can be repeated, also by another operation", async () => {
    const { control, node, readNode } = await withNode(openServer);
    await control.cordon(node, mark, abortable);
    expect(await control.cordon(node, { ...mark, operation: "next" }, abortable)).toBe("cordoned");
    expect((await readNode()).metadata.annotations["talos-chatops/cordon"]).toContain("next");

    await control.uncordon(node, abortable);
    await control.uncordon(node, abortable);
    expect(await readNode()).not.toHaveProperty("spec.unschedulable");
  });

  test("fails for a node that does not exist; uncordon() has nothing to do then", async () => {
    const { control } = await openNamespace(openServer);
    await expect(control.cordon("nobody", mark, abortable)).rejects.toMatchObject({ code: "kubernetes_failed" });
    await control.uncordon("nobody", abortable);
  });
}

async function observe({ probe }: TestNamespace, scope: KubernetesScope = {}) {
  const reading = await probe.observe({ ...abortable, ...scope });
  if (reading.kind !== "read") throw new Error(reading.problem.message);
  return reading.facts;
}

function describeObservations(openServer: OpenServer): void {
  test("reads the version, a node and its pods", async () => {
    const scene = await withPods(openServer, 1);
    const { node, pod, namespace } = scene;
    await scene.control.cordon(node, mark, abortable);

    const { version, nodes, pods } = await observe(scene);
    expect(version).toBe((await scene.succeed("GET", "/version")).gitVersion);
    expect(nodes.filter(({ name }) => name === node)).toMatchObject([
      { ready: true, controlPlane: false, unschedulable: true, cordon: mark, kubeletVersion: "v1.34.1" },
    ]);
    expect(pods.filter((other) => other.namespace === namespace)).toMatchObject([
      { uid: pod.uid, node, phase: "Running", ready: true, owner: "ReplicaSet", mirror: false, deleting: false },
    ]);
  });

  test("reads only the Node and the pods that it is asked for", async () => {
    const scene = await withPods(openServer, 1, budget("keep", "web", { minAvailable: 1 }));
    const { node, pod } = scene;
    const other = await addNode(scene, "b");
    await scene.patch(nodeObject(other), { status: { nodeInfo: { bootID: "second" } } }, "/status");

    const one = await observe(scene, { node: other, podsOn: [other] });
    expect(one).toMatchObject({ nodes: [{ name: other, bootId: "second" }], budgets: [] });
    expect(one.pods.filter((found) => found.node !== other)).toEqual([]);

    const all = await observe(scene, { podsOn: [other, node] });
    expect(all.nodes.map(({ name }) => name)).toEqual(expect.arrayContaining([node, other]));
    expect(all.pods.map(({ uid }) => uid)).toContain(pod.uid);
    expect(all.budgets.map(({ namespace }) => namespace)).toContain(scene.namespace);

    const uidsIn = async (namespace: string) =>
      (await observe(scene, { podsOn: [node], namespace })).pods.map(({ uid }) => uid);
    expect(await uidsIn(scene.namespace)).toContain(pod.uid);
    expect(await uidsIn("kube-system")).not.toContain(pod.uid);
  });

  test.each<{ limits: Record<string, string | number>; allowed: number; desired: number }>([
    { limits: { minAvailable: 2 }, allowed: 1, desired: 2 },
    { limits: { minAvailable: "50%" }, allowed: 1, desired: 2 },
    { limits: { maxUnavailable: 1 }, allowed: 1, desired: 2 },
    { limits: { maxUnavailable: "34%" }, allowed: 2, desired: 1 },
    { limits: { maxUnavailable: 0 }, allowed: 0, desired: 3 },
    { limits: { minAvailable: 3 }, allowed: 0, desired: 3 },
  ])("reads the disruptions that $limits allows among three pods", async ({ limits, allowed, desired }) => {
    const scene = await withPods(openServer, 3, budget("keep", "web", limits));
    expect((await observe(scene)).budgets).toContainEqual({
      ...{ namespace: scene.namespace, name: "keep", selector: { matchLabels: { app: "web" }, matchExpressions: [] } },
      ...{ disruptionsAllowed: allowed, currentHealthy: 3, desiredHealthy: desired },
    });
  });
}

function describeEvictions(openServer: OpenServer): void {
  test("evicts a pod, also while it terminates, and then reports it as gone", async () => {
    const scene = await withPods(openServer, 1);
    const { control, pod } = scene;
    expect(await control.evict(pod, abortable)).toEqual({ kind: "evicted" });
    expect(await listPods(scene)).toContainEqual({ ...pod, isDeleted: true });
    expect(await control.evict(pod, abortable)).toEqual({ kind: "evicted" });

    await syncPods(scene);
    expect(await control.evict(pod, abortable)).toEqual({ kind: "gone" });
  });

  test("never evicts another pod of the same name", async () => {
    const scene = await withPods(openServer, 1);
    expect(await scene.control.evict({ ...scene.pod, uid: "another" }, abortable)).toEqual({ kind: "gone" });
    expect(await listPods(scene)).toEqual([scene.pod]);
  });

  test("is blocked by an exhausted budget even if the pod's name now belongs to another pod", async () => {
    const { control, pod } = await withPods(openServer, 1, budget("keep", "web", { minAvailable: 1 }));
    expect(await control.evict({ ...pod, uid: "another" }, abortable)).toMatchObject({ kind: "blocked" });
  });

  test("names the budget that is used up, until a new pod is ready", async () => {
    const keep = budget("keep", "web", { minAvailable: 1 });
    const scene = await withPods(openServer, 2, keep);
    const { control, pod, others } = scene;
    for (const other of others) expect(await control.evict(other, abortable)).toEqual({ kind: "evicted" });
    expect(await control.evict(pod, abortable)).toEqual({ kind: "blocked", budget: "keep" });

    await runPods(scene, 2);
    await expect.poll(() => control.evict(pod, abortable)).toEqual({ kind: "evicted" });
  });

  test.each([
    { limits: { minAvailable: 1 }, kind: "evicted" },
    { limits: { minAvailable: 2 }, kind: "blocked" },
    { limits: { minAvailable: 2, unhealthyPodEvictionPolicy: "AlwaysAllow" }, kind: "evicted" },
  ] as const)("says $kind for one of two pods that isn't ready, with $limits", async ({ limits, kind }) => {
    const keep = budget("keep", "web", limits as Record<string, string | number>);
    const { control, pod, succeed, read } = await withPods(openServer, 2, keep);
    const status = { conditions: [{ type: "Ready", status: "False" }] };
    await succeed("PATCH", `${pod.path}/status`, { status }, mergePatch);
    await expect.poll(() => read(keep)).toMatchObject({ status: { currentHealthy: 1 } });

    expect(await control.evict(pod, abortable)).toMatchObject({ kind });
  });

  test("is blocked for a pod that matches two budgets", async () => {
    const budgets = [budget("one", "web", { minAvailable: 0 }), budget("two", "web", { minAvailable: 0 })];
    const { control, pod } = await withPods(openServer, 1, ...budgets);
    expect(await control.evict(pod, abortable)).toEqual({ kind: "blocked", hasSeveralBudgets: true });
  });
}

function describeDeletions(openServer: OpenServer): void {
  test("deletes a pod with its grace period in spite of its budgets, and can be repeated", async () => {
    const budgets = [budget("one", "web", { maxUnavailable: 0 }), budget("two", "web", { maxUnavailable: 0 })];
    const scene = await withPods(openServer, 1, ...budgets);
    const { control, node, pod, succeed } = scene;
    await control.deletePod(pod, abortable);

    const { spec, metadata } = await succeed("GET", pod.path);
    const grace = { seconds: spec.terminationGracePeriodSeconds, endsAt: Date.parse(metadata.deletionTimestamp) };
    expect(await control.podsOn(node, abortable)).toContainEqual(expect.objectContaining({ uid: pod.uid, grace }));

    await control.deletePod(pod, abortable);
    await syncPods(scene);
    await control.deletePod(pod, abortable);
  });

  test("never deletes another pod of the same name", async () => {
    const scene = await withPods(openServer, 1);
    await scene.control.deletePod({ ...scene.pod, uid: "another" }, abortable);
    expect(await listPods(scene)).toEqual([scene.pod]);
  });
}

/** Lets the kubelets work while the drain waits. Only `isCounting` makes its deadline come nearer. */
const requireSpare = async () => [];

function drain(scene: TestNamespace & { readonly node: string }, isCounting: boolean, onWait = async () => {}) {
  let now = 0;
  const sleep = async (ms: number) => {
    await onWait();
    await syncPods(scene);
    await setTimeout(20);
    now += ms;
  };
  const seconds = isCounting ? 10 : Number.POSITIVE_INFINITY;
  const ports = { control: scene.control, clock: { now: () => now, sleep }, holdLock, requireSpare, seconds };
  return scene.control.cordon(scene.node, mark, abortable).then(() => drainNode(scene.node, ports, abortable));
}

function describeDrains(openServer: OpenServer): void {
  test("moves pods to another node one by one, as their budget allows, and leaves a DaemonSet's", async () => {
    const scene = await withPods(openServer, 3, budget("keep", "web", { maxUnavailable: 1 }));
    await runPods(scene, 4, [workload(scene, "DaemonSet", "agent")]);
    const other = await addNode(scene, "b");
    const serving = async () =>
      (await listPods(scene)).filter(({ app, isRunning, isDeleted }) => app === "web" && isRunning && !isDeleted);

    const counts: number[] = [];
    const { evicted, remaining } = await drain(scene, false, async () => void counts.push((await serving()).length));
    expect(evicted).toHaveLength(3);
    expect(Math.min(...counts)).toBe(2);
    expect(remaining.filter(({ namespace }) => namespace === scene.namespace)).toMatchObject([{ why: "daemon-set" }]);

    await runPods(scene, 5);
    expect((await serving()).map(({ node }) => node)).toEqual([other, other, other]);
  });

  test("times out on a budget that allows nothing, and leaves the pod", async () => {
    const scene = await withPods(openServer, 1, budget("keep", "web", { maxUnavailable: 0 }));
    const message = expect.stringMatching(`${scene.pod.name}.*keep`);
    await expect(drain(scene, true)).rejects.toMatchObject({ code: "drain_blocked", message });
    expect(await listPods(scene)).toEqual([scene.pod]);
  });

  test("waits for a pod until its finalizer is removed", async () => {
    const scene = await withPods(openServer, 1);
    const { succeed, send, pod } = scene;
    await succeed("PATCH", pod.path, { metadata: { finalizers: ["example.org/hold"] } }, mergePatch);
    await expect(drain(scene, true)).rejects.toMatchObject({ code: "drain_blocked" });

    await succeed("PATCH", pod.path, { metadata: { finalizers: null } }, mergePatch);
    expect(await send("GET", pod.path)).toMatchObject({ code: 404 });
    await drain(scene, false);
  });
}
