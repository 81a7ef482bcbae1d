/** Applies the storage rule to a rollout: which nodes are held, how long they wait, and what a pause offers. */

import type { NodeIntent } from "../../health/intent.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { splitHolds } from "../../health/storage/accepted-holds.ts";
import { askStorage, type Departure, type Hold } from "../../health/storage/ask-storage.ts";
import { describeHolds, type HoldSummary, offerLastCopy } from "../../health/storage/describe-holds.ts";
import { storageNameOf } from "../../health/storage/read-storage.ts";
import type { Wait } from "./rollout.ts";
import type { ClusterAndActions, RolloutNode, RolloutScope } from "./rollout-scope.ts";

/** Describes a node's work for `askStorage`. */
export function departureOf(
  observed: ObservedNode,
  cluster: ClusterObservation,
  wipes?: NodeIntent["wipes"],
): Departure {
  return { node: storageNameOf(observed, cluster), keptFolders: wipes && (wipes.keptFolders ?? []) };
}

/** Lists the holds that aren't accepted, if these nodes are down at the same time. */
export function findHolds(nodes: readonly RolloutNode[], scope: RolloutScope<ClusterAndActions>): readonly Hold[] {
  const { storage = [], cluster } = scope.state;
  if (storage.length === 0) return [];

  const departures = nodes.map(({ observed, task }) => departureOf(observed, cluster, task?.intent.wipes));
  return splitHolds(askStorage(storage, departures).holds, scope.journal.acceptedHolds).blocking;
}

/** How long to wait for storage that can't be read. That covers the restart of an API server or an operator. */
const unreadableSeconds = 300;
/** How long the apps of an uncordoned node get to attach their volumes again, which can start a rebuild. */
const reattachSeconds = 120;

/**
 * Returns the waits of a node that is about to go down. A wait that can't end by itself has no time.
 *
 * @param command the command that gets past the holds with the consent. Default: the operation's own command.
 */
export function waitsForStorage(node: RolloutNode, scope: RolloutScope, command?: string): readonly Wait[] {
  const secondsOf = ({ system, holds }: HoldSummary) => {
    if (!holds.every(({ mayClear }) => mayClear)) return node.entry.attempt?.cordon === "removed" ? reattachSeconds : 0;
    if (holds[0]?.kind === "unreadable") return unreadableSeconds;
    return scope.plan.recoverySeconds?.[system.name] ?? system.recoverySeconds;
  };
  // A change isn't suspected of what any reboot would have caused.
  const recoversSlowly = scope.state.storage?.every(
    (reading) => reading.kind === "read" && reading.state.faults.every(({ isRecovering }) => isRecovering),
  );

  const summaries = describeHolds(new Map([[node.name, findHolds([node], scope)]]));
  return summaries.map((summary) => ({ ...toWait(summary, command), seconds: secondsOf(summary), recoversSlowly }));
}

/** Describes a summary in one wait. The count in its message makes each recovered volume restart the timeout. */
export function toWait({ system, message, evidence, hint, holds }: HoldSummary, command?: string): Wait {
  return {
    obstacle: "storage_held",
    subject: `${system.name} ${holds[0]?.kind}`,
    message: evidence.length > 1 ? `${message} (${evidence.length} reasons)` : message,
    evidence: evidence[0],
    hint: [hint, offerLastCopy(command)].filter(Boolean).join(" "),
  };
}
