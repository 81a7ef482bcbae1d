/**
 * Handles failures in a rollout: start no new work, revert the broken nodes, and then end the rollout.
 *
 * It chooses between three actions. Messages call the first two a rollback.
 * - `revert` restores a node that has failed. Without `isHarm`, it also tests whether the change was the cause.
 * - `undo` takes the same config off a node that had passed its own verification.
 * - `watch` verifies a changed node again. If the node fails, it is reverted in the next decision.
 */

import { revertHint } from "../../health/repair.ts";
import { isFinal, type Reason } from "../state/operation.ts";
import { isUndoing, openChangeOf } from "../state/operation-record.ts";
import { commandToRevert } from "../state/revert-hint.ts";
import { describeAffectedNodes, nextToUndo, summarizeAffectedNodes } from "./affected-nodes.ts";
import { waitsForApps } from "./await-apps.ts";
import { findHolds, waitsForStorage } from "./await-storage.ts";
import { canRevert, revertRebootsRunner } from "./can-revert.ts";
import { describeLateFailure, findBroken, firstBroken } from "./changed-nodes.ts";
import { isTolerated } from "./classify-failure.ts";
import { endAfterUndo } from "./end-after-undo.ts";
import { findBrokenChecks, findSuspects, toWait } from "./failing-checks.ts";
import { isReverting } from "./revert-first.ts";
import type { Action, Decision, Failure, Wait } from "./rollout.ts";
import { idleNodes, isReachable, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";
import {
  describeWait,
  findOverdue,
  pause,
  timeoutReason,
  waitForActions,
  waitOrPause,
  waitUncordoned,
} from "./wait-or-pause.ts";

/** Returns the next decision after a failed action or an interrupted revert, and otherwise undefined. */
export function reconcileFailures(scope: RolloutScope, now: number): Decision | undefined {
  const { failures, running, isFailing, lateFailure } = scope.state;
  const reverts = idleNodes(scope).filter((node) => needsRevert(node, scope));
  const unhindered = reverts.filter(({ name }) => !scope.state.heldBack?.has(name));
  if (unhindered.length > 0) return startReverts(unhindered, scope);
  if (reverts.length > 0) return resumeHeldReverts(reverts, scope, now);

  const hasRunningRevert = [...running].some((name) => scope.nodes.get(name)?.entry.phase.kind === "reverting");
  if (failures.size === 0 && !isFailing && !hasRunningRevert && !lateFailure) return undefined;
  if (running.size > 0) return waitForActions;

  // A tolerated failure, such as a timeout, is no evidence against the change, and only pauses the operation.
  const serious = new Map([...failures].filter(([name, failure]) => !isTolerated(name, failure, scope)));
  if (serious.size === 0 && lateFailure) return watchBroken(scope) ?? endAfterUndo(lateFailure, scope);

  // Only a running action can be failing or reverting, so at least one failure has been recorded by now.
  const [first] = failures.values();
  if (first === undefined || serious.size > 0)
    return blameRestOfBatch(scope, now) ?? handleEarlierNodes(serious, scope) ?? waitOrStop(serious, scope, now);
  // Check the earlier nodes before pausing. The timeout may be due to an earlier node that the change broke.
  return watchBroken(scope) ?? pauseOnceAppsStart(timeoutReason(first), scope, now);
}

/**
 * Waits for each check with `onFailure: revert` that has passed before the latest change, and fails now.
 *
 * For example, a check of the ingress turns false after m02 has got a new config. If the check is still false after its
 * timeout, m02 is blamed and reverted. A check that can't be read proves nothing, and only pauses the operation.
 */
export function awaitBrokenChecks(scope: RolloutScope, now: number): Decision | undefined {
  if (findSuspects(scope).length === 0 || isReverting(scope)) return undefined;

  const waits = findBrokenChecks(scope)
    .map((failed) => toWait(failed, scope))
    .map((wait): Wait => (wait.obstacle === "check_false" ? { ...wait, obstacle: "check_broken" } : wait));
  return waits.length === 0 ? undefined : waitOrPause(waits, scope, now);
}

/**
 * Judges the remaining nodes of a batch whose rollback was interrupted.
 *
 * For example, a check blames w02 and w03, and the run is killed when only the revert of w02 is in the journal.
 */
function blameRestOfBatch(scope: RolloutScope, now: number): Decision | undefined {
  const { failures } = scope.state;
  // Only a revert from an earlier run has no symptoms.
  const resumed = [...failures.values()].filter(({ action, symptoms }) => action === "revert" && !symptoms);
  const nodes = findSuspects(scope).filter((name) => !failures.has(name));
  // A node that is still broken could be why the check fails.
  if (resumed.length === 0 || !resumed.every(hasRecoveredAfterRevert) || nodes.length === 0) return undefined;

  const next = awaitBrokenChecks(scope, now);
  if (next?.kind === "blame") return { ...next, nodes };
  // A pause for an unreadable check would hide the failure.
  return next?.kind === "wait" ? next : undefined;
}

/**
 * Pauses after a node's work has timed out, once the evicted apps have had time to start.
 *
 * For example, a stuck drain ends with an uncordon, and only then can the pods that are bound to the node start again.
 * The pause would report them as missing, although they are ready seconds later.
 */
function pauseOnceAppsStart(reason: Reason, scope: RolloutScope, now: number): Decision {
  const { apps = [], stop } = scope.state;
  const missing = apps.filter(({ state }) => state === "missing");
  const [wait] = waitsForApps(missing);
  if (wait === undefined || stop !== undefined) return pause(reason, scope);

  const waits = [{ ...wait, seconds: scope.plan.settings.restartSeconds }];
  if (findOverdue(waits, scope, now) === undefined) return { kind: "wait", waits };
  return pause({ ...reason, message: `${reason.message}. ${describeWait(wait)}` }, scope);
}

/**
 * Checks whether the node's revert has to start now.
 *
 * Nodes that changed in one batch may be reverted at the same time. A node that fails after it was verified isn't part
 * of that batch, so its revert waits until no other action is running.
 */
function needsRevert(node: RolloutNode, scope: RolloutScope): boolean {
  const { failures, running } = scope.state;
  const failure = failures.get(node.name);
  if (failure === undefined) return node.entry.phase.kind === "reverting";
  return canRevert(node, failure, scope) && (failure.action !== "watch" || running.size === 0);
}

/**
 * Starts the reverts. Fails instead if an interrupted revert would take down the runner's own node.
 * That revert needs another runner, and skipping it would let the faulty change spread.
 */
function startReverts(nodes: readonly RolloutNode[], scope: RolloutScope): Decision {
  const { state } = scope;
  const toRevert = ({ name, entry }: RolloutNode): Action => {
    if (isUndoing(entry)) return { kind: "undo", node: name };
    if (entry.phase.kind === "reverting") return { kind: "revert", node: name, isHarm: entry.phase.cause === "harm" };

    const failure = state.failures.get(name);
    return { kind: "revert", node: name, isHarm: failure === undefined || !isTolerated(name, failure, scope) };
  };

  // Either this run's task reboots the runner's node, or an earlier run did and the revert has to reboot it again.
  const endsRunner = (node: RolloutNode) =>
    (node.takesRunnerDown && !isUndoing(node.entry)) || revertRebootsRunner(node, scope);
  // Without a failure in this run, the revert was started by an earlier run.
  const isInterrupted = ({ name }: RolloutNode) => !state.failures.has(name);
  const runnerNode = nodes.find((node) => endsRunner(node) && isInterrupted(node));
  if (runnerNode === undefined) return { kind: "start", actions: nodes.map(toRevert) };

  const message = `Cannot finish the rollback of ${runnerNode.name}: the runner is on that node`;
  const hint = "Run `continue` from another node, or from outside the cluster.";
  return { kind: "blame", nodes: [runnerNode.name], failure: { code: "canary_not_reverted", message, hint } };
}

/** Resumes one of the reverts that the storage has stopped before their reboot, once it can spare that node. */
function resumeHeldReverts(nodes: readonly RolloutNode[], scope: RolloutScope, now: number): Decision {
  if (scope.state.running.size > 0) return waitForActions;

  const spared = nodes.find((node) => findHolds([node], scope).length === 0);
  if (spared !== undefined) return startReverts([spared], scope);

  const { stop, cluster } = scope.state;
  const waits = nodes.flatMap((node) => {
    const { phase } = node.entry;
    const cause = phase.kind === "reverting" ? `${phase.failure}. ` : "";
    const command = commandToRevert(node.entry, cluster, scope.plan.intent.consents);
    return waitsForStorage(node, scope, command).map((wait) => {
      return { ...wait, message: `${cause}The rollback has to wait. ${wait.message}` };
    });
  });
  if (stop !== undefined && waits[0]) return pause(timeoutReason(waits[0]), scope);
  return waitUncordoned(waits, scope, now);
}

/**
 * Decides whether to revert or recheck the earlier nodes, after the failed nodes were reverted.
 *
 * For example, m03 recovered without the new config. The config is therefore faulty, and is reverted on m02 and then
 * m01. If m03 was reverted because of a check, that check must also pass again.
 */
function handleEarlierNodes(failures: ReadonlyMap<string, Failure>, scope: RolloutScope): Decision | undefined {
  const all = [...failures.values()];
  const haveRevertsHelped = all.every(hasRecoveredAfterRevert);
  const isCheckStillBroken = () => all.some(wasRevertedForCheck) && findBrokenChecks(scope).length > 0;
  const isConfigProvenFaulty = haveRevertsHelped && !isCheckStillBroken();

  const affectedNode = nextToUndo(failures, scope, isConfigProvenFaulty);
  if (affectedNode !== undefined) return { kind: "start", actions: [{ kind: "undo", node: affectedNode }] };

  // `nextToUndo` skips the nodes whose revert needs a reboot. Such a node is only reverted if it fails this `watch`.
  // The watch tests the node itself, so it needs no proof that the config is faulty.
  return haveRevertsHelped ? (watchBroken(scope) ?? watchLeftDrained(scope)) : undefined;
}

function watchBroken(scope: RolloutScope): Decision | undefined {
  const broken = firstBroken(scope);
  return broken === undefined ? undefined : { kind: "start", actions: [{ kind: "watch", node: broken }] };
}

/** Verifies and uncordons a worker from an interrupted batch, because `continue` can't do so after a final failure. */
function watchLeftDrained(scope: RolloutScope): Decision | undefined {
  const isLeftDrained = ({ name, isDrained, entry }: RolloutNode) =>
    isDrained && openChangeOf(entry)?.before !== undefined && !scope.state.failures.has(name);
  const drained = idleNodes(scope).filter(isReachable).find(isLeftDrained);
  return drained && { kind: "start", actions: [{ kind: "watch", node: drained.name }] };
}

/** Despite its name, this code applies to any node that was reverted and is healthy again, not only to the first. */
const hasRecoveredAfterRevert = ({ code }: Failure) => code === "canary_failed";

function wasRevertedForCheck(failure: Failure): boolean {
  return hasRecoveredAfterRevert(failure) && failure.symptoms?.[0]?.kind === "check";
}

/** Ends the rollout as failed. If a check caused the revert, first waits to see whether the check recovers. */
function waitOrStop(failures: ReadonlyMap<string, Failure>, scope: RolloutScope, now: number): Decision {
  const isCausedByCheck = [...failures.values()].some(wasRevertedForCheck);
  const waits = isCausedByCheck ? findBrokenChecks(scope).map((failed) => toWait(failed, scope)) : [];
  if (waits.length > 0 && findOverdue(waits, scope, now) === undefined) return { kind: "wait", waits };

  const main = isCausedByCheck ? withCheckOutcome(summarize(failures), waits[0]?.message) : summarize(failures);
  const reason = { ...main, message: [main.message, ...summarizeAffectedNodes(failures, scope)].join(". ") };
  return {
    kind: "stop",
    reason,
    failed: listFailed(failures, scope),
    affectedNodes: describeAffectedNodes(failures, scope),
  };
}

/** Gives a reason for each node whose action has failed, or that has broken since it was verified. */
function listFailed(failures: ReadonlyMap<string, Failure>, scope: RolloutScope): ReadonlyMap<string, Reason> {
  const failed = new Map<string, Reason>();
  for (const [name, { code, message, hint }] of failures) failed.set(name, { code, message, hint });
  for (const [name, { text }] of findBroken(scope)) {
    failed.set(name, { code: "node_failed", message: describeLateFailure(name, text) });
  }
  return failed;
}

/** Merges the failures into one reason. Prefers the code of a resumable failure, so that the journal is kept. */
function summarize(failures: ReadonlyMap<string, Failure>): Reason {
  const all = [...failures.values()];
  const main = all.find((failure) => !isFinal(failure)) ?? all[0];
  if (main === undefined) throw new Error("the rollout stops without a failure");

  const { code, message, hint, log } = main;
  const others = [...failures.keys()].filter((name) => failures.get(name) !== main);
  return { code, message: others.length === 0 ? message : `${message}. ${others.join(", ")} failed too`, hint, log };
}

function withCheckOutcome(reason: Reason, stillFailing: string | undefined): Reason {
  if (stillFailing === undefined) {
    return {
      ...reason,
      hint: "Fix or revert the change, then run `<command>`. If the check only needed more time, raise its `timeout`.",
    };
  }
  const message = `${reason.message}. The rollback didn't help: ${stillFailing}`;
  return { ...reason, message, hint: `Find out why the check fails. ${revertHint}` };
}
