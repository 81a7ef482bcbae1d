import { describe, expect, test } from "vitest";
import { abortable, mergePatch, type OpenServer, openNamespace, type TestNamespace } from "./open-namespace.ts";
import { addNode, listPods, syncPods } from "./play-kubelets.ts";
import { refusePods } from "./refuse-pods.ts";

/** Creating, reading and deleting Jobs. Their logs need a kubelet, so test/real/whole-cluster.test.ts reads those. */
export function describeJobs(openServer: OpenServer): void {
  describe("JobControl", () => {
    test.each([
      { phase: "Succeeded", exitCode: 0, state: { kind: "passed" } },
      { phase: "Failed", exitCode: 3, state: { kind: "failed", reason: "exit code 3" } },
    ])("reads the end of a Job whose pod has $phase", async ({ phase, exitCode, state }) => {
      const scene = await openNamespace(openServer);
      const { job, pod, read } = await startJob(scene);

      const container = { name: "main", image: "app", imageID: "", ready: false, restartCount: 0 };
      const status = { phase, containerStatuses: [{ ...container, state: { terminated: { exitCode } } }] };
      await scene.succeed("PATCH", `${pod.path}/status`, { status }, mergePatch);
      await expect.poll(read).toEqual(state);

      await scene.control.deleteJob(job, abortable);
      await expect.poll(() => listPods(scene)).toEqual([]);
    });

    test("says why a pod can't be scheduled", async () => {
      const { read } = await createJob(await openNamespace(openServer));
      await expect.poll(read).toEqual({ kind: "pending", reason: expect.stringMatching(/^Unschedulable: .*nodes/) });
    });

    test("says why a pod is refused", async () => {
      const scene = await openNamespace(openServer);
      await refusePods(scene);
      const { read } = await createJob(scene);
      await expect.poll(read).toEqual({ kind: "pending", reason: expect.stringMatching(/^FailedCreate: .*forbidden/) });
    });

    test("doesn't take a pod with a Job's label for one of its pods", async () => {
      const scene = await openNamespace(openServer);
      const metadata = { name: "decoy", labels: { "job-name": "hook" } };
      await scene.apply({
        apiVersion: "v1",
        kind: "Pod",
        metadata,
        spec: { containers: [{ name: "a", image: "app" }] },
      });
      expect(await scene.control.hasJob({ namespace: scene.namespace, name: "hook" }, abortable)).toBe(false);
    });

    test("finds a deleted Job until its pod has stopped", async () => {
      const scene = await openNamespace(openServer);
      const { job, read } = await startJob(scene);
      const find = () => scene.control.hasJob(job, abortable);
      expect(await find()).toBe(true);

      await scene.control.deleteJob(job, abortable);
      await scene.control.deleteJob(job, abortable);
      await expect.poll(() => listPods(scene)).toMatchObject([{ isDeleted: true }]);
      expect([await read(), await find()]).toEqual([{ kind: "gone" }, true]);

      await syncPods(scene);
      await expect.poll(find).toBe(false);
    });
  });
}

/** Creates it twice, as a retry would. */
async function createJob({ control, namespace }: TestNamespace) {
  const job = { namespace, name: "hook" };
  const labels = { test: namespace };
  const pod = { restartPolicy: "Never", nodeSelector: labels, containers: [{ name: "main", image: "app" }] };
  const spec = { backoffLimit: 0, template: { metadata: { labels }, spec: pod } };
  const manifest = { apiVersion: "batch/v1", kind: "Job", metadata: { ...job, labels }, spec };

  await control.createJob(manifest, abortable);
  await control.createJob(manifest, abortable);
  return { job, read: () => control.readJob(job, abortable) };
}

async function startJob(scene: TestNamespace) {
  await addNode(scene);
  const created = await createJob(scene);
  await expect.poll(() => syncPods(scene).then(created.read)).toEqual({ kind: "running" });

  const [pod] = await listPods(scene);
  if (pod === undefined) throw new Error("the Job has no pod");
  return { ...created, pod };
}
