import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import pMap from "p-map";
import { describe, expect, test } from "vitest";
import type { ManifestObject } from "../../../../src/health/probes.ts";
import { partName } from "../../../../src/operations/state/object-change.ts";
import { inventoryName, objectName } from "../../../../src/operations/upgrade-kubernetes/inventory.ts";
import { planManifests } from "../../../../src/operations/upgrade-kubernetes/plan-manifests.ts";
import { syncManifests } from "../../../../src/operations/upgrade-kubernetes/sync-manifests.ts";
import { configMap, defineThings, definition, deployment, workload } from "./objects.ts";
import { abortable, mergePatch, type OpenServer, openNamespace, type TestNamespace } from "./open-namespace.ts";
import { addNode, listPods, nodeObject, runPods, syncPods } from "./play-kubelets.ts";

const writers = ["applyObject", "putObject"] as const;

/** Lists, server-side apply and the sync of manifests. */
export function describeManifests(openServer: OpenServer): void {
  describe("KubernetesProbe.resources()", () => describeLists(openServer));
  describe("ManifestControl", () => describeWrites(openServer));
  describe("syncManifests()", () => describeSyncs(openServer));
  describe("syncManifests() beside a dead node", () => describeHeldRollouts(openServer));
}

function describeLists(openServer: OpenServer): void {
  async function findNames({ probe }: TestNamespace, query: Parameters<TestNamespace["probe"]["resources"]>[0]) {
    const found = await probe.resources(query, abortable);
    expect(found).toMatchObject(found.map(() => ({ apiVersion: query.apiVersion, kind: query.kind })));
    return found.map((object): string => Object(object).metadata.name);
  }

  test("finds custom resources by namespace, name and label, with their status", async () => {
    const scene = await openNamespace(openServer);
    const { namespace, apply } = scene;
    const thing = await defineThings(scene);
    const status = { ceph: { health: "HEALTH_OK" } };
    await apply({ ...thing("one"), status });
    await apply({ ...thing("two"), metadata: { name: "two", labels: { tier: "front" } } });
    await apply(thing("one", "default"));

    const things = { apiVersion: thing("").apiVersion, kind: "Thing" };
    expect(await findNames(scene, things)).toEqual(["one", "one", "two"]);
    expect(await findNames(scene, { ...things, namespace })).toEqual(["one", "two"]);
    expect(await findNames(scene, { ...things, name: "one" })).toEqual(["one", "one"]);
    expect(await findNames(scene, { ...things, labels: "tier=front" })).toEqual(["two"]);
    expect(await findNames(scene, { ...things, namespace, name: "three" })).toEqual([]);
    expect(await scene.probe.resources({ ...things, namespace, name: "one" }, abortable)).toMatchObject([{ status }]);
  });

  test.each([
    { title: "a missing kind", apiVersion: "apps/v1", kind: "Nothing" },
    { title: "a missing group", apiVersion: "example.org/v1", kind: "Nothing" },
    { title: "a subresource", apiVersion: "v1", kind: "Eviction" },
    { title: "an invalid group", apiVersion: "v1?watch=true", kind: "Node" },
  ])("finds nothing for $title", async ({ apiVersion, kind }) => {
    expect(await findNames(await openNamespace(openServer), { apiVersion, kind })).toEqual([]);
  });

  test("ignores the namespace for a kind that has none", async () => {
    const scene = await openNamespace(openServer);
    const query = { apiVersion: "v1", kind: "Namespace", name: "kube-system" };
    expect(await findNames(scene, query)).toEqual(["kube-system"]);
    expect(await findNames(scene, { ...query, namespace: "default" })).toEqual(["kube-system"]);
  });

  test("reads all pages of a long list", async () => {
    const scene = await openNamespace(openServer);
    const names = Array.from({ length: 520 }, (_, index) => `page-${1000 + index}`);
    await pMap(names, (name) => scene.apply(configMap(name, {}, { labels: { paged: "yes" } })), { concurrency: 8 });

    const query = { apiVersion: "v1", kind: "ConfigMap", namespace: scene.namespace, labels: "paged" };
    expect(await findNames(scene, query)).toEqual(names);
  });
}

function describeWrites(openServer: OpenServer): void {
  async function withSettings() {
    const scene = await openNamespace(openServer);
    const settings = (data = {}, metadata = {}) =>
      configMap("settings", data, { namespace: scene.namespace, ...metadata });
    return { ...scene, settings };
  }

  test.each(writers)("%s() creates an object, skips it if unchanged, and updates it", async (method) => {
    const { control, namespace } = await openNamespace(openServer);
    // Role names can contain colons and uppercase letters.
    const name = { group: "rbac.authorization.k8s.io", kind: "ClusterRole", name: `${namespace}:Watcher` };
    const role = (verbs: readonly string[]) => ({
      ...{ apiVersion: `${name.group}/v1`, kind: name.kind, metadata: { name: name.name } },
      rules: [{ apiGroups: [""], resources: ["nodes"], verbs }],
    });

    expect(await control.readObject(name, abortable)).toBeUndefined();
    expect(await control[method](role(["get"]), abortable)).toBe("changed");
    expect(await control[method](role(["get"]), abortable)).toBe("unchanged");
    expect(await control[method](role(["get", "watch"]), abortable)).toBe("changed");
    expect(await control.readObject(name, abortable)).toMatchObject(role(["get", "watch"]));
  });

  test.each(writers)("%s() does nothing for an unknown kind", async (method) => {
    const { control } = await openNamespace(openServer);
    const object = { apiVersion: "example.org/v1", kind: "Thing", metadata: { name: "one" } };
    expect(await control[method](object, abortable)).toBe("unknown-kind");
    expect(await control.readObject({ group: "example.org", kind: "Thing", name: "one" }, abortable)).toBeUndefined();
  });

  test("applyObject() takes a field from another manager, removes its own old fields, and keeps the rest", async () => {
    const { control, apply, read, settings } = await withSettings();
    await apply(settings({ contested: "theirs", theirs: "1" }), "helm");
    await control.applyObject(settings({ contested: "ours", old: "1" }), abortable);
    await control.applyObject(settings({ contested: "ours" }), abortable);
    expect((await read(settings())).data).toEqual({ contested: "ours", theirs: "1" });
  });

  test("applyObject() writes a definition of more than a megabyte, whose kind is then served", async () => {
    const scene = await openNamespace(openServer);
    const field = { type: "string", description: "x".repeat(1000) };
    const properties = Object.fromEntries(Array.from({ length: 1200 }, (_, index) => [`field${index}`, field]));
    const large = definition(scene, { type: "object", properties });
    expect(await scene.control.applyObject(large, abortable)).toBe("changed");

    const metadata = { name: "one", namespace: scene.namespace };
    const thing = { apiVersion: `${large.spec.group}/v1`, kind: "Thing", metadata, field7: "seven" };
    await expect.poll(() => scene.control.applyObject(thing, abortable)).toBe("changed");
    expect(await scene.read(thing)).toMatchObject(thing);
  });

  test("applyObject() doesn't show the value that Kubernetes refuses in a Secret", async () => {
    const { control, namespace } = await openNamespace(openServer);
    const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "login", namespace } };
    const wrongFields = [{ stringData: "hunter2" }, { stringData: { a: ["hunter2"] } }, { data: { a: "hunter2!" } }];

    for (const fields of wrongFields) {
      const error = await control.applyObject({ ...secret, ...fields }, abortable).catch((reason) => reason);
      expect(error).toMatchObject({ code: "kubernetes_failed", message: expect.not.stringContaining("hunter2") });
    }
  });

  test("putObject() keeps annotations and finalizers of controllers, and removes its own annotations", async () => {
    const { control, apply, read, settings } = await withSettings();
    const theirs = { annotations: { theirs: "1" }, finalizers: ["example.org/cleanup"] };
    await control.putObject(settings({}, { annotations: { ours: "1" } }), abortable);
    await apply(settings({}, theirs), "operator");

    await control.putObject(settings(), abortable);
    expect((await read(settings())).metadata).toEqual(expect.objectContaining(theirs));
  });

  test("removeObject() deletes an object, and succeeds if it is already gone", async () => {
    const { control, read, settings } = await withSettings();
    await control.applyObject(settings(), abortable);
    await control.removeObject(objectName(settings()), abortable);
    expect(await read(settings())).toBeUndefined();
    await control.removeObject(objectName(settings()), abortable);
  });
}

function describeSyncs(openServer: OpenServer): void {
  async function withSync(applies: boolean) {
    const scene = await openNamespace(openServer);
    // A cluster has only one inventory, so an earlier test may have left it.
    await scene.control.removeObject(inventoryName, abortable);
    await addNode(scene);

    const details: string[] = [];
    const clock = { now: () => 0, sleep: () => syncPods(scene).then(() => setTimeout(20)) };
    const options = { ...abortable, applies, allow: ["manifest-delete"] as const };
    const plan = async (...objects: ManifestObject[]) => {
      const planned = await planManifests([{ id: "99-web", objects }], scene.control, options);
      return planned.objects.map(({ change }) => change).concat(planned.inventory ?? []);
    };
    const sync = async (...objects: ManifestObject[]) => {
      const approved = Object.fromEntries((await plan(...objects)).map((change) => [partName(change), ""]));
      const detail = (text: string) => void details.push(text);
      const run = {
        ...options,
        approved,
        clock,
        detail,
        holdLock: async () => undefined,
        restartSeconds: 300,
        stabilizationSeconds: 0,
      };
      await syncManifests([{ id: "99-web", objects }], scene.control, run);
      return details.at(-1);
    };
    const deploy = async (object: ManifestObject, manager: string) => {
      await scene.apply(object, manager);
      await expect.poll(() => scene.read(object)).toHaveProperty("metadata.annotations");
    };
    return { ...scene, plan, sync, deploy, web: (replicas: number) => deployment(scene, "web", replicas) };
  }

  describe.each([true, false])("with server-side apply: %s", (applies) => {
    test("keeps the fields of another manager", async () => {
      const { plan, sync, deploy, read, web } = await withSync(applies);
      await deploy(web(3), "helm-controller");
      const detail = expect.stringMatching(/^spec\.replicas; .* helm-controller$/);
      expect(await plan(web(2))).toMatchObject([{ action: "keep", detail }]);

      await sync(web(2));
      expect(await read(web(2))).toMatchObject({ metadata: { generation: 1 }, spec: { replicas: 3 } });
    });

    test("plans a change of Talos' own fields, without making it", async () => {
      const { plan, deploy, read, web } = await withSync(applies);
      await deploy(web(3), "talos");
      expect((await plan(web(2)))[0]).toMatchObject({ action: "change", detail: "spec.replicas" });
      expect(await read(web(2))).toMatchObject({ spec: { replicas: 3 } });
    });

    test("keeps an object whose update Kubernetes rejects", async () => {
      const scene = await withSync(applies);
      await scene.apply(scene.web(0), "talos");
      const otherSelector = { ...scene.web(0), spec: deployment(scene, "other", 0).spec };
      expect(await scene.plan(otherSelector)).toMatchObject([{ action: "keep" }]);
    });

    test("waits for the pods of a new Deployment, and changes nothing the second time", async () => {
      const { sync, read, web } = await withSync(applies);
      expect(await sync(web(2))).toMatch(/^1\D+1\b/);
      expect(await read(web(2))).toMatchObject({ status: { availableReplicas: 2 } });
      expect(await sync(web(2))).toMatch(/^0\D+1\b/);
    });
  });

  test("deletes an object that left the manifests, but none that another tool has taken over", async () => {
    const { sync, patch, read, namespace } = await withSync(true);
    const named = (name: string) => configMap(name, { a: "1" }, { namespace });
    await sync(named("kept"), named("dropped"), named("taken"));
    await patch(named("taken"), { data: { a: "2" } });

    expect(await sync(named("kept"))).toMatch(new RegExp(`^0\\D+1\\D+1\\D+ ConfigMap ${namespace}/taken$`));
    expect(await read(named("dropped"))).toBeUndefined();
    expect(await read(named("taken"))).toMatchObject({ data: { a: "2" } });
  });
}

function describeHeldRollouts(openServer: OpenServer): void {
  /** Runs a DaemonSet on three nodes, of which one has died since. Returns its next version. */
  async function withDeadNode(tolerates: boolean, rollingUpdate: object) {
    const scene = await openNamespace(openServer);
    await scene.control.removeObject(inventoryName, abortable);
    const [dead = ""] = await Promise.all(["a", "b", "c"].map((suffix) => addNode(scene, suffix)));

    const agent = workload(scene, "DaemonSet", "agent", { updateStrategy: { type: "RollingUpdate", rollingUpdate } });
    Object.assign(agent.spec.template.spec, { tolerations: tolerates ? [{ operator: "Exists" }] : [] });
    await scene.apply(agent, "talos");
    const lost = (await runPods(scene, 3)).find(({ node }) => node === dead);
    const nextSecond = Math.floor(Date.now() / 1000) * 1000 + 1000;

    const silence = { status: { conditions: [{ type: "Ready", status: "Unknown" }] } };
    await scene.patch(nodeObject(dead), silence, "/status");
    await scene.succeed("PATCH", `${lost?.path}/status`, silence, mergePatch);
    const counts = { desiredNumberScheduled: tolerates ? 3 : 2, numberMisscheduled: tolerates ? 0 : 1 };
    // The real controller counts again when a pod changes, but not when a NoSchedule taint arrives after that.
    const touch = () =>
      scene.succeed("PATCH", lost?.path ?? "", { metadata: { annotations: { touched: randomUUID() } } }, mergePatch);
    const countAgain = () => touch().then(() => scene.read(agent));
    await expect.poll(countAgain).toMatchObject({ status: { ...counts, numberAvailable: 2 } });

    // It counts each node's oldest pod, to the second. A surge pod of the same second could count as updated too early.
    await expect.poll(() => Date.now()).toBeGreaterThanOrEqual(nextSecond);

    Object.assign(agent.spec.template.spec, { containers: [{ name: "agent", image: "example.org/agent:2" }] });
    return { ...scene, dead, agent };
  }

  test.each([
    { tolerates: true, limits: { maxUnavailable: 1 }, replaced: 0 },
    { tolerates: false, limits: { maxUnavailable: 1 }, replaced: 0 },
    { tolerates: true, limits: { maxUnavailable: 2 }, replaced: 2 },
    { tolerates: false, limits: { maxUnavailable: 2 }, replaced: 2 },
    { tolerates: true, limits: { maxUnavailable: 0, maxSurge: 1 }, replaced: 2 },
  ])(
    "waits for $replaced new pods with $limits, tolerating it: $tolerates",
    async ({ tolerates, limits, replaced }) => {
      const scene = await withDeadNode(tolerates, limits);
      const { control, dead, agent } = scene;
      const listLive = async () => (await listPods(scene)).filter(({ node }) => node !== undefined && node !== dead);
      const before = (await listLive()).map(({ uid }) => uid);

      const manifests = [{ id: "99-agent", objects: [agent] }];
      const options = { ...abortable, applies: true, allow: [] };
      const { objects } = await planManifests(manifests, control, options);
      await syncManifests(manifests, control, {
        ...options,
        approved: Object.fromEntries(objects.map(({ change }) => [partName(change), ""])),
        clock: {
          now: () => 0,
          sleep: () => listLive().then((pods) => syncPods(scene, pods).then(() => setTimeout(20))),
        },
        detail: () => undefined,
        holdLock: async () => undefined,
        restartSeconds: 300,
        stabilizationSeconds: 0,
        readStranded: () => control.podsOn(dead, abortable),
      });

      // With a surge, the rollout is complete while the last old pod may still be terminating.
      const live = (await listLive()).filter(({ isDeleted }) => !isDeleted);
      expect(live).toMatchObject([{ isRunning: true }, { isRunning: true }]);
      expect(live.filter(({ uid }) => !before.includes(uid))).toHaveLength(replaced);
    },
  );
}
