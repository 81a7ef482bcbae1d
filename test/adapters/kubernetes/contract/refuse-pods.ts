import { expect } from "vitest";
import type { TestNamespace } from "./open-namespace.ts";

/** Gives the namespace a quota of no pods, and waits until the API server enforces it. */
export async function refusePods(scene: TestNamespace): Promise<void> {
  const spec = { hard: { pods: "0" } };
  await scene.apply({ apiVersion: "v1", kind: "ResourceQuota", metadata: { name: "none" }, spec });

  // The API server admits pods until a controller has written the quota's status, and that status has reached its cache.
  const containers = [{ name: "main", image: "app" }];
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "probe" }, spec: { containers } };
  const tryPod = async () => (await scene.send("POST", `${scene.collectionOf(pod)}?dryRun=All`, pod)).text;
  await expect.poll(tryPod).toContain("exceeded quota");
}
