/** Changes nodes one at a time, and stops at the first failure. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { UserError } from "../../../shared/errors.ts";
import { checkStop, type Execution, type ExecutionResult, fail, setState } from "../../execution/execution.ts";
import { guardedWrite } from "../../execution/guarded-write.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import { observeSettled } from "../../execution/observe-settled.ts";
import type { NodeState } from "../../state/operation.ts";
import { hasStarted } from "../../state/operation-record.ts";
import { processNode } from "./process-node.ts";

/** Changes the nodes that aren't done yet, one at a time. Never rejects. A failure is part of the result. */
export async function rollNodes(tasks: readonly NodeTask[], execution: Execution): Promise<ExecutionResult> {
  const isDone = ({ intent }: NodeTask) => execution.journal.previous(intent.node.name)?.state === "done";
  for (const { intent } of tasks.filter(isDone)) execution.progress.node(intent.node.name, "done");

  const remaining = tasks.filter((task) => !isDone(task));
  return rollOn(startedFirst(remaining, execution), execution);
}

/**
 * Moves the nodes with unfinished work to the front.
 *
 * The order follows the etcd leader, which may have moved. A drained node must be back before the next drain.
 */
function startedFirst(tasks: readonly NodeTask[], execution: Execution): readonly NodeTask[] {
  const { journal } = execution;
  const isStarted = (task: NodeTask) => {
    const { name } = task.intent.node;
    const isUnfinished = journal.previous(name)?.step !== undefined || journal.entry(name)?.before !== undefined;
    return isUnfinished && !takesRunnerDown(task, execution);
  };
  return [...tasks.filter(isStarted), ...tasks.filter((task) => !isStarted(task))];
}

/** Processes each node, until the operation is stopped, pauses, is handed over or fails. */
async function rollOn(tasks: readonly NodeTask[], execution: Execution): Promise<ExecutionResult> {
  const endFrom = (from: number, state: NodeState, result: ExecutionResult) => {
    for (const { intent } of tasks.slice(from)) setState(intent.node, state, execution);
    return result;
  };

  for (const [index, task] of tasks.entries()) {
    const stopped = checkStop(execution);
    if (stopped !== undefined) return endFrom(index, "not-started", stopped);

    try {
      const checkPause = () => reasonToPause(task, execution);
      const reason = await checkPause();
      if (reason !== undefined) return endFrom(index, "not-started", { state: "paused", reason });

      if (takesRunnerDown(task, execution)) {
        await prepareHandover(task, execution);
        return endFrom(index, "handed-over", { state: "handed-over" });
      }

      const lateReason = await processNode(task, execution, checkPause);
      if (lateReason !== undefined) return endFrom(index, "not-started", { state: "paused", reason: lateReason });
    } catch (error) {
      return endFrom(index + 1, "not-started", fail(error, execution, task.intent.node));
    }
  }
  return { state: "succeeded" };
}

/**
 * Asks whether the operation has to pause before this node.
 *
 * A node that was interrupted while it was cordoned is finished first.
 */
async function reasonToPause({ intent, unchanged }: NodeTask, execution: Execution) {
  const previous = execution.journal.previous(intent.node.name);
  const needsWindow = intent.disrupts && !execution.intent.repairs?.includes(intent.node.name);
  if (unchanged) return undefined;

  const reason = await execution.reasonToPause?.({ disrupts: needsWindow });
  const mayBeCordoned = previous?.state !== "failed" && hasStarted(previous, "cordon");
  if (reason === undefined || !mayBeCordoned) return reason;

  // The journal records a step before it starts, so the cordon may not have happened.
  const kubernetes = await execution.ports.probes.kubernetes.observe({ signal: execution.signal, podsOn: [] });
  const isInService = kubernetes.kind === "read" && kubernetes.facts.nodes.every(({ cordon }) => cordon === undefined);
  return isInService && !hasStarted(previous, "drain") ? reason : undefined;
}

function takesRunnerDown({ intent, unchanged }: NodeTask, { runnerNode }: Execution): boolean {
  return intent.node.name === runnerNode && intent.disrupts && !unchanged;
}

/** If a handed over run lands on the same node again, cordons the node so that the next run can't. */
async function prepareHandover({ intent }: NodeTask, execution: Execution): Promise<void> {
  const { journal, ports, progress, id, signal } = execution;
  const { name } = intent.node;
  const previous = journal.previous(name);
  if (previous?.state !== "handed-over") return;

  const { reading, observation } = await observeSettled(intent, undefined, execution, () => undefined);
  const kubernetesName = findKubernetesNode({ node: intent.node, reading }, observation.kubernetes)?.name;
  if (kubernetesName === undefined || execution.nodes.length === 1) throw stuck(name);

  if (previous.step === "cordon") {
    const uncordon = () => ports.kubernetesControl.uncordon(kubernetesName, { signal });
    await progress.step(name, "uncordon", () => guardedWrite(execution, undefined, uncordon));
    throw stuck(name);
  }

  const at = new Date(execution.clock.now()).toISOString();
  await guardedWrite(execution, { name, state: "handed-over", step: "cordon" }, () =>
    ports.kubernetesControl.cordon(kubernetesName, { operation: id, at }, { signal }),
  );
}

function stuck(name: string): UserError {
  return new UserError(`Cannot change ${name}: the runner is on that node again and would go down with it`, {
    code: "operation_refused",
    hint: "Run `continue` from another node, or from outside the cluster.",
  });
}
