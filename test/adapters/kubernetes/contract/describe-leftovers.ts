import { describe, expect, test } from "vitest";
import { configMap, defineThings, definition } from "./objects.ts";
import { abortable, type OpenServer, openNamespace } from "./open-namespace.ts";

const laptop = { name: "mona on a laptop", identity: "laptop-4711" };
const labels = { "app.kubernetes.io/managed-by": "talos-chatops" };
const namespaceNamed = (name: string) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } });

/** Declares the tests for what `uninstall` finds and removes. */
export function describeLeftovers(openServer: OpenServer): void {
  describe("leftovers", () => {
    test("a namespace that the lock has created goes only while it has nothing of anyone else", async () => {
      const scene = await openNamespace(openServer);
      const namespace = `${scene.namespace}-lock`;
      const { lock, leftovers } = scene.connect({ lockNamespace: namespace });
      const findOthers = async () =>
        (await leftovers.find(abortable)).namespaces.find(({ name }) => name === namespace)?.others;
      await (await lock.acquire(laptop, abortable)).release({});

      const { metadata } = await scene.apply(configMap("history", {}, { namespace, labels }));
      const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "history", uid: metadata.uid }];
      await scene.apply(configMap("owned", {}, { namespace, ownerReferences }));
      const { objects } = await leftovers.find(abortable);
      expect(objects.filter((object) => object.namespace === namespace)).toMatchObject([{ name: "history" }]);
      expect(await findOthers()).toEqual([]);

      const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "mine", namespace } };
      await scene.apply(secret);
      expect(await findOthers()).toEqual(["Secret mine"]);
      await expect(leftovers.removeNamespace(namespace, abortable)).rejects.toThrow("Secret mine");

      await scene.succeed("DELETE", scene.pathOf(secret));
      await leftovers.removeLock(abortable);
      await leftovers.removeNamespace(namespace, abortable);
      expect(await findOthers()).toBeUndefined();
      expect((await leftovers.find(abortable)).hasLock).toBe(false);
    });

    test("a Job isn't ours because it has our label", async () => {
      const scene = await openNamespace(openServer);
      const { namespace } = scene;
      const pod = { restartPolicy: "Never", containers: [{ name: "main", image: "app" }] };
      const spec = { suspend: true, template: { spec: pod } };
      await scene.apply({ apiVersion: "batch/v1", kind: "Job", metadata: { name: "copy", namespace, labels }, spec });

      const { objects } = await scene.connect({}).leftovers.find(abortable);
      expect(objects.filter((object) => object.namespace === namespace)).toEqual([]);
    });

    test("an owner's object counts even if the preferred version of its group lacks its kind", async () => {
      const scene = await openNamespace(openServer);
      const namespace = `${scene.namespace}-lock`;
      const { lock, leftovers } = scene.connect({ lockNamespace: namespace });
      await (await lock.acquire(laptop, abortable)).release({});

      await defineThings(scene);
      const { spec, ...things } = definition(scene);
      const versions = spec.versions.map((version) => ({ ...version, name: "v1beta1" }));
      const names = { kind: "Widget", plural: "widgets" };
      await scene.apply({ ...things, metadata: { name: `widgets.${spec.group}` }, spec: { ...spec, names, versions } });

      const apiVersion = `${spec.group}/v1beta1`;
      await expect.poll(async () => (await scene.send("GET", `/apis/${apiVersion}`)).text).toContain('"widgets"');
      const widget = { apiVersion, kind: "Widget", metadata: { name: "mine", namespace } };
      await scene.apply(widget);
      await expect(leftovers.removeNamespace(namespace, abortable)).rejects.toThrow("Widget mine");
    });

    test("the lock goes only while it is free, and leaves the owner's namespace as it was", async () => {
      const { namespace, lock, leftovers, read } = await openNamespace(openServer);
      const refusal = { code: "kubernetes_failed", hint: expect.stringContaining("uninstall") };
      const held = await lock.acquire(laptop, abortable);
      await expect(leftovers.removeLock(abortable)).rejects.toMatchObject(refusal);
      await held.release({});
      expect((await leftovers.find(abortable)).hasLock).toBe(true);

      await leftovers.removeLock(abortable);
      await expect(leftovers.removeNamespace(namespace, abortable)).rejects.toMatchObject(refusal);
      expect((await leftovers.find(abortable)).hasLock).toBe(false);
      expect((await read(namespaceNamed(namespace))).metadata.annotations).toBeUndefined();
    });
  });
}
