/** The steps of the whole cluster's test that judge the adapter for test pods. */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { expect } from "vitest";
import { defaultTestPodImage } from "../../../../src/desired/cluster/settings-schema.ts";
import type { PodCheck } from "../../../../src/health/node-probes/test-pod.ts";
import { type TestPod, testPodPrefix, testPodSeconds } from "../../../../src/operations/ports/test-pod-control.ts";
import type { MachinesScene } from "./machines-scene.ts";

/** The cluster's endpoint leads to the first node, and not to this one. */
const node = { name: "talos-m02", address: "192.168.5.202", role: "controlplane" } as const;
const namespace = "restricted";

/** Runs test pods on a cordoned and tainted node. It leaves one behind, for `expectTestPodsExpired`. */
export async function tryTestPods(scene: MachinesScene): Promise<void> {
  const { kubectl } = scene;
  await kubectl(`apply -f ${join(import.meta.dirname, "test-pod-namespaces.yaml")}`).exits();
  await expect.poll(() => kubectl(`run plain -n ${namespace} --image app`).exits(1)).toContain("PodSecurity");
  await kubectl(`cordon ${node.name}`).exits();
  // Only this effect makes a kubelet reject a pod.
  await kubectl(`taint node ${node.name} example.com/test:NoExecute`).exits();

  await Promise.all([runChecks(scene), missImage(scene), meetDeadWebhook(scene)]);
  expect(await listLeftovers(scene)).toBe("");
  await abandonPod(scene);

  await kubectl(`taint node ${node.name} example.com/test-`).exits();
  await kubectl(`uncordon ${node.name}`).exits();
}

/** Waits until Kubernetes has deleted the pod that `tryTestPods` left behind. */
export async function expectTestPodsExpired(scene: MachinesScene): Promise<void> {
  await expect.poll(() => listLeftovers(scene)).toBe("");
}

async function runChecks(scene: MachinesScene): Promise<void> {
  const dnsPods = "pods -n kube-system -l k8s-app=kube-dns --field-selector spec.nodeName=talos-m01";
  const address = await scene.kubectl(`get ${dnsPods} -o jsonpath={.items[0].status.podIP}`).exits();
  const checksOf = (to: string): PodCheck[] => [`dns/${to}`, `upstream/${to}`, `peer/${to}`];
  const passed: PodCheck[] = ["service", ...checksOf(address)];
  const checks = [...checksOf("10.42.99.99"), ...passed];

  // On a busy machine, an answer can come too late.
  await expect.poll(() => runPod(scene, { checks })).toEqual({ kind: "ran", passed });
}

async function missImage(scene: MachinesScene): Promise<void> {
  await expect
    .poll(() => runPod(scene, { image: "registry.example/busybox:missing" }))
    .toEqual({ kind: "lacks-image" });
}

/** The metrics show which API server has called the webhook. */
async function meetDeadWebhook(scene: MachinesScene): Promise<void> {
  const hasCalled = async (address: string) => {
    const metrics = await scene.kubectl(`get --raw /metrics --server https://${address}:6443`).exits();
    return /webhook_rejection_count.*dead\.example\.com/.test(metrics);
  };
  const attempt = async () => [await runPod(scene, { namespace: "dead-webhook" }), await hasCalled(node.address)];

  await expect.poll(attempt).toEqual([{ kind: "refused" }, true]);
  expect(await hasCalled("192.168.5.201")).toBe(false);
}

async function abandonPod(scene: MachinesScene): Promise<void> {
  const read = async (kind: string) =>
    JSON.parse(await scene.kubectl(`get ${kind} -n ${namespace} -o json`).exits()).items;
  expect(await runPod(scene, {}, "keep")).toEqual({ kind: "ran", passed: [] });
  await expect.poll(() => read("jobs")).toMatchObject([{ status: { completionTime: expect.any(String) } }]);

  // The Job's controller is done. It has neither adopted nor deleted the pod, and has started no other.
  const [{ metadata, spec }, ...others] = await read("pods");
  expect(others).toEqual([]);
  expect(metadata.ownerReferences).toEqual([expect.not.objectContaining({ controller: true })]);
  expect(metadata).not.toHaveProperty("deletionTimestamp");
  // The API server would add a token as a volume.
  expect(spec).not.toHaveProperty("volumes");
}

async function runPod({ start }: MachinesScene, fields: Partial<TestPod>, afterwards: "delete" | "keep" = "delete") {
  const name = testPodPrefix + randomUUID();
  const pod: TestPod = {
    name,
    namespace,
    nodeName: node.name,
    server: node,
    image: defaultTestPodImage,
    lifeSeconds: testPodSeconds,
    checks: [],
    ...fields,
  };
  const driver = join(import.meta.dirname, "drive-test-pod.ts");
  return JSON.parse(await start(process.execPath, driver, afterwards, JSON.stringify(pod)).exits());
}

function listLeftovers({ kubectl }: MachinesScene): Promise<string> {
  return kubectl("get jobs,pods -A -l app.kubernetes.io/name=talos-chatops-test -o name").exits();
}
