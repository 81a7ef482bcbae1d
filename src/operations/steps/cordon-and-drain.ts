import type { DrainPolicy } from "../../health/intent.ts";
import { describeDrained, type PodName } from "../execution/drain-pods.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { retryKubernetes } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { drainNode } from "./drain-node.ts";
import { readVolumes, waitForVolumes } from "./wait-for-volumes.ts";

export interface DrainOptions {
  /** The operation's ID, which is recorded on the cordoned Node. */
  readonly operation: string;
  /** False if the node is only cordoned. */
  readonly drains: boolean;
  readonly policy: DrainPolicy | undefined;
  /** The pod that runs this process, which is never evicted. */
  readonly runnerPod: PodName | undefined;
  /** Waits until all nodes of the batch are cordoned, so that evicted pods aren't scheduled onto them. */
  readonly awaitCordons?: () => Promise<void>;
}

/**
 * Cordons the node, evicts its pods, and waits for their volumes.
 *
 * @throws UserError `drain_blocked`, `kubernetes_failed`, `kubernetes_unreachable`
 */
export async function cordonAndDrain(context: WaitContext, options: DrainOptions): Promise<void> {
  const { kubernetesName, ports, signal } = context;
  if (kubernetesName === undefined) return context.skip("drain", "Kubernetes is unreachable or doesn't know the node");

  const mark = { operation: options.operation, at: new Date(context.clock.now()).toISOString() };
  await context.write("cordon", async (detail) => {
    const cordon = () => ports.kubernetesControl.cordon(kubernetesName, mark, { signal });
    const done = await retryKubernetes(() => context.holdLock().then(cordon), context);
    if (done === "cordoned-by-other") detail("already cordoned, and stays cordoned");
  });
  await options.awaitCordons?.();

  if (!options.drains) return;
  if (options.policy?.skip) return context.skip("drain", "turned off");
  await context.write("drain", (detail) => drain(kubernetesName, context, options, detail));
}

async function drain(nodeName: string, context: WaitContext, { policy, runnerPod }: DrainOptions, onDetail: Detail) {
  const { ports, limits, observation, clock, holdLock, signal } = context;
  const budgets = observation.kubernetes.kind === "read" ? observation.kubernetes.facts.budgets : [];
  const rules = { ...policy, runnerPod, budgets, seconds: limits.drainSeconds };

  const before = await readVolumes(nodeName, context);
  const drained = await drainNode(
    nodeName,
    { ...rules, control: ports.kubernetesControl, clock, holdLock, onDetail },
    { signal },
  );
  const volumes = await waitForVolumes(nodeName, before, context, onDetail);

  const pods = describeDrained(drained);
  onDetail(volumes === undefined ? pods : `${pods}; ${volumes}`);
}
