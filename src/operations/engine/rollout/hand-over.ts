/** Cordons and uncordons nodes outside of their task: the runner's node, and drained nodes that have to wait. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { canRunnerMove } from "../../../health/pod-hosts.ts";
import { UserError } from "../../../shared/errors.ts";
import { createStepContext } from "../../execution/create-step-context.ts";
import { type Execution, type ExecutionResult, fail } from "../../execution/execution.ts";
import { guardedWrite } from "../../execution/guarded-write.ts";
import { type NodeView, viewOf } from "../../execution/node-task.ts";
import { uncordonCurrentNode } from "../../steps/disrupt-node.ts";

/** Removes our cordon. */
export async function uncordonNode(view: NodeView, execution: Execution): Promise<void> {
  const { node, observation } = view;
  const kubernetesName = findKubernetesNode(view, observation.kubernetes)?.name;
  await uncordonCurrentNode({ ...createStepContext(node, execution), observation, kubernetesName });
}

/**
 * Ends this run so that a runner elsewhere can change the runner's node.
 * If an earlier handover landed on the same node again, cordons the node to keep the next runner away.
 */
export async function prepareHandover(
  name: string,
  cluster: ClusterObservation,
  execution: Execution,
): Promise<ExecutionResult> {
  const view = viewOf(name, cluster, undefined);
  try {
    if (execution.journal.entry(name)?.phase.kind === "handed-over") await keepRunnersAway(view, execution);
    return { state: "handed-over" };
  } catch (error) {
    return fail(error, execution, view.node);
  }
}

async function keepRunnersAway(view: NodeView, execution: Execution): Promise<void> {
  const { journal, ports, id, clock, signal } = execution;
  const { name } = view.node;
  const kubernetesNode = findKubernetesNode(view, view.observation.kubernetes);
  if (kubernetesNode === undefined) throw runnerStuckError(name);

  // The runner has come back despite our cordon, so another handover wouldn't help.
  if (journal.entry(name)?.attempt?.cordon === "set") {
    await uncordonNode(view, execution);
    throw runnerStuckError(name);
  }

  if (!canRunnerMove(name, view.observation, execution.runnerPod)) throw runnerStuckError(name);

  const mark = { operation: id, at: new Date(clock.now()).toISOString() };
  await guardedWrite(execution, { name, step: "cordon" }, () =>
    ports.kubernetesControl.cordon(kubernetesNode.name, mark, { signal }),
  );
}

function runnerStuckError(name: string): UserError {
  return new UserError(`Cannot change ${name}: the runner is on that node again and would go down with it`, {
    code: "operation_refused",
    hint: "Run `continue` from another node, or from outside the cluster.",
  });
}
