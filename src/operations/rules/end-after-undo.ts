import { describePending, pendingInstall } from "../../diff/install-record.ts";
import { revertHint } from "../../health/repair.ts";
import { shortList } from "../../shared/plain-text.ts";
import { isUndone } from "./affected-nodes.ts";
import { findDegraded, unreachableHint } from "./changed-nodes.ts";
import type { Decision, LateFailure } from "./rollout.ts";
import { isReachable, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";
import { pause, timeoutReason } from "./wait-or-pause.ts";

/**
 * Ends a rollout that has undone a change, because a verified node failed. That node has recovered since, or is
 * unreachable. Either can have another cause, so the operation only fails if the same node failed in an earlier run too.
 */
export function endAfterUndo(failure: LateFailure, scope: RolloutScope): Decision {
  const nodes = [...scope.nodes.values()];
  const undone = nodes.filter(isUndone);
  // A node that was lost during its next task doesn't count as verified.
  const lost = nodes.filter((node) => node.name === failure.name && !isReachable(node));
  const [unreachable] = [...lost, ...findDegraded(scope).keys()];
  const networkChanged = new Set(unreachable ? scope.journal.networkChangedNodes : []);
  const remaining = nodes.filter((node) => networkChanged.has(node.name) && isReachable(node));

  // After later changes, a node has only lost its network settings.
  const isPartial = failure.withNetwork && undone.some(({ entry }) => entry.changedEarlier);
  const recovery = unreachable ? "" : ", and all changed nodes are healthy again";
  const message = [
    failure.message,
    undone.length > 0 &&
      `The ${isPartial ? "network change" : "change"} was rolled back on ${listNames(undone)}${recovery}`,
    remaining.length > 0 && `The network change is still applied to ${listNames(remaining)}`,
    ...nodes.map(describeInstall),
  ]
    .filter(Boolean)
    .join(". ");
  const retryHint = `Run \`continue\` to retry the change. ${revertHint}`;
  const hint = unreachable ? unreachableHint(unreachable.observed.node) : retryHint;
  if (!failure.isRepeat) return pause(timeoutReason({ message, hint }), scope);

  const reason = { code: "node_failed", message: `${message}. An earlier attempt failed too`, hint };
  return { kind: "stop", reason, failed: new Map() };
}

const listNames = (nodes: readonly RolloutNode[]) =>
  shortList(
    nodes.map(({ name }) => name),
    10,
  );

/** The user must know that the next reboot starts the image of an interrupted upgrade. */
function describeInstall({ name, entry, observed: { reading } }: RolloutNode): string | undefined {
  const pending = entry.attempt?.hasInstalled && reading.kind === "read" ? pendingInstall(reading.facts) : undefined;
  return pending && describePending(name, pending);
}
