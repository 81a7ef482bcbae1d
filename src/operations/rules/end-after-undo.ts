import { revertHint } from "../../health/repair.ts";
import { shortList } from "../../shared/plain-text.ts";
import { hasSentConfig } from "../state/node-attempt.ts";
import { isUndone } from "./affected-nodes.ts";
import { findDegraded, unreachableHint } from "./changed-nodes.ts";
import type { Decision, Failure } from "./rollout.ts";
import { isReachable, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";
import { pause, timeoutReason } from "./wait-or-pause.ts";

/**
 * Ends a rollout that has undone a change, because a verified node failed. That node has recovered since, or is
 * unreachable. Either can have another cause, so the operation only fails if the same node failed in an earlier run too.
 */
export function endAfterUndo(failure: Failure, scope: RolloutScope): Decision | undefined {
  const undone = [...scope.nodes.values()].filter(isUndone);
  // Either `guardNetworkChange` has found the failure, or it has interrupted the task of a node that is undone now.
  const isLateFailure = failure.action === undefined || undone.some(({ name }) => scope.state.failures.has(name));
  if (undone.length === 0 || !isLateFailure) return undefined;

  // A node that was lost during its next task doesn't count as verified.
  const lost = listNetworkChanged(scope).filter((node) => scope.state.failures.has(node.name) && !isReachable(node));
  const [unreachable] = [...findDegraded(scope).keys(), ...lost];
  const remaining = unreachable ? listNetworkChanged(scope).filter(keepsNetworkChange).filter(isReachable) : [];
  const message = [
    failure.message,
    `The change was rolled back on ${listNames(undone)}${unreachable ? "" : ", and all changed nodes are healthy again"}`,
    ...(remaining.length > 0 ? [`The network change is still applied to ${listNames(remaining)}`] : []),
  ].join(". ");
  const hint = unreachable ? unreachableHint(unreachable.observed.node) : retryHint(scope);
  if (!isRepeat(scope)) return pause(timeoutReason({ message, hint }), scope);

  const reason = { code: "node_failed", message: `${message}. An earlier attempt failed too`, hint };
  return { kind: "stop", reason, failed: new Map() };
}

const listNames = (nodes: readonly RolloutNode[]) =>
  shortList(
    nodes.map(({ name }) => name),
    10,
  );

function listNetworkChanged({ journal, nodes }: RolloutScope): readonly RolloutNode[] {
  return (journal.networkChangedNodes ?? []).flatMap((name) => nodes.get(name) ?? []);
}

/** A rollback only removes the latest config, which may come from a later round than the network change. */
function keepsNetworkChange(node: RolloutNode): boolean {
  return !isUndone(node) || (hasSentConfig(node.entry) && !node.task?.networkChange);
}

/** `continue` can't return to a network round that is over, so a new plan has to add that round again. */
function retryHint(scope: RolloutScope): string {
  const needsNewPlan = listNetworkChanged(scope).some((node) => !keepsNetworkChange(node) && !node.task?.networkChange);
  return `Run \`${needsNewPlan ? "<command>" : "continue"}\` to retry the change. ${revertHint}`;
}

function isRepeat({ journal, state }: RolloutScope): boolean {
  const { earlier = [], current = [] } = Object.groupBy(journal.carryover.inconclusiveAttempts, ({ at }) =>
    at < state.startedAt ? "earlier" : "current",
  );
  return current.some(({ node }) => earlier.some((attempt) => attempt.node === node));
}
