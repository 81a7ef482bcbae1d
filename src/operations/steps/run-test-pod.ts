/** Runs one test pod from its creation to its deletion. */

import { randomBytes } from "node:crypto";
import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import type { Consents } from "../../health/intent.ts";
import type { ProbeSource } from "../../health/node-probes/probe.ts";
import type { TestPodResult } from "../../health/node-probes/test-pod.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { poll } from "../execution/poll.ts";
import { type TestPod, testPodPrefix, testPodSeconds } from "../ports/test-pod-control.ts";
import { acceptsAll } from "../rules/obstacles.ts";

/** Returns the namespace and image for test pods, or undefined if the settings or `--allow` disable test pods. */
export function chooseTestPod({ lockNamespace, testPodImage }: OperationSettings, consents: Pick<Consents, "allow">) {
  if (testPodImage === undefined || acceptsAll(["ability_lost"], consents)) return undefined;
  return { namespace: lockNamespace, image: testPodImage };
}

/** Returns the function that probes use to run a test pod, or undefined if test pods are disabled. */
export function openTestPods(execution: Execution): ProbeSource["runTestPod"] {
  const settings = chooseTestPod(execution.cluster.operations, execution.intent.consents);
  if (settings === undefined) return undefined;

  const newName = () => `${testPodPrefix}${randomBytes(4).toString("hex")}`;
  return (request) => runTestPod({ ...settings, ...request, name: newName(), lifeSeconds: testPodSeconds }, execution);
}

/** How long to wait for a test pod. A healthy node needs about two seconds. The next poll tries a new pod. */
const startSeconds = testPodSeconds / 2;

async function runTestPod(pod: TestPod, execution: Execution): Promise<TestPodResult> {
  const { journal, ports, cluster, signal } = execution;
  const control = ports.kubernetesControl;

  await journal.hold({ signal });
  try {
    if ((await control.createTestPod(pod, { signal })) === "refused") return { kind: "refused" };

    const seconds = Math.min(startSeconds, cluster.operations.restartSeconds);
    return (await poll(() => control.readTestPod(pod, { signal }), execution, seconds)) ?? { kind: "not-started", pod };
  } finally {
    // If this fails, Kubernetes deletes the pod a minute later.
    if (!signal.aborted) await deleteTestPod(pod, execution).catch(ignoreUserError);
  }
}

async function deleteTestPod(pod: TestPod, { journal, ports, signal }: Execution): Promise<void> {
  journal.check();
  await ports.kubernetesControl.deleteTestPod(pod, { signal });
}
