/** Creates, follows and deletes test pods. */

import type { V1Job, V1Pod } from "@kubernetes/client-node";
import type { TestPodResult } from "../../../health/node-probes/test-pod.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { TestPod, TestPodControl } from "../../../operations/ports/test-pod-control.ts";
import { ApiRefusal, attempt, expectPresent, ignoreNotFound, onRefusal } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { fieldManager, requestJson } from "../connection/rest.ts";
import type { CallVia } from "../reading/ask-one-server.ts";
import { readTrouble } from "../reading/read-pod.ts";
import { deleteJob, jobsIn } from "./jobs.ts";
import { readWarning } from "./read-warning.ts";
import { describeOwner, describeTestPod, testContainer } from "./test-pod-manifests.ts";

/** Creates the calls for test pods. */
export function createTestPodControl(via: CallVia): TestPodControl {
  const anyServer = via(undefined);
  return {
    createTestPod: (pod, abortable) => attempt("create a test pod", () => create(via(pod.server), pod, abortable)),
    readTestPod: (pod, abortable) => attempt("read a test pod", () => read(anyServer, pod, abortable)),
    readPodWarning: (pod, abortable) => attempt("read a pod's events", () => readWarning(anyServer, pod, abortable)),
    deleteTestPod: (pod, abortable) => attempt("delete a test pod", () => remove(anyServer, pod, abortable)),
  };
}

const podsIn = ({ namespace }: TestPod) => `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods`;

/** Extra time for a create request. The API server waits up to 30 s for a webhook, longer than our usual timeout. */
const webhookMs = 20_000;

async function create(call: CallApi, pod: TestPod, { signal }: Abortable): Promise<"created" | "refused"> {
  // A webhook that is down gives the status 500, which must not make us try another API server.
  const options = { signal, extraMs: webhookMs, isFinal: () => true };
  const post = (path: string, body: V1Job | V1Pod) => {
    const readExisting = () => requestJson<typeof body>(call, { path: `${path}/${pod.name}` }, options);
    const request = { method: "POST", path, query: { fieldManager }, body } as const;
    return requestJson<typeof body>(call, request, options).catch(onRefusal([409], readExisting));
  };

  try {
    const owner = await post(jobsIn(pod), describeOwner(pod));
    await post(podsIn(pod), describeTestPod(pod, expectPresent(owner.metadata?.uid)));
    return "created";
  } catch (error) {
    if (error instanceof ApiRefusal) return "refused";
    throw error;
  }
}

/** Returns the test's result, or undefined while the pod is still starting or running. */
async function read(call: CallApi, pod: TestPod, abortable: Abortable): Promise<TestPodResult | undefined> {
  const { status } = await requestJson<V1Pod>(call, { path: `${podsIn(pod)}/${pod.name}` }, abortable);
  // A service mesh may have added a container that never ends.
  const terminated = status?.containerStatuses?.find(({ name }) => name === testContainer)?.state?.terminated;

  if (terminated?.exitCode === 0) {
    const lines = terminated.message?.split("\n") ?? [];
    return { kind: "ran", passed: pod.checks.filter((check) => lines.includes(check)) };
  }
  if (status?.reason === "OutOfpods") return { kind: "no-room" };
  if (terminated !== undefined || status?.phase === "Failed") return { kind: "not-started", pod };
  return readTrouble(status) === "lacks-image" ? { kind: "lacks-image" } : undefined;
}

async function remove(call: CallApi, pod: TestPod, abortable: Abortable): Promise<void> {
  await requestJson(call, { method: "DELETE", path: `${podsIn(pod)}/${pod.name}` }, abortable).catch(ignoreNotFound);
  await deleteJob(call, pod, abortable);
}
