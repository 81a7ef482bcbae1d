/**
 * Lets a node's work go on after a lost connection has interrupted it.
 *
 * For example, the runner's tunnel is down for three minutes after m02 has been drained. The lock expires, and the
 * next step fails. Sending that step again would be unsafe: it may have arrived, and m03 may have failed meanwhile.
 * So the work goes back to `decide`, which reads the node and runs the gates again, as it does for `continue`.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { isRunnerCutOff } from "../../../health/api-outage.ts";
import { isMissingAnswer } from "../../../health/node-symptoms.ts";
import { UserError } from "../../../shared/errors.ts";
import { checkStop, type Execution } from "../../execution/execution.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import { retry } from "../../execution/poll.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import { limitOf, obstacleOf } from "../../rules/obstacles.ts";
import { openChangeOf } from "../../state/operation-record.ts";
import { takesEffect } from "../../state/planned-task.ts";
import { watchSeconds } from "../../steps/verify-node.ts";

/** Checks whether the error says nothing about the node, and the task can go on without a person. */
export async function canResume(error: unknown, task: NodeTask, execution: Execution): Promise<boolean> {
  if (!(error instanceof UserError) || checkStop(execution)) return false;

  // After a shutdown, a reset or a repair, a missing answer may be the cluster's true state.
  const { traits, repairs = [] } = execution.intent;
  if (!takesEffect(task) || traits.removesNode || repairs.includes(task.intent.node.name)) return false;

  const symptoms = findUnhealthy(error)?.symptoms;
  if (symptoms === undefined && (isUnanswered(error) || error.code === "lock_held")) return true;

  // A silent node may be broken, unless everything else is silent too.
  const hasSeenProblem = symptoms?.some((symptom) => !isMissingAnswer(symptom) && symptom.kind !== "elsewhere");
  return !hasSeenProblem && isRunnerCutOff(await execution.observer.around([]));
}

/**
 * Waits until this process holds the lock, and has stored the journal.
 *
 * @throws UserError `kubernetes_unreachable`, or `lock_held` if another process has held the lock since
 */
export function awaitResumption(node: Node, execution: Execution): Promise<void> {
  const { journal, progress, cluster } = execution;
  // The lock can expire during the first write. The second one acquires it again.
  const store = () => journal.open(execution).catch(() => journal.open(execution));

  return progress.step(node.name, "wait", async (detail) => {
    detail("for the connection to the cluster");
    await retry(store, execution, limitOf("no_answer", cluster.operations), isUnanswered);
    await outlastTry(node, execution);
  });
}

/** Time to confirm a config, or for Talos to restore the previous one. */
const marginMs = 60_000;

/** Lets try mode end if too little of it is left to verify the node. The config is then applied again. */
async function outlastTry(node: Node, { journal, cluster, clock, signal }: Execution): Promise<void> {
  const revertsAt = openChangeOf(journal.entry(node.name))?.revertsAt;
  if (revertsAt === undefined) return;

  const leftMs = revertsAt - clock.now();
  const neededMs = watchSeconds(node, cluster.operations) * 1000 + marginMs;
  if (leftMs < neededMs) await clock.sleep(Math.max(0, leftMs + marginMs), signal);
}

const isUnanswered = (error: UserError): boolean => obstacleOf(error) === "no_answer";
