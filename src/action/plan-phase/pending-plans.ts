/**
 * Finds the plans that wait for `/talos approve` or `/talos reject`.
 *
 * A writer can forge a plan's comment, so the comment only points to a request and a commit. The approval ID
 * authenticates all three.
 */

import { awaitVisible } from "../../adapters/github/await-visible.ts";
import { isOriginalComment, listRecentComments, type ReadComment } from "../../adapters/github/comments.ts";
import { isAuthor, markedKey, readIdentity } from "../../adapters/github/own-comments.ts";
import type { ApprovalCommand, Command, CommandScope } from "../../chatops/command.ts";
import { findCommandLines } from "../../chatops/find-command-lines.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { awaitsApprovalComment, isUnderWay, plannedCommitIn } from "../../report/operation/command-status.ts";
import { approvalIdPrefix } from "../command/approval-id.ts";
import type { CommandContext } from "../command/command-context.ts";
import type { Decision } from "../command/comment-approval.ts";
import { commandIn } from "../command/verify-command.ts";

export type DecisionCommand = ApprovalCommand & CommandScope;

export interface PendingPlan {
  readonly planCommentId: number;
  /** The pull request or issue. */
  readonly number: number;
  readonly requestId: string;
  /** The command's position in its request, from 1. */
  readonly position: number;
  /** The commit that the plan was made for. `unlock` has none. */
  readonly sha: string | undefined;
  /** The decisions posted before this one. They may be edited or unauthorized, and their runs may not have started. */
  readonly earlierDecisions: readonly PostedDecision[];
}

type PostedDecision = Decision & Pick<ReadComment, "isAssociated" | "nodeId">;

export const planLifetimeHours = 24;

/** Lists the pending plans that a decision refers to. A plan whose comment was ever edited is no longer pending. */
export async function findPendingPlans(command: DecisionCommand, context: CommandContext): Promise<PendingPlan[]> {
  const { repository } = context;
  const identity = await readIdentity(repository.github, repository);
  const isPlan = (comment: ReadComment) =>
    isAuthor(identity, comment.author) && awaitsApprovalComment(comment.body) && refersTo(command, comment);
  const comments = await listEarlierComments(context, (comment) =>
    isPlan(comment) ? comment : onlyDecisions(comment),
  );

  const plans = comments.filter(isPlan);
  const isOriginal = await Promise.all(plans.map((plan) => isOriginalComment(repository.github, plan, repository)));
  return plans
    .filter((_, index) => isOriginal[index])
    .flatMap((plan) => {
      // `commandPlace` builds this key: `request <request ID> <position>`.
      const [topic, requestId, position] = markedKey(plan.body)?.split(" ") ?? [];
      if (topic !== "request" || requestId === undefined) return [];

      const earlierDecisions = comments.flatMap((comment) => decisionsIn(comment, plan, command));
      return {
        planCommentId: plan.id,
        number: plan.number,
        requestId,
        position: Number(position),
        sha: plannedCommitIn(plan.body),
        earlierDecisions,
      };
    });
}

/** Reduces a comment to its decisions without their reasons, so that a flood of long comments can't fill the memory. */
function onlyDecisions(comment: ReadComment): ReadComment | undefined {
  const decisions = findCommandLines(comment.body).map(commandIn).filter(isDecision);
  const withoutReasons = decisions.map((command) => ({ ...command, reason: undefined }));
  const body = withoutReasons.map((command) => `/talos ${formatCommand(command)}`).join("\n");
  return body === "" ? undefined : { ...comment, body };
}

function isDecision(command: Command | undefined): command is DecisionCommand {
  return command?.name === "approve" || command?.name === "reject";
}

/** Lists the comments from before the event's own comment that are recent enough to hold a pending plan. */
async function listEarlierComments(
  { event, repository }: CommandContext,
  keep: (comment: ReadComment) => ReadComment | undefined,
) {
  const { commentId, pullRequest: number } = event;
  if (commentId === undefined || number === undefined) return [];

  const since = new Date(Date.now() - planLifetimeHours * 3_600_000).toISOString().replace(/\.\d+Z$/, "Z");
  const list = () => listRecentComments(repository.github, { number, since, keep }, repository);
  // GitHub's lists can lag. Without the event's own comment, the list could lack a `reject`, so no plan counts.
  const hasOwnComment = (comments: readonly ReadComment[]) => comments.some(({ id }) => id === commentId);

  const comments = await awaitVisible(repository.github, list, hasOwnComment, repository);
  if (!hasOwnComment(comments)) return [];
  return comments.filter(({ id, createdAt }) => id < commentId && Date.parse(createdAt) >= Date.parse(since));
}

/** Checks whether a decision is about this plan. `reject` without an ID or a cluster is about every plan. */
function refersTo({ plan: approvalId, cluster }: DecisionCommand, plan: ReadComment): boolean {
  const matchesCluster = cluster === undefined || isUnderWay(plan.body, { cluster });
  return matchesCluster && (approvalId === undefined || approvalId.startsWith(approvalIdPrefix(plan.id)));
}

/** Lists the decisions in a comment that compete with the current one. */
function decisionsIn(
  { id, author, body, isAssociated, isByPerson, nodeId }: ReadComment,
  plan: ReadComment,
  current: DecisionCommand,
): readonly PostedDecision[] {
  if (id <= plan.id || !isByPerson) return [];

  return findCommandLines(body).flatMap((text) => {
    const command = commandIn(text);
    // A plan has only one valid ID, so two approvals with different IDs can't both succeed.
    if (command?.name === "approve" && current.name === "approve" && command.plan !== current.plan) return [];

    return isDecision(command) && refersTo(command, plan) ? { name: command.name, author, isAssociated, nodeId } : [];
  });
}
