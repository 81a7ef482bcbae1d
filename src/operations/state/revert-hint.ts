/** Builds hints on how to revert. Whenever an operation stops, an unverified change may be the cause. */

import { runsSystem } from "../../diff/install-record.ts";
import type { Consents } from "../../health/intent.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { revertHint } from "../../health/repair.ts";
import { shortList } from "../../shared/plain-text.ts";
import { parseBootedSystem } from "./booted-system.ts";
import { hasActivated } from "./node-attempt.ts";
import { isFinal, type Reason } from "./operation.ts";
import {
  baselineOf,
  isRevertRound,
  type NodeRecord,
  type OperationRecord,
  openChangeOf,
  unverifiedBaseline,
} from "./operation-record.ts";

export const missingAppsHint = `${revertHint} To proceed without these apps, run \`abort\` and then \`<command>\`.`;

/**
 * Appends the advice to revert, if the journal has an unverified change that may have caused the problem.
 * @param advice replaces `revertHint`, also in a hint that already has that sentence
 */
export function withRevertHint(
  hint: string | undefined,
  record: OperationRecord | undefined,
  advice = revertHint,
): string | undefined {
  if (record === undefined || !mayHaveCausedProblem(record)) return hint;
  if (hint === undefined) return advice;
  return hint.includes(revertHint) ? hint.replace(revertHint, advice) : `${hint} ${advice}`;
}

/**
 * Checks whether a failed operation's change may be at fault. It isn't if a drain failed before the node's change.
 * A failed revert doesn't count either, because reverting that would bring the faulty change back.
 */
export function isChangeSuspected(record: OperationRecord, reason: Reason | undefined): boolean {
  const hasFailedWithChange = record.nodes.some((entry) => entry.fault !== "none" && hasActivated(entry));
  return !isRevertRound(record) && (isFinal(reason) || hasFailedWithChange || mayHaveCausedProblem(record));
}

function mayHaveCausedProblem(record: OperationRecord): boolean {
  const hasChangedValues = record.changedValues.hashes.length > 0;
  return hasChangedValues && !isRevertRound(record) && record.nodes.some(hasActiveUnverifiedChange);
}

function hasActiveUnverifiedChange(entry: NodeRecord): boolean {
  // Only a change that this operation began has a `changeKind`, and that change may have stopped during the drain.
  const isBeforeWrite = openChangeOf(entry)?.changeKind !== undefined && !hasActivated(entry);
  return unverifiedBaseline(entry) !== undefined && !isBeforeWrite;
}

/**
 * Builds the hint to revert a change in Git, for the nodes that weren't reverted automatically.
 * The commit is only a suggestion, because a push can contain several commits.
 */
export function gitRevertHint(names: readonly string[], { revision }: Pick<OperationRecord, "revision">): string {
  const advice = `To roll back the change on ${shortList(names, 10)}, revert it in Git and run \`sync\`.`;
  if (revision === "working-tree") return advice;
  return `${advice} If the operation's commit introduced the change, use \`git revert ${revision.slice(0, 7)}\`.`;
}

/** Names the command that finishes a node's rollback, whose previous config is already staged. */
export function commandToRevert(entry: NodeRecord, cluster: ClusterObservation, consents: Consents): string {
  const facts = factsIn(cluster, entry.name);
  const runsOldSystem = facts !== undefined && runsSystem(facts, parseBootedSystem(baselineOf(entry)?.system));
  const lockFlag = cluster.kubernetes.kind === "read" ? "" : " --without-lock";
  const downtimeFlag = consents.acceptDowntime ? " --accept-downtime" : "";
  return `${runsOldSystem ? "reboot" : "rollback"} ${entry.name}${lockFlag}${downtimeFlag}`;
}
