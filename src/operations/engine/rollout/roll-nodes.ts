/** Changes nodes one at a time, and stops at the first failure. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { UserError } from "../../../shared/errors.ts";
import { checkStop, type Execution, type ExecutionResult, fail, setState } from "../../execution/execution.ts";
import { guardedWrite } from "../../execution/guarded-write.ts";
import type { NodeWork } from "../../execution/node-work.ts";
import { observeSettled } from "../../execution/observe-settled.ts";
import type { NodeState } from "../../state/operation.ts";
import { hasStarted } from "../../state/operation-record.ts";
import { takeTurn } from "./take-turn.ts";

/** Never rejects. A failure is part of the result. */
export async function rollNodes(works: readonly NodeWork[], execution: Execution): Promise<ExecutionResult> {
  const isDone = ({ intent }: NodeWork) => execution.journal.previous(intent.node.name)?.state === "done";
  for (const { intent } of works.filter(isDone)) execution.progress.node(intent.node.name, "done");
  const remaining = works.filter((work) => !isDone(work));
  return rollOn(startedFirst(remaining, execution), execution);
}

/** The order follows the etcd leader, which may have moved. A drained node must be back before the next drain. */
function startedFirst(works: readonly NodeWork[], execution: Execution): readonly NodeWork[] {
  const { journal } = execution;
  const isStarted = (work: NodeWork) => {
    const { name } = work.intent.node;
    const isUnfinished = journal.previous(name)?.step !== undefined || journal.entry(name)?.before !== undefined;
    return isUnfinished && !takesRunnerDown(work, execution);
  };
  return [...works.filter(isStarted), ...works.filter((work) => !isStarted(work))];
}

async function rollOn(works: readonly NodeWork[], execution: Execution): Promise<ExecutionResult> {
  const leave = (from: number, state: NodeState, result: ExecutionResult) => {
    for (const { intent } of works.slice(from)) setState(intent.node, state, execution);
    return result;
  };
  for (const [index, work] of works.entries()) {
    const stopped = checkStop(execution);
    if (stopped !== undefined) return leave(index, "not-started", stopped);
    try {
      const ask = () => reasonToPause(work, execution);
      const reason = await ask();
      if (reason !== undefined) return leave(index, "not-started", { state: "paused", reason });
      if (takesRunnerDown(work, execution)) {
        await prepareHandover(work, execution);
        return leave(index, "handed-over", { state: "handed-over" });
      }
      const late = await takeTurn(work, execution, ask);
      if (late !== undefined) return leave(index, "not-started", { state: "paused", reason: late });
    } catch (error) {
      return leave(index + 1, "not-started", fail(error, execution, work.intent.node));
    }
  }
  return { state: "succeeded" };
}

/** A node that was interrupted while it was cordoned is finished first. */
async function reasonToPause({ intent, unchanged }: NodeWork, execution: Execution) {
  const left = execution.journal.previous(intent.node.name);
  const needsWindow = intent.disrupts && !execution.intent.repairs?.includes(intent.node.name);
  const reason = unchanged ? undefined : await execution.reasonToPause?.({ disrupts: needsWindow });
  if (reason === undefined || left?.state === "failed" || !hasStarted(left, "cordon")) return reason;
  // The journal records a step before it starts, so the cordon may not have happened.
  const kubernetes = await execution.ports.probes.kubernetes.observe(execution);
  const isInService = kubernetes.kind === "read" && kubernetes.facts.nodes.every(({ cordon }) => cordon === undefined);
  return isInService && !hasStarted(left, "drain") ? reason : undefined;
}

function takesRunnerDown({ intent, unchanged }: NodeWork, { own }: Execution): boolean {
  return intent.node.name === own && intent.disrupts && !unchanged;
}

/** If a handed over run lands on the same node again, cordons the node so that the next run can't. */
async function prepareHandover({ intent }: NodeWork, execution: Execution): Promise<void> {
  const { journal, ports, progress, id, signal } = execution;
  const { name } = intent.node;
  const left = journal.previous(name);
  if (left?.state !== "handed-over") return;
  const { reading, observation } = await observeSettled(intent, undefined, execution, () => undefined);
  const kubernetesName = findKubernetesNode({ node: intent.node, reading }, observation.kubernetes)?.name;
  if (kubernetesName === undefined || execution.nodes.length === 1) throw stuck(name);
  if (left.step === "cordon") {
    const uncordon = () => ports.kubernetesControl.uncordon(kubernetesName, { signal });
    await progress.step(name, "uncordon", () => guardedWrite(execution, undefined, uncordon));
    throw stuck(name);
  }
  const at = new Date(execution.pace.now()).toISOString();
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
