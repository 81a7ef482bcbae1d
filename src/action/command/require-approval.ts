/** Verifies that a command was approved, by a review of the environment or by a comment. */

import { awaitDeploymentReviews, readEnvironment } from "../../adapters/github/environment.ts";
import { listApprovals } from "../../adapters/github/request-store.ts";
import type { ApprovalRecord } from "../../chatops/approval-record.ts";
import { authorizeCommand } from "../../chatops/authorize-command.ts";
import type { Command, Risk } from "../../chatops/command.ts";
import type { RequestRecord } from "../../chatops/request-record.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { JobRepository } from "../job/repository.ts";
import type { ApprovalPolicy } from "./approval-policy.ts";
import { environmentUnreadable } from "./approval-policy.ts";
import type { CommandContext } from "./command-context.ts";
import { commandIn, commentChanged, planChangedError, readCommentLines } from "./verify-command.ts";

interface ApprovalSubject {
  /** The approver needs permission for this command. */
  readonly command: Command;
  readonly cluster: Cluster;
  /** Omit it if there is no plan to compare with yet. */
  readonly digest?: string;
}

/**
 * Checks that a command has the approval that its policy requires.
 *
 * Only the kind of approval in the settings counts: a comment never replaces a review. A rejection always counts.
 *
 * @returns the approvers' logins
 * @throws UserError `approval_missing`, `approval_unavailable`, and what `findCommentApproval` throws
 */
export async function requireApproval(
  policy: ApprovalPolicy,
  subject: Required<ApprovalSubject> & { readonly risk: Risk },
  context: CommandContext,
): Promise<readonly string[]> {
  if (policy.kind === "comment") {
    const approval = await findCommentApproval(subject, context);
    if (approval === undefined) throw approvalMissing("nobody has approved it");
    return [approval.person.login];
  }

  await readUnlessRejected(context);
  if (policy.kind === "none") return [];
  return requireReview(policy.environment, subject.risk, context);
}

/**
 * Verifies the approval that the bot recorded, without relying on the bot's own checks.
 *
 * @returns undefined if nobody has decided yet
 * @throws UserError `approval_missing`, `comment_changed`, `permission_denied`, `plan_changed`
 */
export async function findCommentApproval(
  { command, cluster, digest }: ApprovalSubject,
  context: CommandContext,
): Promise<ApprovalRecord | undefined> {
  const request = context.event.request?.stored.record;
  const approval = await readUnlessRejected(context);
  if (approval === undefined || request === undefined) return undefined;

  const { person } = approval;
  if (person.id === request.requester.id) throw approvalMissing("only its requester approved it");

  await verifyApprovalComment(approval, request, context.repository);
  const decision = authorizeCommand(command, cluster, await context.rightsOf(person, cluster));
  if (decision.kind !== "allowed") {
    throw new UserError(`${person.login} may not approve ${command.name} on ${cluster.name}. ${decision.reason}`, {
      code: "permission_denied",
      hint: "Ask a person with permission for this command to approve it.",
    });
  }

  if (digest !== undefined && digest !== approval.digest) throw planChangedError("a different plan was approved");
  return approval;
}

/**
 * Reads the first decision on the event's request. Later ones don't count.
 *
 * @throws UserError `approval_missing` if it is a rejection
 */
async function readUnlessRejected({ event, repository: { github, signal } }: CommandContext) {
  if (event.request === undefined) return undefined;

  const { stored, appId } = event.request;
  // The bot records an approval before it binds the run, so a list that shows the run has the approval.
  const query = { sha: stored.sha, appId, request: stored.id, known: [stored] };
  const [first] = await listApprovals(github, query, { signal });
  if (first?.record.decision === "rejected") throw approvalMissing(`${first.record.person.login} has rejected it`);
  return first?.record;
}

/** Checks that the approver's comment is unchanged, and approves the recorded digest. */
async function verifyApprovalComment(approval: ApprovalRecord, request: RequestRecord, repository: JobRepository) {
  const { commentId, number, person, digest } = approval;
  const comment = { id: commentId, position: number, since: request.requestedAt };
  const [line] = await readCommentLines(comment, { author: person, pullRequest: request.pullRequest }, repository);

  const command = commandIn(line);
  if (command?.name === "approve" && digest.startsWith(command.plan)) return;
  throw commentChanged(`${person.login}'s comment doesn't approve this plan`);
}

/**
 * Checks that a reviewer of the environment approved this run, and returns the approvers' logins.
 *
 * A running job doesn't prove a review: the reviewers may have been removed since the plan.
 */
async function requireReview(environment: string, risk: Risk, { event, repository }: CommandContext) {
  const { github, run, signal } = repository;
  const reviews = await awaitDeploymentReviews(github, { runId: Number(run.id), environment }, { signal });
  if (reviews === undefined) throw environmentUnreadable(environment);

  const approvers = reviews.filter(({ state }) => state === "approved");
  if (approvers.length === 0) throw approvalMissing(`no reviewer of ${environment} approved it`);

  const isSelfReview = approvers.every(({ id }) => id === event.author.id);
  if (isSelfReview) {
    const isAllowed = risk !== "destroy" && (await allowsSelfReview(environment, repository));
    if (!isAllowed) throw approvalMissing("only its requester approved it");
  }
  return [...new Set(approvers.map(({ login }) => login))];
}

/**
 * Checks whether the environment lets requesters approve their own commands.
 *
 * GitHub's own check looks at who started the run, which may be the bot.
 */
async function allowsSelfReview(environment: string, { github, signal }: JobRepository): Promise<boolean> {
  const protection = await readEnvironment(github, environment, { signal });
  return protection.kind === "found" && !protection.preventsSelfReview;
}

/** Builds the error for a command without a valid approval. */
export function approvalMissing(reason: string): UserError {
  return new UserError(`Command not run: ${reason}`, {
    code: "approval_missing",
    hint: "Post the command in a new comment, and ask another person to approve it.",
  });
}
