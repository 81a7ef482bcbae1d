import { describe, expect, it } from "vitest";
import { connectClient, refusalOf } from "../../support/kubernetes-client.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";
import { deployment } from "./manifests.ts";

async function start(...manifests: readonly ReturnType<typeof deployment>[]) {
  const clock = new ManualClock();
  const { kubernetes } = await startKubernetes({ clock });
  for (const manifest of manifests) kubernetes.apply(manifest);
  kubernetes.settle();
  const client = connectClient(kubernetes);
  const pods = async (app: string) =>
    (await client.core.listNamespacedPod({ namespace: "default", labelSelector: `app=${app}` })).items;
  const evict = (name: string, namespace = "default") =>
    client.core.createNamespacedPodEviction({
      namespace,
      name,
      body: { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace } },
    });
  return { kubernetes, clock, client, pods, evict };
}

const nameOf = (pods: readonly { metadata?: { name?: string } }[], index = 0) => pods[index]?.metadata?.name ?? "";

describe("an eviction", () => {
  it("deletes the pod, and its ReplicaSet replaces it on a node that isn't cordoned", async () => {
    const { kubernetes, client, clock, pods, evict } = await start(deployment("web", 1));
    const [before] = await pods("web");
    kubernetes.cordon(before?.spec?.nodeName ?? "");
    await evict(before?.metadata?.name ?? "");
    expect((await pods("web")).filter(({ metadata }) => metadata?.deletionTimestamp !== undefined)).toHaveLength(1);
    clock.advance(10_000);
    const [after, ...others] = await pods("web");
    expect(others).toEqual([]);
    expect(after?.metadata?.name).not.toBe(before?.metadata?.name);
    expect(after?.spec?.nodeName).not.toBe(before?.spec?.nodeName);
    expect(after?.status?.conditions?.find(({ type }) => type === "Ready")?.status).toBe("True");
    expect(
      (await client.apps.readNamespacedDeployment({ namespace: "default", name: "web" })).status?.readyReplicas,
    ).toBe(1);
  });

  it("doesn't keep a kubelet or DaemonSet from recreating the pod", async () => {
    const { client, clock, evict } = await start();
    const named = async (prefix: string) =>
      (await client.core.listNamespacedPod({ namespace: "kube-system" })).items.filter(({ metadata }) =>
        metadata?.name?.startsWith(prefix),
      );
    const [proxy] = await named("kube-proxy");
    await evict("kube-scheduler-talos-m01", "kube-system");
    await evict(proxy?.metadata?.name ?? "", "kube-system");
    clock.advance(20_000);
    expect(await named("kube-scheduler")).toHaveLength(3);
    expect((await named("kube-proxy")).map(({ spec }) => spec?.nodeName)).toContain(proxy?.spec?.nodeName);
    expect(await named("kube-proxy")).toHaveLength(5);
  });

  it("leaves a held pod terminating forever", async () => {
    const { kubernetes, clock, pods, evict } = await start(deployment("web", 1));
    const name = nameOf(await pods("web"));
    const release = kubernetes.holdPod("default", name);
    await evict(name);
    clock.advance(3_600_000);
    expect((await pods("web")).map(({ metadata }) => metadata?.name)).toContain(name);
    release();
  });

  it("keeps a pod until its finalizer is removed", async () => {
    const { client, clock, pods, evict } = await start(deployment("web", 1));
    const [pod] = await pods("web");
    const name = pod?.metadata?.name ?? "";
    const namespace = "default";
    const finalized = { ...pod, metadata: { ...pod?.metadata, finalizers: ["example.org/hold"] } };
    await client.core.replaceNamespacedPod({ namespace, name, body: finalized });
    await evict(name);
    clock.advance(60_000);
    const held = await client.core.readNamespacedPod({ namespace, name });
    expect(held.metadata?.deletionTimestamp).toBeDefined();
    await client.core.replaceNamespacedPod({
      namespace,
      name,
      body: { ...held, metadata: { ...held.metadata, finalizers: [] } },
    });
    expect(await refusalOf(client.core.readNamespacedPod({ namespace, name }))).toMatchObject({ code: 404 });
  });
});
