/** The port that runs test pods. */
import type { TestPodRequest, TestPodResult } from "../../health/node-probes/test-pod.ts";
import type { Abortable } from "../../health/probes.ts";

export interface TestPod extends TestPodRequest {
  readonly namespace: string;
  /** Unique. It starts with `testPodPrefix`. */
  readonly name: string;
  readonly image: string;
  /** After this time, Kubernetes deletes the pod by itself. */
  readonly lifeSeconds: number;
}

export const testPodPrefix = "talos-chatops-test-";

/** As long as the lock outlasts a killed process, so the next operation finds no test pod. */
export const testPodSeconds = 60;

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface TestPodControl {
  /** Creates the pod on its node, even if that is cordoned. Call `deleteTestPod` afterwards, whatever the result is. */
  createTestPod(pod: TestPod, abortable: Abortable): Promise<"created" | "refused">;
  /** @returns undefined as long as the pod may still start or end */
  readTestPod(pod: TestPod, abortable: Abortable): Promise<TestPodResult | undefined>;
  /** Succeeds if the pod is already gone. */
  deleteTestPod(pod: TestPod, abortable: Abortable): Promise<void>;
}
