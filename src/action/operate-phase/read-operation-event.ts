import type { CommandEvent, CommandTask, RequestTask } from "../command/command-event.ts";
import { withApproval } from "../command/comment-approval.ts";
import { parseOperation } from "../command/planned-operation.ts";
import { eventOfRequest, requireRequest } from "../command/request-event.ts";
import type { Job } from "../job/open-job.ts";

/**
 * Returns the event that requested the job's operation.
 *
 * Usually, that event also started this run. With approval by comment, there are two events: Alice comments
 * `/talos sync`, and Bob's `/talos approve` starts this run. The result is then Alice's event, with Bob's comment
 * attached. `verifyOperation` checks that approval later.
 *
 * @throws UserError `comment_changed` if a comment was edited or deleted since the plan
 */
export async function readOperationEvent(task: CommandTask | RequestTask, job: Job): Promise<CommandEvent> {
  const { connector, inputs, repository } = job;
  const { request } = parseOperation(inputs.operation);
  const fetchEvent = async (requestId: string) => eventOfRequest(await requireRequest(requestId, repository));

  // A run that the bot started has only the ID of the comment or label.
  const triggerEvent = task.kind === "command" ? task.event : await fetchEvent(task.requestId);
  // The plan job sets `planCommentId` only after `/talos approve`.
  if (request?.planCommentId === undefined) return triggerEvent;

  const approvedEvent = await fetchEvent(request.id);
  return withApproval(approvedEvent, { comment: triggerEvent, planCommentId: request.planCommentId }, connector);
}
