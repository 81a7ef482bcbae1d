/** Verifies an approval by comment. The plan job and the operate job of the approver's run both do this. */

import { authorizeCommand } from "../../chatops/authorize-command.ts";
import type { Command } from "../../chatops/command.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { Connector } from "../job/connector.ts";
import { createApprovalId } from "./approval-id.ts";
import { describeCliCommand } from "./approval-policy.ts";
import type { CommandContext } from "./command-context.ts";
import type { CommandEvent, CommentApproval } from "./command-event.ts";
import { commandIn, readCommentLines } from "./verify-command.ts";

export interface ApprovalSubject {
  /** The approver needs permission for this command. */
  readonly command: Command;
  readonly cluster: Cluster;
  readonly digest: string;
}

/** Attaches the approver's comment to the event of the request that it claims to approve. This verifies nothing yet. */
export function withApproval(
  request: CommandEvent,
  { comment, planCommentId }: Omit<CommentApproval, "expectedId">,
  connector: Connector,
): CommandEvent {
  const expectedId = (cluster: Cluster, digest: string) =>
    createApprovalId({ requestId: request.id ?? "", planCommentId, cluster, digest }, connector);
  return { ...request, approval: { comment, planCommentId, expectedId } };
}

/**
 * Checks that a second user with permission has approved exactly this plan, in a comment that is still unedited.
 *
 * @returns the approver's login
 * @throws UserError `self_approval`, `permission_denied`, `comment_changed`, `plan_changed`
 */
export async function verifyCommentApproval(
  { comment, expectedId }: CommentApproval,
  subject: ApprovalSubject,
  context: CommandContext,
): Promise<string> {
  const refusal = await findDecisionRefusal({ name: "approve", author: comment.author }, subject, context);
  if (refusal !== undefined) throw refusal;

  const id = await expectedId(subject.cluster, subject.digest);
  const commands = (await readCommentLines(comment, context.repository)).map(commandIn);
  if (commands.some((command) => command?.name === "approve" && command.plan === id)) return comment.author.login;

  throw new UserError("Command not run: the approval ID doesn't match the current plan", {
    code: "plan_changed",
    hint: "If the ID is the one in the job summary, the plan, a node's state or the talosconfig has changed since then. Ask the requester to repeat the command to get a new plan.",
  });
}

export interface Decision extends Pick<CommandEvent, "author"> {
  readonly name: "approve" | "reject";
}

/** Returns the reason why a user may not approve or reject the context's request, if there is one. */
export async function findDecisionRefusal(
  { name, author }: Decision,
  { command, cluster }: Omit<ApprovalSubject, "digest">,
  context: CommandContext,
): Promise<UserError | undefined> {
  const hint = `Ask another user who may run this command to ${name} it.`;
  const isRequester = author.id === context.event.author.id;
  if (isRequester) {
    // Requesters may always withdraw their own commands.
    if (name === "reject") return undefined;
    return new UserError("You can't approve your own command", {
      code: "self_approval",
      hint: `${hint} Or run ${describeCliCommand({ command, cluster })}.`,
    });
  }

  const { kind, reason } = authorizeCommand(command, cluster, await context.rightsOf(author, cluster));
  if (kind === "allowed") return undefined;

  const message = `${author.login} may not ${name} ${command.name} on ${cluster.name}. ${reason}`;
  return new UserError(message, { code: "permission_denied", hint });
}
