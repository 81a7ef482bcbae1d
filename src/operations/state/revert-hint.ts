/** Whatever an operation stops at, an unverified change may be the cause. So its hint always says how to revert. */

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
  // Only a change that this operation has begun has a key, and that one may not have got past its drain.
  const isBeforeWrite = openChangeOf(entry)?.changeKind !== undefined && !hasActivated(entry);
  return unverifiedBaseline(entry) !== undefined && !isBeforeWrite;
}

/** Says how a change comes off the nodes that the operation couldn't revert. A push can have several commits. */
export function gitRevertHint(names: readonly string[], { revision }: Pick<OperationRecord, "revision">): string {
  const advice = `To roll back the change on ${shortList(names, 10)}, revert it in Git and run \`sync\`.`;
  if (revision === "working-tree") return advice;
  return `${advice} If the operation's commit introduced the change, use \`git revert ${revision.slice(0, 7)}\`.`;
}
