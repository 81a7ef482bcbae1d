/** Builds hints on how to revert. Whenever an operation stops, an unverified change may be the cause. */

import { shortList } from "../../shared/plain-text.ts";
import { hasActivated } from "./node-attempt.ts";
import { type NodeRecord, type OperationRecord, openChangeOf, unverifiedBaseline } from "./operation-record.ts";

export const revertHint = "If a commit caused this, revert it and run `sync`.";

export const missingAppsHint = `${revertHint} To proceed without these apps, run \`abort\` and then \`<command>\`.`;

/** Adds the advice to a hint that doesn't mention a revert, if a node of the journal has an unverified change. */
export function withRevertHint(
  hint: string | undefined,
  record: OperationRecord | undefined,
  advice = revertHint,
): string | undefined {
  const isRevert = record?.rounds ? record.rounds[0]?.isRevert : Boolean(record?.nodesToRevert.length);
  const mayBeCause =
    !isRevert && Boolean(record?.changedValues.hashes.length) && record?.nodes.some(hasActiveUnverifiedChange);
  return mayBeCause && !/revert|the rollback/i.test(hint ?? "") ? [hint, advice].filter(Boolean).join(" ") : hint;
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
