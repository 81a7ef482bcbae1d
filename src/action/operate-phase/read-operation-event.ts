import { UserError } from "../../shared/errors.ts";
import { commandPlace } from "../command/command-context.ts";
import type { CommandEvent, CommandTask, RequestTask } from "../command/command-event.ts";
import { withApproval } from "../command/comment-approval.ts";
import { parseOperation } from "../command/planned-operation.ts";
import { eventOfRequest, requireRequest } from "../command/request-event.ts";
import type { Job } from "../job/open-job.ts";
import { reportRefusal, writeOperateOutputs } from "./report-outcome.ts";
import { tellRefusal } from "./tell-ending.ts";

/**
 * Returns the event that requested the job's operation. If `/talos approve` started the run, that is the approved request.
 *
 * @returns undefined after reporting a refusal, such as for a comment that was edited or deleted since the plan
 */
export async function readOperationEvent(task: CommandTask | RequestTask, job: Job): Promise<CommandEvent | undefined> {
  const { connector, inputs, publisher, repository } = job;
  const operation = parseOperation(inputs.operation);
  const { request } = operation;
  const read = async (id: string) => eventOfRequest(await requireRequest(id, repository), repository);

  try {
    const trigger = task.kind === "command" ? task.event : await read(task.requestId);
    if (request?.planCommentId === undefined) return trigger;
    return withApproval(await read(request.id), { comment: trigger, planCommentId: request.planCommentId }, connector);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    publisher.log.failure(error);

    const place = request && commandPlace({ event: request, repository }, operation.number);
    await reportRefusal(error, operation, place, publisher);
    await tellRefusal(error, job);
    writeOperateOutputs({ state: "refused", error }, publisher);
    return undefined;
  }
}
