/** Calls the adapter next to the machines: `drive-test-pod.ts delete|keep POD`. The pod and the printed result are JSON. */
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { connectKubernetes } from "../../../../src/adapters/kubernetes/connect-kubernetes.ts";
import type { TestPodResult } from "../../../../src/health/node-probes/test-pod.ts";
import type { TestPod } from "../../../../src/operations/ports/test-pod-control.ts";
import { signer } from "../../../support/signer.ts";

const [afterwards, json = ""] = process.argv.slice(2);
const pod: TestPod = JSON.parse(json);
const abortable = { signal: new AbortController().signal };
const { control, close } = connectKubernetes({
  kubeconfig: () => readFile(join(homedir(), ".kube/config"), "utf8"),
  servers: pod.server ? [pod.server.address] : [],
  lockNamespace: pod.namespace,
  signer,
  now: () => new Date(),
});

console.log(JSON.stringify(await run()));
if (afterwards === "delete") await control.deleteTestPod(pod, abortable);
close();

async function run(): Promise<TestPodResult> {
  if ((await control.createTestPod(pod, abortable)) === "refused") return { kind: "refused" };

  for (;;) {
    const result = await control.readTestPod(pod, abortable);
    if (result !== undefined) return result;
    await setTimeout(250);
  }
}
