import { onlyNodeHint } from "../../health/advise-on-blocked.ts";
import { UserError } from "../../shared/errors.ts";
import { describeDrained } from "../execution/drain-pods.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeContext, WaitContext } from "../execution/node-task.ts";
import { retryKubernetes } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { NodeHeld } from "../execution/storage-guard.ts";
import { drainNode } from "./drain-node.ts";
import { readVolumes, waitForVolumes } from "./wait-for-volumes.ts";

/**
 * Cordons the node, evicts its pods, and waits for their volumes.
 *
 * @param awaitCordons waits until all nodes of the batch are cordoned, so that evicted pods aren't scheduled onto them
 * @throws UserError `drain_blocked`, `kubernetes_failed`, `kubernetes_unreachable`, or NodeHeld
 */
export async function cordonAndDrain(context: NodeContext, execution: Execution, awaitCordons?: () => Promise<void>) {
  const { kubernetesName, ports, signal } = context;
  if (kubernetesName === undefined) return context.skip("drain", "Kubernetes is unreachable or doesn't know the node");

  const mark = { operation: execution.id, at: new Date(context.clock.now()).toISOString() };
  await context.write("cordon", async (detail) => {
    const cordon = () => ports.kubernetesControl.cordon(kubernetesName, mark, { signal });
    const done = await retryKubernetes(() => context.holdLock().then(cordon), { ...context, detail });
    if (done === "cordoned-by-other") detail("already cordoned, and stays cordoned");
  });
  await awaitCordons?.();

  if (!context.task.intent.drains) return;
  if (execution.intent.consents.drain?.skip) return context.skip("drain", "turned off");
  const held = await context.write("drain", (detail) =>
    drain(kubernetesName, context, execution, detail).catch((error) => {
      // The drain is repeated later, so its step hasn't failed.
      if (!(error instanceof NodeHeld)) return rethrowForOnlyNode(error, context);
      detail("postponed until the storage can spare the node");
      return error;
    }),
  );
  if (held) throw held;
}

/** Replaces the hint for a blocked drain of the only node, whose pods come back and block the next drain too. */
function rethrowForOnlyNode(error: unknown, { observation: { kubernetes } }: WaitContext): never {
  const isOnlyNode = kubernetes.kind === "read" && kubernetes.facts.nodes.length === 1;
  if (!isOnlyNode || !(error instanceof UserError) || error.code !== "drain_blocked") throw error;

  const hint = `${onlyNodeHint} Unless the cause is gone, \`continue\` only stops your apps for the same drain again.`;
  throw new UserError(error.message, { code: error.code, hint, cause: error });
}

async function drain(nodeName: string, context: NodeContext, { intent, runnerPod }: Execution, onDetail: Detail) {
  const { ports, limits, observation, clock, holdLock, signal } = context;
  const budgets = observation.kubernetes.kind === "read" ? observation.kubernetes.facts.budgets : [];
  const rules = { ...intent.consents.drain, runnerPod, budgets, seconds: limits.drainSeconds };

  const before = await readVolumes(nodeName, context);
  const drained = await drainNode(
    nodeName,
    {
      ...rules,
      control: ports.kubernetesControl,
      clock,
      holdLock,
      onDetail,
      requireSpare: () => context.storage.awaitControllers(onDetail).then(context.storage.requireSpare),
    },
    { signal },
  );
  const volumes = await waitForVolumes(nodeName, before, context, onDetail);
  await context.storage.awaitControllers(onDetail);

  const pods = describeDrained(drained);
  onDetail(volumes === undefined ? pods : `${pods}; ${volumes}`);
}
