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

/** How long the other nodes get to recover. With more time, more problems would end by chance. */
const healSeconds = 60;
/** The kubelet waits up to this long before it starts a crashed container again, or says that a pressure is over. */
const backOffSeconds = 300;

/**
 * Takes a config in try mode off a node whose problem may have another cause. Returns the error that ends the
 * operation.
 *
 * For example, an app on m02 stops being ready after a new sysctl. If the app recovers without the sysctl, the change
 * is to blame. If it doesn't, the operation pauses, and the journal notes an inconclusive attempt. `continue` then
 * tries the sysctl again, and a second inconclusive attempt, on any node, blames the change too. Nothing is proven if
 * another node has rebooted meanwhile.
 * @param failure undefined if an earlier run has begun the revert. The problem has had time to end by itself since.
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

/** Says what shows that the change is to blame, as a sentence without its full stop. */
async function findProof(view: NodeView, task: NodeTask, entry: NodeRecord | undefined, execution: Execution) {
  const before = baselineOf(entry);
  const isHealed = await hasHealed(view, task, before, execution);
  const changedAt = before?.probeTargets?.at ?? 0;
  if (hasOtherRebooted(view.node, changedAt, await execution.observer.all())) return undefined;

  if (isHealed) return "The problem disappeared after the rollback";

  // Workers that change together can all meet one outage.
  const isRepeat = execution.journal.current().carryover.inconclusiveAttempts.some(({ at }) => at <= changedAt);
  return isRepeat ? "An earlier attempt failed in the same way" : undefined;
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
