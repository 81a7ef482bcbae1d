/** Reverts a config in try mode that couldn't be verified, and finds out whether the config was the cause. */

import { resources } from "../../../health/node-probes/pods.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { poll } from "../../execution/poll.ts";
import { hasOtherRebooted } from "../../rules/attribute-regressions.ts";
import type { Failure } from "../../rules/rollout.ts";
import { type Baseline, baselineOf, type NodeRecord, waitingCode } from "../../state/operation-record.ts";
import { watchRegressions } from "../../steps/watch-regressions.ts";
import { createNodeContext } from "./create-node-context.ts";
import { restorePreviousState, verifyRevert } from "./restore-node.ts";
import { needsReboot, notReverted, storedFailure } from "./revert-node.ts";

/** How long to wait for recovery after the revert. In a longer wait, more problems would disappear by coincidence. */
const healSeconds = 60;
/** The longest time that the kubelet takes to restart a crashed container, or to clear a pressure condition. */
const backOffSeconds = 300;

/**
 * Reverts a config in try mode after a failure that may have another cause. Returns the error that ends the operation.
 *
 * For example, an app on m02 stops being ready after a new sysctl. If the app recovers without the sysctl, the change
 * is to blame. Otherwise, the operation pauses, and the journal records an inconclusive attempt. `continue` then
 * retries the sysctl, and a second inconclusive attempt, on any node, blames the change too. Nothing is proven if
 * another node has rebooted meanwhile.
 * @param failure undefined if an earlier run began the revert. Too much time has then passed for a recovery to be
 * proof.
 */
export async function revertInconclusive(
  view: NodeView,
  task: NodeTask,
  failure: Failure | undefined,
  execution: Execution,
) {
  const { name } = view.node;
  const { journal } = execution;
  const { message = storedFailure(view.entry), log } = failure ?? {};
  const revert = { task, cause: "inconclusive", failure: message, log } as const;
  const entry = journal.entry(name);
  journal.beginRepair();

  try {
    await restorePreviousState(revert, execution);
  } catch (error) {
    return notReverted(revert, error, execution);
  }

  const unfinished = await needsReboot(revert, execution);
  if (unfinished !== undefined) return unfinished;

  const back = `${message}. ${name} was rolled back to its previous config`;
  const before = baselineOf(entry);
  if (before?.probeTargets?.hasOlderRegression) {
    journal.note(name, { kind: "restored" });
    return new UserError(`${back}. An earlier change to the node still hasn't passed verification`, {
      code: waitingCode,
      hint: failure?.hint,
      log,
    });
  }

  const proof = failure && (await findProof(view, task, entry, execution));
  if (proof !== undefined) {
    journal.note(name, { kind: "revert", cause: "harm", failure: message, before });
    const hint = "Fix or revert the change, then run `<command>`.";
    return new UserError(`${back}. ${proof}, so the change is the cause`, { code: "canary_failed", hint, log });
  }

  journal.note(name, { kind: "restored" });
  const earlier = journal.current().carryover.inconclusiveAttempts;
  journal.update({ carryover: { inconclusiveAttempts: [...earlier, { node: name, at: execution.clock.now() }] } });
  const hint = "Run `continue` to retry the change when the cluster is healthy.";
  return new UserError(`${back}. There is no evidence that the change is the cause`, { code: waitingCode, hint, log });
}

/** Returns the evidence that the change caused the failure, as a sentence without a period, or undefined. */
async function findProof(view: NodeView, task: NodeTask, entry: NodeRecord | undefined, execution: Execution) {
  const before = baselineOf(entry);
  const isHealed = await hasHealed(view, task, before, execution);
  const changedAt = before?.probeTargets?.at ?? 0;
  if (hasOtherRebooted(view.node, changedAt, await execution.observer.all())) return undefined;

  if (isHealed) return "The problem disappeared after the rollback";

  // Only count attempts that ended before this change began, because one outage can fail a whole batch of workers.
  const isRepeat = execution.journal.current().carryover.inconclusiveAttempts.some(({ at }) => at <= changedAt);
  return isRepeat ? "An earlier attempt failed too" : undefined;
}

async function hasHealed(view: NodeView, task: NodeTask, before: Baseline | undefined, execution: Execution) {
  const findRegressions = watchRegressions(view.node, before, execution);
  let isBackingOff = false;
  const hasAllBack = async () => {
    const reading = await execution.ports.probes.nodes.observe(view.node, execution);
    const regressions = reading.kind === "read" ? await findRegressions(reading.facts) : undefined;
    isBackingOff ||= regressions?.some(({ pod, probe }) => pod?.trouble === "crashes" || probe === resources) === true;
    return regressions?.length === 0 ? true : undefined;
  };

  try {
    await verifyRevert(task, execution);
    await createNodeContext(task, view, {}, execution).gate(healSeconds);
    if (await poll(hasAllBack, execution, healSeconds)) return true;
    return isBackingOff && (await poll(hasAllBack, execution, backOffSeconds)) === true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
