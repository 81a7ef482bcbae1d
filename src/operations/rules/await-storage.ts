/** Applies the storage rule to a rollout: which nodes are held, how long they wait, and what a pause offers. */

import type { NodeIntent } from "../../health/intent.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { offerLastCopy } from "../../health/require-consent.ts";
import { splitHolds } from "../../health/storage/accepted-holds.ts";
import { askStorage, type Departure, type Hold } from "../../health/storage/ask-storage.ts";
import { describeHolds, type HoldSummary } from "../../health/storage/describe-holds.ts";
import { storageNameOf } from "../../health/storage/read-storage.ts";
import { takesNodeDown } from "../state/planned-task.ts";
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

/** Lists the holds if these nodes are down at the same time. An accepted hold only passes for a node on its own. */
export function findHolds(nodes: readonly RolloutNode[], scope: RolloutScope<ClusterAndActions>): readonly Hold[] {
  const { storage = [], cluster } = scope.state;
  if (storage.length === 0) return [];

  const departures = nodes.map(({ observed, task }) => departureOf(observed, cluster, task?.intent.wipes));
  const acceptedIds = nodes.length === 1 ? scope.journal.acceptedHolds : [];
  return splitHolds(askStorage(storage, departures).holds, acceptedIds).blocking;
}

/** Checks whether a node's task takes it down, and the storage can't spare it. */
export function isHeld(node: RolloutNode, scope: RolloutScope<ClusterAndActions>): boolean {
  return takesNodeDown(node.task) && findHolds([node], scope).length > 0;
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
  const kind = holds[0]?.kind;
  const hasCount = evidence.length > 1 && (kind === "last-copy" || kind === "recovering");
  return {
    obstacle: "storage_held",
    subject: `${system.name} ${kind}`,
    message: hasCount ? `${message} for ${evidence.length} volumes` : message,
    evidence: evidence[0],
    hint: [hint, offerLastCopy(command)].filter(Boolean).join(" "),
  };
}
