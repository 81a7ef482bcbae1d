/** Changes nodes in batches, and stops at the first failure. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { findSymptoms } from "../../../health/node-symptoms.ts";
import { UserError } from "../../../shared/errors.ts";
import { type Execution, type ExecutionResult, setState } from "../../execution/execution.ts";
import { guardedWrite } from "../../execution/guarded-write.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import { observeSettled } from "../../execution/observe-settled.ts";
import { hasStarted } from "../../state/operation-record.ts";
import { type Candidate, interruptedFirst, toCandidate } from "./choose-batch.ts";
import { processNode } from "./process-node.ts";
import { type BatchEnd, type NextBatch, rollBatches, runBatch } from "./run-batch.ts";

type Pending = readonly Candidate<NodeTask>[];

/** Changes the nodes that aren't done yet, batch by batch. Never rejects. A failure is part of the result. */
export async function rollNodes(tasks: readonly NodeTask[], execution: Execution): Promise<ExecutionResult> {
  const isDone = ({ intent }: NodeTask) => execution.journal.previous(intent.node.name)?.state === "done";
  for (const { intent } of tasks.filter(isDone)) execution.progress.node(intent.node.name, "done");

  const { journal, intent, runnerNode } = execution;
  const remaining = tasks.filter((task) => !isDone(task)).map((task) => toCandidate(task, intent, runnerNode));
  const pending = interruptedFirst(remaining, journal, ({ task }) => takesRunnerDown(task, execution));

  const { result, unreached } = await rollBatches(pending, execution, (batch) => rollBatch(batch, execution));
  const state = result.state === "handed-over" ? "handed-over" : "not-started";
  for (const { name } of unreached) setState({ name }, state, execution);
  return result;
}

/** Processes the nodes of one batch. Returns a result if the operation pauses, is handed over or fails. */
async function rollBatch(batch: NextBatch<Candidate<NodeTask>>, execution: Execution): Promise<BatchEnd | undefined> {
  const { members, later } = batch;
  const last = later.find(({ task }) => takesRunnerDown(task, execution));
  if (last !== undefined) await uncordonUntilItsTurn(last.task, execution);

  const checkPause = () => reasonToPause(members, execution);
  let reason = await checkPause();
  if (reason !== undefined) return { result: { state: "paused", reason }, unreached: members };

  const own = members.find(({ task }) => takesRunnerDown(task, execution));
  if (own !== undefined) {
    await prepareHandover(own.task, execution);
    return { result: { state: "handed-over" }, unreached: members };
  }

  const paused: Candidate[] = [];
  const failed = await runBatch(batch, execution, async (member) => {
    const lateReason = await processNode(member.task, execution, checkPause);
    reason ??= lateReason;
    if (lateReason !== undefined) paused.push(member);
    return lateReason === undefined;
  });

  if (failed !== undefined) return { result: failed, unreached: paused };
  return reason && { result: { state: "paused", reason }, unreached: paused };
}

/**
 * Asks whether the operation has to pause before this batch.
 *
 * A node that was interrupted while it was cordoned is finished first.
 */
async function reasonToPause(members: Pending, execution: Execution) {
  const changing = members.filter(({ task }) => !task.unchanged);
  if (changing.length === 0) return undefined;

  const needsWindow = changing.some(
    ({ task, name }) => task.intent.disrupts && !execution.intent.repairs?.includes(name),
  );
  const reason = await execution.reasonToPause?.({ disrupts: needsWindow });
  const mayBeCordoned = members
    .map(({ name }) => execution.journal.previous(name))
    .filter((previous) => previous?.state !== "failed" && hasStarted(previous, "cordon"));
  if (reason === undefined || mayBeCordoned.length === 0) return reason;

  // The journal records a step before it starts, so the cordon may not have happened.
  const kubernetes = await execution.ports.probes.kubernetes.observe({ signal: execution.signal, podsOn: [] });
  const isInService = kubernetes.kind === "read" && kubernetes.facts.nodes.every(({ cordon }) => cordon === undefined);
  return isInService && !mayBeCordoned.some((previous) => hasStarted(previous, "drain")) ? reason : undefined;
}

function takesRunnerDown({ intent, unchanged }: NodeTask, { runnerNode }: Execution): boolean {
  return intent.node.name === runnerNode && intent.disrupts && !unchanged;
}

/** The runner's node goes last, even if it was interrupted. Left drained, it would add to each batch before it. */
async function uncordonUntilItsTurn({ intent }: NodeTask, execution: Execution): Promise<void> {
  const { journal, ports, signal } = execution;
  const { node } = intent;
  const entry = journal.entry(node.name);
  if (entry === undefined || !hasStarted(entry, "cordon")) return;

  const { reading, observation } = await observeSettled(intent, undefined, execution, () => undefined);
  const known = findKubernetesNode({ node, reading }, observation.kubernetes);
  if (known?.cordon === undefined || findSymptoms({ node, reading }, observation.kubernetes).length > 0) return;

  await guardedWrite(execution, { name: node.name, state: entry.state, step: "uncordon" }, () =>
    ports.kubernetesControl.uncordon(known.name, { signal }),
  );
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
