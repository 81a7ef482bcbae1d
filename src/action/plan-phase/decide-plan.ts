/** The plan phase's part in an approval by comment: it offers a plan, and later handles `approve` or `reject`. */

import { isOriginalComment, readComment } from "../../adapters/github/comments.ts";
import { editComment } from "../../adapters/github/sticky-comment.ts";
import { isApprovable } from "../../chatops/command-table.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { commentsUnchecked } from "../../chatops/refusals.ts";
import { approvalInstructions, openStates, replaceStatus } from "../../report/operation/command-status.ts";
import { bold, escapeMarkdown } from "../../report/text/escape-markdown.ts";
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { createApprovalId, type OfferedPlan } from "../command/approval-id.ts";
import type { ApprovalPolicy } from "../command/approval-policy.ts";
import { audienceOfCommand } from "../command/audience.ts";
import { type CommandContext, openCommand } from "../command/command-context.ts";
import type { CommentApproval } from "../command/command-event.ts";
import {
  type ApprovalSubject,
  type Decision,
  findDecisionRefusal,
  verifyCommentApproval,
  withApproval,
} from "../command/comment-approval.ts";
import { type PlannedOperation, requestOf } from "../command/planned-operation.ts";
import { eventOfRequest, requireRequest } from "../command/request-event.ts";
import { screenAuthors } from "../command/screen-authors.ts";
import { composeStatusReply } from "../command/show-status.ts";
import { commandIn, commentChanged, planChangedError, verifyRun } from "../command/verify-command.ts";
import type { Connector } from "../job/connector.ts";
import type { Job } from "../job/open-job.ts";
import type { Publisher } from "../job/publisher.ts";
import { type CommandResult, scheduled } from "./command-result.ts";
import { type DecisionCommand, findPendingPlans, type PendingPlan, planLifetimeHours } from "./pending-plans.ts";

/** Adds the `/talos approve` line to a plan's job summary. A plan whose comment wasn't posted can't be approved. */
export async function offerPlan(
  { summary, commentId: planCommentId }: { readonly summary: string; readonly commentId: number | undefined },
  plan: Pick<OfferedPlan, "cluster" | "digest">,
  { event: { id: requestId } }: CommandContext,
  connector: Connector,
): Promise<CommandResult> {
  if (planCommentId === undefined || requestId === undefined) return { summary };

  const id = await createApprovalId({ ...plan, requestId, planCommentId }, connector);
  return { summary: `${summary}\n\n${approvalInstructions(id, planLifetimeHours)}` };
}

/**
 * Finds the request that `/talos approve` refers to. The caller plans it again, which ends in `acceptApproval`.
 *
 * @throws UserError `nothing_to_decide`, `already_decided`, `self_approval`, `permission_denied`, `comment_changed`
 */
export async function findApprovedRequest(command: DecisionCommand, context: CommandContext, job: Job) {
  const [plan] = await requirePendingPlans(command, context);
  const request = await openRequest(plan, { name: "approve", author: context.event.author }, job);

  const approval = { comment: context.event, planCommentId: plan.planCommentId };
  // Unrelated pushes to the default branch must not void the plan. `continue` takes its commit from the journal.
  const plannedSha = request.command.name === "continue" ? undefined : plan.sha;
  const event = withApproval({ ...request.event, plannedSha }, approval, job.connector);
  return { ...request.operation, context: openCommand(event, job.repository, job.inputs.cluster) };
}

interface ReplannedOperation extends Omit<ApprovalSubject, "digest"> {
  readonly operation: Omit<PlannedOperation, "environment">;
  readonly policy: ApprovalPolicy;
}

/**
 * Verifies an approval against the current plan, marks the plan as used, and schedules the operation.
 *
 * @throws UserError `plan_changed`, `github_failed`, and what `verifyCommentApproval` throws
 */
export async function acceptApproval(
  approval: CommentApproval,
  { operation, policy, command, cluster }: ReplannedOperation,
  context: CommandContext,
  publisher: Publisher,
): Promise<CommandResult> {
  if (policy.kind !== "comment") throw planChangedError("it no longer requires approval by comment");
  const approvedBy = [await verifyCommentApproval(approval, { command, cluster, digest: operation.digest }, context)];

  const text = "The operation starts when a runner picks up its job.";
  const summary = composeStatusReply({ operation, approvedBy }, openStates.starts, text, publisher);
  await closePlan(approval, summary, context);

  const { event } = context;
  const approved = { ...operation, request: requestOf(event), audience: audienceOfCommand(event, approvedBy) };
  return { summary, ...scheduled(approved, policy) };
}

/** Answers `/talos reject`, with one answer for each pending plan that it refers to. */
export async function rejectPlans(command: DecisionCommand, context: CommandContext, job: Job): Promise<CommandResult> {
  const { redactor } = job.publisher;
  const { author } = context.event;
  const state = `🛑 rejected by ${bold(redactor.text(author.login))}`;
  const reason =
    "reason" in command && command.reason ? ` Reason: ${escapeMarkdown(redactor.text(command.reason))}` : "";

  const reject = async (plan: PendingPlan) => {
    const { operation } = await openRequest(plan, { name: "reject", author }, job);
    const text = `Nothing was changed.${reason}`;
    await closePlan(plan, composeStatusReply({ operation, approvedBy: [] }, state, text, job.publisher), context);
    return { kind: "said", message: redactor.text(`The plan for ${operation.command} was rejected.`) } as const;
  };
  const explain = (error: unknown) => {
    if (!(error instanceof UserError)) throw error;
    return { kind: "error", error: redactor.error(error) } as const;
  };

  const plans = await requirePendingPlans(command, context);
  return { answers: await Promise.all(plans.map((plan) => reject(plan).catch(explain))) };
}

async function requirePendingPlans(command: DecisionCommand, context: CommandContext) {
  verifyRun(context.repository.run, (await context.target()).defaultBranch);

  const [first, ...others] = await findPendingPlans(command, context);
  if (first !== undefined) return [first, ...others] as const;
  throw new UserError(`Cannot ${command.name}: no matching plan is waiting for a comment here`, {
    code: "nothing_to_decide",
    hint: `A plan stays pending for ${planLifetimeHours} hours, or until it is approved, rejected or edited. If the plan needs a review in an environment, select Review deployments in its workflow run.`,
  });
}

/** Reads the request behind a plan, and checks that this decision is permitted and is the first one. */
async function openRequest(plan: PendingPlan, decision: Decision, { inputs, repository }: Job) {
  const event = eventOfRequest(await requireRequest(plan.requestId, repository));
  const command = commandIn(event.lines[plan.position - 1]);
  if (event.pullRequest !== plan.number || command === undefined || !isApprovable(command)) {
    throw commentChanged("the plan's comment doesn't match its request");
  }

  const context = openCommand(event, repository, inputs.cluster).forCommand(command);
  const subject = { command, cluster: await context.clusterOf(command) };
  const refusal = await findDecisionRefusal(decision, subject, context);
  if (refusal !== undefined) throw refusal;

  await requireFirstDecision(plan, subject, context);
  return {
    event,
    command,
    operation: { number: plan.position, command: formatCommand(command), cluster: subject.cluster.name },
  };
}

/** Refuses a decision if a valid one was posted earlier. Runs can overlap or start out of order, but comments can't. */
async function requireFirstDecision(
  plan: PendingPlan,
  subject: Omit<ApprovalSubject, "digest">,
  context: CommandContext,
) {
  const { repository } = context;
  const authors = screenAuthors(subject.cluster, context);
  const verdicts = new Map<number, ReturnType<typeof authors.screen>>();

  for (const earlier of plan.earlierDecisions) {
    const verdict = await once(verdicts, earlier.author.id, () => authors.screen(earlier, repository));
    if (verdict === "deferred") throw commentsUnchecked("another decision");

    const isPermitted = verdict === "look-up" && (await findDecisionRefusal(earlier, subject, context)) === undefined;
    if (isPermitted && (await isOriginalComment(repository.github, earlier, repository))) throw alreadyDecided(earlier);
  }
}

function alreadyDecided({ name, author }: Decision): UserError {
  return new UserError(
    `${author.login} has already commented to ${name} this plan, and only the first decision counts`,
    {
      code: "already_decided",
      hint: "If that command failed, delete its comment and try again. To stop an approved operation, run `abort`.",
    },
  );
}

/**
 * Replaces the status in a plan's comment. The edit is what prevents a second decision, so a failure is thrown.
 *
 * @throws UserError `already_decided` if the comment has changed while this job was planning, `github_failed`
 */
async function closePlan(plan: Pick<PendingPlan, "planCommentId">, status: string, { repository }: CommandContext) {
  const comment = await readComment(repository.github, plan.planCommentId, repository);
  if (comment === undefined || !(await isOriginalComment(repository.github, comment, repository))) {
    throw new UserError("The plan was approved, rejected, edited or deleted in the meantime", {
      code: "already_decided",
      hint: "To get a new plan, repeat the original command.",
    });
  }
  await editComment(repository.github, comment, (text) => replaceStatus(text, status), repository);
}
