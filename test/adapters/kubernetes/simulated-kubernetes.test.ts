/** What needs injected faults or simulated machines. The other tests are in contract/, and also run on a real server. */

import { describe, expect, onTestFinished, test } from "vitest";
import { installPostgres } from "../../../simulators/kubernetes/install-postgres.ts";
import { connectKubernetes, type KubernetesOptions } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import { partName } from "../../../src/operations/state/object-change.ts";
import { drainNode } from "../../../src/operations/steps/drain-node.ts";
import { planManifests } from "../../../src/operations/upgrade-kubernetes/plan-manifests.ts";
import { syncManifests } from "../../../src/operations/upgrade-kubernetes/sync-manifests.ts";
import { budget, deployment } from "../../simulators/kubernetes/manifests.ts";
import { connectClient } from "../../support/kubernetes-client.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { signer } from "../../support/signer.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";

const abortable = { signal: new AbortController().signal };
const holdLock = async () => undefined;
const mark = { operation: "20261123-084026-upgrade-1f3c", at: "2026-01-02T03:04:05.000Z" };
const holder = { name: "octocat via run 123", identity: "run-123-1" };

type Manifest = Parameters<Awaited<ReturnType<typeof startKubernetes>>["kubernetes"]["apply"]>[0];

async function scene(manifests: readonly Manifest[] = [], options: Partial<KubernetesOptions> = {}) {
  const manualClock = new ManualClock();
  const { kubernetes, machine } = await startKubernetes({ clock: manualClock });
  for (const manifest of manifests) kubernetes.apply(manifest);
  kubernetes.settle();
  /** Acts as a separate process. */
  const connect = () => {
    const connection = connectKubernetes({
      kubeconfig: async () => kubernetes.kubeconfig(),
      servers: kubernetes.servers,
      lockNamespace: "kube-system",
      signer,
      now: () => manualClock.now(),
      timers: { elapsedMs: () => manualClock.now().getTime(), after: (ms, action) => manualClock.after(ms, action) },
      limits: { connectMs: 5_000, callMs: 10_000, totalMs: 15_000 },
      ...options,
    });
    onTestFinished(() => connection.close());
    return connection;
  };
  const podOf = async (app: string) => {
    const { items } = await connectClient(kubernetes).core.listNamespacedPod({ namespace: "default" });
    const found = items.find(({ metadata }) => metadata?.labels?.["app"] === app);
    return {
      namespace: "default",
      name: found?.metadata?.name ?? "",
      uid: found?.metadata?.uid ?? "",
      node: found?.spec?.nodeName ?? "",
    };
  };
  const clock = { now: () => manualClock.now().getTime(), sleep: async (ms: number) => manualClock.advance(ms) };
  return { manualClock, clock, kubernetes, machine, connect, podOf, ...connect() };
}

describe("KubernetesProbe.observe()", () => {
  test("sees what the official client sees", async () => {
    const manifests = [deployment("web", 3), budget("web", "web", { minAvailable: 2 })];
    const { probe, kubernetes, control } = await scene(manifests);
    await control.cordon("talos-w02", mark, abortable);
    const reading = await probe.observe(abortable);
    const facts = reading.kind === "read" ? reading.facts : undefined;
    const client = connectClient(kubernetes);
    const [nodes, pods, { gitVersion }] = await Promise.all([
      client.core.listNode(),
      client.core.listPodForAllNamespaces(),
      client.version.getCode(),
    ]);
    expect(facts?.version).toBe(gitVersion);
    expect(facts?.nodes.map(({ name }) => name)).toEqual(nodes.items.map(({ metadata }) => metadata?.name));
    expect(facts?.nodes.filter(({ controlPlane }) => controlPlane)).toHaveLength(3);
    expect(facts?.nodes.every(({ ready }) => ready)).toBe(true);
    expect(facts?.nodes.find(({ name }) => name === "talos-w02")).toMatchObject({
      ...{ unschedulable: true, cordon: mark, kubeletVersion: gitVersion, maxPods: 110 },
    });
    expect(facts?.pods.map(({ uid, node, phase }) => [uid, node, phase])).toEqual(
      pods.items.map(({ metadata, spec, status }) => [metadata?.uid, spec?.nodeName, status?.phase]),
    );
    expect(facts?.pods.filter(({ mirror }) => mirror)).toHaveLength(9);
    expect(facts?.pods.filter(({ owner }) => owner === "DaemonSet").length).toBeGreaterThan(4);
    expect(facts?.budgets).toContainEqual({
      ...{ namespace: "default", name: "web", disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2 },
      selector: { matchLabels: { app: "web" }, matchExpressions: [] },
    });
  });
});

describe("KubernetesProbe.resources()", () => {
  const definition = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "cephclusters.ceph.rook.io" },
    spec: {
      group: "ceph.rook.io",
      names: { kind: "CephCluster", plural: "cephclusters" },
      scope: "Namespaced",
      versions: [{ name: "v1", served: true, storage: true, subresources: { status: {} } }],
    },
  };
  const ceph = (name: string, namespace: string) => ({
    ...{ apiVersion: "ceph.rook.io/v1", kind: "CephCluster", metadata: { name, namespace } },
    status: { ceph: { health: "HEALTH_OK" } },
  });
  const cephQuery = { apiVersion: "ceph.rook.io/v1", kind: "CephCluster" };

  describe("with a list of many pages", () => {
    async function many(onSecondPage: (parts: Awaited<ReturnType<typeof scene>>) => void) {
      const parts = await scene([definition]);
      for (let index = 0; index < 1_100; index++) parts.kubernetes.apply(ceph(`ceph-${index}`, "default"));
      let pages = 0;
      parts.kubernetes.log.onRequest(({ resource }) => {
        if (resource === "cephclusters.ceph.rook.io" && ++pages === 2) onSecondPage(parts);
      });
      const found = await parts.probe.resources(cephQuery, abortable);
      const names = found.map((object) => (object as { metadata: { name: string } }).metadata.name);
      return { ...parts, pages, names };
    }

    test("restarts when the continue token expires", async () => {
      const { pages, names } = await many(({ kubernetes }) => {
        kubernetes.cordon("talos-w02");
        kubernetes.compact();
      });
      expect(pages).toBe(5);
      expect(names).toHaveLength(1_100);
      expect(new Set(names).size).toBe(1_100);
    });

    test("continues on another control plane node when one stops", async () => {
      const { kubernetes, names } = await many(({ machine }) => {
        machine("talos-m01").become({ power: "off", kubeletRunning: false });
      });
      expect(new Set(names).size).toBe(1_100);
      expect(new Set(kubernetes.log.all.map(({ server }) => server)).size).toBe(2);
    });
  });

  test("throws kubernetes_unreachable and kubernetes_failed", async () => {
    const { probe, kubernetes } = await scene();
    kubernetes.addFault({ kind: "error", code: 403, reason: "Forbidden", resources: ["nodes"] });
    await expect(probe.resources({ apiVersion: "v1", kind: "Node" }, abortable)).rejects.toMatchObject({
      code: "kubernetes_failed",
    });
    await kubernetes.stop();
    await expect(probe.resources({ apiVersion: "v1", kind: "Node" }, abortable)).rejects.toMatchObject({
      code: "kubernetes_unreachable",
    });
  });
});

describe("KubernetesControl.cordon()", () => {
  test("detects a concurrent cordon by another client", async () => {
    const { control, kubernetes } = await scene();
    const stop = kubernetes.log.onRequest(({ verb, resource }) => {
      if (verb !== "patch" || resource !== "nodes") return;
      stop();
      kubernetes.cordon("talos-w01");
    });
    expect(await control.cordon("talos-w01", mark, abortable)).toBe("cordoned-by-other");
    expect(kubernetes.get("nodes", "talos-w01")?.metadata.annotations).not.toHaveProperty("talos-chatops/cordon");
  });

  test.each([
    { fault: { kind: "lost-answer", times: 1, verbs: ["patch"] } },
    { fault: { kind: "reset", times: 2, verbs: ["patch"] } },
    { fault: { kind: "error", code: 409, reason: "Conflict", times: 3, verbs: ["patch"] } },
    { fault: { kind: "error", code: 429, reason: "TooManyRequests", retryAfterSeconds: 1, times: 1 } },
    { fault: { kind: "error", code: 503, reason: "ServiceUnavailable", times: 2 } },
  ] as const)("succeeds despite $fault", async ({ fault }) => {
    const { control, kubernetes } = await scene();
    kubernetes.addFault(fault);
    expect(await control.cordon("talos-w01", mark, abortable)).toBe("cordoned");
    expect(kubernetes.get("nodes", "talos-w01")).toMatchObject({ spec: { unschedulable: true } });
    kubernetes.addFault(fault);
    await control.uncordon("talos-w01", abortable);
    expect(kubernetes.get("nodes", "talos-w01")).not.toHaveProperty("spec.unschedulable", true);
  });

  test("fails over when a control plane node hangs", async () => {
    const { control, kubernetes } = await scene([], { limits: { callMs: 2_000 } });
    kubernetes.addFault({ kind: "hang", servers: ["talos-m01"] });
    expect(await control.cordon("talos-w01", mark, abortable)).toBe("cordoned");
    await control.uncordon("talos-w01", abortable);
    expect(new Set(kubernetes.log.all.map(({ server }) => server))).toEqual(new Set(["talos-m02"]));
  });
});

describe("KubernetesControl.evict()", () => {
  test("names the budget that blocks it, and doesn't retry", async () => {
    const { control, podOf, kubernetes } = await scene([
      deployment("web", 1),
      budget("keep", "web", { minAvailable: 1 }),
    ]);
    const pod = await podOf("web");
    expect(await control.evict(pod, abortable)).toMatchObject({ kind: "blocked", budget: "keep" });
    expect(kubernetes.log.writes.filter(({ resource }) => resource === "pods/eviction")).toHaveLength(1);
  });

  test.each([429, 500])("quotes a webhook that denies it with the status %i, and doesn't retry", async (code) => {
    const { control, podOf, kubernetes } = await scene([deployment("web", 1)]);
    const pod = await podOf("web");
    const message = 'admission webhook "eviction.kubevirt.io" denied the request: Eviction triggered evacuation of VMI';
    kubernetes.addFault({ kind: "error", code, message, resources: ["pods/eviction"], times: 1 });
    expect(await control.evict(pod, abortable)).toEqual({ kind: "blocked", denial: message });
  });

  test("retries if a webhook can't be called", async () => {
    const { control, podOf, kubernetes } = await scene([deployment("web", 1)]);
    const pod = await podOf("web");
    const message = 'Internal error occurred: failed calling webhook "eviction.kubevirt.io": connection refused';
    kubernetes.addFault({ kind: "error", code: 500, message, resources: ["pods/eviction"], times: 1 });
    expect(await control.evict(pod, abortable)).toEqual({ kind: "evicted" });
  });

  test("retries when rate limited", async () => {
    const { control, podOf, kubernetes } = await scene([deployment("web", 1)]);
    const pod = await podOf("web");
    kubernetes.addFault({
      kind: "error",
      code: 429,
      reason: "TooManyRequests",
      resources: ["pods/eviction"],
      times: 2,
    });
    expect(await control.evict(pod, abortable)).toEqual({ kind: "evicted" });
  });

  test("counts once when its answer is lost", async () => {
    const { control, podOf, kubernetes } = await scene([deployment("web", 1)]);
    const pod = await podOf("web");
    kubernetes.addFault({ kind: "lost-answer", resources: ["pods/eviction"], times: 1 });
    expect(await control.evict(pod, abortable)).toEqual({ kind: "evicted" });
  });
});

const guards = { holdLock, requireSpare: async () => [] };

describe("drainNode()", () => {
  test("fails over when a control plane node goes down", async () => {
    const { control, podOf, clock, machine, kubernetes } = await scene([deployment("web", 6)]);
    const { node } = await podOf("web");
    await control.cordon(node, mark, abortable);
    const stop = kubernetes.log.onRequest(({ resource }) => {
      if (resource !== "pods/eviction") return;
      stop();
      machine("talos-m01").become({ power: "off", kubeletRunning: false });
    });
    const { evicted } = await drainNode(node, { control, clock, ...guards, seconds: 300 }, abortable);
    expect(evicted.length).toBeGreaterThan(0);
  });

  test("waits out an etcd outage on every server", async () => {
    const { control, podOf, clock, kubernetes } = await scene([deployment("web", 1)]);
    const { node, namespace, name } = await podOf("web");
    await control.cordon(node, mark, abortable);
    const message = "etcdserver: request timed out";
    const repair = kubernetes.addFault({ kind: "error", code: 500, message, resources: ["pods/eviction"] });
    const { evicted } = await drainNode(node, { control, clock, ...guards, seconds: 300, onDetail: repair }, abortable);
    expect(evicted).toContainEqual({ namespace, name });
  });

  test("times out on a pod that doesn't terminate, and deletes nothing", async () => {
    const { control, podOf, clock, kubernetes } = await scene([deployment("web", 1)]);
    const pod = await podOf("web");
    kubernetes.holdPod("default", pod.name);
    await control.cordon(pod.node, mark, abortable);
    await expect(drainNode(pod.node, { control, clock, ...guards, seconds: 60 }, abortable)).rejects.toMatchObject({
      code: "drain_blocked",
    });
    expect(kubernetes.log.writes.filter(({ verb }) => verb.startsWith("delete"))).toEqual([]);
  });
});

describe("drainNode() with CloudNativePG v1.30.0", () => {
  const [node, other] = ["talos-w01", "talos-w02"];

  async function withDatabases(databases: Readonly<Record<string, readonly string[]>>) {
    const { control, probe, clock, kubernetes } = await scene();
    for (const [name, nodes] of Object.entries(databases)) installPostgres(kubernetes, name, nodes);
    const reading = await probe.observe(abortable);
    const budgets = reading.kind === "read" ? reading.facts.budgets : [];
    await control.cordon(node, mark, abortable);
    return {
      kubernetes,
      drain: () => drainNode(node, { control, clock, ...guards, budgets, seconds: 120 }, abortable),
    };
  }

  test.each([
    { where: "on other nodes", nodes: [node, other, other], order: ["db-1"] },
    { where: "on the same and another node", nodes: [node, node, other], order: ["db-2", "db-1"] },
    { where: "on the same node", nodes: [node, node, node], order: [expect.any(String), expect.any(String), "db-1"] },
  ])("evicts a primary whose replicas are $where", async ({ nodes, order }) => {
    const { evicted } = await (await withDatabases({ db: nodes })).drain();
    expect(evicted.map(({ name }) => name).filter((name) => name.startsWith("db-"))).toEqual(order);
  });

  test("stops at a single instance, without disturbing another database", async () => {
    const { kubernetes, drain } = await withDatabases({ solo: [node], db: [other, node, other] });
    const replica = kubernetes.get("pods", "db-2", "default");

    await expect(drain()).rejects.toMatchObject({ code: "drain_blocked", hint: expect.stringContaining("enablePDB") });
    expect(kubernetes.get("pods", "db-2", "default")).toEqual(replica);
  });
});

describe("ClusterLock", () => {
  test.each([
    { fault: { kind: "lost-answer", times: 1, verbs: ["create", "patch"] } },
    { fault: { kind: "reset", times: 2, verbs: ["create", "patch"] } },
    { fault: { kind: "error", code: 500, reason: "InternalError", times: 2 } },
  ] as const)("is acquired, renewed and released despite $fault", async ({ fault }) => {
    const { lock, connect, manualClock, kubernetes } = await scene();
    const remove = kubernetes.addFault(fault);
    const held = await lock.acquire(holder, abortable);
    remove();
    kubernetes.addFault(fault);
    const beat = new Promise<void>((resolve) => {
      kubernetes.log.onRequest(({ verb }) => verb === "patch" && resolve());
    });
    manualClock.advance(10_000);
    await beat;
    kubernetes.repair();
    expect(await connect().lock.read(abortable)).toMatchObject({ kind: "operation", expired: false });
    kubernetes.addFault(fault);
    await held.release({});
    expect(held.lost.aborted).toBe(false);
    expect(await connect().lock.read(abortable)).toEqual({ kind: "free" });
  });

  test("survives the loss of the control plane node that granted it", async () => {
    const { lock, connect, manualClock, machine, kubernetes } = await scene();
    const held = await lock.acquire(holder, abortable);
    machine("talos-m01").become({ power: "off", kubeletRunning: false });
    const beat = new Promise<void>((resolve) => {
      kubernetes.log.onRequest(({ verb, resource }) => verb === "patch" && resource.startsWith("leases") && resolve());
    });
    manualClock.advance(10_000);
    await beat;
    expect(held.lost.aborted).toBe(false);
    expect(await connect().lock.read(abortable)).toMatchObject({ kind: "operation", expired: false });
  });

  test("cannot be acquired without Kubernetes", async () => {
    const { lock, kubernetes } = await scene();
    await kubernetes.stop();
    await expect(lock.acquire(holder, abortable)).rejects.toMatchObject({ code: "kubernetes_unreachable" });
  });
});

describe("ManifestControl", () => {
  const settings = (data: Readonly<Record<string, string>>) => ({
    ...{ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "settings", namespace: "kube-system" }, data },
  });
  const settingsName = { group: "", kind: "ConfigMap", namespace: "kube-system", name: "settings" };

  test.each(["applyObject", "putObject"] as const)(
    "%s() sends fields that the client does not know",
    async (method) => {
      const { control, kubernetes } = await scene();
      const schema = { type: "object", "x-kubernetes-preserve-unknown-fields": true, invented: 1 };
      const object = {
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: { name: "things.example.org" },
        spec: {
          group: "example.org",
          names: { kind: "Thing", plural: "things" },
          scope: "Cluster",
          versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: schema } }],
        },
      };
      // The server doesn't know the field either: it refuses the apply, and drops the field otherwise.
      await Promise.allSettled([control[method](object, abortable)]);
      expect(kubernetes.log.writes.at(-1)?.body).toEqual(object);
    },
  );

  test("putObject() retries after a conflict", async () => {
    const { control, kubernetes } = await scene();
    await control.putObject(settings({ a: "1" }), abortable);
    kubernetes.addFault({ kind: "error", code: 409, reason: "Conflict", verbs: ["update"], times: 1 });
    expect(await control.putObject(settings({ a: "2" }), abortable)).toBe("changed");
    expect(await control.readObject(settingsName, abortable)).toMatchObject({ data: { a: "2" } });
  });
});

describe("syncManifests()", () => {
  const web = deployment("web", 2);

  async function syncScene(manifests: readonly Manifest[] = []) {
    const { control, clock, kubernetes } = await scene(manifests);
    const options = { ...abortable, holdLock, restartSeconds: 300, stabilizationSeconds: 0, detail: () => undefined };
    // Longer pauses mean fewer requests.
    const sleep = (ms: number) => clock.sleep(Math.max(1000, ms * 20));
    const wanted = [{ id: "99-web", objects: [web] }];
    const plan = async (applies: boolean) => {
      const { objects } = await planManifests(wanted, control, { ...abortable, applies, allow: [] });
      return objects.map(({ change }) => change);
    };
    const sync = async (applies: boolean) => {
      const approved = Object.fromEntries((await plan(applies)).map((change) => [partName(change), ""]));
      await syncManifests(wanted, control, { ...options, clock: { ...clock, sleep }, applies, allow: [], approved });
    };
    return { kubernetes, plan, sync };
  }

  test.each([true, false])(
    "plans no change for what a controller writes meanwhile (server-side apply: %s)",
    async (applies) => {
      const { plan, kubernetes } = await syncScene();
      kubernetes.apply(web, "talos");
      const stop = kubernetes.log.onRequest(({ dryRun }) => {
        if (!dryRun) return;
        stop();
        const metadata = { ...web.metadata, annotations: { "example.org/seen": "yes" } };
        kubernetes.apply({ apiVersion: web.apiVersion, kind: web.kind, metadata }, "operator");
      });
      expect(await plan(applies)).toEqual([]);
    },
  );

  test("fails when a quota forbids the pods", async () => {
    const quota = {
      apiVersion: "v1",
      kind: "ResourceQuota",
      metadata: { name: "none" },
      spec: { hard: { pods: "0" } },
    };
    const { sync } = await syncScene([quota]);
    await expect(sync(true)).rejects.toMatchObject({ code: "node_timeout" });
  });
});
