import type { CommandEvent, CommandTask, RequestTask } from "../command/command-event.ts";
import { withApproval } from "../command/comment-approval.ts";
import { parseOperation } from "../command/planned-operation.ts";
import { eventOfRequest, requireRequest } from "../command/request-event.ts";
import type { Job } from "../job/open-job.ts";

/**
 * Returns the event that requested the job's operation. If `/talos approve` started the run, that is the approved request.
 *
 * @throws UserError `comment_changed` if a comment was edited or deleted since the plan
 */
export async function readOperationEvent(task: CommandTask | RequestTask, job: Job): Promise<CommandEvent> {
  const { connector, inputs, repository } = job;
  const { request } = parseOperation(inputs.operation);
  const read = async (id: string) => eventOfRequest(await requireRequest(id, repository), repository);

  const trigger = task.kind === "command" ? task.event : await read(task.requestId);
  if (request?.planCommentId === undefined) return trigger;
  return withApproval(await read(request.id), { comment: trigger, planCommentId: request.planCommentId }, connector);
}
