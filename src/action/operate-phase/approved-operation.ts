import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { openCommand } from "../command/command-context.ts";
import { keepsApproval, type VerifiedOperation } from "./verify-operation.ts";

/**
 * An operation with the approvers and the pull request of the approval that it runs under.
 *
 * For example, Bob approves Alice's sync on #12, and the sync pauses. If Carol comments `continue` on #15, her verified
 * operation has #15 and no approvers. The approved operation has #12 and Bob.
 */
export interface ApprovedOperation extends VerifiedOperation {
  /** The journal whose approval is reused. Undefined if this run has its own approval. */
  readonly approvedJournal: OperationRecord | undefined;
}

/**
 * Finds the approval that an operation runs under. `verifyResume` or the sync workflow checks that it is still valid.
 * @param journal the journal that `continue` resumes
 */
export function findApprovedOperation(
  verified: VerifiedOperation,
  journal: OperationRecord | undefined,
): ApprovedOperation {
  const reusesApproval = verified.resumes !== undefined || keepsApproval(verified);
  const approvedJournal = reusesApproval ? journal : undefined;
  if (approvedJournal?.approval === undefined) return { ...verified, approvedJournal };

  const { approvedBy, pullRequest } = approvedJournal.approval;
  const { event, repository } = verified.context;
  // The event's commits don't belong to the other pull request. The engine takes its commit from the journal.
  const movedEvent = { ...event, pullRequest, sha: undefined, plannedSha: undefined };
  const context = event.pullRequest === pullRequest ? verified.context : openCommand(movedEvent, repository);
  return { ...verified, context, approvedBy, approvedJournal };
}
