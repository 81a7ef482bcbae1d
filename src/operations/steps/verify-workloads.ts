/** An app may need minutes to start after a drain. So it gets some time, and is then named, but stops nothing. */

import { isApp, isSteady } from "../../health/abilities/pods.ts";
import { workloadOf } from "../../health/kubernetes-objects.ts";
import { kubernetesSilent } from "../../health/node-symptoms.ts";
import type { KubernetesPod } from "../../health/observation.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeContext } from "../execution/node-task.ts";
import { waitWhile } from "../execution/poll.ts";

/** In a larger cluster, reading all pods takes too long. Then only those on the node count. */
const maxNodes = 32;
const maxNames = 10;

/** Waits for the workloads that were ready on the node, up to twice the stabilization time. The report names the rest. */
export async function awaitWorkloads(context: NodeContext, execution: Execution): Promise<void> {
  const { node, observation, kubernetesName, before, limits } = context;
  const changedAt = before?.abilities?.at;
  if (observation.kubernetes.kind !== "read" || kubernetesName === undefined || changedAt === undefined) return;

  const own = observation.kubernetes.facts.pods.filter((pod) => pod.node === kubernetesName && isApp(pod));
  const wereReady = new Set(own.filter(({ ready }) => ready).map(workloadOf));
  if (wereReady.size === 0) return;

  const findUnready = async () => {
    const pods = await readPods(kubernetesName, execution);
    if (pods === undefined) return kubernetesSilent.text;

    const isNewlyDown = (pod: KubernetesPod) =>
      !isSteady(pod, context.clock.now() - limits.stabilizationSeconds * 1000) &&
      (pod.readyChangedAt ?? changedAt) >= changedAt - clockSlackMs;
    const names = new Set(pods.filter((pod) => isApp(pod) && isNewlyDown(pod)).map(workloadOf));
    const unready = [...names].filter((name) => wereReady.has(name)).sort();
    return unready.length === 0 ? undefined : shortList(unready, maxNames);
  };

  if ((await findUnready()) === undefined) return;

  const names = await context.step("wait", async (detail) => {
    const left = await waitWhile(findUnready, context, 2 * limits.stabilizationSeconds, (some) =>
      detail(`for its workloads: ${some}`),
    );
    detail(left === undefined ? "its workloads are ready" : `not seen ready: ${left}`);
    return left;
  });
  if (names !== undefined) execution.progress.note(`Not seen ready again after the reboot of ${node.name}: ${names}.`);
}

/** Kubernetes rounds its times down to seconds. */
const clockSlackMs = 1000;

async function readPods(nodeName: string, { nodes, ports, signal }: Execution) {
  const podsOn = nodes.length > maxNodes ? [nodeName] : undefined;
  const reading = await ports.probes.kubernetes.observe({ signal, node: nodeName, podsOn });
  return reading.kind === "read" ? reading.facts.pods : undefined;
}
