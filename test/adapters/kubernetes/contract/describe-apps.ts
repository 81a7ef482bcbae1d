import { describe, expect, test } from "vitest";
import { listReadyApps } from "../../../../src/health/apps/evicted-apps.ts";
import { readAppStatuses } from "../../../../src/health/apps/read-app-statuses.ts";
import type { ManifestObject } from "../../../../src/health/probes.ts";
import { observedCluster } from "../../../support/observed-cluster.ts";
import { workload } from "./objects.ts";
import { abortable, type OpenServer, openNamespace, type TestNamespace } from "./open-namespace.ts";
import { addNode, listPods, nodeObject, runPods, syncPods } from "./play-kubelets.ts";
import { refusePods } from "./refuse-pods.ts";

/** What the controllers make of an app after a drain, and what we conclude from that. */
export function describeApps(openServer: OpenServer): void {
  describe.each(["Deployment", "StatefulSet"])("readAppStatuses() of a %s", (kind) => {
    test("misses it until its pod is ready on another node", async () => {
      const { scene, other, drain, readStatus } = await startApp(openServer, kind);

      await drain();
      await expect.poll(readStatus).toMatchObject({ state: "missing", pod: { node: other, phase: "Pending" } });

      await syncPods(scene);
      expect(await readStatus()).toMatchObject({ state: "ready", app: { kind, name: "web", readyPods: 1 } });
    });

    test("misses it if a quota refuses its pod", async () => {
      const { scene, drain, readStatus } = await startApp(openServer, kind);
      await refusePods(scene);

      await drain();

      expect(await readStatus()).toEqual({ app: expect.anything(), state: "missing" });
      expect(await listPods(scene)).toEqual([]);
    });

    test("excuses it once it is scaled down", async () => {
      const { scene, app, other, drain, readStatus } = await startApp(openServer, kind);
      await drain();
      await expect.poll(readStatus).toMatchObject({ state: "missing", pod: { node: other } });

      await scene.patch(app, { spec: { replicas: 0 } });

      await expect.poll(readStatus).toMatchObject({ state: "tolerated" });
    });

    test("excuses it once it is deleted", async () => {
      const { scene, app, other, drain, readStatus } = await startApp(openServer, kind);
      await drain();
      await expect.poll(readStatus).toMatchObject({ state: "missing", pod: { node: other } });

      await scene.succeed("DELETE", scene.pathOf(app));

      await expect.poll(readStatus).toMatchObject({ state: "tolerated" });
    });

    test("excuses it if its next pod has a new template, even with the same image", async () => {
      const { scene, app, drain, readStatus } = await startApp(openServer, kind);
      await changeTemplate(scene, app);

      await drain();

      await expect.poll(readStatus).toMatchObject({ state: "tolerated" });
    });
  });

  // Its controller replaces no pod until all are ready. So the old version fails, and the new one isn't the cause.
  test("readAppStatuses() still misses a StatefulSet whose pod was stuck before its new template", async () => {
    const { scene, app, other, drain, readStatus } = await startApp(openServer, "StatefulSet");
    await drain();
    await expect.poll(readStatus).toMatchObject({ state: "missing", pod: { node: other } });

    await changeTemplate(scene, app);

    expect(await readStatus()).toMatchObject({ state: "missing", pod: { node: other } });
  });
}

/** Runs an app with one pod, notes it as a drain does, and adds a second node. No later pod starts by itself. */
async function startApp(openServer: OpenServer, kind: string) {
  const scene = await openNamespace(openServer);
  const { probe, namespace } = scene;
  const node = await addNode(scene);
  const app = workload(scene, kind, "web", { replicas: 1 });
  const pods = await runPods(scene, 1, [app]);
  const other = await addNode(scene, "b");
  const observation = observedCluster([node, other]);
  const running = await probe.podsIn([namespace], abortable);
  const noted = listReadyApps({ name: node, kubernetesName: node }, running, observation.kubernetes, 0);

  const drain = async () => {
    await scene.patch(nodeObject(node), { spec: { unschedulable: true } });
    for (const { path } of pods) await scene.succeed("DELETE", path, { gracePeriodSeconds: 0 });
  };
  const readStatus = async () => {
    const [status] = await readAppStatuses(noted, { kubernetes: probe, observation, ...abortable });
    return status;
  };
  return { scene, app, other, drain, readStatus };
}

async function changeTemplate(scene: TestNamespace, app: ManifestObject): Promise<void> {
  await scene.patch(app, { spec: { template: { metadata: { annotations: { config: "new" } } } } });
  await expect.poll(() => scene.read(app)).toMatchObject({ status: { observedGeneration: 2 } });
}
