/**
 * Reverts a config after an *inconclusive* failure, which may have another cause, and uses the revert as an experiment.
 * Such a config is always in Talos' try mode, so Talos would restore the previous config anyway.
 *
 * For example, an app on m02 stops being ready after a new sysctl, and the sysctl is reverted:
 * - If the app recovers, the change is to blame, and the operation fails.
 * - Otherwise, the journal records an inconclusive attempt, and the operation pauses. `continue` retries the sysctl.
 * - If that retry is inconclusive too, on any node, the change is to blame.
 *
 * The journal event and the error code of an outcome must agree. The code ends this run, and the event steers the next:
 * - Blamed: `canary_failed` fails the operation. The event `revert` with the cause `harm` stops a resumed run too.
 * - Not blamed: `waitingCode` pauses the operation. The event `restored` lets a resumed run retry the change.
 */

import { resources } from "../../../health/node-probes/pods.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { poll } from "../../execution/poll.ts";
import { hasOtherRebooted } from "../../rules/attribute-regressions.ts";
import type { Failure } from "../../rules/rollout.ts";
import { type Baseline, baselineOf, waitingCode } from "../../state/operation-record.ts";
import { watchRegressions } from "../../steps/watch-regressions.ts";
import { createNodeContext } from "./create-node-context.ts";
import { restorePreviousState, verifyRevert } from "./restore-node.ts";
import { failedRevertError, findPendingRebootError, storedFailure } from "./revert-node.ts";

/** How long to wait for recovery after the revert. In a longer wait, more problems would disappear by coincidence. */
const recoverySeconds = 60;
/** The longest time that the kubelet takes to restart a crashed container, or to clear a pressure condition. */
const kubeletBackOffSeconds = 300;

/**
 * Reverts the node, and returns the error that ends the operation.
 *
 * @param failure undefined if an earlier run began the revert. A recovery after so much time proves nothing.
 */
export async function revertInconclusive(
  view: NodeView,
  task: NodeTask,
  failure: Failure | undefined,
  execution: Execution,
): Promise<UserError> {
  const { name } = view.node;
  const { journal } = execution;
  const { message = storedFailure(view.entry), log } = failure ?? {};
  const revert = { task, cause: "inconclusive", failure: message, log } as const;
  // The node's state before the change. The revert's journal events replace or remove this baseline.
  const before = baselineOf(journal.entry(name));
  // The config may have broken the Kubernetes API, so the revert's writes must not depend on the lock.
  journal.beginRepair();

  try {
    await restorePreviousState(revert, execution);
  } catch (error) {
    return failedRevertError(revert, error, execution);
  }

  // If part of the change stays in effect until a reboot, the experiment can't run.
  const pendingRebootError = await findPendingRebootError(revert, execution);
  if (pendingRebootError !== undefined) return pendingRebootError;

  const report = (verdict: string, code: UserError["code"], hint: string | undefined) =>
    new UserError(`${message}. ${name} was rolled back to its previous config. ${verdict}`, { code, hint, log });

  // A probe already failed before this change, so the node can't recover fully, and the attempt isn't counted.
  if (before?.probeTargets?.hasOlderRegression) {
    journal.note(name, { kind: "restored" });
    return report("An earlier change to the node still hasn't passed verification", waitingCode, failure?.hint);
  }

  // This must precede the event `restored`, which drops the baseline that `verifyRevert` reads from the journal.
  const hasRecovered = failure !== undefined && (await returnToService(view, task, before, execution));
  const evidence = failure && (await findEvidence(view, hasRecovered, before, execution));
  if (evidence !== undefined) {
    journal.note(name, { kind: "revert", cause: "harm", failure: message, before });
    const hint = "Fix or revert the change, then run `<command>`.";
    return report(evidence, "canary_failed", hint);
  }

  journal.note(name, { kind: "restored" });
  const earlier = journal.current().carryover.inconclusiveAttempts;
  journal.update({ carryover: { inconclusiveAttempts: [...earlier, { node: name, at: execution.clock.now() }] } });
  const hint = "Run `continue` to retry the change when the cluster is healthy.";
  return report("There is no evidence that the change is the cause", waitingCode, hint);
}

/** Returns the evidence that the change caused the failure, as a sentence without a period, or undefined. */
async function findEvidence(view: NodeView, hasRecovered: boolean, before: Baseline | undefined, execution: Execution) {
  // The baseline's probes ran right before the change. Without them, 0 makes every boot count as a later reboot.
  const changedAt = before?.probeTargets?.at ?? 0;
  // Another node's reboot could explain both the failure and the recovery. Observe after the wait, to cover all of it.
  if (hasOtherRebooted(view.node, changedAt, await execution.observer.all())) return undefined;

  if (hasRecovered) return "The problem disappeared after the rollback";

  // Only count attempts that ended before this change began, because one outage can fail a whole batch of workers.
  const isRepeat = execution.journal.current().carryover.inconclusiveAttempts.some(({ at }) => at <= changedAt);
  return isRepeat ? "An earlier attempt failed too" : undefined;
}

/**
 * Verifies and uncordons the reverted node, then waits for its gates and for every probe that passed before the change.
 * Returns false if any of these fails. The probes get extra time if the kubelet was seen backing off.
 */
async function returnToService(view: NodeView, task: NodeTask, before: Baseline | undefined, execution: Execution) {
  const findRegressions = watchRegressions(view.node, before, execution);
  let isBackingOff = false;
  // Returns undefined to keep polling.
  const passesAllProbes = async () => {
    const reading = await execution.ports.probes.nodes.observe(view.node, execution);
    if (reading.kind !== "read") return undefined;

    const regressions = await findRegressions(reading.facts);
    isBackingOff ||= regressions.some(({ pod, probe }) => pod?.trouble === "crashes" || probe === resources);
    return regressions.length === 0 ? true : undefined;
  };

  try {
    await verifyRevert(task, execution);
    // `verifyRevert` ignores problems that other nodes share, but those may be what failed the change.
    await createNodeContext(task, view, {}, execution).gate(recoverySeconds);
    if (await poll(passesAllProbes, execution, recoverySeconds)) return true;
    return isBackingOff && (await poll(passesAllProbes, execution, kubeletBackOffSeconds)) === true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
