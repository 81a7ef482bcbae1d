/**
 * Decides what a rollout does next, as a pure function. Only the undo after a late failure can't wait for it.
 *
 * A first run, `continue`, a takeover, a follow-up run and a repair differ only in the journal that they start from.
 */

import { isDeepStrictEqual } from "node:util";
import { isFinished, openChangeOf } from "../state/operation-record.ts";
import { settleApps, waitsForApps } from "./await-apps.ts";
import { findHolds } from "./await-storage.ts";
import { blameRestart, findDegraded, findRestarted, firstBroken, waitsForUnreachable } from "./changed-nodes.ts";
import { findWorseChecks, hashFailures, isLeftToStorageRule, waitsForChecks } from "./failing-checks.ts";
import { finishDespiteChecks } from "./finish-despite-checks.ts";
import { findNext, priorityOf } from "./order-work.ts";
import { awaitBrokenChecks, reconcileFailures } from "./reconcile-failures.ts";
import { isReverting, reopenDeferred } from "./revert-first.ts";
import type { Decision, ObservedState, Rollout } from "./rollout.ts";
import {
  idleNodes,
  isReachable,
  type RolloutJournal,
  type RolloutNode,
  type RolloutScope,
  toScope,
} from "./rollout-scope.ts";
import { startNext } from "./start-next.ts";
import { pause, waitForActions, waitOrPause } from "./wait-or-pause.ts";

/**
 * Returns the rollout's next decision. The first rule that applies wins:
 * - `reconcileFailures`: after a failure, revert the broken nodes and end the rollout.
 * - `settle`: mark the changed nodes as done once the checks pass.
 * - `reopenDeferred`: once a failed change is fully reverted, verify the nodes that it broke.
 * - If an unhealthy node is next, start its repair, unless the operation was aborted.
 * - `awaitBrokenChecks`: wait for a check that the last change may have broken.
 * - `cancel`: stop if the operation was aborted.
 * - `watchChanged`: verify a changed node that is unhealthy, has rebooted, or was interrupted.
 * - `returnToService`: uncordon the nodes that were left drained.
 * - `settleApps`: stop tracking the evicted apps that have recovered.
 * - Start the next nodes, or finish if none is left.
 * @param now Unix milliseconds
 */
export function decide(plan: Rollout, journal: RolloutJournal, state: ObservedState, now: number): Decision {
  const scope = toScope(plan, journal, state);
  const queue = findNext(scope);
  const [head] = queue.next;
  const startNextOrFinish = () => (head === undefined ? finish(scope, now) : startNext(queue, scope, now));

  const urgent = reconcileFailures(scope, now) ?? settle(head, scope) ?? reopenDeferred(scope);
  if (urgent !== undefined) return urgent;
  // A repair doesn't wait for other nodes, because it may fix what is wrong with them.
  if (head !== undefined && priorityOf(head, scope) === "repair") return cancel(head, scope) ?? startNextOrFinish();

  return (
    awaitBrokenChecks(scope, now) ??
    cancel(head, scope) ??
    watchChanged(scope, now) ??
    returnToService(head, scope) ??
    settleApps(scope) ??
    startNextOrFinish()
  );
}

/** Marks the verified nodes as done and updates the check baseline, if no check has become worse. */
function settle(head: RolloutNode | undefined, scope: RolloutScope): Decision | undefined {
  const { failedChecks, acceptedChecks = [], storageFailures = [] } = scope.state;
  if (failedChecks === undefined) return undefined;

  const canSpareNext = head && isLeftToStorageRule(head, scope) && findHolds([head], scope).length === 0;
  if (findWorseChecks(scope, { outagesOnly: canSpareNext }).length > 0) return undefined;

  const stable = idleNodes(scope).filter(({ entry }) => entry.phase.kind === "stable");
  const nodes = stable.map(({ name }) => name);
  const knownFailures = hashFailures([...failedChecks, ...acceptedChecks, ...storageFailures]);
  const changesJournal =
    nodes.length > 0 ||
    !isDeepStrictEqual({ kind: "recorded", failures: knownFailures }, scope.journal.carryover.checkBaseline);
  return changesJournal ? { kind: "settle", nodes, knownFailures } : undefined;
}

/** Cancels an aborted rollout once the running actions end. A complete, healthy rollout finishes normally instead. */
function cancel(head: RolloutNode | undefined, scope: RolloutScope): Decision | undefined {
  const { stop, running } = scope.state;
  if (stop === undefined) return undefined;
  if (running.size > 0) return waitForActions;

  const problems = [
    ...[...findDegraded(scope)].map(([{ name }, [symptom]]) => `${name} isn't healthy: ${symptom?.text}`),
    ...findWorseChecks(scope).map(({ finding }) => finding.message),
    ...waitsForApps(scope.state.apps).map(({ message }) => message),
  ];
  if (head === undefined && problems.length === 0) return undefined;

  // The operation's own change may have caused these problems, so the report must not hide them.
  return { kind: "cancel", reason: { ...stop, message: [stop.message, ...problems.slice(0, 3)].join(". ") } };
}

/** Verifies a changed node that is unhealthy, rebooted or unverified. All must be healthy before the next change. */
function watchChanged(scope: RolloutScope, now: number): Decision | undefined {
  const node = firstBroken(scope) ?? findRestarted(scope)[0]?.name ?? firstUnverified(scope);
  if (node === undefined) {
    const waits = waitsForUnreachable(scope);
    return waits.length === 0 ? undefined : waitOrPause(waits, scope, now);
  }

  if (scope.state.running.size > 0) return waitForActions;
  return blameRestart(scope, now) ?? { kind: "start", actions: [{ kind: "watch", node }] };
}

/** Names a node whose change was interrupted, and that no action of this process would verify. */
function firstUnverified(scope: RolloutScope): string | undefined {
  const isUnverified = ({ entry }: RolloutNode) => openChangeOf(entry)?.before !== undefined && !entry.deferredBaseline;
  return idleNodes(scope).find((node) => isSkippedInThisRun(node) && isUnverified(node))?.name;
}

/** Checks that no action of this process will change the node: it has no task here, or the runner is on it. */
function isSkippedInThisRun({ task, takesRunnerDown }: RolloutNode): boolean {
  return task === undefined || takesRunnerDown;
}

/**
 * Uncordons the drained nodes that aren't next.
 * They would count against every limit, and keep the checks from running.
 */
function returnToService(head: RolloutNode | undefined, scope: RolloutScope): Decision | undefined {
  const isLeftDrained = (node: RolloutNode) => node.hasCordon && (isSkippedInThisRun(node) || isFinished(node.entry));
  // While a revert is in progress, a broken node stays cordoned, unless the next drain needs it to take pods.
  const mayTakePods = ({ entry }: RolloutNode) => !entry.deferredBaseline || head?.task?.intent.disrupts;
  const actions = idleNodes(scope)
    .filter((node) => isLeftDrained(node) && mayTakePods(node) && node.name !== head?.name && isReachable(node))
    .map(({ name }) => ({ kind: "uncordon" as const, node: name }));
  return actions.length === 0 ? undefined : { kind: "start", actions };
}

/** Finishes the rollout once the evicted apps have recovered, and no check is worse than before the changes. */
function finish(scope: RolloutScope, now: number): Decision {
  if (scope.state.running.size > 0) return waitForActions;
  // `planRounds` always puts a `nodes` round after the reverts, and that round waits for the apps and the checks.
  // Other commands have no rounds, and are no longer reverting once all their nodes are finished.
  if (isReverting(scope)) return { kind: "finish" };

  const hasChanged = [...scope.nodes.values()].some(({ entry }) => entry.verified);
  const forApps = waitsForApps(scope.state.apps);
  const forChecks = hasChanged ? waitsForChecks(scope) : [];
  if (forApps.length === 0 && forChecks.length === 0) return { kind: "finish" };
  if (scope.state.hold) return pause(scope.state.hold, scope);
  if (forApps.length > 0) return waitOrPause(forApps, scope, now);
  return finishDespiteChecks(scope, now) ?? waitOrPause(forChecks, scope, now);
}
