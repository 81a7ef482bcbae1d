/** The port that runs test pods: short-lived pods that check whether new pods work on a node. */
import type { TestPodRequest, TestPodResult } from "../../health/node-probes/test-pod.ts";
import type { Abortable, PodName } from "../../health/probes.ts";

export interface TestPod extends TestPodRequest {
  readonly namespace: string;
  /** A unique name that starts with `testPodPrefix`. */
  readonly name: string;
  readonly image: string;
  /** The time after which Kubernetes deletes the pod automatically. */
  readonly lifeSeconds: number;
}

export const testPodPrefix = "talos-chatops-test-";

/** A test pod's lifetime. It matches the lock's expiry, so the next operation finds no pod from a killed process. */
export const testPodSeconds = 60;

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface TestPodControl {
  /** Creates the pod, even on a cordoned node. Always call `deleteTestPod` afterward, regardless of the result. */
  createTestPod(pod: TestPod, abortable: Abortable): Promise<"created" | "refused">;
  /** Returns the pod's result, or undefined while the pod may still start or finish. */
  readTestPod(pod: TestPod, abortable: Abortable): Promise<TestPodResult | undefined>;
  /** Returns the last warning Event of any pod, even a deleted one, as `Reason: message`. It can contain secrets. */
  readPodWarning(pod: PodName, abortable: Abortable): Promise<string | undefined>;
  /** Deletes the pod. Succeeds if the pod is already gone. */
  deleteTestPod(pod: TestPod, abortable: Abortable): Promise<void>;
}
